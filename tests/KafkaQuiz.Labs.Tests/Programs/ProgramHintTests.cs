using System.IO.Compression;
using System.Text.Json;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Verdicts;
using static KafkaQuiz.Labs.Tests.Programs.TestRuns;

namespace KafkaQuiz.Labs.Tests.Programs;

/// <summary>The hints and points that the course's programming labs give for short histories.</summary>
[Trait("Category", "Slow")]
public sealed class ProgramHintTests
{
    private static readonly CourseContent content = ContentLoader.LoadForLearners(TestKit.Repository.Root).Content!;

    private static readonly ClusterEvidence abortWithoutSeek = Ended(
        RunEnding.NoProgress,
        Sent(1),
        Fetched(1),
        Written(1) with { Transaction = 7 },
        new(RunEventKind.TransactionAborted) { Transaction = 7 });

    [Fact]
    public void An_abort_without_a_seek_gets_the_hint_to_seek_and_unbroken_rules_get_none()
    {
        var verdict = Grade(Lab("exactly-once"), abortWithoutSeek);

        var task = Assert.Single(verdict.Tasks, candidate => candidate.Hint is not null);
        Assert.Equal(("complete", ProgramHints.SeekAfterAbort), (task.Id, task.Hint));
    }

    [Fact]
    public void A_lab_without_hints_reveals_none_in_its_stored_verdict()
    {
        var lab = Lab("exactly-once");
        var exam = lab with { Tasks = [.. lab.Tasks.Select(task => task with { Hints = [] })] };

        Assert.DoesNotContain("`seek`", VerdictJson.Write(Grade(exam, abortWithoutSeek)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_write_with_acks_0_is_not_said_to_wait_for_an_acknowledgement()
    {
        var held = new RunEvent(RunEventKind.WriteHeld, RunActor.Lab) { Orders = [1], Number = 0 };

        var task = Grade(Lab("at-least-once"), Completed(Sent(1), Fetched(1), held, Committed(1), Written(1))).Tasks[0];

        Assert.StartsWith("With acks=0 the broker sends no response", task.Check.CounterExample!.Cause.En, StringComparison.Ordinal);
        Assert.Equal(ProgramHints.AcksAll, task.Hint);
    }

    [Fact]
    public void Skipped_work_costs_the_main_task_but_a_history_stored_without_that_event_keeps_its_points()
    {
        RunEvent[] stored = [SentOne(InputKind.Slow), new(RunEventKind.Joined) { Number = 6000 }, Fetched(1), Written(1), Committed(1)];
        var skipped = new RunEvent(RunEventKind.WorkSkipped) { Orders = [1] };

        Assert.Equal(4, Grade(Lab("slow-processing"), Completed(stored)).Points);
        Assert.Equal(1, Grade(Lab("slow-processing"), Completed([.. stored, skipped])).Points);
    }

    [Theory]
    [InlineData(InputKind.Order, 5, true, TaskState.Done)]
    [InlineData(InputKind.Order, 0, false, TaskState.Open)]
    [InlineData(InputKind.Slow, 0, true, TaskState.Done)]
    [InlineData(InputKind.Slow, 5, true, TaskState.Open)]
    public void An_eviction_is_excused_only_if_slow_work_did_not_block_the_program_and_it_comes_back(
        InputKind second, int silentSeconds, bool comesBack, TaskState expected)
    {
        var joined = new RunEvent(RunEventKind.Joined) { Number = 6000 };
        RunEvent[] events =
        [
            Sent(1),
            Sent(2) with { Orders = [2], Records = [new InputRecord(2, "c1", second, 0, 1)] },
            joined,
            Fetched(1),
            Written(1),
            .. Enumerable.Repeat(Fetched(2), silentSeconds + 1),
            new(RunEventKind.Left),
            comesBack ? joined : Fetched(2),
            Written(2),
            Committed(2),
        ];

        Assert.Equal(expected, Grade(Lab("slow-processing"), Completed(events)).Tasks[0].State);
    }

    [Theory]
    [InlineData(1, TaskState.Open)]
    [InlineData(6, TaskState.Done)]
    public void Leaving_the_group_while_the_retries_of_a_write_are_refused_is_no_eviction(int refusals, TaskState expected)
    {
        RunEvent[] events =
        [
            Sent(1),
            new(RunEventKind.Joined) { Number = 6000 },
            Fetched(1),
            .. Enumerable.Repeat(new RunEvent(RunEventKind.WriteRefused, RunActor.Lab) { Orders = [1] }, refusals),
            new(RunEventKind.Left),
            Written(1),
            Committed(1),
        ];

        Assert.Equal(expected, Grade(Lab("slow-processing"), Completed(events)).Tasks[0].State);
    }

    [Fact]
    public void Leaving_right_after_the_slow_work_is_not_excused()
    {
        var joined = new RunEvent(RunEventKind.Joined) { Number = 6000 };

        var run = Completed(SentOne(InputKind.Slow), joined, Fetched(1), Written(1), new(RunEventKind.Left), joined, Committed(1));

        Assert.Equal(TaskState.Open, Grade(Lab("slow-processing"), run).Tasks[0].State);
    }

    [Fact]
    public void An_altered_dead_letter_costs_only_its_own_task()
    {
        var run = Completed(
            SentOne(InputKind.Malformed),
            Fetched(1),
            Written(1) with { Kind = RunEventKind.DeadLettered },
            new(RunEventKind.UnknownDeadLetter) { Detail = "1,c1,?" },
            Committed(1));

        var verdict = Grade(Lab("dead-letters"), run);

        Assert.Equal((2m, ProgramHints.OriginalBytes), (verdict.Points, verdict.Tasks[0].Hint));
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(2, 5)]
    public void A_result_repeated_after_a_malformed_record_fails_unless_its_order_was_delivered_again(int deliveries, int points)
    {
        RunEvent[] events =
        [
            Sent(1),
            Sent(2) with { Records = [new InputRecord(2, "c1", InputKind.Malformed, 0, 1)] },
            .. Enumerable.Repeat(Fetched(1), deliveries),
            Written(1),
            Fetched(2),
            Written(2) with { Kind = RunEventKind.DeadLettered },
            Written(1),
            Committed(2),
        ];

        Assert.Equal(points, Grade(Lab("dead-letters"), Completed(events)).Points);
    }

    [Theory]
    [InlineData(false, "more than one consumer", "`concurrency`")]
    [InlineData(true, "did not finish the rebalance", "rebalance callback")]
    public void A_second_consumer_is_named_as_the_cause_of_a_failed_handover_and_a_restarted_one_is_not(
        bool isRestart, string observed, string hint)
    {
        RunEvent joined = new(RunEventKind.Joined) { Number = 6000 };
        RunEvent assigned = new(RunEventKind.Assigned) { Detail = "0" };
        RunEvent[] replaced = isRestart ? [new(RunEventKind.Expired)] : [];
        var evidence = Ended(
            RunEnding.NoHandover, [Sent(1), joined, assigned, joined, .. replaced, assigned, joined with { Actor = RunActor.OtherMember }]);

        var tasks = Grade(Lab("survive-rebalances"), evidence).Tasks;

        Assert.All(tasks, task => Assert.Contains(observed, task.Check.Observed.En, StringComparison.Ordinal));
        Assert.Contains(hint, tasks.Single(task => task.Id == "complete").Hint!.En, StringComparison.Ordinal);
    }

    [Fact]
    public void An_excused_order_needs_no_result_but_its_early_commit_still_counts()
    {
        var excused = new RunEvent(RunEventKind.Excused, RunActor.Lab) { Orders = [2] };
        RunEvent[] stopped = [Sent(2), Fetched(1, 2), Written(1), Committed(1)];

        Assert.Equal(3, Grade(Lab("at-least-once"), Completed(stopped)).Points);
        Assert.Equal(4, Grade(Lab("at-least-once"), Completed([.. stopped, excused])).Points);
        Assert.Equal(1, Grade(Lab("at-least-once"), Completed([.. stopped, Committed(2), excused])).Points);
    }

    /// <summary>The file has each lab's solution and two of its flawed attempts, as the release without extra rounds graded them.</summary>
    [Fact]
    public void Histories_of_an_earlier_release_keep_the_points_of_every_task()
    {
        string path = Path.Combine(TestKit.Repository.Root, "tests", "KafkaQuiz.Labs.Tests", "Programs", "earlier-runs.json.gz");
        using var file = new GZipStream(File.OpenRead(path), CompressionMode.Decompress);
        var runs = JsonSerializer.Deserialize<List<StoredRun>>(file, EvidenceJson.Options)!;

        Assert.Equal(24, runs.Count);
        Assert.All(runs, stored =>
        {
            // The versions of the labs that these runs belong to had no marking scheme.
            var lab = Lab(stored.Lab);
            var pinned = lab with { Tasks = [.. lab.Tasks.Select(task => task with { Scheme = null })] };
            Assert.Equal(stored.Points, Grade(pinned, With(stored.Run)).Tasks.Select(task => task.Points));
        });
    }

    [Fact]
    public void Written_rules_give_a_run_that_ends_early_credit_for_its_results_and_for_the_rules_that_it_kept()
    {
        static IEnumerable<decimal> Points(params RunEvent[] events)
        {
            var run = Completed(events).Program!.Value! with { Ending = RunEnding.NoProgress, Round = 1 };
            var lab = Lab("at-least-once");
            LabTask[] tasks =
            [
                lab.Tasks[0] with { Scheme = new() { Rules = [CutShort(0.6m, new(1, true, true)), CutShort(0.3m, new(1, true, false))] } },
                lab.Tasks[1] with { Scheme = new() { Rules = [CutShort(0.4m, new(1, false, false))] } },
            ];
            return Grade(lab with { Tasks = tasks }, With(run)).Tasks.Select(task => task.Points);
        }

        static CreditRule CutShort(decimal share, CutShortRun run) => new(share, new() { CutShort = run }, IsKept: false);

        Assert.Equal([0, 0], Points(Sent(2), Fetched(1, 2)));
        Assert.Equal([0.9m, 0.4m], Points(Sent(2), Fetched(1, 2), Written(1)));
        Assert.Equal([1.8m, 0.4m], Points(Sent(2), Fetched(1, 2), Written(1), Committed(1)));
        Assert.Equal([0, 0.4m], Points(Sent(2), Fetched(1, 2), Written(1), Committed(2)));
    }

    private sealed record StoredRun(string Lab, string Attempt, decimal[] Points, ProgramRun Run);

    private static RunEvent SentOne(InputKind kind) => Sent(1) with { Records = [new InputRecord(1, "c1", kind, 0, 0)] };

    /// <summary>Without partial credit, so that the points say which tasks have passed.</summary>
    private static Lab Lab(string id)
    {
        var lab = content.Lab(id)!.For(1);
        return lab with { Program = lab.Program! with { Teaches = [] } };
    }

    private static LabVerdict Grade(Lab lab, ClusterEvidence evidence) =>
        LabGrader.Grade(lab, null, LabMemory.Empty, EvidenceJson.Read(EvidenceJson.Write(evidence))).Verdict;
}
