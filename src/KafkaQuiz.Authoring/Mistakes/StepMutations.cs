using System.Globalization;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>The slips that a learner can make in each kind of step. A null result means that the step is skipped.</summary>
internal static class StepMutations
{
    public const string SkipName = "skip";

    private static readonly Mutation<LabStep?> skip = new(SkipName, new("이 작업을 건너뜀", "This step is skipped"), null);

    public static IEnumerable<Mutation<LabStep?>> For(LabStep step, Lab lab) => step switch
    {
        ConsoleStep console => ForConsole(console).Where(change => !ConfiguresMissingBroker(change.Result, lab)),
        CreateTopic create => SkipOr(ForCreate(create)),
        Produce produce => SkipOr(ForProduce(produce)),
        Consume consume => SkipOr(ForConsume(consume)),
        Copy copy => SkipOr(ForCopy(copy)),
        CommitOffset commit => SkipOr(ForCommit(commit)),
        WriteFile file => SkipOr(TextMutations.ForFile(file.Text).Select(change => change.Select(text => file with { Text = text }))),
        Answer answer => SkipOr([ForAnswer(answer, lab.Answers.Single(question => question.Id == answer.Id))]),
        BrokerStep broker => SkipOr(ForBroker(broker, lab.Definition.Cluster.Brokers)),
        DeleteTopic => [skip],

        // Time passes for a learner whether or not they wait.
        _ => [],
    };

    private static IEnumerable<Mutation<LabStep?>> SkipOr<T>(IEnumerable<Mutation<T>> changes)
        where T : LabStep => changes.Select(change => change.Select<LabStep?>(step => step)).Prepend(skip);

    private static IEnumerable<Mutation<LabStep?>> ForConsole(ConsoleStep step)
    {
        var line = new CommandLine(step.Run);
        if (CommandMutations.OnlyPrints(line)) return [];

        var inputs = step.Input switch
        {
            null or "" => [],
            var records when line.Runs(CommandMutations.Producer) => TextMutations.ForRecords(records),
            var file => TextMutations.ForFile(file),
        };
        return
        [
            // Later steps refer to background commands by their number, so a skipped one keeps its place.
            step.Background ? skip with { Result = step with { Run = "true" } } : skip,
            .. inputs.Select(change => change.Select<LabStep?>(input => step with { Input = input })),
            .. CommandMutations.For(line).Select(change => change.Select<LabStep?>(run => step with { Run = run })),
        ];
    }

    /// <summary>The tool would wait for that broker for a minute, and then fail.</summary>
    private static bool ConfiguresMissingBroker(LabStep? step, Lab lab)
    {
        if (step is not ConsoleStep console || lab.Definition.Cluster.Machine) return false;
        var line = new CommandLine(console.Run);
        string? broker = line.WordAfter(line.WordAfter("--entity-type") == "brokers" ? "--entity-name" : "--broker");
        return int.TryParse(broker, CultureInfo.InvariantCulture, out int id) && (id < 1 || id > lab.Definition.Cluster.Brokers);
    }

    private static IEnumerable<Mutation<CreateTopic>> ForCreate(CreateTopic step) =>
    [
        Mutation.Rename("topic", step.Topic, topic => step with { Topic = topic }),
        .. Mutation.OtherNumbers("partitions", step.Partitions, 1, count => step with { Partitions = (int)count, Replicas = [] }),
        .. Mutation.OtherNumbers(
            "replication-factor", step.ReplicationFactor, 1, count => step with { ReplicationFactor = (int)count, Replicas = [] }),
        .. ForSettings(step.Config, config => step with { Config = config }),
    ];

