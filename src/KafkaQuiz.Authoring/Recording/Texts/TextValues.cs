using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording.Proposals;
using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording.Texts;

/// <summary>
/// Keeps a task's text and its rows from disagreeing. A placeholder such as <c>{partitions}</c> shows the value of its row, and a number
/// that is written out must be one that the row allows.
/// </summary>
internal sealed partial class TextValues(RecordedTask task)
{
    /// <summary>The placeholder of each ticked row that has one, by the row's id. Several rows of a kind are told apart by their topic.</summary>
    public IReadOnlyDictionary<string, string> Placeholders => field ??= task.Checks
        .Where(row => row.IsTicked && row.Proposed.ValueName is not null)
        .GroupBy(row => row.Proposed.ValueName)
        .SelectMany(same => same, (same, row) => (row.Proposed.Id, Mark: NamePlaceholder(row.Proposed, isAlone: same.Count() == 1)))
        .DistinctBy(entry => entry.Mark)
        .ToDictionary();

    /// <summary>The task's text with the rows' values in place of their placeholders.</summary>
    public string Fill() => task.Checks.Where(row => Placeholders.ContainsKey(row.Proposed.Id)).Aggregate(
        task.Part.Ask, (text, row) => text.Replace(Placeholders[row.Proposed.Id], Describe(row), StringComparison.Ordinal));

    /// <summary>Where the task's text and its rows disagree; null if they do not.</summary>
    public LocalizedText? FindConflict() =>
        FindUnfilled() ?? task.Checks.Select(row => FindConflict(row, Fill())).FirstOrDefault(conflict => conflict is not null);

    /// <summary>Null unless the text has a placeholder for which no row has a value.</summary>
    public LocalizedText? FindUnfilled() => Placeholder().Match(Fill()) is { Success: true, Value: var unknown }
        ? new(
            $"할 일의 `{unknown}` 자리에 넣을 값이 없습니다. 그 항목을 선택하거나 글에서 지우세요.",
            $"No ticked row has a value for `{unknown}`. Tick that row, or remove it from the text.")
        : null;

    /// <param name="row">A row of the task.</param>
    /// <param name="filled">The task's text without placeholders: that of <see cref="Fill"/>, or the one in the YAML.</param>
    public LocalizedText? FindConflict(DecidedCheck row, string filled)
    {
        if (row is not { IsTicked: true, IsToFindOut: false, Adjusted.Amount: { } amount }) return null;
        if (FindOtherNumber(row, amount, filled) is not { } stated || row.HoldsIn(task.Part.Before)) return null;

        var sentence = row.Adjusted.Sentence;
        string mark = Placeholders.GetValueOrDefault(row.Proposed.Id, "");
        return new(
            $"할 일에 적힌 수({stated})가 조건과 다릅니다: {sentence.Ko}. 글이나 명령을 고치세요. 수 대신 `{mark}` 표시를 쓰면 항상 이 조건의 값이 들어갑니다.",
            $"The text says {stated}, but this is required: {sentence.En}. Change the text or the commands. "
            + $"Write `{mark}` in the text, and it always shows this row's value.");
    }

    private static string NamePlaceholder(ProposedCheck row, bool isAlone) =>
        isAlone || row.Topic is null ? $"{{{row.ValueName}}}" : $"{{{row.ValueName}:{row.Topic}}}";

    private string Describe(DecidedCheck row)
    {
        if (row.Adjusted.Amount is not { } amount)
            return row.AllowsAny ? "…" : row.Adjusted.Check.FindSetting()?.Value ?? "";

        // The row counts the older records too, but the text says how many to send.
        if (row.Proposed.ValueName == ProposedCheck.RecordsName && task.Part.After.Topic(row.Proposed.Topic!) is { } topic)
            return $"{RecordNeeds.Needed(task.Change, topic)}";
        if (amount.Min == amount.Max) return $"{amount.Number}";
        return LabSyntax.IsKorean(task.Part.Ask) ? amount.Phrase.Ko : amount.Phrase.En;
    }

    /// <summary>A number that the text gives for the row's subject, and that neither the row nor the author's work explains.</summary>
    private long? FindOtherNumber(DecidedCheck row, Amount amount, string filled)
    {
        var (change, text) = (task.Change, new TaskText(filled));
        var check = row.Adjusted.Check;
        string key = check.FindSetting()?.Key ?? "";
        List<long> stated = check switch
        {
            TopicPartitions when !text.IsPerItem => text.Count(Noun.Partitions),
            ReplicationFactor => text.Count(Noun.Replicas),
            TopicConfig or BrokerConfig => ListAssigned(key, filled),
            _ => [],
        };
        if (stated.Count == 0) return null;

        long before = row.Adjusted.Measure(change.Before, change) ?? 0;
        bool Fits(long number) =>
            amount.Allows(number) || (check is TopicPartitions or ReplicationFactor && amount.Allows(before + number));
        if (stated.Concat(text.Count(Noun.Unknown).Except(stated)).Any(Fits)) return null;

        var ofOtherRows = task.Ticked.Where(other => other.Id != row.Proposed.Id && other.ValueName == row.Proposed.ValueName);
        bool IsExplained(long number) => number == before || ofOtherRows.Any(other => other.Amount?.Allows(number) == true)
            || change.Typed.Contains($"{key}={number}", StringComparison.Ordinal);
        return stated.Where(number => !IsExplained(number)).Select(number => (long?)number).FirstOrDefault();
    }

    private static List<long> ListAssigned(string key, string text) =>
    [
        .. Assignment().Matches(text).Where(match => match.Groups["key"].Value == key)
            .Select(match => long.Parse(match.Groups["value"].ValueSpan, CultureInfo.InvariantCulture)),
    ];

    // With a unit, the number is not the setting's value.
    [GeneratedRegex("""
        (?<key>[a-z]+(\.[a-z]+)+) `? (\ ?=\ ?|\ to\ |\ ?(값을|[을를])\ ) `? (?<value>[0-9]{1,15})
        (?=`|\s*\z|[.,)](\s|\z)|\ (and|on|for)\b|\ ?으?로)
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Assignment();

    [GeneratedRegex(@"(?<![{$])\{(partitions|replicas|records|consumers|brokers|lag|offset|[a-z]+(\.[a-z]+)+)(:[\w.-]+)?\}")]
    private static partial Regex Placeholder();
}
