using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>Undoes <see cref="GrantRetakes"/> for learners who lose their make-up before they have used it.</summary>
internal sealed class WithdrawRetakes(KafkaQuizDbContext database, MoveLabWork labs, ResultWriter results, TimeProvider time)
{
    /// <summary>Call it before placing the learners: the start of the earlier attempt decides which sitting they return to.</summary>
    /// <returns>The retakes that can be undone, because the member and the earlier attempt still exist.</returns>
    public async Task<List<ExamRetake>> RestoreAttemptsAsync(
        Assignment exam, IEnumerable<ExamRetake> unused, CancellationToken cancellationToken)
    {
        List<ExamRetake> restored = [];
        foreach (var retake in unused)
        {
            var member = await database.Set<ClassMember>().AsNoTracking()
                .SingleOrDefaultAsync(row => row.Id == retake.Member, cancellationToken);
            if (member is not { ErasedAt: null }) continue;
            if (retake.SessionId is { } session && !await labs.ReattachExamAsync(exam, member, session, cancellationToken)) continue;
            restored.Add(retake);
        }

        return restored;
    }

    /// <summary>Call it after placing the learners, so that their results are counted with the times of the earlier attempt.</summary>
    public async Task RestoreStandingsAsync(Assignment exam, List<ExamRetake> retakes, Guid by)
    {
        if (retakes.Count == 0) return;
        var statements = new ContextStatements(database);
        var starts = await SittingPlacement.ReadStartsAsync(statements, exam);
        var edit = new ResultEdit(GradeChangeKind.Decision, by, StandardReasons.RetakeWithdrawn, time.GetUtcNow());
        await results.ApplyAsync(statements, exam, retakes.ConvertAll(retake => retake.Member), Restore, edit);

        void Restore(AssignmentStanding standing)
        {
            var retake = retakes.First(found => found.Member == standing.MemberId);
            // The staff may have taken the attempt back by hand already.
            if (standing.MoreAttempts >= retake.MoreAttempts) standing.MoreAttempts--;
            bool hasLostExtension = (retake.DueAt ?? retake.ClosesAt) is not null && standing.GetGrants().ExtendedTo is null;
            if (hasLostExtension) standing.SetExtension(retake.DueAt, retake.ClosesAt);
            if (!exam.IsPracticalExam() || !starts.TryGetValue(retake.Member, out var start)) return;

            // Times that have changed since must neither shorten the earlier attempt nor reopen it.
            bool hasEndMoved = PracticalExams.EndOf(exam, standing, start) != retake.EndedAt;
            if (retake.WasHandedIn || hasEndMoved) standing.ExamHandedInAt = retake.EndedAt;
        }
    }
}
