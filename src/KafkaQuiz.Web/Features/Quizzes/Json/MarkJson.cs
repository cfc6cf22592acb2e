using KafkaQuiz.Data.Marking;

namespace KafkaQuiz.Web.Features.Quizzes.Json;

/// <summary>The mark given to an essay.</summary>
/// <param name="Items">The rubric items that apply.</param>
/// <param name="Adjustment">Points that the marker added to the items' total; may be negative.</param>
/// <param name="OutOf">Maximum points on the rubric's scale.</param>
/// <param name="Comment">Plain text; may be empty.</param>
internal sealed record MarkJson(IReadOnlyList<RubricItemJson> Items, decimal Adjustment, decimal OutOf, string Comment)
{
    public static MarkJson? From(RunItem item) => item.Mark is { } mark
        ? new([.. RubricEntry.ReadList(mark.Items).Select(RubricItemJson.From)], mark.Adjustment / 100m, mark.OutOf / 100m, mark.Comment)
        : null;
}

/// <summary>An item of a rubric.</summary>
/// <param name="Id">Stays the same when the item is edited.</param>
/// <param name="Text">Markdown.</param>
/// <param name="Points">Negative for a deduction.</param>
internal sealed record RubricItemJson(int Id, string Text, decimal Points)
{
    public static RubricItemJson From(RubricEntry entry) => new(entry.Id, entry.Shown(), entry.Points);
}
