using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Content.Labs.Incidents.Own;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>
/// Reads an instructor's own lab with the model and the validator of the course's labs. It is one YAML text that includes its page.
/// One language is enough, attempts besides the solution are optional, and <see cref="OwnLabLimits"/> apply.
/// </summary>
public static partial class OwnLab
{
    /// <summary>How the id of every instructor's lab begins. Sixteen hex digits follow.</summary>
    public const string Prefix = "own-";

    /// <summary>Maximum number of characters in the YAML text.</summary>
    public const int MaxLength = 64 * 1024;

    /// <summary>The same for a programming lab, whose <c>program</c> holds recorded results and source code.</summary>
    public const int MaxProgramLength = 2 * 1024 * 1024;

    private const string PageKey = "page";

    // A course lab has dozens of attempts, which are slow to replay and would all have to follow the instructor's changes.
    private static readonly string[] uncopiedKeys = ["id", "right", "wrong", "fine", "must-fail"];

    private static readonly ConcurrentDictionary<Language, string> schemas = new();

    // The server chooses the id. An incident has a shape of its own.
    private static readonly MapShape shape = new(
    [
        .. LabReader.Shape.Keys.Where(key => key.Name is not ("id" or "kind")),
        Key.Optional("kind", new EnumShape("program")),
        Key.Required(PageKey, LocalizedShape.Any),
    ]);

    // The server runs no program of an instructor's, not even a simulated one. Its author runs the model solution instead.
    private static readonly MapShape programShape = new([.. shape.Keys.Where(key => !AuthoredLab.IsAttempt(key.Name))]);

    /// <summary>Whether an id is that of an instructor's lab.</summary>
    public static bool IsOwn(string id) => Id().IsMatch(id);

    /// <summary>The most characters that this YAML text may have.</summary>
    public static int GetMaxLength(string yaml) => ProgramKey().IsMatch(yaml) ? MaxProgramLength : MaxLength;

    /// <summary>Reads and validates a lab. Bad input never throws.</summary>
    /// <param name="yaml">The lab, without an <c>id</c> and with a <c>page</c>.</param>
    /// <param name="id">Its id, for which <see cref="IsOwn"/> holds.</param>
    /// <param name="course">Has the section that the lab names.</param>
    public static OwnLabReading Read(string yaml, string id, CourseContent course)
    {
        if (!IsOwn(id)) throw new ArgumentException("Not the id of an instructor's lab.", nameof(id));

        var faults = new FaultList("lab") { IsRelaxed = true };
        LabDefinition? lab = null;
        int maxLength = GetMaxLength(yaml);
        if (yaml.Length > maxLength)
        {
            var message = new LocalizedText($"실습이 너무 깁니다({maxLength}자 이하).", $"The lab is too long (at most {maxLength} characters).");
            faults.Add(FaultSeverity.Error, 1, 1, "too-long", message);
        }
        else if (YamlFile.Read(yaml, faults) is { } node)
        {
            try
            {
                lab = Validate(node, id, course, faults);
            }
            catch (Exception error) when (IsBadNumber(error))
            {
                faults.Error(node, "out-of-range", "너무 크거나 정수가 아닌 숫자가 있습니다.", "A number is too large, or not a whole number.");
            }
        }

        var problems = faults.All.DistinctBy(fault => (fault.Place, fault.Code)).OrderBy(fault => fault.Place.Line);
        return new(faults.Errors == 0 ? lab : null, [.. problems]);
    }

    /// <summary>
    /// Whether a seed gives a lab that has no error and keeps the limits. Only a few seeds are tried when a lab is read, so a session
    /// must ask this of its own.
    /// </summary>
    public static bool CanDraw(LabDefinition lab, ulong seed)
    {
        if (lab is AuthoredIncident) return true;
        try
        {
            return ((AuthoredLab)lab).TryFor(seed, new FaultList(lab.Id) { IsRelaxed = true }, withAttempts: true) is not null;
        }
        catch (Exception error) when (IsBadNumber(error))
        {
            return false;
        }
    }

    /// <summary>The JSON Schema of an instructor's lab, with a description of each key in that language.</summary>
    public static string Schema(Language language) =>
        schemas.GetOrAdd(language, static language => LabSchema.Create(shape, language, isOwn: true).ToJsonString());

