using KafkaQuiz.Web.Platform.Api.Input;
using static KafkaQuiz.Web.Features.Assignments.Json.AssignmentApi;

namespace KafkaQuiz.Web.Features.Assignments.Json;

/// <summary>What is assigned, which a request gives as <c>what</c>, as <c>kind</c> and <c>scope</c>, or by its <c>parts</c>.</summary>
internal static class AssignmentSubject
{
    public static string? GetWhat(AssignmentInput input) => input.What ?? FromKindAndScope(input)
        ?? (input.Parts is [{ } first, ..] ? AssignmentForm.FormatWhat(AssignmentKind.Lab, first.Lab) : null);

    public static InputReport CheckNew(AssignmentInput input)
    {
        var report = new InputReport();
        if (input.What is not null && FromKindAndScope(input) is { } other && other != input.What)
        {
            string message = T("what과 다른 과제를 가리킵니다. 한 가지 방식으로만 지정하세요.", "Names other work than what does. Send only one of the two.");
            report.Refuse("kind", message);
            if (input.Scope is not null) report.Refuse("scope", message);
        }

        return report;
    }

    public static InputReport CheckUnchanged(AssignmentInput input, AssignmentJson current)
    {
        var report = new InputReport();
        Compare("what", input.What, current.What);
        Compare("kind", input.Kind, current.Kind);
        Compare("scope", input.Scope, current.Scope);
        return report;

        void Compare(string field, string? sent, string stored)
        {
            if (string.IsNullOrEmpty(sent) || sent == stored) return;
            report.Refuse(field, T("과제를 만든 뒤에는 바꿀 수 없습니다. 새 과제를 만드세요.", "Cannot be changed. Create a new assignment instead."));
        }
    }

    private static string? FromKindAndScope(AssignmentInput input) => Enum.GetValues<AssignmentKind>()
        .Where(kind => AssignmentTexts.Key(kind) == input.Kind)
        .Select(kind => AssignmentForm.FormatWhat(kind, input.Scope))
        .FirstOrDefault();
}
