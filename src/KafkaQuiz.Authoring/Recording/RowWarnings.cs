using System.Text.RegularExpressions;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>What an author should know about a choice. A warning changes no check.</summary>
internal static partial class RowWarnings
{
    public static LocalizedText? Find(DecidedCheck row, RecordedTask task)
    {
        if (row.Proposed.Shortfall is { } shortfall) return shortfall;
        if (!row.IsTicked) return null;
        if (!row.HoldsIn(task.Part.After)) return new("녹화한 풀이가 이 검사를 통과하지 못합니다.", "Your own solution fails this check.");
        if (task.Values.FindConflict(row, task.Values.Fill()) is { } conflict) return conflict;
        bool isShown = task.Part.ShowsRequirements && !row.IsToFindOut;
        return (isShown ? FindGivenAnswer(row, task) ?? FindOtherNumber(row, task) : FindUntold(row)) ?? row.Proposed.Caveat;
    }

    private static LocalizedText? FindUntold(DecidedCheck row)
    {
        if (row.IsHeldByText || row.Untold is not { Count: > 0 } untold) return null;
        return new(
            $"글에 없는 값이므로 학습자가 알아낼 수 있는지 확인하세요: {LabSyntax.Codes(untold.Select(value => value.Text.Ko))}",
            $"Not in your text, so make sure that learners can work it out: {LabSyntax.Codes(untold.Select(value => value.Text.En))}");
    }

    private static LocalizedText? FindGivenAnswer(DecidedCheck row, RecordedTask task)
    {
        var answers = task.Questions.Select(question => question.Answer).Concat(task.AskedFacts.Select(fact => $"{fact.Value}"));
        string? given = answers.FirstOrDefault(answer =>
            !task.Change.Asks(answer) && StateChange.CountWord(row.Adjusted.Sentence.En, answer, StringComparison.Ordinal) > 0);
        return given is null ? null : new(
            $"질문의 정답({LabSyntax.Code(given)})이 드러날 수 있습니다. 숨기려면 ‘직접 알아내기’를 선택하세요.",
            $"This may give away the answer {LabSyntax.Code(given)}. To hide it, tick “To find out”.");
    }

    /// <summary>A number that was edited in the text, but not in the commands.</summary>
    private static LocalizedText? FindOtherNumber(DecidedCheck row, RecordedTask task)
    {
        if (row.Adjusted.Amount is not { Number: > 1 and < 100 } amount || amount != row.Proposed.Amount) return null;
        if (row.IsHeldByText || !row.Untold.Exists(value => value.Required is not null)) return null;

        string done = string.Join('\n', task.Ticked.Select(check => check.Sentence.En).Append(task.Change.Typed));
        var other = SmallNumber().Matches(task.Part.Ask)
            .FirstOrDefault(number => StateChange.CountWord(done, number.Value, StringComparison.Ordinal) == 0);
        return other is null ? null : new(
            $"글에 적힌 수는 {other}, 이 조건의 수는 {amount.Number}입니다. 서로 어긋나지 않는지 확인하세요.",
            $"The text has {other}, and this requires {amount.Number}. Check that they agree.");
    }

    [GeneratedRegex("(?<![A-Za-z0-9_.:-])[0-9]{1,2}(?![A-Za-z0-9_-])")]
    private static partial Regex SmallNumber();
}
