namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>The part of <see cref="SetClassRule"/> that says which exams are required. It runs in that transaction.</summary>
internal sealed class SetRequiredExams(KafkaQuizDbContext database)
{
    /// <returns>Null if the options are valid.</returns>
    public async Task<FormErrors?> CheckAsync(Guid classId, RuleOptions options, CancellationToken cancellationToken)
    {
        if (options.OptionalExams is not { Count: > 0 } optional) return null;
        var known = await database.Set<Assignment>().Where(exam => exam.ClassId == classId)
            .Select(exam => exam.Id)
            .ToHashSetAsync(cancellationToken);
        if (known.IsSupersetOf(optional)) return null;
        return new("optionalExams", T("이 수업에 없는 시험이 있습니다. 다시 선택해 주세요.", "One of these exams is not in this class. Choose them again."));
    }

    /// <returns>Whether anything changed.</returns>
    public async Task<bool> HandleAsync(Classroom classroom, RuleOptions options, CancellationToken cancellationToken)
    {
        int changed = 0;
        // A box that was left empty is no decision, so an older class keeps its warning.
        if (options.NeedsExams is { } needsExams && needsExams != (classroom.NeedsExams ?? false))
        {
            changed += await database.Set<Classroom>().Where(row => row.Id == classroom.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.NeedsExams, needsExams), cancellationToken);
        }

        if (options.OptionalExams?.Distinct().ToList() is { } optional)
        {
            changed += await database.Set<Assignment>()
                .Where(exam => exam.ClassId == classroom.Id && exam.IsOptionalExam != optional.Contains(exam.Id))
                .ExecuteUpdateAsync(set => set.SetProperty(exam => exam.IsOptionalExam, exam => !exam.IsOptionalExam), cancellationToken);
        }

        return changed > 0;
    }
}