    private static List<Mutation<Produce>> ForProduce(Produce step)
    {
        List<Mutation<Produce>> changes =
        [
            Mutation.Rename("topic", step.Topic, topic => step with { Topic = topic }),
            .. Mutation.FewerRecords(step.Records, count => step with { Records = count }),
            .. ForSettings(step.Config, config => step with { Config = config }),
        ];
        if (step.Key is not null || step.Listed.Any(record => record.Key is not null))
        {
            var unkeyed = step with { Key = null, Listed = [.. step.Listed.Select(record => record with { Key = null })] };
            changes.Add(Mutation.Without("key", unkeyed));
        }

        if (step.Headers.Count > 0) changes.Add(Mutation.Without("headers", step with { Headers = new Dictionary<string, string>() }));
        if (step.Transaction is not null) changes.Add(Mutation.Without("transaction", step with { Transaction = null }));
        if (step.Partition is { } partition)
        {
            int other = partition == 0 ? 1 : partition - 1;
            changes.Add(Mutation.Replace("other", "partition", $"{partition}", $"{other}", step with { Partition = other }));
        }

        return changes;
    }

    private static IEnumerable<Mutation<Consume>> ForConsume(Consume step) =>
    [
        Mutation.Rename("group", step.Group, group => step with { Group = group }),
        Mutation.Without("commit", step with { Commit = CommitMode.None }),
        .. step.Records is { } records
            ? Mutation.OtherNumbers("records", records, 1, count => step with { Records = (int)count })
            : [OnlyFirstRecord(step with { Records = 1 })],
        .. ForSettings(step.Config, config => step with { Config = config }),
    ];

    private static IEnumerable<Mutation<Copy>> ForCopy(Copy step) =>
    [
        Mutation.Rename("group", step.Group, group => step with { Group = group }),
        Mutation.Rename("to", step.To, topic => step with { To = topic }),
        Mutation.Without("commit", step with { Commit = CopyCommit.None }),
        OnlyFirstRecord(step with { Records = 1 }),
        .. ForSettings(step.Config, config => step with { Config = config }),
    ];

    private static IEnumerable<Mutation<CommitOffset>> ForCommit(CommitOffset step) => step.Offsets is [var first, ..]
        ? Mutation.OtherNumbers("offset", first, 0, offset => step with { Offsets = [offset, .. step.Offsets.Skip(1)] })
        : Mutation.OtherNumbers("offset", step.Offset, 0, offset => step with { Offset = offset });

    private static Mutation<T> OnlyFirstRecord<T>(T result) =>
        new("first-record", new("첫 레코드만 읽음", "Only the first record is read"), result);

    private static IEnumerable<Mutation<BrokerStep>> ForBroker(BrokerStep step, int brokers)
    {
        if (step.Broker is not { } id || brokers < 2 || step.Action is BrokerAction.Start or BrokerAction.Heal) return [];
        int other = (id % brokers) + 1;
        return [Mutation.Replace("other", "broker", $"{id}", $"{other}", step with { Broker = other })];
    }

    private static Mutation<Answer> ForAnswer(Answer step, LabAnswer question)
    {
        // Far enough off to be outside any sensible tolerance.
        const decimal Unrelated = 987_654_321;
        bool isNumber = decimal.TryParse(step.Value, CultureInfo.InvariantCulture, out decimal number) && Math.Abs(number) < long.MaxValue;
        string? wrong = question.Kind switch
        {
            AnswerKind.Choice => question.Choices.FirstOrDefault(choice => choice.Value != step.Value)?.Value,
            AnswerKind.Number => (isNumber ? number + Math.Abs(number) + 1 : Unrelated).ToString(CultureInfo.InvariantCulture),
            _ => null,
        };
        wrong ??= "something-else";
        var description = new LocalizedText($"틀린 답(`{wrong}`)을 입력", $"A wrong answer (`{wrong}`)");
        return new("other-answer", description, step with { Value = wrong, Fact = null });
    }

    private static IEnumerable<Mutation<T>> ForSettings<T>(
        IReadOnlyDictionary<string, string> settings, Func<Dictionary<string, string>, T> apply)
    {
        foreach (var (key, value) in settings.Where(setting => !Mutation.IsAddress(setting.Key)))
        {
            yield return Mutation.Without(key, apply(settings.Where(setting => setting.Key != key).ToDictionary()));
            foreach (var change in Mutation.OtherValues(key, value, other => apply(new(settings) { [key] = other }))) yield return change;
        }
    }
}