    /// <summary>Why a lab cannot run on a learner's own Kafka; null if it can. It may give answers away, so only authors see it.</summary>
    public static LocalizedText? FindOwnClusterObstacle(LabDefinition lab) =>
        lab is AuthoredLab authored ? OwnClusterRules.FindObstacle(authored) : OwnIncident.NeedsPracticeCluster;

    /// <summary>Warnings for the texts that differ from an earlier state of the lab in only one of their two languages.</summary>
    /// <returns>Null if <paramref name="yaml"/> cannot be parsed.</returns>
    public static IReadOnlyList<Fault>? FindOneSidedChanges(string earlierYaml, string yaml)
    {
        if (yaml.Length > GetMaxLength(yaml) || Parse(yaml) is not { } after) return null;
        var faults = new FaultList("lab");
        if (Parse(earlierYaml) is { } before) TranslationChanges.Check(before, after, faults);
        return faults.All;
    }

    /// <summary>
    /// Whether two versions give the learner of a seed the same setup, and the same values in their texts. Only then is it fair to
    /// regrade work on the first with the checks of the second.
    /// </summary>
    public static bool HasSameStart(LabDefinition started, LabDefinition corrected, ulong seed)
    {
        if (started is AuthoredIncident || corrected is AuthoredIncident) return OwnIncident.HasSameOutage(started, corrected);
        if (!CanDraw(corrected, seed)) return false;
        var values = corrected.For(seed).Vars;
        return started.For(seed).OpenVars.All(shown => values.GetValueOrDefault(shown.Key, shown.Value) == shown.Value)
            && ((AuthoredLab)started).WriteSetup(seed) == ((AuthoredLab)corrected).WriteSetup(seed)
            && HasSameRuns(started, corrected);
    }

    /// <summary>Whether a program meets the same input, expected results and failures in both labs. Free parts may differ.</summary>
    public static bool HasSameRuns(LabDefinition first, LabDefinition second) =>
        JsonNode.DeepEquals(DescribeRuns(first), DescribeRuns(second));

    /// <summary>The YAML text of a copy of a programming lab of the course, with its starters and its Node.js solution.</summary>
    /// <param name="lab">The original.</param>
    /// <param name="root">The folder that holds <c>labs</c>.</param>
    public static string CopyProgram(LabDefinition lab, string root)
    {
        var tree = QuestionYaml.Parse(Copy(lab, []), out _)!;
        var program = tree["program"]!.AsObject();
        program.Remove("passed-by-starters");
        var starters = new JsonObject();
        foreach (string language in StarterProject.Languages.Keys)
        {
            if (StarterProject.ReadProgram(root, lab.For(0), language) is { } source) starters[language] = source;
        }

        if (starters.Count > 0) program["starters"] = starters;
        if (StarterProject.FindSolution(root, lab, "node") is { } model)
            program["model"] = File.ReadAllText(model).ReplaceLineEndings("\n");
        return QuestionYaml.Write(tree);
    }

    /// <summary>Whether a lab has <c>marking: own-work</c>.</summary>
    public static bool EarnsForOwnWork(LabDefinition lab) => lab.EarnsForOwnWork;

    /// <summary>A lab's YAML text with <c>marking: own-work</c>. A text that is not a lab is returned unchanged.</summary>
    public static string WithOwnWorkMarking(string yaml)
    {
        string name = MarkingForms.Marking.Name;
        var entries = Parse(yaml)?.Entries ?? [];
        var existing = entries.FirstOrDefault(entry => entry.Key.Text == name);
        if ((existing ?? entries.FirstOrDefault(entry => entry.Key.Text == "tasks")) is not { } place) return yaml;
        if (existing?.Value is YamlScalar { Text: MarkingForms.OwnWork }) return yaml;

        var lines = yaml.ReplaceLineEndings("\n").Split('\n').ToList();
        if (existing is not null) lines.RemoveAt(place.Key.Line - 1);
        lines.Insert(place.Key.Line - 1, $"{name}: {MarkingForms.OwnWork}");
        string edited = string.Join('\n', lines);
        if (Parse(edited) is YamlMap read && read[name]?.Text == MarkingForms.OwnWork && read.Entries.Count >= entries.Count) return edited;

        // Only a text with a line for each key can keep its layout and comments.
        var tree = QuestionYaml.Parse(yaml, out _)!;
        tree[name] = MarkingForms.OwnWork;
        return QuestionYaml.Write(tree);
    }

    /// <summary>Whether an instructor's lab can do all that this course lab does.</summary>
    public static bool CanCopy(LabDefinition lab) =>
        lab is { Kind: LabKind.Standard or LabKind.Program, Cluster.Machine: false }
        && (lab.RunsWith is null || lab.For(0).Download is not { HasSourceFiles: true });

