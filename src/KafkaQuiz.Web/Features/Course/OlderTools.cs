using KafkaQuiz.Workbench;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>Advice for a reader whose version of Kafka is not known.</summary>
internal static class OlderTools
{
    /// <summary>A line of Markdown that says which options of the text's commands to replace. Null if there are none.</summary>
    public static string? Explain(string markdown)
    {
        var changes = OlderToolOptions.FindChanges(markdown).Select(change => $"`{change.Current}` → `{change.Older}`").ToList();
        if (changes.Count == 0) return null;
        return T("Kafka 4.1 이하에서는 옵션을 바꿔 씁니다: ", "With Kafka 4.1 or earlier, replace: ") + string.Join(", ", changes);
    }
}
