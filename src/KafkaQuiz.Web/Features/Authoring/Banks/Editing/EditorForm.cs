using System.Globalization;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Editing;

/// <summary>
/// A question's YAML as the fields of a form. Only fields that the author changed are written back, so keys without a field are never
/// lost, and a form without changes leaves the text as it is, comments included.
/// </summary>
public sealed class EditorForm
{
    private const int MinRows = 4;
    private readonly string _yaml;
    private readonly JsonObject _tree;

    private EditorForm(string yaml, JsonObject tree, QuestionKind kind)
    {
        _yaml = yaml;
        _tree = tree;
        Kind = kind;
        Main = [.. EditorFields.Primary(kind).SelectMany(Fill)];
        More = [.. EditorFields.More().SelectMany(Fill)];
        Image = tree["figure"] is null ? [] : [.. EditorFields.Image().SelectMany(Fill)];
    }

    public QuestionKind Kind { get; }

    public IReadOnlyList<EditorField> Main { get; }

    public IReadOnlyList<EditorField> More { get; }

    /// <summary>Empty if the question has no image.</summary>
    public IReadOnlyList<EditorField> Image { get; }

    /// <summary>Every input of the form.</summary>
    public IEnumerable<EditorField> Inputs =>
        Sections.SelectMany(shown => shown.Type == FieldType.Rows ? shown.Rows.SelectMany(row => row) : [shown]);

    private IEnumerable<EditorField> Sections => Main.Concat(More).Concat(Image);

    /// <summary>The form of a question; null if the text is no YAML map with a known kind, and so can only be edited as YAML.</summary>
    public static EditorForm? Parse(string yaml)
    {
        if (yaml.Length > OwnQuestion.MaxLength || QuestionYaml.Parse(yaml, out _) is not JsonObject tree) return null;
        return QuestionKinds.TryParse(tree["kind"]?.ToString() ?? "", out var kind) ? new(yaml, tree, kind) : null;
    }

    /// <summary>The field at which a problem is shown; null if no field holds its path.</summary>
    public string? FindField(string path) => Inputs.Concat(Sections).Select(shown => shown.Path)
        .FirstOrDefault(candidate => path == candidate || path.StartsWith(candidate + ".", StringComparison.Ordinal));

    /// <summary>The YAML with what was typed. A nested value that is not YAML is left as it was, with an error under its path.</summary>
    public string Apply(IFormCollection form, IDictionary<string, string> errors)
    {
        var tree = (JsonObject)_tree.DeepClone();
        bool isChanged = false;
        foreach (var input in Inputs.Where(input => input.Type == FieldType.Check || form.ContainsKey(input.Name)))
        {
            string typed = form[input.Name].ToString().ReplaceLineEndings("\n").Trim();
            if (typed == input.Value.Trim()) continue;
            var value = ToValue(input, typed, errors);
            if (errors.ContainsKey(input.Path)) continue;
            Set(tree, input.Path.Split('.'), value);
            isChanged = true;

            // A copy of a course question states its quantity, which has no field and may not fit the new text or unit.
            if (input.Path.Split('.')[0] is "ask" or "unit") tree.Remove("quantity");
        }

        if (!isChanged) return _yaml;
        if (tree["figure"] is null) tree.Remove("figure-alt");
        RemoveEmpty(tree);
        return QuestionYaml.Write(tree);
    }

    private static JsonNode? ToValue(EditorField input, string typed, IDictionary<string, string> errors)
    {
        if (typed.Length == 0) return null;
        switch (input.Type)
        {
            case FieldType.Check:
                return true;
            case FieldType.Select when typed is "true" or "false":
                return typed == "true";
            case FieldType.Number when decimal.TryParse(typed, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number):
                return number;
            case FieldType.Lines:
                string[] lines = typed.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
                return new JsonArray([.. lines.Select(line => (JsonNode)line)]);
            case FieldType.Yaml:
                var value = QuestionYaml.Parse(typed, out var fault);
                if (fault is not null) errors[input.Path] = fault.Message.Shown();
                return value;
            default:
                return typed;
        }
    }