    /// <summary>The YAML text of an instructor's copy of a course lab.</summary>
    /// <param name="lab">The original.</param>
    /// <param name="files">Texts of <c>lab.yaml</c> files. If the original's is among them, the copy keeps its layout and comments.</param>
    public static string Copy(LabDefinition lab, IEnumerable<string> files)
    {
        string? file = files.Where(text => text.Contains(lab.Id, StringComparison.Ordinal))
            .FirstOrDefault(text => Parse(text)?["id"]?.Text == lab.Id);
        string source = file ?? QuestionYaml.Write(JsonNode.Parse(lab.Canonical)!);

        var entries = Parse(source)!.Entries;
        string[] omitted = lab.Kind == LabKind.Program ? [.. uncopiedKeys, "solution"] : uncopiedKeys;
        var kept = source.ReplaceLineEndings("\n").TrimEnd().Split('\n').Where((_, index) =>
            entries.LastOrDefault(entry => entry.Key.Line <= index + 1) is { } entry && !omitted.Contains(entry.Key.Text));
        var page = new JsonObject { [PageKey] = new JsonObject { ["ko"] = lab.PageTemplate.Ko, ["en"] = lab.PageTemplate.En } };
        return string.Join('\n', kept) + "\n" + QuestionYaml.Write(page);
    }

    private static JsonObject? DescribeRuns(LabDefinition lab)
    {
        if (lab.Kind != LabKind.Program || JsonNode.Parse(lab.Canonical)!["program"] is not JsonObject program) return null;
        foreach (string key in new[] { "starters", "model", "passed-by-starters", "teaches" }) program.Remove(key);
        foreach (string key in new[] { "free", "observed", "required" }) (program["exercise"] as JsonObject)?.Remove(key);
        program["brokers"] = lab.Cluster.Brokers;
        return program;
    }

    private static YamlNode? Parse(string text) => YamlFile.Read(text, new FaultList("lab"));

    private static bool IsBadNumber(Exception error) => error is OverflowException or FormatException or ArgumentOutOfRangeException;

    private static LabDefinition? Validate(YamlNode written, string id, CourseContent course, FaultList faults)
    {
        if (IncidentReader.IsIncident(written)) return OwnIncident.Read(written, id, course, faults);
        (written["program"] is null ? shape : programShape).Check(written, faults);
        if (faults.Errors == 0) OwnLabLimits.CheckSource(written, faults);
        if (faults.Errors > 0) return null;

        var node = WithPlainTexts(written);
        var idEntry = new YamlEntry(new("id", true, node.Line, node.Column), new YamlScalar(id, true, node.Line, node.Column));
        var lab = new YamlMap([idEntry, .. node.Entries.Where(entry => entry.Key.Text != PageKey)], node.Line, node.Column);
        string[] sections = [.. course.Full.Course.Sections.Select(section => section.Id)];
        return LabReader.Read(lab, LabReader.Text(node[PageKey]!), node[PageKey]!, sections, faults, triesAttempts: true);
    }

    /// <summary>Turns a text that has only one language into a plain text, which is shown in both.</summary>
    private static YamlNode WithPlainTexts(YamlNode node) => node switch
    {
        YamlScalar => node,
        YamlList => new YamlList([.. node.Items.Select(WithPlainTexts)], node.Line, node.Column),
        { Entries: [{ Key.Text: "ko" or "en", Value: YamlScalar text }] } => text,
        _ => new YamlMap([.. node.Entries.Select(WithPlainTexts)], node.Line, node.Column),
    };

    // A field or a header may be called "en".
    private static YamlEntry WithPlainTexts(YamlEntry entry) =>
        FieldCondition.MapKeys.Contains(entry.Key.Text) ? entry : entry with { Value = WithPlainTexts(entry.Value) };

    [GeneratedRegex(@"\Aown-[0-9a-f]{16}\z")]
    private static partial Regex Id();

    [GeneratedRegex("^program:", RegexOptions.Multiline)]
    private static partial Regex ProgramKey();
}

/// <summary>The result of reading an instructor's lab.</summary>
/// <param name="Lab">Null if there is an error.</param>
/// <param name="Problems">Errors and warnings, in the order of their lines.</param>
public sealed record OwnLabReading(LabDefinition? Lab, IReadOnlyList<Fault> Problems);
