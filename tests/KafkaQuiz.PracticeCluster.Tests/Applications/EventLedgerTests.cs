using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Practice.Tests.Clients;

namespace KafkaQuiz.Practice.Tests.Applications;

/// <summary>A consumer may read a customer's scattered events in order by chance, so the ledger reports the scattering itself.</summary>
public sealed class EventLedgerTests() : ClusterTest(new() { Brokers = 1 })
{
    [Fact]
    public async Task Order_is_at_risk_whenever_a_customers_event_goes_to_another_partition_than_the_previous_one()
    {
        var atRisk = await WriteOneCustomersEventsAsync(isOrdered: true, partitions: [1, 1, 0, 0, 1]);

        Assert.Equal([false, false, true, false, true], atRisk);
    }

    [Fact]
    public async Task A_service_that_needs_no_order_may_scatter_a_customers_events()
    {
        var atRisk = await WriteOneCustomersEventsAsync(isOrdered: false, partitions: [0, 1, 0]);

        Assert.Equal([false, false, false], atRisk);
    }

    private async Task<List<bool>> WriteOneCustomersEventsAsync(bool isOrdered, int[] partitions)
    {
        await CreateAsync("orders", [[1], [1]]);
        var orders = await Cluster.State.Loop.ReadAsync(() => Cluster.State.Topics.Partitions.ToList());
        var ledger = new EventLedger(new SimulationPlan(Seed: 1, "orders", []) { IsOrdered = isOrdered, Customers = 1 });

        List<bool> atRisk = [];
        foreach (var (offset, partition) in partitions.Index())
        {
            var id = ledger.Add(tick: 0, new Traffic(PerMinute: 1));
            atRisk.Add(ledger.MarkWritten(id, orders[partition], offset));
        }

        return atRisk;
    }
}