    private static bool IsIndex(string step, out int index) => int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out index);

    private static JsonNode? Child(JsonNode? parent, string step) => parent switch
    {
        JsonObject map => map[step],
        JsonArray list when IsIndex(step, out int index) => list.ElementAtOrDefault(index),
        _ => null,
    };

    private static void Set(JsonNode parent, string[] steps, JsonNode? value)
    {
        if (steps.Length > 1)
        {
            bool needsList = IsIndex(steps[1], out _);
            var child = Child(parent, steps[0]);
            if (needsList ? child is not JsonArray : child is not JsonObject)
            {
                child = needsList ? new JsonArray() : new JsonObject();
                Set(parent, [steps[0]], child);
            }

            Set(child!, steps[1..], value);
        }
        else if (parent is JsonArray list && IsIndex(steps[0], out int index))
        {
            while (list.Count <= index) list.Add(null);
            list[index] = value;
        }
        else
        {
            parent[steps[0]] = value;
        }
    }

    /// <returns>Whether nothing is left of the node.</returns>
    private static bool RemoveEmpty(JsonNode? node)
    {
        if (node is JsonObject map)
        {
            foreach (string key in map.Where(entry => RemoveEmpty(entry.Value)).Select(entry => entry.Key).ToList()) map.Remove(key);
            return map.Count == 0;
        }

        if (node is not JsonArray list) return node is null;
        list.RemoveAll(RemoveEmpty);
        return list.Count == 0;
    }

    private static bool IsOneLine(JsonNode? node) => node is JsonValue && !node.ToString().Contains('\n', StringComparison.Ordinal);

    private IEnumerable<EditorField> Fill(EditorField input)
    {
        var node = input.Path.Split('.').Aggregate((JsonNode?)_tree, Child);
        string text = node?.ToString() ?? "";
        switch (input.Type)
        {
            case FieldType.Rows when node is null or JsonArray:
                // One row more than there are, so that another can be added without a script.
                var rows = Enumerable.Range(0, Math.Max(MinRows, ((node as JsonArray)?.Count ?? 0) + 1)).Select(index => FillRow(input, index));
                return [input with { Rows = [.. rows] }];
            case FieldType.Text or FieldType.LongText when node is JsonObject:
                return
                [
                    .. Fill(input with { Path = input.Path + ".ko", Label = input.Label + T(" · 한국어", " · Korean") }),
                    .. Fill(input with { Path = input.Path + ".en", Label = input.Label + T(" · 영어", " · English"), Help = null }),
                ];
            case FieldType.Lines when node is JsonArray list && list.All(IsOneLine):
                return [input with { Value = string.Join('\n', list) }];
            case FieldType.Yaml:
            case var _ when node is JsonArray or JsonObject:
                return [input with { Type = FieldType.Yaml, Value = node is null ? "" : QuestionYaml.Write(node) }];
            case FieldType.Check:
                return [input with { Value = text.Equals("true", StringComparison.OrdinalIgnoreCase) ? "true" : "" }];
            case FieldType.Select when input.Options.All(option => option.Value != text):
                return [input with { Value = text, Options = [.. input.Options, (text, text)] }];
            case FieldType.Text or FieldType.Number when text.Contains('\n', StringComparison.Ordinal):
                return [input with { Type = FieldType.LongText, Value = text }];
            default:
                return [input with { Value = text }];
        }
    }

    private List<EditorField> FillRow(EditorField rows, int index) =>
    [
        .. rows.Columns.SelectMany(column => Fill(column with
        {
            Path = string.Create(CultureInfo.InvariantCulture, $"{rows.Path}.{index}.{column.Path}"),
            Label = string.Create(CultureInfo.InvariantCulture, $"{column.Label} {index + 1}"),
        })),
    ];
}
