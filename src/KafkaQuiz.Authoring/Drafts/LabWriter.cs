using System.Text.Json.Nodes;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Questions.Own;
using static KafkaQuiz.Authoring.Drafts.Nodes;

namespace KafkaQuiz.Authoring.Drafts;

/// <summary>
/// The one writer of a lab's YAML. It writes only the difference between two drafts, so the comments, hints, checks and translations that
/// the author has added stay. Where she has changed the same value, the draft's is the later one and wins.
/// </summary>
internal static class LabWriter
{
    /// <summary>The text of a new lab.</summary>
    public static string Write(LabDraft lab) => QuestionYaml.Write(DraftFormat.Write(lab));

    /// <param name="yaml">The saved text, which <see cref="LabDraft.Read"/> can read.</param>
    /// <param name="before">The lab as a form showed it.</param>
    /// <param name="after">What the form made of it.</param>
    public static string Write(string yaml, LabDraft before, LabDraft after) =>
        YamlSplice.Apply(yaml, Apply(before, after, DraftFormat.Parse(yaml)!));

    /// <summary>Changes a text that <see cref="LabDraft.Read"/> can read.</summary>
    public static string Change(string yaml, Func<LabDraft, LabDraft> change)
    {
        var saved = LabDraft.Read(yaml)!;
        return Write(yaml, saved, change(saved));
    }

    /// <summary>A changed lab to try out.</summary>
    public static LabDefinition Change(LabDefinition lab, Func<LabDraft, LabDraft> change)
    {
        var saved = LabDraft.Of(lab);
        return LabArchive.Read(Apply(saved, change(saved), DraftFormat.Parse(lab)).ToJsonString(), lab.PageTemplate);
    }

    /// <summary>Whether a text says exactly what a draft does.</summary>
    public static bool Matches(string yaml, LabDraft lab) => JsonNode.DeepEquals(DraftFormat.Parse(yaml), DraftFormat.Write(lab));

    /// <returns>A new tree; null if the value is removed.</returns>
    public static JsonNode? Merge(JsonNode? before, JsonNode? after, JsonNode? saved)
    {
        if (JsonNode.DeepEquals(before, after)) return saved?.DeepClone();
        if (JsonNode.DeepEquals(before, saved) || JsonNode.DeepEquals(after, saved)) return after?.DeepClone();
        return (before, after, saved) switch
        {
            (JsonObject or null, JsonObject next, JsonObject map) => MergeMaps(before, next, map),
            (JsonArray or null, JsonArray next, JsonArray list) => MergeLists(before as JsonArray ?? [], next, list),
            (JsonObject, null, JsonObject map) => MergeMaps(before, [], map) is { Count: > 0 } rest ? rest : null,
            (JsonArray old, null, JsonArray list) => MergeLists(old, [], list) is { Count: > 0 } rest ? rest : null,
            (JsonValue, JsonValue, JsonObject map) when map["ko"] is not null && map["en"] is not null =>
                ReplaceOneLanguage($"{before}", $"{after}", map),
            _ => after?.DeepClone(),
        };
    }

    private static JsonNode Apply(LabDraft before, LabDraft after, JsonObject saved)
    {
        var merged = Merge(DraftFormat.Write(before), DraftFormat.Write(after), saved)!;
        if (after.Script is { } script) ScriptWriter.WriteInto(merged["program"]!, script);
        return merged;
    }

    /// <summary>A form shows one language of a text that the author has translated, and must leave the other alone.</summary>
    private static JsonObject ReplaceOneLanguage(string shown, string changed, JsonObject languages)
    {
        var (ko, en) = ($"{languages["ko"]}", $"{languages["en"]}");
        bool isKorean = shown == ko || (shown != en && LabSyntax.IsKorean(shown));
        return Map(("ko", isKorean || ko == en ? changed : ko), ("en", isKorean && ko != en ? en : changed));
    }

    private static JsonObject MergeMaps(JsonNode? before, JsonObject after, JsonObject saved) => Map(
        [.. after.Concat(saved).Select(entry => entry.Key).Distinct().Select(key => (key, Merge(before?[key], after[key], saved[key])))]);

    private static JsonArray MergeLists(JsonArray before, JsonArray after, JsonArray saved)
    {
        var (old, next, merged) = (ByIdentity(before), ByIdentity(after), ByIdentity(saved));
        foreach (var removed in old.Keys.Except(next.Keys))
        {
            // A hint that the author has reworded is hers.
            if (JsonNode.DeepEquals(Child(old[removed], "say"), Child(merged.GetValueOrDefault(removed), "say"))) merged.Remove(removed);
        }

        // From the end, so that a new item goes before the one that follows it in the draft.
        int position = merged.Count;
        foreach (var (identity, item) in next.Reverse())
        {
            if (merged.TryGetValue(identity, out var present))
            {
                merged[identity] = Merge(old.GetValueOrDefault(identity), item, present);
                position = merged.IndexOf(identity);
            }
            else if (!old.ContainsKey(identity))
            {
                merged.Insert(position, identity, item);
            }
        }

        return new JsonArray([.. merged.Values.Select(item => item?.DeepClone())]);
    }

    /// <summary>A step may occur several times.</summary>
    private static OrderedDictionary<(string Name, int Occurrence), JsonNode?> ByIdentity(JsonArray list)
    {
        OrderedDictionary<(string Name, int Occurrence), JsonNode?> items = [];
        foreach (var item in list)
        {
            string name = Identify(item);
            items.Add((name, items.Keys.Count(key => key.Name == name)), item);
        }

        return items;
    }

    /// <summary>
    /// Tasks and answers are known by their id, hints by their condition, and steps by their content. A check stays the same one when
    /// either side changes its number, because the lab would otherwise require both numbers.
    /// </summary>
    private static string Identify(JsonNode? item)
    {
        if (Child(item, "id") is { } id) return $"{id}";
        if (Child(item, "say") is not null) return Fingerprint(Child(item, "when"));
        return WrittenCheck.Read(item)?.ToRequirement().Subject ?? Fingerprint(item);
    }
}
