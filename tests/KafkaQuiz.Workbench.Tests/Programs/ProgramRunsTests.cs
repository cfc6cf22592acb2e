using System.Net;
using Confluent.Kafka;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Workbench.Tests.Programs;

/// <summary>The life of runs on a workbench.</summary>
[Trait("Category", "External")]
[Collection(typeof(RealTimePrograms))]
public sealed class ProgramRunsTests
{
    private static readonly Lab lab = ProgramLabs.Get("at-least-once").For(1);
    private static readonly LabEnvironmentOptions options = LabEnvironmentOptions.For(lab.Definition.Cluster);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_workbench_that_slept_during_a_run_says_so_and_can_run_again()
    {
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-run-");
        try
        {
            string file = Path.Combine(folder.FullName, "bench");
            await using (var bench = await LabEnvironment.StartAsync(options, Cancel))
            {
                Assert.Null(await bench.ProgramRuns.PrepareAsync(lab));
                using var program = await ConnectAsync(bench);
                await bench.SleepAsync(file, Cancel);
            }

            await using var woken = await LabEnvironment.WakeAsync(file, options, Cancel);

            Assert.Equal(RunState.Slept, (await woken.ProgramRuns.ReadAsync()).State);
            Assert.Null(await woken.ProgramRuns.PrepareAsync(lab));
            Assert.Equal(RunState.Waiting, (await woken.ProgramRuns.ReadAsync()).State);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task A_new_run_is_refused_while_the_previous_program_is_connected()
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await bench.ProgramRuns.PrepareAsync(lab);

        using (var program = await ConnectAsync(bench))
            Assert.Contains("still connected", (await bench.ProgramRuns.PrepareAsync(lab))!.En, StringComparison.Ordinal);

        Assert.Null(await bench.ProgramRuns.PrepareAsync(lab));
        Assert.Null(bench.Machine.LastFault);
    }

    [Fact]
    public async Task A_new_run_is_refused_while_a_starter_runs_a_program_that_has_no_connection()
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await bench.ProgramRuns.PrepareAsync(lab);
        var starter = new TaskCompletionSource();
        bench.ProgramRuns.NoteStarter(starter.Task);

        Assert.Contains("another tab", (await bench.ProgramRuns.PrepareAsync(lab))!.En, StringComparison.Ordinal);

        starter.SetResult();
        Assert.Null(await bench.ProgramRuns.PrepareAsync(lab));
    }

    [Fact]
    public async Task A_run_whose_page_goes_away_without_reporting_an_exit_is_interrupted()
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await RunUntilStarterEndsAsync(bench);

        await bench.Machine.AdvanceAsync(RunContract.MaxDuration);

