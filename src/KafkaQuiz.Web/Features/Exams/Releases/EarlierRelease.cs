using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams.Releases;

/// <summary>The release of an assignment whose results learners can see, as it was before an edit.</summary>
/// <param name="ReleasedAt">Since when the results are out.</param>
/// <param name="RequestedAt">When an instructor chose "Release now"; null if nobody did.</param>
internal sealed record EarlierRelease(ResultRelease Setting, DateTimeOffset ReleasedAt, DateTimeOffset? RequestedAt)
{
    /// <returns>Null while results are withheld, or if no learner has one.</returns>
    public static async Task<EarlierRelease?> FindAsync(
        KafkaQuizDbContext database, Assignment assignment, DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (assignment.HoldsResults(now)) return null;
        bool hasResults = await (
            from standing in database.Set<AssignmentStanding>()
            where standing.AssignmentId == assignment.Id && !standing.Excused && (standing.Earned != null || standing.Given != null)
            join member in database.Set<ClassMember>() on standing.MemberId equals member.Id
            where member.Role == ClassRole.Learner
            select standing).AnyAsync(cancellationToken);
        if (!hasResults) return null;
        var releasedAt = assignment.Release == ResultRelease.AtOnce ? now : assignment.ReleaseAt ?? now;
        return new(assignment.Release, releasedAt, assignment.ReleaseRequestedAt);
    }

    /// <summary>Keeps the results released whatever the new setting is, unless the instructor asks to withhold them again.</summary>
    /// <param name="assignment">With its new settings.</param>
    /// <param name="form">The edit, with the instructor's answer if they gave one.</param>
    /// <param name="now">The server's time.</param>
    /// <param name="errors">Gets the question, if one has to be asked.</param>
    public void ApplyTo(Assignment assignment, AssignmentForm form, DateTimeOffset now, FormErrors errors)
    {
        if (assignment.Release == ResultRelease.AtOnce) return;

        // Either guess would do harm here: it hides results that learners have seen, or goes on showing keys that were meant to be withheld.
        bool isClosed = assignment.ClosesAt <= now;
        bool isUnclear = form.WithholdAgain is null && Setting == ResultRelease.AtOnce && !isClosed;
        if (form.WithholdAgain == true || (isUnclear && form.WithholdsIfUnclear))
        {
            assignment.ReleaseAt = null;
            assignment.ReleaseRequestedAt = null;
            return;
        }

        if (isUnclear)
        {
            errors.TryAdd("release", T(
                "학습자가 이미 결과를 보았습니다. 공개를 미루려면 ‘공개한 결과 다시 숨기기’도 선택하세요.",
                "Learners have seen results already. To delay the release, also choose “Withhold released results again”."));
            return;
        }

        assignment.ReleaseAt = ReleasedAt;
        assignment.ReleaseRequestedAt = RequestedAt;
    }
}
