using System.Globalization;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Yaml;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace KafkaQuiz.Content.Labs.Incidents.Own;

/// <summary>
/// What an instructor writes of an incident; the rest comes from an <see cref="IncidentScenario"/>. It holds wrong input as it was
/// typed, so that a draft with errors can be saved. An empty value, or an empty language of a text, is one that was left out.
/// </summary>
public sealed record IncidentDraft
{
    /// <summary>The line by which a stored lab is recognised as an incident without reading it.</summary>
    public const string KindLine = "kind: incident";

    private static readonly LocalizedText noText = LocalizedText.Same("");

    public static IncidentDraft Empty { get; } = new();

    public LocalizedText Title { get; init; } = noText;

    /// <summary>None by default, also in a copy: learners see it, and it hints at the cause.</summary>
    public string Section { get; init; } = "";

    /// <summary>The id of the course's incident that was copied.</summary>
    public string BasedOn { get; init; } = "";

    /// <summary>One of <see cref="IncidentCauses"/>. Without it, each learner draws one of the copied incident's.</summary>
    public string Cause { get; init; } = "";

    /// <summary>How long before the ticket the cause strikes.</summary>
    public string MinutesBefore { get; init; } = "";

    public string Producer { get; init; } = "";

    /// <summary>Only some scenarios have one.</summary>
    public string SecondProducer { get; init; } = "";

    public string Consumer { get; init; } = "";

    public string Topic { get; init; } = "";

    /// <summary>The topic that fills a disk, or that a typo creates.</summary>
    public string OtherTopic { get; init; } = "";

    public string Group { get; init; } = "";

    /// <summary>Plain text that learners read at the start.</summary>
    public LocalizedText Ticket { get; init; } = noText;

    /// <summary>Markdown that only the review shows.</summary>
    public LocalizedText Postmortem { get; init; } = noText;

    /// <summary>The keys and their types. <see cref="IncidentDraftRules"/> checks the values.</summary>
    internal static MapShape Shape { get; } = new(
    [
        Key.Required("kind", new EnumShape("incident")),
        .. Empty.Texts.Select(text => Key.Optional(text.Key, LocalizedShape.Any)),
        .. Empty.Values.Select(value => Key.Optional(value.Key, TextShape.Any)),
    ]);

    private (string Key, string Value)[] Values =>
    [
        ("section", Section), ("based-on", BasedOn), ("cause", Cause), ("minutes-before", MinutesBefore), ("producer", Producer),
        ("second-producer", SecondProducer), ("consumer", Consumer), ("topic", Topic), ("other-topic", OtherTopic), ("group", Group),
    ];

    private (string Key, LocalizedText Value)[] Texts => [("title", Title), ("ticket", Ticket), ("postmortem", Postmortem)];

    /// <returns>Null if the text is not YAML, or has anything that a draft cannot hold.</returns>
    public static IncidentDraft? Parse(string yaml)
    {
        var faults = new FaultList("lab") { IsRelaxed = true };
        if (YamlFile.Read(yaml, faults) is not { } node) return null;
        Shape.Check(node, faults);
        return faults.Errors == 0 ? Read(node) : null;
    }

    /// <summary>Makes a draft of the values and texts that are stored under its keys, such as <c>minutes-before</c>.</summary>
    public static IncidentDraft Create(Func<string, string> getValue, Func<string, LocalizedText> getText)
    {
        return new()
        {
            Title = Text("title"),
            Section = Value("section"),
            BasedOn = Value("based-on"),
            Cause = Value("cause"),
            MinutesBefore = Value("minutes-before"),
            Producer = Value("producer"),
            SecondProducer = Value("second-producer"),
            Consumer = Value("consumer"),
            Topic = Value("topic"),
            OtherTopic = Value("other-topic"),
            Group = Value("group"),
            Ticket = Text("ticket"),
            Postmortem = Text("postmortem"),
        };

        string Value(string key) => Clean(getValue(key));

        LocalizedText Text(string key) => getText(key).Select(Clean);
    }

    /// <summary>
    /// A copy of an incident of the course, with its names, its ticket and all its causes. It has only its author's language, because a
    /// translation that nobody edits would describe another outage.
    /// </summary>
    public static IncidentDraft CopyOf(LabDefinition incident, Language language)
    {
        var original = (AuthoredIncident)incident;
        var scenario = new IncidentScenario(original.Node);
        return new()
        {
            Title = InOneLanguage(original.Title),
            BasedOn = original.Id,
            Producer = scenario.Producers[0],
            SecondProducer = scenario.Producers.ElementAtOrDefault(1) ?? "",
            Consumer = scenario.Consumer,
            Topic = scenario.Topic,
            Ticket = InOneLanguage(original.Page.Select(FindQuotation)),
        };

        LocalizedText InOneLanguage(LocalizedText text) => language == Language.Ko ? text with { En = "" } : text with { Ko = "" };
    }

    public string ToYaml()
    {
        using var yaml = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        var emitter = new Emitter(yaml, new EmitterSettings().WithNewLine("\n"));
        emitter.Emit(new StreamStart());
        emitter.Emit(new DocumentStart());
        emitter.Emit(new MappingStart());
        Emit(emitter, "kind", "incident");
        foreach (var (key, value) in Values) Emit(emitter, key, value);
        foreach (var (key, text) in Texts.Where(text => text.Value != noText))
        {
            emitter.Emit(new Scalar(key));
            emitter.Emit(new MappingStart());
            Emit(emitter, "ko", text.Ko);
            Emit(emitter, "en", text.En);
            emitter.Emit(new MappingEnd());
        }

        emitter.Emit(new MappingEnd());
        emitter.Emit(new DocumentEnd(isImplicit: true));
        emitter.Emit(new StreamEnd());
        return yaml.ToString();
    }

    /// <summary>Reads a node that has the <see cref="Shape"/>.</summary>
    internal static IncidentDraft Read(YamlNode node) => Create(key => node[key]?.Text ?? "", key => ReadText(node[key]));

    /// <summary>The text in both languages: one that was left out shows the other.</summary>
    internal static LocalizedText Complete(LocalizedText text) =>
        new(text.Ko.Length > 0 ? text.Ko : text.En, text.En.Length > 0 ? text.En : text.Ko);

    private static LocalizedText ReadText(YamlNode? node)
    {
        if (node is not YamlScalar) return new(node?["ko"]?.Text ?? "", node?["en"]?.Text ?? "");
        bool isKorean = node.Text.AsSpan().ContainsAnyInRange('가', '힣');
        return isKorean ? new LocalizedText(node.Text, "") : new LocalizedText("", node.Text);
    }

    private static string Clean(string text) => text.ReplaceLineEndings("\n").Replace("\0", "", StringComparison.Ordinal).Trim();

    private static string FindQuotation(string page) =>
        string.Join('\n', page.Split('\n').Where(line => line.StartsWith('>')).Select(line => line[1..].Trim()));

    private static void Emit(Emitter emitter, string key, string value)
    {
        if (value.Length == 0) return;
        bool isWord = char.IsAsciiLetterLower(value[0]) && value.All(letter => char.IsAsciiLetterLower(letter) || letter == '-');
        var style = isWord && value != "null" ? ScalarStyle.Plain : ScalarStyle.DoubleQuoted;
        if (value.Contains('\n', StringComparison.Ordinal) && !value.Contains('\t', StringComparison.Ordinal)) style = ScalarStyle.Literal;
        emitter.Emit(new Scalar(key));
        emitter.Emit(new Scalar(AnchorName.Empty, TagName.Empty, value, style, isPlainImplicit: true, isQuotedImplicit: true));
    }
}
