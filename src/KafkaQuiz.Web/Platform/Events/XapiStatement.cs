using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Data.Events;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>
/// An event as a learning record store takes it: one xAPI 1.0.3 statement with the event's id, so that a store that gets it twice keeps it once. Verbs and kinds of activities
/// are those of ADL's vocabulary.
/// </summary>
internal static class XapiStatement
{
    private const string Vocabulary = "http://adlnet.gov/expapi/";

    private static readonly JsonSerializerOptions readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <param name="site">The server's public address without a trailing slash.</param>
    /// <returns>Null for what xAPI has no words for.</returns>
    public static byte[]? Write(OutboxEvent waiting, string site)
    {
        var data = JsonNode.Parse(waiting.Data)!.AsObject();
        // The activity's kind, and its name below the site's: an id, not a page.
        var (verb, ko, kind, name) = waiting.Type switch
        {
            FactTypes.AttemptSubmitted => ("completed", "마침", "assessment", Assessed(data)),
            FactTypes.GradeChanged => ("scored", "점수를 받음", "assessment", Assessed(data)),
            FactTypes.ChapterPassed => ("passed", "통과함", "module", $"chapter/{data["chapter"]}"),
            FactTypes.LabPassed => ("passed", "통과함", "simulation", $"lab/{data["lab"]}"),
            FactTypes.CourseCompleted => ("completed", "마침", "course", "course"),
            _ => ("", "", "", ""),
        };
        if (verb.Length == 0) return null;

        var context = new JsonObject { ["platform"] = "KafkaQuiz" };
        if (waiting.Type != FactTypes.CourseCompleted)
            context["contextActivities"] = new JsonObject { ["parent"] = new JsonArray(new JsonObject { ["id"] = $"{site}/activities/course" }) };
        var statement = new JsonObject
        {
            ["id"] = waiting.Id.ToString(),
            ["actor"] = new JsonObject
            {
                ["objectType"] = "Agent",
                ["account"] = new JsonObject { ["homePage"] = site, ["name"] = waiting.LearnerId.ToString() },
            },
            ["verb"] = new JsonObject { ["id"] = $"{Vocabulary}verbs/{verb}", ["display"] = new JsonObject { ["ko"] = ko, ["en"] = verb } },
            ["object"] = new JsonObject
            {
                ["objectType"] = "Activity",
                ["id"] = $"{site}/activities/{name}",
                ["definition"] = new JsonObject { ["type"] = $"{Vocabulary}activities/{kind}", ["name"] = data["title"]!.DeepClone() },
            },
            ["result"] = Result(data, verb),
            ["context"] = context,
            ["timestamp"] = waiting.At.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture),
        };
        return Encoding.UTF8.GetBytes(statement.ToJsonString(readable));
    }

    /// <summary>By chapter, section or lab; questions from all over the course by their assignment.</summary>
    private static string Assessed(JsonObject data)
    {
        var of = $"{data["scope"]}" is { Length: > 0 } scope ? scope : $"{data["assignment"]?["id"]}";
        return of.Length > 0 ? $"{data["kind"]}/{of}" : $"{data["kind"]}";
    }

    private static JsonObject Result(JsonObject data, string verb)
    {
        var result = new JsonObject { ["completion"] = true };
        if (verb == "passed") result["success"] = true;
        // An event without points tells of a result that is held back, or of one that does not count.
        if (data["score"] is { } score)
            result["score"] = new JsonObject { ["scaled"] = score["share"]!.DeepClone(), ["raw"] = score["points"]!.DeepClone(), ["min"] = 0, ["max"] = score["maxPoints"]!.DeepClone() };
        else if (data["share"] is { } share) result["score"] = new JsonObject { ["scaled"] = share.DeepClone() };
        return result;
    }
}
