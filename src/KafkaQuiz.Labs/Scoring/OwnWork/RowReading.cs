using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Scoring.OwnWork;

/// <summary>What one snapshot shows of a row.</summary>
/// <param name="Credit">1 if it holds; otherwise the share of its parts or partitions that do.</param>
/// <param name="LacksTopic">A topic that it is about does not exist.</param>
/// <param name="Number">Null unless it compares one number.</param>
internal sealed record RowReading(decimal Credit, bool LacksTopic, RowNumber? Number)
{
    public bool Holds => Credit == 1;

    /// <returns>Null if the row could not be observed.</returns>
    public static RowReading? From(Check check, CheckVerdict verdict)
    {
        if (verdict.Outcome == CheckOutcome.NotGradable) return null;
        bool lacksTopic = IsTopicMissing(verdict);

        // A client's rate also moves with the quotas of others, so only the check can tell a near miss.
        var number = check.NeedsAnswer() || check is ClientQuota ? null : RowNumber.From(verdict.Measurements);
        return new(FindCredit(check, verdict, lacksTopic), lacksTopic, number);
    }

    private static decimal FindCredit(Check check, CheckVerdict verdict, bool lacksTopic) => (check, verdict.Outcome) switch
    {
        // Deleting a topic is no way to move its partitions or to remove its settings.
        (Not { Part: not TopicExists }, _) when lacksTopic => 0,

        // Nor is deleting every quota a way to grant one.
        (ClientQuota, _) when verdict.Measurements is [{ Observed.Number: ClientQuotaCheck.Unlimited }] => 0,
        (_, CheckOutcome.Holds) => 1,

        // Alternatives often list cases, and half of one only says which case applies.
        (AnyOf, _) => 0,
        _ => Math.Min(Math.Round(SignificantDigits.ToDecimal(verdict.Credit), 4), LabScorer.MaxShareOfOpenTask),
    };

    private static bool IsTopicMissing(CheckVerdict verdict) => verdict.Parts.Any(IsTopicMissing)
        || verdict.Measurements.Any(measured => measured is
        {
            Quantity: Quantities.Exists, IsMet: false, Subject: { Kind: SubjectKind.Topic, Partition: null },
        });
}

/// <summary>An observed number, and the bounds that its row requires.</summary>
internal sealed record RowNumber(decimal Observed, decimal? Min, decimal? Max)
{
    /// <summary>How far it is from the required range; 0 within it.</summary>
    public decimal Miss => MeasureMiss(Observed);

    /// <summary>Null unless all partitions have the same number, and it is compared with a value or a range.</summary>
    public static RowNumber? From(IReadOnlyList<Measurement> measurements)
    {
        if (measurements is not [{ Observed.Number: { } observed } main, ..]) return null;
        if (measurements.Any(other => other.Quantity == main.Quantity && other.Observed.Number != observed)) return null;
        return main.Requirement switch
        {
            Requirement.Equal { Value.Number: { } required } => new(observed, required, required),
            Requirement.Range range => new(observed, range.Min, range.Max),
            _ => null,
        };
    }

    public decimal MeasureMiss(decimal number) => Math.Max(Math.Max((Min ?? number) - number, number - (Max ?? number)), 0);
}
