namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>Explains to the user why the grades of a finalised or archived class cannot be changed.</summary>
internal static class GradeLock
{
    /// <summary>Why the grades are locked and how to unlock them; null if they are not.</summary>
    public static string? Explain(Classroom classroom)
    {
        if (classroom.ArchivedAt is not null)
        {
            return T(
                "보관한 수업의 성적은 바꿀 수 없습니다. 바꾸려면 강사가 설정에서 수업을 다시 열어야 합니다.",
                "The class is archived. To change grades, an instructor must reopen it under Settings.");
        }

        if (classroom.FinalisedAt is null) return null;
        return T(
            "마무리한 수업의 성적은 바꿀 수 없습니다. 바꾸려면 강사가 최종 성적에서 마무리를 취소해야 합니다.",
            "The class is finished. To change grades, an instructor must reopen it under Final grades.");
    }

    /// <summary>The same as a form's error.</summary>
    public static FormErrors? Check(Classroom classroom) => Explain(classroom) is { } reason ? new("", reason) : null;

    /// <summary>The same for a class that the caller has not read.</summary>
    public static async Task<FormErrors?> CheckGradeLockAsync(
        this KafkaQuizDbContext database, Guid classId, CancellationToken cancellationToken) =>
        Check(await database.ReadClassroomAsync(classId, cancellationToken));

    /// <summary>The class as the current transaction sees it.</summary>
    public static Task<Classroom> ReadClassroomAsync(this KafkaQuizDbContext database, Guid classId, CancellationToken cancellationToken) =>
        database.Set<Classroom>().AsNoTracking().SingleAsync(classroom => classroom.Id == classId, cancellationToken);
}
