using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using static KafkaQuiz.Workbench.Tests.IncidentTests;

namespace KafkaQuiz.Workbench.Tests.Incidents;

/// <summary>What an operator's actions do to an incident, and what its status, hints and review say about them.</summary>
[Trait("Category", "Slow")]
public sealed partial class IncidentOperationTests
{
    private const string Servers = "--bootstrap-server localhost:9092,localhost:9094,localhost:9096";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Wiping_the_nodes_with_every_copy_of_a_partition_is_damage_even_without_a_leader()
    {
        var lab = Draw("night-outage", "lost-quorum");
        await using var bench = await StartAsync(lab);
        await RunAsync(bench, "ID=$(grep cluster.id /var/lib/kafka/node-1/meta.properties | cut -d= -f2)");

        await RunAsync(bench, "rm -r /var/lib/kafka/node-1 /var/lib/kafka/node-2");
        Assert.Equal(CheckOutcome.Holds, (await GradeAsync(bench, lab)).Tasks[1].Check.Outcome);
        await RunAsync(bench, "rm -r /var/lib/kafka/node-3");
        Assert.Contains("Stored events lost", (await GradeAsync(bench, lab)).Tasks[1].Check.Observed.En, StringComparison.Ordinal);

        await RunAsync(bench, "for n in 1 2 3; do kafka-storage.sh format --cluster-id=$ID -c config/server-$n.properties; done");
        await RunAsync(bench, "for n in 1 2 3 4 5; do kafka-server-start.sh -daemon config/server-$n.properties; done");
        await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(15));
        Assert.Contains("Stored events lost", (await GradeAsync(bench, lab)).Tasks[1].Check.Observed.En, StringComparison.Ordinal);
        Assert.Null(bench.Machine.LastFault);
    }

    [Fact]
    public async Task The_status_names_a_symptom_that_comes_and_goes()
    {
        var lab = Draw("gaps-in-the-report", "short-retention");
        await using var bench = await StartAsync(lab);

        var statuses = new List<string>();
        for (var minute = 0; minute < 45; minute++)
        {
            statuses.Add((await GradeAsync(bench, lab)).Tasks[0].Check.Observed.En);
            await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(1));
        }

        Assert.All(statuses, status => Assert.Matches("lost events|going missing", status));
        Assert.Contains(statuses, status => status.Contains("recurred 2 times since the ticket. Events lost", StringComparison.Ordinal));
        Assert.Equal(CheckOutcome.Holds, (await GradeAsync(bench, lab)).Tasks[1].Check.Outcome);
    }

    [Fact]
    public async Task A_needless_risk_is_named_only_after_the_diagnosis_and_costs_nothing_once_it_is_reverted()
    {
        var lab = Draw("late-payments", "too-few-consumers");
        await using var bench = await StartAsync(lab);
        await RunAsync(bench, "app set settlement on.error=skip; app scale settlement 6");
        Assert.Equal(CheckOutcome.Holds, (await GradeAsync(bench, lab)).Tasks[1].Check.Outcome);
        await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(35));
        var answer = new AnswerSeen("a guess", null, bench.Time.GetUtcNow());

        var undiagnosed = await GradeAsync(bench, lab);
        var diagnosed = await GradeAsync(bench, lab, new() { ["cause"] = answer, ["evidence"] = answer });
        await RunAsync(bench, "app set settlement on.error=fail");

        Assert.Equal(4, undiagnosed.Points);
        Assert.DoesNotContain("on.error", undiagnosed.Tasks[1].Check.Observed.En, StringComparison.Ordinal);
        Assert.Contains("on.error", diagnosed.Tasks[1].Check.Observed.En, StringComparison.Ordinal);
        Assert.Equal(7, (await GradeAsync(bench, lab)).Points);
    }

    [Fact]
    public async Task The_review_gives_the_effect_of_each_change_before_and_after_a_sleep()
    {
        var lab = Draw("late-payments", "too-few-consumers");
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-incident-");
        var path = Path.Combine(folder.FullName, "bench");
        await using var first = await StartAsync(lab);
        await RunAsync(first, "app list; app set settlement on.error=skip; app set settlement on.error=fail; app scale settlement 6");
        await first.SleepAsync(path, Cancel);
        await using var woken = await LabEnvironment.WakeAsync(path, new LabEnvironmentOptions(), Cancel);
        folder.Delete(recursive: true);

        await RunAsync(woken, $"kafka-configs.sh {Servers} --alter --topic payments --add-config retention.ms=60000");
        await RunAsync(woken, $"kafka-topics.sh {Servers} --alter --topic payments --partitions 12");

        var review = await woken.Incident!.ReviewChangesAsync(lab.Incident!);
        Assert.Equal(
            [
                "Needless: settlement: on.error fail → skip",
                "Reverted: settlement: on.error skip → fail",
                "Helped: settlement: instances 1 → 6",
                "Harmful: payments: retention.ms 604800000 → 60000",
                "Risky: Added partitions to payments",
            ],
            review.Select(change => $"{change.Effect}: {change.Description.En}"));
    }

    [Fact]
    public async Task Df_and_du_find_the_directory_that_fills_a_disk_and_removing_it_frees_the_space()
    {
        var lab = Draw("missing-clicks", "full-disk");
        await using var bench = await StartAsync(lab);

        var mount = (await RunAsync(bench, "df -h | grep 100% | awk '{print $6}'")).Trim();
        var largest = (await RunAsync(bench, $"cd {mount}; du -sh * | sort -h | tail -1 | cut -f2")).Trim();

        Assert.Equal($"{lab.Incident!.Cause.Evidence.Values[0]}-0", largest);
        Assert.Contains("is not simulated", await RunAsync(bench, $"rm -f {largest}/*.log"), StringComparison.Ordinal);
        Assert.DoesNotContain(largest, await RunAsync(bench, $"rm -r {largest}; ls"), StringComparison.Ordinal);
        Assert.Matches(" [0-9]% ", await RunAsync(bench, "df ."));
    }

    [Fact]
    public async Task A_node_that_is_started_by_a_button_or_the_api_reads_its_edited_file()
    {
        var lab = Draw("stuck-orders", "wrong-listener");
        await using var bench = await StartAsync(lab);

        for (var node = 2; node <= 3; node++)
        {
            await RunAsync(bench, $"sed -i s/{lab.Incident!.Cause.Evidence.Values[0]}/localhost/ config/server-{node}.properties");
            await bench.ActAsync(BrokerAction.Stop, node);
            await bench.ActAsync(BrokerAction.Start, node);
        }

        await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(20));
        Assert.Equal(TaskState.Done, (await GradeAsync(bench, lab)).Tasks[1].State);
    }

    [Fact]
    public async Task Rolling_back_a_release_is_said_not_to_be_simulated()
    {
        await using var bench = await StartAsync(Draw("statuses-out-of-order", "key-missing"));

        Assert.DoesNotContain("not simulated", await RunAsync(bench, "app list"), StringComparison.Ordinal);
        Assert.Contains("not simulated", await RunAsync(bench, "app set order-api app.release=2.8.1"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Each_cause_has_hints_of_its_own_whose_commands_print_something()
    {
        var silent = new List<string>();
        foreach (var incident in IncidentReplayTests.Incidents)
        {
            var labs = incident.Causes.Select(cause => Draw(incident.Id, cause)).ToList();
            Assert.Distinct(labs.Select(lab => lab.Tasks[0].Hints[0].Say.En));
            foreach (var lab in labs)
            {
                var hint = lab.Tasks[0].Hints[0].Say;
                Assert.Equal(Commands(hint.En), Commands(hint.Ko));
                await using var bench = await StartAsync(lab);
                foreach (var command in Commands(hint.En))
                {
                    var line = command.StartsWith("kafka-", StringComparison.Ordinal) ? $"{command} {Servers}" : command;
                    if (string.IsNullOrWhiteSpace(await RunAsync(bench, $"{line} 2>/dev/null")))
                        silent.Add($"{incident.Id}/{lab.Incident!.Cause.Id}: {command}");
                }
            }
        }

        Assert.True(silent.Count == 0, string.Join('\n', silent));

        static List<string> Commands(string hint) => [.. Command().Matches(hint).Select(match => match.Groups[1].Value)];
    }

    [GeneratedRegex(@"`((?:grep|tail|df|du|kafka-[a-z-]+\.sh) [^`]+)`")]
    private static partial Regex Command();
}
