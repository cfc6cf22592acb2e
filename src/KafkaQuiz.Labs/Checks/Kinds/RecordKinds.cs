using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of what is written to a log: offsets, records, batches and transactions.</summary>
internal static class RecordKinds
{
    public static readonly CheckKind<EndOffset> EndOffset = new()
    {
        Evaluator = EndOffsetCheck.Evaluate,
        Needs = (check, needs) => needs.OffsetsOf(check.Topic),
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = check => CheckRoles.ForCount(check.Offset),
        GivesAway = new("end-offset"),
    };

    public static readonly CheckKind<EarliestOffset> EarliestOffset = new()
    {
        Evaluator = EarliestOffsetCheck.Evaluate,
        Needs = (check, needs) => needs.OffsetsOf(check.Topic),
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = check => CheckRoles.ForCount(check.Offset),
        GivesAway = new("earliest-offset"),
    };

    public static readonly CheckKind<LogSize> LogSize = new()
    {
        Evaluator = LogSizeCheck.Evaluate,
        Needs = (check, needs) => needs.LogDirsOf(check.Topic),
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = check => CheckRoles.ForCount(check.Bytes),
        GivesAway = new("log-size"),
    };

    public static readonly CheckKind<RecordCount> RecordCount = new()
    {
        Evaluator = RecordCountCheck.Evaluate,
        Requirement = RequirementWords.Describe,
        Needs = (check, needs) =>
        {
            needs.Ask(RecordCountCheck.Question(check));
            if (RecordCountCheck.Schemas(check) is { } schemas) needs.Ask(schemas);
            if (check.IsOnly) needs.Ask(RecordCountCheck.Total(check));
        },
        Subjects = check => [CheckSubject.Records(check.Topic, check.Value?.EqualTo ?? check.Key?.EqualTo)],
        Role = check => CheckRoles.ForCount(check.Count),
        GivesAway = null,
    };

    public static readonly CheckKind<CompactedRecords> CompactedRecords = new()
    {
        Evaluator = CompactedRecordsCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.OffsetsOf(check.Topic);
            needs.Ask(CompactedRecordsCheck.Question(check));
        },
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = check => CheckRoles.ForCount(check.Count),
        GivesAway = null,
    };

    public static readonly CheckKind<KeyPlacement> KeyPlacement = new()
    {
        Evaluator = KeyPlacementCheck.Evaluate,
        Requirement = RequirementWords.Describe,
        Needs = (check, needs) => needs.Ask(KeyPlacementCheck.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<ValueSequence> ValueSequence = new()
    {
        Evaluator = ValueSequenceCheck.Evaluate,
        Needs = (check, needs) => needs.Ask(ValueSequenceCheck.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<SetupValues> SetupValues = new()
    {
        Evaluator = SetupValuesCheck.Evaluate,
        Needs = (check, needs) => needs.Ask(SetupValuesCheck.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<RecordBatches> RecordBatches = new()
    {
        Evaluator = RecordBatchesCheck.Evaluate,
        Needs = (check, needs) => needs.Ask(RecordBatchesCheck.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<TransactionState> TransactionState = new()
    {
        Evaluator = TransactionStateCheck.Evaluate,
        Needs = (check, needs) => needs.Transaction(check.Id),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<OpenTransactions> OpenTransactions = new()
    {
        Evaluator = OpenTransactionsCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.ProducersOf(check.Topic);
            if (check.Hanging) needs.NeedTransactions();
        },
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };
}
