using System.Text.Json;
using KafkaQuiz.Basics;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using static KafkaQuiz.Labs.Tests.TestEvidence;

namespace KafkaQuiz.Labs.Tests.Verdicts;

/// <summary>Growth since a task, and what must always hold. Memory goes through its stored form between looks, as it does on a server.</summary>
public sealed class TimeTests
{
    private static readonly LabTask Down = TestLab.Task("down", new LiveBrokers([], [2], null), mode: TaskMode.Edge);
    private static readonly LabTask Written = TestLab.Task("written", new EndOffset("t", null, new("down"), new(AtLeast: 5)), mode: TaskMode.Edge, after: ["down"]);
    private static readonly Check TwoInSync = new InSyncReplicas("t", null, new(AtLeast: 2));

    [Fact]
    public void Growth_counts_from_the_look_in_which_the_task_was_first_done()
    {
        var session = new Session(TestLab.Of(Down, Written), State(3, end: 100));
        Assert.Equal([TaskState.Open, TaskState.Waiting], session.Look(State(3, end: 107)));
        Assert.Equal([TaskState.Done, TaskState.Open], session.Look(State(2, end: 110)));
        Assert.Equal([TaskState.Done, TaskState.Open], session.Look(State(2, end: 114)));
        Assert.Equal([TaskState.Done, TaskState.Done], session.Look(State(2, end: 115)));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_finished_task_needs_no_second_look_unless_another_counts_from_it(bool isCountedFrom, bool isSame)
    {
        var lab = isCountedFrom ? TestLab.Of(Down, Written) : TestLab.Of(Down);
        var (verdict, memory) = LabGrader.Grade(lab, State(3), LabMemory.Empty, State(2));

        Assert.NotSame(LabMemory.Empty, memory);
        Assert.Equal(isSame, RepeatedLook.IsSame(lab, State(3), LabMemory.Empty, Session.Reread(memory), State(2), verdict));
    }

    [Fact]
    public void A_second_look_is_needed_if_it_would_remember_something_or_give_another_verdict()
    {
        var lab = TestLab.Of(Down);
        var (done, memory) = LabGrader.Grade(lab, State(3), LabMemory.Empty, State(2));
        var (open, _) = LabGrader.Grade(lab, State(3), LabMemory.Empty, State(3));

        Assert.False(RepeatedLook.IsSame(lab, State(3), LabMemory.Empty, LabMemory.Empty, State(2), done));
        Assert.False(RepeatedLook.IsSame(lab, State(3), LabMemory.Empty, memory, State(3), open));
    }

    [Theory]
    [InlineData(true, TaskState.Done)]
    [InlineData(false, TaskState.Waiting)]
    public void Work_counts_ahead_of_an_answer_only_if_the_answer_may_come_later(bool answersLater, TaskState next)
    {
        var asking = Down with { Check = new AllOf([Down.Check, new AnswerGiven("a")]), AnswersLater = answersLater };
        var session = new Session(TestLab.Of(asking, Written), State(3, end: 100));
        Assert.Equal([TaskState.Open, TaskState.Waiting], session.Look(State(3, end: 107)));
        Assert.DoesNotContain(TaskState.Done, session.Look(State(2, end: 110)));
        Assert.Equal([TaskState.Open, next], session.Look(State(2, end: 115)));
    }

    [Theory]
    [InlineData(TaskMode.Edge, 2, TaskState.Done)]
    [InlineData(TaskMode.Edge, 3, TaskState.Open)]
    [InlineData(TaskMode.Level, 2, TaskState.Open)]
    public void A_late_answer_completes_an_edge_task_whose_work_was_seen_and_undone(TaskMode mode, int brokers, TaskState expected)
    {
        var asking = Down with { Check = new AllOf([Down.Check, new AnswerGiven("a")]), Mode = mode, AnswersLater = true };
        var session = new Session(TestLab.Of(asking), State(3, end: 0));
        session.Look(State(brokers, end: 0));
        Assert.Equal([TaskState.Open], session.Look(State(3, end: 0)));

        var answers = new Dictionary<string, AnswerSeen> { ["a"] = new("2", 2, Noon) };
        Assert.Equal([expected], session.Look(State(3, end: 0) with { Answers = answers }));
    }

    [Theory]
    [InlineData("brokers", "2", true, TaskState.Done)]
    [InlineData("brokers", "2", false, TaskState.Open)]
    [InlineData("brokers", "3", true, TaskState.Open)]
    [InlineData("end-offset", "0", true, TaskState.Open)]
    [InlineData("end-offset", "10", true, TaskState.Done)]
    [InlineData("end-offset", "11", true, TaskState.Open)]
    [InlineData("end-offset", "12", true, TaskState.Done)]
    [InlineData("end-offset", "20", true, TaskState.Done)]
    [InlineData("topic-id", "id", true, TaskState.Done)]
    [InlineData("topic-id", "other", true, TaskState.Open)]
    public void A_late_answer_is_right_if_it_was_true_after_the_work_was_done(string fact, string text, bool later, TaskState expected)
    {
        var session = new Session(TestLab.Of(Asking(fact) with { AnswersLater = later }), State(3));
        session.Look(State(3, end: 0));
        session.Look(State(2, end: 10));
        session.Look(State(2, end: 12));

        var answers = new Dictionary<string, AnswerSeen> { ["a"] = new(text, null, Noon) };
        Assert.Equal([expected], session.Look(State(1, end: 20, id: "new") with { Answers = answers }));
    }

    [Fact]
    public void A_value_that_keeps_changing_does_not_grow_the_memory_without_end()
    {
        var session = new Session(TestLab.Of(Asking("end-offset")), State(3));
        for (int end = 0; end < EarlierFacts.MaxValues; end++) session.Look(State(2, end));
        string stored = session.Stored;

        session.Look(State(2, end: 1000));

        Assert.Equal(stored, session.Stored);
    }

    [Fact]
    public void A_mark_is_that_of_the_first_time_even_where_the_task_comes_undone()
    {
        var level = Down with { Mode = TaskMode.Level };
        var session = new Session(TestLab.Of(level, Written), State(3, end: 0));
        session.Look(State(2, end: 10));
        Assert.Equal([TaskState.Open, TaskState.Waiting], session.Look(State(3, end: 20)));
        Assert.Equal([TaskState.Done, TaskState.Done], session.Look(State(2, end: 20)));
    }

    [Fact]
    public void A_mark_is_taken_from_the_first_look_that_has_what_it_needs()
    {
        // The leader has just gone: nobody tells offsets in that look.
        var session = new Session(TestLab.Of(Down, Written), State(3, end: 100));
        Assert.Equal([TaskState.Done, TaskState.NotGradable], session.Look(State(2, end: 100) with { Offsets = new Dictionary<string, Reading<OffsetsSeen>> { ["t"] = Unread<OffsetsSeen>(NotGradableCause.BrokerError) } }));
        Assert.Equal([TaskState.Done, TaskState.Open], session.Look(State(2, end: 110)));
        Assert.Equal([TaskState.Done, TaskState.Done], session.Look(State(2, end: 115)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void On_a_practice_cluster_growth_counts_from_the_change_itself(bool asksForOldRecords)
    {
        // Stopped and written to within one look: the journal knows which came first.
        var down = asksForOldRecords ? Down with { Check = new AllOf([Down.Check, new EarliestOffset("t", null, null, new(EqualTo: 0))]) } : Down;
        var session = new Session(TestLab.Of(down, Written), State(3, end: 100));
        var journal = new JournalSeen(9,
        [
            new JournalEvent(3, 3, Noon, JournalKind.Written) { Topic = "t", Partition = 0, From = 100, To = 103 },
            new JournalEvent(5, 5, Noon, JournalKind.Node) { Broker = 2, What = "stopped" },
            new JournalEvent(6, 9, Noon, JournalKind.Written) { Topic = "t", Partition = 0, From = 103, To = 108 },
        ]);
        session.Look(State(2, end: 108) with { Journal = Read(journal) });
        Assert.Equal(103, session.Memory.Marks["down"].Offsets["t"].Value!.Partitions[0].End);
        Assert.Equal([TaskState.Done, TaskState.Done], session.Look(State(2, end: 108)));
    }

    [Fact]
    public void A_consumer_that_is_started_again_is_not_the_one_that_waited()
    {
        var name = new TextCondition(EqualTo: "standby");
        var idle = TestLab.Task("idle", new GroupMembers("g", true, new(EqualTo: 1), name), mode: TaskMode.Edge);
        var takesOver = TestLab.Task("takes-over", new GroupMembers("g", false, new(EqualTo: 1), name) { Since = new("idle") }, mode: TaskMode.Edge, after: ["idle"]);
        var session = new Session(TestLab.Of(idle, takesOver), State(3));
        Assert.Equal([TaskState.Done, TaskState.Open], session.Look(Standby("a")));
        Assert.Equal([TaskState.Done, TaskState.Open], session.Look(Standby("b", 0)));
        // Now it is this one that waits, and takes over.
        Assert.Equal([TaskState.Done, TaskState.Open], session.Look(Standby("b")));
        Assert.Equal([TaskState.Done, TaskState.Done], session.Look(Standby("b", 0)));

        static ClusterEvidence Standby(string id, params int[] owns) =>
            State(3).WithGroup("g", new GroupSeen("Stable", [new MemberSeen(id, "standby", [.. owns.Select(partition => new OwnedPartition("t", partition))])]));
    }

    [Fact]
    public void What_must_hold_is_looked_at_throughout()
    {
        var session = new Session(TestLab.Of(TestLab.Task("hold", TwoInSync, hold: 5)), State(3));
        Assert.Equal(TaskState.Holding, session.Look(State(3) with { WatchedFor = TimeSpan.Zero })[0]);
        // Nobody looked for an hour, and it may have been otherwise: it counts from now.
        Assert.Equal(TaskState.Holding, session.Look(State(3).At(3600) with { WatchedFor = TimeSpan.Zero })[0]);
        Assert.Equal(TaskState.Holding, session.Look(State(3).At(3604) with { WatchedFor = TimeSpan.FromSeconds(4) })[0]);
        Assert.Equal(TaskState.Done, session.Look(State(3).At(3605) with { WatchedFor = TimeSpan.FromSeconds(5) })[0]);
        Assert.Equal(TaskState.Done, session.Look(State(3).At(9000) with { WatchedFor = TimeSpan.Zero })[0]);
    }

    [Fact]
    public void What_came_undone_must_hold_again_and_be_looked_at_throughout()
    {
        var session = new Session(TestLab.Of(TestLab.Task("hold", TwoInSync, hold: 5)), State(3));
        Assert.Equal(TaskState.Holding, session.Look(Seen(0, 0))[0]);
        Assert.Equal(TaskState.Done, session.Look(Seen(5, 5))[0]);
        Assert.Equal(TaskState.Open, session.Look(Seen(6, 6, inSync: 1))[0]);
        Assert.Equal(TaskState.Holding, session.Look(Seen(7, 7))[0]);
        Assert.Equal(TaskState.Holding, session.Look(Seen(3600, 0))[0]);
        Assert.Equal(TaskState.Holding, session.Look(Seen(3604, 4))[0]);
        Assert.Equal(TaskState.Done, session.Look(Seen(3605, 5))[0]);
    }

    [Fact]
    public void Looks_that_came_along_with_the_last_one_count_as_if_they_had_come_alone()
    {
        var lab = TestLab.Of(TestLab.Task("hold", TwoInSync, hold: 2));
        var steady = new Session(lab, State(3));
        steady.Look(Seen(0, 0));
        Assert.Equal(TaskState.Done, steady.Look(Seen(2.5, 2.5) with { Earlier = [Seen(0.5, 0.5), Seen(1.5, 1.5)] })[0]);
        // For a moment between the two submissions one replica alone was in sync.
        var shaky = new Session(lab, State(3));
        shaky.Look(Seen(0, 0));
        Assert.Equal(TaskState.Holding, shaky.Look(Seen(2.5, 2.5) with { Earlier = [Seen(0.5, 0.5), Seen(1, 1, inSync: 1), Seen(1.5, 1.5)] })[0]);
        Assert.Equal(TimeSpan.FromSeconds(1), shaky.Last.Tasks[0].HoldLeft);
    }

    [Fact]
    public void A_done_task_stays_done_while_its_group_hands_out_partitions()
    {
        var task = TestLab.Task("two-each", new AllOf([new GroupState("g", ["stable"]), new GroupMembers("g", null, new(EqualTo: 2))]));
        var session = new Session(TestLab.Of(task), State(3));
        Assert.Equal(TaskState.NotGradable, session.Look(State(3).WithGroup("g", "PreparingRebalance", [], []))[0]);
        Assert.Equal(TaskState.Done, session.Look(State(3).WithGroup("g", "Stable", [], []).At(1))[0]);
        Assert.Equal(TaskState.Done, session.Look(State(3).WithGroup("g", "PreparingRebalance", [], []).At(2))[0]);
        Assert.Equal(1, session.Last.Points);
        Assert.Equal(TaskState.Open, session.Look(State(3).WithGroup("g", "Stable", [[]]).At(3))[0]);
    }

    [Fact]
    public void A_changed_answer_is_judged_after_a_wait_that_grows()
    {
        var session = new Session(TestLab.Of(TestLab.Task("leader", new AnswerNumber("leader", 3, null, null, default))), State(3));
        AnswerSeen? answer = null;
        Assert.Equal(TaskState.Open, Say(1, 0));
        foreach (var (value, at, wait) in new[] { (2, 1, 5), (1, 10, 10), (3, 30, 20) })
        {
            Assert.Equal(TaskState.NotGradable, Say(value, at));
            Assert.Equal(TimeSpan.FromSeconds(wait), session.Last.Tasks[0].HoldLeft);
            Assert.DoesNotContain("correct", session.Last.Tasks[0].Check.Observed.En, StringComparison.Ordinal);
            Assert.Equal(value == 3 ? TaskState.Done : TaskState.Open, Look(at + wait));
        }
        // Cleared and written again, it is no first answer.
        answer = AnswerSeen.After(answer, null);
        Assert.Equal(TaskState.Open, Look(60));
        Assert.Equal(TaskState.NotGradable, Say(2, 61));
        Assert.Equal(TimeSpan.FromSeconds(40), session.Last.Tasks[0].HoldLeft);

        TaskState Say(int value, int at)
        {
            answer = AnswerSeen.After(answer, new AnswerSeen($"{value}", value, Noon.AddSeconds(at)));
            return Look(at);
        }

        TaskState Look(int at) => session.Look(State(3).At(at) with { Answers = new Dictionary<string, AnswerSeen> { ["leader"] = answer! } })[0];
    }

    [Fact]
    public void A_topic_made_again_after_the_mark_starts_from_nothing()
    {
        var session = new Session(TestLab.Of(Down, Written), State(3, end: 100));
        session.Look(State(2, end: 100));
        Assert.Equal(TaskState.Open, session.Look(State(2, end: 4, id: "new"))[1]);
        Assert.Equal(TaskState.Done, session.Look(State(2, end: 5, id: "new"))[1]);
    }

    [Fact]
    public void A_mark_keeps_a_few_numbers_of_the_look_and_no_records()
    {
        var session = new Session(TestLab.Of(Down, Written), State(3, end: 0));
        session.Look(State(2, end: 10).WithRecords("t", true, new RecordSeen(0, 0, null, "secret")).WithTopic("u", 50).WithConfig("t", "k", "v"));
        Assert.Equal("down", Assert.Single(session.Memory.Marks).Key);
        Assert.DoesNotContain("secret", session.Stored, StringComparison.Ordinal);
        Assert.InRange(session.Stored.Length, 100, 1_500);
    }

    [Fact]
    public void What_must_always_hold_is_kept_so_far_until_all_else_is_done()
    {
        var session = new Session(TestLab.Of(Down, Always()), State(3));
        Assert.Equal([TaskState.Open, TaskState.Holding], session.Look(State(3)));
        Assert.Equal([TaskState.Done, TaskState.Done], session.Look(State(2, inSync: 2)));
        Assert.True(session.Last.IsComplete);
    }

    [Fact]
    public void A_violation_seen_once_stays_with_when_and_what_until_a_fresh_start()
    {
        var session = new Session(TestLab.Of(Down, Always()), State(3));
        session.Look(State(3).At(1));
        Assert.Equal(TaskState.Broken, session.Look(State(1, inSync: 1).At(2))[1]);
        Assert.Equal([TaskState.Done, TaskState.Broken], session.Look(State(2, inSync: 3).At(3)));
        var task = session.Last.Tasks[1];
        Assert.Equal(Noon.AddSeconds(2), task.BrokenAt);
        Assert.Matches(@"^The ISR size.* is 1\b", task.Check.Observed.En);
        Assert.Equal(0, task.Points);
        Assert.False(session.Last.IsComplete);
        Assert.Equal(TaskState.Holding, new Session(TestLab.Of(Down, Always()), State(3)).Look(State(3))[1]);
    }

    [Fact]
    public void A_look_that_could_not_see_is_no_violation()
    {
        var session = new Session(TestLab.Of(Down, Always()), State(3));
        session.Look(State(3));
        Assert.Equal(TaskState.NotGradable, session.Look(State(3).WithTopic("t", Unread<TopicSeen>(NotGradableCause.TimedOut)))[1]);
        Assert.Equal(TaskState.Done, session.Look(State(2, inSync: 2))[1]);
    }

    [Fact]
    public void Between_two_tasks_only_what_lies_between_them_counts()
    {
        var frozen = TestLab.Task("frozen", new EndOffset("t", null, new("alone"), new(EqualTo: 0)), mode: TaskMode.Always) with { Since = "alone", Until = "healed" };
        var alone = TestLab.Task("alone", new InSyncReplicas("t", null, new(EqualTo: 1)), mode: TaskMode.Edge);
        var healed = TestLab.Task("healed", new InSyncReplicas("t", null, new(AtLeast: 2)), mode: TaskMode.Edge, after: ["alone"]);
        var lab = TestLab.Of(alone, healed, frozen);

        var kept = new Session(lab, State(3, end: 0));
        Assert.Equal([TaskState.Open, TaskState.Waiting, TaskState.Waiting], kept.Look(State(3, end: 5)));
        Assert.Equal([TaskState.Done, TaskState.Open, TaskState.Holding], kept.Look(State(1, inSync: 1, end: 8)));
        Assert.Equal([TaskState.Done, TaskState.Open, TaskState.Holding], kept.Look(State(1, inSync: 1, end: 8)));
        // The write that had to wait lands when the ISR is large enough again: that is right.
        Assert.Equal([TaskState.Done, TaskState.Done, TaskState.Done], kept.Look(State(3, inSync: 3, end: 9)));
        Assert.Equal(TaskState.Done, kept.Look(State(3, inSync: 1, end: 20))[2]);

        var landed = new Session(lab, State(3, end: 0));
        landed.Look(State(1, inSync: 1, end: 8));
        Assert.Equal(TaskState.Broken, landed.Look(State(1, inSync: 1, end: 9))[2]);
    }

    [Fact]
    public void Memory_without_news_is_the_same_object_so_that_nothing_is_stored()
    {
        var lab = TestLab.Of(Down, Written, Always());
        var (_, memory) = LabGrader.Grade(lab, State(3), LabMemory.Empty, State(2, end: 1));
        Assert.Same(memory, LabGrader.Grade(lab, State(3), memory, State(2, end: 2).At(1)).Memory);
    }

    [Fact]
    public void An_evaluation_graded_again_from_what_is_stored_with_it_gives_the_same_verdict()
    {
        var lab = TestLab.Of(Down, Written, Always());
        var baseline = State(3, end: 0);
        var memory = LabMemory.Empty;
        foreach (var look in new[] { State(3, end: 1), State(2, end: 3, inSync: 2).At(1), State(2, end: 9, inSync: 1).At(2), State(3, end: 9).At(3) })
        {
            var before = Session.Reread(memory);
            var (given, after) = LabGrader.Grade(lab, baseline, memory, look);
            var again = Regrade.Of(lab, EvidenceJson.Read(EvidenceJson.Write(baseline)), before, EvidenceJson.Read(EvidenceJson.Write(look)), given);
            Assert.Empty(again.Changes);
            Assert.Equal(JsonSerializer.Serialize(given), JsonSerializer.Serialize(again.Verdict));
            memory = after;
        }
    }

    [Fact]
    public void A_lab_without_a_cluster_is_graded_by_its_answers_alone()
    {
        var lab = TestLab.Of(0, TestLab.Task("size", new AnswerNumber("size", 42, null, null, default)));
        var nothing = KafkaQuiz.Labs.Collecting.ClusterConnection.Unseen(new NotGradable(NotGradableCause.NoCluster), "", Noon);
        Assert.Equal(TaskState.Open, LabGrader.Grade(lab, null, LabMemory.Empty, nothing).Verdict.Tasks[0].State);
        Assert.True(LabGrader.Grade(lab, null, LabMemory.Empty, nothing.WithAnswer("size", "42", 42)).Verdict.IsComplete);
    }

    [Fact]
    public void Evidence_of_form_1_is_read_and_graded()
    {
        const string stored = """
            {"form":1,"takenAt":"2026-03-01T12:00:00+00:00",
             "cluster":{"source":{"api":"DescribeCluster","broker":"127.0.0.1:9092","at":"2026-03-01T12:00:00+00:00"},"value":{"clusterId":"c","brokers":[{"id":1,"host":"127.0.0.1","port":9092}]}},
             "topics":{"t":{"source":{"api":"Metadata","broker":"127.0.0.1:9092","at":"2026-03-01T12:00:00+00:00"},"value":{"id":"i","partitions":[{"partition":0,"leader":1,"replicas":[1],"inSync":[1]}]}}},
             "configs":{"t":{"source":{"api":"DescribeConfigs","broker":"127.0.0.1:9092","at":"2026-03-01T12:00:00+00:00"},"value":{"entries":{"retention.ms":{"value":"1000","source":1}}}}},
             "offsets":{"t":{"source":{"api":"ListOffsets","broker":"127.0.0.1:9092","at":"2026-03-01T12:00:00+00:00"},"value":{"partitions":[{"partition":0,"earliest":0,"end":2}]}}},
             "groups":{"g":{"source":{"api":"DescribeGroups","broker":"127.0.0.1:9092","at":"2026-03-01T12:00:00+00:00"},"value":{"state":"Stable","members":[{"id":"m","clientId":"c","owns":[{"topic":"t","partition":0}]}]}}},
             "commits":{"g":{"source":{"api":"OffsetFetch","broker":"127.0.0.1:9092","at":"2026-03-01T12:00:00+00:00"},"value":{"offsets":[{"topic":"t","partition":0,"offset":2}]}}},
             "records":{"t":{"source":{"api":"Fetch","broker":"127.0.0.1:9092","at":"2026-03-01T12:00:00+00:00"},"value":{"records":[{"partition":0,"offset":0,"value":"a"},{"partition":0,"offset":1,"key":"k","value":"b"}],"complete":true,"from":{"0":0}}}}}
            """;
        var evidence = EvidenceJson.Read(stored);
        Check[] checks =
        [
            new BrokerCount(new(EqualTo: 1)), new TopicPartitions("t", new(EqualTo: 1)), new TopicConfig("t", "retention.ms", new(EqualTo: "1000"), ConfigSource.Topic),
            new EndOffset("t", null, null, new(EqualTo: 2)), new GroupMembers("g", false, new(EqualTo: 1)), new CommittedOffset("g", "t", 0, new(EqualTo: 2)),
            new RecordCount("t", null, null, null, new(EqualTo: "b"), new(EqualTo: 1)), new KeyPlacement("t", null, 1, 1, true),
        ];
        var lab = TestLab.Of([.. checks.Select((check, i) => TestLab.Task($"t{i}", check))]);
        var (verdict, _) = LabGrader.Grade(lab, null, LabMemory.Empty, evidence);
        Assert.All(verdict.Tasks, task => Assert.True(task.State == TaskState.Done, $"{task.Id}: {task.Check.Observed.En}"));
        Assert.Equal(1, EvidenceJson.Read(EvidenceJson.Write(evidence)).Form);
    }

    private static LabTask Asking(string fact) => Down with
    {
        Check = new AllOf([Down.Check, new AnswerFact("a", new Fact(fact) { Topic = "t" }, Content.Questions.Tolerance.Exact)]),
        AnswersLater = true,
    };

    private static LabTask Always() => TestLab.Task("always", TwoInSync, mode: TaskMode.Always, hints: new LabHint(null, LocalizedText.Same("hint")));

    private static ClusterEvidence Seen(double at, double watched, int inSync = 3) => State(3, inSync: inSync).At(at) with { WatchedFor = TimeSpan.FromSeconds(watched) };

    private static ClusterEvidence State(int brokers, long end = 0, int inSync = 3, string id = "id")
    {
        var evidence = Empty.WithTopic("t", 1, 3, id, inSync).WithOffsets("t", (0, end));
        if (brokers < 3) evidence = evidence.WithoutBroker(2);
        return brokers < 2 ? evidence.WithoutBroker(3) : evidence;
    }

    /// <summary>Looks that follow each other.</summary>
    private sealed class Session(Lab lab, ClusterEvidence baseline)
    {
        public LabMemory Memory { get; private set; } = LabMemory.Empty;

        public LabVerdict Last { get; private set; } = null!;

        public string Stored => JsonSerializer.Serialize(Memory, EvidenceJson.Options);

        public static LabMemory Reread(LabMemory memory) =>
            JsonSerializer.Deserialize<LabMemory>(JsonSerializer.Serialize(memory, EvidenceJson.Options), EvidenceJson.Options)!;

        public TaskState[] Look(ClusterEvidence evidence)
        {
            (Last, Memory) = LabGrader.Grade(lab, baseline, Reread(Memory), evidence);
            return [.. Last.Tasks.Select(task => task.State)];
        }
    }
}
