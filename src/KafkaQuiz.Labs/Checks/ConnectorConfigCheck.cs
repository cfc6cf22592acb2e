using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Checks;

internal static class ConnectorConfigCheck
{
    public static RecordQuestion Question(ConnectorConfig check) =>
        new ConnectorSettingsQuestion(check.Topic, check.Connector, [.. check.Settings.Select(setting => setting.Name)]);

    public static CheckVerdict Evaluate(ConnectorConfig check, Scene scene)
    {
        // The evidence has no passwords, so they are taken out of the required values in the same way.
        var conditions = check.Settings
            .Select(setting => setting.MapTexts(text => CredentialMask.ApplyToSetting(setting.Name, text))).ToList();
        var expected = Words.Join(conditions.Select((condition, index) => RecordWords.Require(
            index == 0
                ? new($"{check.Connector} 커넥터의 {condition.Name} 설정이", $"Setting {condition.Name} of connector {check.Connector}")
                : new($"{condition.Name} 설정이", $"Setting {condition.Name}"),
            condition.Text?.EqualTo == CredentialMask.Mask ? condition with { Text = null } : condition)));

        return RecordDigests.JudgeState(scene, Question(check), expected, digest =>
        {
            var connector = new Subject(SubjectKind.Connector, check.Connector);
            if (digest.Settings is not { } settings) return new(connector.Missing(), ConnectorStateCheck.NoConnector(check.Connector));

            var judged = conditions.ConvertAll(condition => Judge(connector, condition, FindValues(condition, settings)));
            var unmet = judged.FindAll(setting => !setting.Holds);
            var observed = Words.Join((unmet.Count > 0 ? unmet : judged).Select(setting => setting.Report));
            return new([.. judged.SelectMany(setting => setting.Measurements)], observed);
        });
    }

    private static Judgement Judge(Subject connector, FieldCondition condition, List<string> values)
    {
        string? observed = values.Count == 0 ? null : string.Join('\n', values);
        return new(connector.Condition(Quantities.Config(condition.Name), observed, Holds(condition, values)), Describe(condition, values));
    }

    private static List<string> FindValues(FieldCondition condition, IReadOnlyDictionary<string, string> settings) =>
        [.. settings.Where(setting => ConnectorSettingsQuestion.Matches(condition.Name, setting.Key)).Select(setting => setting.Value)];

    private static bool Holds(FieldCondition condition, List<string> values)
    {
        if (!condition.Exists) return values.Count == 0;
        var text = condition.Text ?? new();
        var rangeAndPart = condition with { Text = new(Contains: text.Contains) };
        return values.Exists(value => rangeAndPart.Holds(value, isNumber: false)
            && (text.EqualTo is null || ConnectorSettings.AreSame(condition.Name, text.EqualTo, value))
            && (text.OneOf?.Any(wanted => ConnectorSettings.AreSame(condition.Name, wanted, value)) ?? true)
            && (text.Not is null || !ConnectorSettings.AreSame(condition.Name, text.Not, value)));
    }

    private static Phrase Describe(FieldCondition condition, List<string> values)
    {
        string name = condition.Name;
        string shown = Words.Few(values.Select(value => $"'{Excerpt.Cut(value)}'"));
        if (values.Count > 0) return new($"{name} 설정은 {shown}입니다.", $"Setting {name} is {shown}.");
        return name.Split('.') is [("transforms" or "predicates") and var list, _, ..]
            ? new($"{name} 설정이 없거나, 그 별칭이 {list} 목록에 없습니다.", $"Setting {name} is not set, or its alias is not listed in {list}.")
            : new($"{name} 설정이 없습니다.", $"Setting {name} is not set.");
    }
}
