using System.Globalization;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Incidents.Own;

/// <summary>Makes a complete incident of a valid draft and its scenario. A published version needs the course no more.</summary>
internal sealed class IncidentComposer(IncidentDraft draft, IncidentScenario scenario)
{
    private const string Onset = "onset";
    private const string MinutesBefore = "minutes-before";

    /// <summary>The fixed times of a scenario with an <see cref="Onset"/> variable are written for this value of it.</summary>
    private const int UsualOnset = 30;

    // What a scenario proves would hint at the cause.
    private static readonly LocalizedText goal = new(
        "장애의 원인을 찾고, 추가 피해 없이 서비스를 복구할 수 있다.", "Can find the cause of an outage, and restore the service without further damage.");

    private readonly ScenarioNames _names = new(draft, scenario);
    private readonly List<YamlNode> _causes = scenario.ListCauses(draft);
    private readonly int? _onset = IncidentDraftRules.ParseMinutes(draft.MinutesBefore);

    /// <summary>By how many minutes everything before the ticket moves into the past.</summary>
    private int Shift => _onset - ScenarioOnset ?? 0;

    private int ScenarioOnset => scenario.Node["vars"]?[Onset] is null
        ? LabShapes.Int(_causes[0]["timeline"]!.Items[^1][MinutesBefore]) ?? UsualOnset
        : UsualOnset;

    public LabDefinition Compose(string id)
    {
        var service = ComposeService();
        var incident = Map(
            ("id", Text(id)),
            ("kind", Text("incident")),
            ("section", Text(draft.Section)),
            ("title", Text(IncidentDraft.Complete(draft.Title))),
            ("minutes", scenario.Node["minutes"]),
            ("cluster", scenario.Node["cluster"]),
            ("proves", List([Text(goal)])),
            ("vars", ComposeVars()),
            ("marking", scenario.Node["marking"]),
            ("service", service),
            ("causes", List(_causes.Select(ComposeCause))));

        var ticket = Escape(draft.Ticket).Select(TicketText.Quote);
        var page = Join(ticket, ServiceDescription.Write(new IncidentScenario(incident)));
        return LabReader.ReadArchived(CanonicalJson.Write(incident), page);
    }

    private YamlMap? ComposeVars()
    {
        if (scenario.Node["vars"] is not { } vars) return null;
        return Map([.. vars.Entries.Select(entry => (entry.Key.Text, (YamlNode?)ComposeVar(entry)))]);
    }

    private YamlNode ComposeVar(YamlEntry variable) => variable.Key.Text switch
    {
        Onset when _onset is { } minutes => Map(("compute", Number(minutes))),
        "typo" when _names.Rename(scenario.Topic) != scenario.Topic =>
            Map(("pick", List(ScenarioNames.ListTypos(draft.Topic).Select(typo => Text(typo))))),
        _ => variable.Value,
    };

    private YamlMap ComposeService()
    {
        const string History = "history-minutes";
        int history = LabShapes.Int(scenario.Service[History]) ?? IncidentForms.DefaultHistoryMinutes;
        return With(_names.Rename(scenario.Service), History, Number(history + Shift));
    }

    /// <summary>Of the attempts it keeps only the first repair, which the test before publishing replays.</summary>
    private YamlMap ComposeCause(YamlNode cause)
    {
        var evidence = _names.Rename(cause["evidence"]!);
        var postmortem = Escape(draft.Postmortem);
        return Map(
            ("cause", cause["cause"]),
            ("timeline", List(cause["timeline"]!.Items.Select(ComposeEvent))),
            ("evidence", evidence),
            ("happened", Text(postmortem.Ko.Length == 0 ? Prose("happened") : WithEvidence(postmortem, evidence))),
            ("signal", Text(Prose("signal"))),
            ("remedy", Text(Prose("remedy"))),
            ("right", List([_names.Rename(cause["right"]!.Items[0])])));

        LocalizedText Prose(string key) => LabReader.Text(cause[key]!).Select(_names.RenameInProse);
    }

    private YamlNode ComposeEvent(YamlNode timed) => LabShapes.Int(timed[MinutesBefore]) is { } minutes
        ? With(_names.Rename(timed), MinutesBefore, Number(Math.Max(1, minutes + Shift)))
        : _names.Rename(timed);

    /// <summary>A postmortem cannot know the values that a learner has drawn.</summary>
    private static LocalizedText WithEvidence(LocalizedText postmortem, YamlNode evidence)
    {
        string values = string.Join(", ", LabShapes.Words(evidence["values"]).Select(value => $"`{value}`"));
        return values.Length == 0 ? postmortem : Join(postmortem, new($"이번 시도의 근거: {values}", $"The evidence in this run: {values}"));
    }

    /// <summary>Pasted texts have no placeholders, but often JSON.</summary>
    private static LocalizedText Escape(LocalizedText text) =>
        IncidentDraft.Complete(text).Select(side => side.Replace("{", "{{", StringComparison.Ordinal));

    private static LocalizedText Join(LocalizedText first, LocalizedText second) =>
        new(first.Ko + "\n\n" + second.Ko, first.En + "\n\n" + second.En);

    private static YamlMap With(YamlNode map, string key, YamlNode value) =>
        new([.. map.Entries.Where(entry => entry.Key.Text != key), new YamlEntry(Text(key), value)], 0, 0);

    private static YamlMap Map(params (string Key, YamlNode? Value)[] entries) =>
        new([.. entries.Where(entry => entry.Value is not null).Select(entry => new YamlEntry(Text(entry.Key), entry.Value!))], 0, 0);

    private static YamlList List(IEnumerable<YamlNode> items) => new([.. items], 0, 0);

    private static YamlMap Text(LocalizedText text) => Map(("ko", Text(text.Ko)), ("en", Text(text.En)));

    private static YamlScalar Text(string text) => new(text, true, 0, 0);

    private static YamlScalar Number(int number) => new(number.ToString(CultureInfo.InvariantCulture), false, 0, 0);
}
