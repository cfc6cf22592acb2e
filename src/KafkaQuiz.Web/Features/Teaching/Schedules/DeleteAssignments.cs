using System.Security.Claims;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>Deletes several assignments, all or none.</summary>
internal sealed class DeleteAssignments(EditAssignment assignments, KafkaQuizDbContext database)
{
    /// <returns>How many were deleted. One that the class no longer has is skipped.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken)
    {
        if (ids.Count == 0) return new FormErrors("", T("삭제할 과제를 선택해 주세요.", "Select the assignments to delete."));
        return await database.AllOrNothingAsync(() => DeleteAsync(user, classId, ids, cancellationToken), cancellationToken);
    }

    private async Task<ClassAnswer<int>> DeleteAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken)
    {
        var errors = new FormErrors();
        int deleted = 0;
        foreach (var id in ids)
        {
            var answer = await assignments.DeleteAsync(user, classId, id, cancellationToken);
            if (answer.IsDone) deleted++;
            else if (answer is FormErrors refusal) errors[ChangeDates.Field(id, "delete")] = string.Join(' ', refusal.Values);
        }

        if (errors.Count == 0) return deleted;
        errors[""] = T(
            "아무것도 삭제하지 않았습니다. 삭제할 수 없는 과제의 선택을 해제해 주세요.",
            "Nothing was deleted. Deselect the assignments that cannot be deleted.");
        return errors;
    }
}
