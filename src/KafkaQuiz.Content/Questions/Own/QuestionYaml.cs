using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Yaml;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace KafkaQuiz.Content.Questions.Own;

/// <summary>Converts between the YAML text of questions and a JSON tree that importers and the editor can build and change.</summary>
public static class QuestionYaml
{
    private static readonly string[] keyOrder = ["id", "kind", "level", "points", "given", "require", "ask", "text", "ko", "en"];

    /// <summary>The tree of a YAML text. Null, with the reason, if it is not YAML or repeats a key.</summary>
    public static JsonNode? Parse(string yaml, out Fault? fault)
    {
        var faults = new FaultList("question");
        var node = YamlFile.Read(yaml, faults);
        var tree = node is null ? null : ToTree(node, faults);
        fault = faults.All.Count > 0 ? faults.All[0] : null;
        return fault is null ? tree : null;
    }

    /// <summary>The tree of a question as its author wrote it, without comments, <c>objective</c> and <c>retired</c>.</summary>
    public static JsonObject ToTree(Question question)
    {
        var tree = (JsonObject)JsonNode.Parse(question.Info.Canonical)!["question"]!.DeepClone();
        foreach (var (key, value) in JsonNode.Parse(question.Info.Annotations)!.AsObject())
            tree[key] = value?.DeepClone();
        return tree;
    }

    /// <summary>The YAML text of a tree, in block style.</summary>
    public static string Write(JsonNode tree)
    {
        using var text = new StringWriter { NewLine = "\n" };
        var emitter = new Emitter(text, new EmitterSettings().WithIndentedSequences().WithNewLine("\n"));
        emitter.Emit(new StreamStart());
        emitter.Emit(new DocumentStart());
        Emit(emitter, tree);
        emitter.Emit(new DocumentEnd(isImplicit: true));
        emitter.Emit(new StreamEnd());
        return text.ToString();
    }

    private static JsonNode? ToTree(YamlNode node, FaultList faults)
    {
        switch (node)
        {
            case YamlScalar { Type: ScalarType.Null }:
                return null;
            case YamlScalar { Type: ScalarType.Number or ScalarType.Truth }:
                return JsonNode.Parse(node.Text);
            case YamlScalar:
                return JsonValue.Create(node.Text);
            case YamlList:
                return new JsonArray([.. node.Items.Select(item => ToTree(item, faults))]);
        }

        Shapes.MapShape.CheckRepeats(node, faults);
        var map = new JsonObject();
        foreach (var (key, value) in node.Entries)
            map[key.Text] = ToTree(value, faults);
        return map;
    }

    private static void Emit(Emitter emitter, JsonNode? node)
    {
        switch (node)
        {
            case JsonObject map:
                emitter.Emit(new MappingStart());
                foreach (var (key, value) in map.OrderBy(entry => Rank(entry.Key)))
                {
                    EmitText(emitter, key);
                    Emit(emitter, value);
                }

                emitter.Emit(new MappingEnd());
                break;
            case JsonArray list:
                emitter.Emit(new SequenceStart(AnchorName.Empty, TagName.Empty, isImplicit: true, SequenceStyle.Block));
                foreach (var item in list)
                    Emit(emitter, item);
                emitter.Emit(new SequenceEnd());
                break;
            case JsonValue value when value.GetValueKind() == JsonValueKind.String:
                EmitText(emitter, value.GetValue<string>());
                break;
            default:
                emitter.Emit(new Scalar(node?.ToJsonString() ?? "null"));
                break;
        }
    }

    private static int Rank(string key) => Array.IndexOf(keyOrder, key) is >= 0 and var rank ? rank : keyOrder.Length;

    // The emitter itself falls back to quotes where a text cannot be written in the style that is asked for.
    private static void EmitText(Emitter emitter, string text)
    {
        var style = ScalarStyle.Plain;
        if (new YamlScalar(text, false, 0, 0).Type != ScalarType.Text || text.AsSpan().ContainsAny("\r\t\u0085\u2028\u2029"))
            style = ScalarStyle.DoubleQuoted;
        else if (text.Contains('\n', StringComparison.Ordinal))
            style = char.IsWhiteSpace(text[0]) || text.EndsWith("\n\n", StringComparison.Ordinal)
                ? ScalarStyle.DoubleQuoted
                : ScalarStyle.Literal;
        emitter.Emit(new Scalar(AnchorName.Empty, TagName.Empty, text, style, isPlainImplicit: true, isQuotedImplicit: true));
    }
}