        Assert.Equal(RunState.Interrupted, (await bench.ProgramRuns.ReadAsync()).State);
        Assert.Null(await bench.ProgramRuns.PrepareAsync(lab));
    }

    [Theory]
    [InlineData("hangs", true)]
    [InlineData("sends-offsets", false)]
    [InlineData("aborts", false)]
    public async Task Silence_voids_a_run_only_between_the_two_requests_that_send_a_transactions_offsets(string client, bool isVoid)
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await bench.ProgramRuns.PrepareAsync(lab);
        using var program = await ConnectAsync(bench);
        int port = new Uri($"tcp://{(await bench.ServersAsync([]))!.Split(',')[0]}").Port;
        await using var producer = await KafkaConnection.OpenAsync(new IPEndPoint(IPAddress.Loopback, port), new(), Cancel);
        var add = await BeginSendingOffsetsAsync(producer);
        var offsets = new TxnOffsetCommitRequest { TransactionalId = add.TransactionalId, GroupId = add.GroupId };
        if (client == "sends-offsets") await producer.SendAsync(offsets, 3, Cancel);
        if (client == "aborts") await producer.SendAsync(new EndTxnRequest { TransactionalId = add.TransactionalId }, 3, Cancel);

        await bench.Machine.AdvanceAsync(RunContract.MaxDuration);

        var run = await bench.ProgramRuns.ReadAsync();
        Assert.Equal(isVoid ? RunState.Interrupted : RunState.Disturbed, run.State);
        Assert.Equal(isVoid, RunNarration.Status(run).En.Contains("librdkafka 2.16.0", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_run_whose_starter_reports_an_exit_is_graded()
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await RunUntilStarterEndsAsync(bench);

        await bench.ProgramRuns.NoteProgramExitAsync(crash: null);

        Assert.Equal(RunEnding.Exited, (await bench.ProgramRuns.ReadAsync()).Ending);
    }

    [Fact]
    public async Task A_starter_that_ended_before_another_program_took_the_run_does_not_interrupt_it()
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await bench.ProgramRuns.PrepareAsync(lab);
        bench.ProgramRuns.NoteStarter(Task.CompletedTask);
        (await ConnectAsync(bench)).Dispose();

        await bench.Machine.AdvanceAsync(RunContract.MaxDuration);

        Assert.Equal(RunState.Disturbed, (await bench.ProgramRuns.ReadAsync()).State);
    }

    [Fact]
    public async Task Advancing_the_time_voids_a_run_and_the_next_one_brings_a_killed_broker_back()
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await bench.ProgramRuns.PrepareAsync(lab);
        (await ConnectAsync(bench)).Dispose();

        await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Equal(RunState.Disturbed, (await bench.ProgramRuns.ReadAsync()).State);

        await bench.ActAsync(BrokerAction.Kill, 1);
        Assert.Null(await bench.ProgramRuns.PrepareAsync(lab));
        using var program = await ConnectAsync(bench);
        Assert.Equal(RunState.Running, (await bench.ProgramRuns.ReadAsync()).State);
        Assert.Null(bench.Machine.LastFault);
    }

    [Fact]
    public async Task A_tool_that_only_reads_neither_starts_a_run_nor_blocks_the_next()
    {
        await using var bench = await LabEnvironment.StartAsync(options, Cancel);
        await bench.ProgramRuns.PrepareAsync(lab);

        using var tool = await ConnectAsync(bench, isProgram: false);

        Assert.Equal(RunState.Waiting, (await bench.ProgramRuns.ReadAsync()).State);
        Assert.Null(await bench.ProgramRuns.PrepareAsync(lab));
    }

    private static async Task RunUntilStarterEndsAsync(LabEnvironment bench)
    {
        await bench.ProgramRuns.PrepareAsync(lab);
        var starter = new TaskCompletionSource();
        bench.ProgramRuns.NoteStarter(starter.Task);
        (await ConnectAsync(bench)).Dispose();
        starter.SetResult();
    }

    /// <summary>A client that reads the first order and then does nothing. A program shows itself with a commit.</summary>
    private static async Task<AddOffsetsToTxnRequest> BeginSendingOffsetsAsync(KafkaConnection producer)
    {
        const string Id = "billing-1";
        var started = new InitProducerIdResponse();
        await Patience.UntilAsync(
            async () =>
            {
                await producer.SendAsync(new FindCoordinatorRequest { Key = Id, KeyType = 1 }, 3, Cancel);
                var init = new InitProducerIdRequest { TransactionalId = Id, TransactionTimeoutMs = 60_000 };
                started = await producer.SendAsync(init, 2, Cancel);
                return started.ErrorCode == Protocol.ErrorCode.None;
            },
            "the producer has an id");
        var add = new AddOffsetsToTxnRequest
        {
            TransactionalId = Id,
            ProducerId = started.ProducerId,
            ProducerEpoch = started.ProducerEpoch,
            GroupId = "billing",
        };
        Assert.Equal(Protocol.ErrorCode.None, (await producer.SendAsync(add, 3, Cancel)).ErrorCode);
        return add;
    }

    private static async Task<IConsumer<Ignore, string>> ConnectAsync(LabEnvironment bench, bool isProgram = true)
    {
        var config = new ConsumerConfig
        {
            BootstrapServers = await bench.ServersAsync([]),
            GroupId = "billing",
            EnableAutoCommit = false,
        };
        var consumer = new ConsumerBuilder<Ignore, string>(config).SetLogHandler((_, _) => { }).Build();
        consumer.Assign(new TopicPartitionOffset("orders", 0, Offset.Beginning));
        Assert.StartsWith("1,c", consumer.Consume(Cancel).Message.Value, StringComparison.Ordinal);
        if (isProgram) consumer.Commit([new TopicPartitionOffset("orders", 0, 0)]);
        return consumer;
    }
}
