using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>Lets learners who have taken an exam take it again in a make-up sitting.</summary>
internal sealed class GrantRetakes(
    KafkaQuizDbContext database, MoveLabWork labs, PracticeBenches benches, ResultWriter results, TimeProvider time)
{
    /// <returns>Null if these members can be given a retake.</returns>
    public FormErrors? Check(ExamRoll roll, List<ClassMember> members)
    {
        // A quiz attempt can go on beside a retake, but a lab session would lose its cluster when it is set aside.
        bool isRunning = members.Exists(member => roll.FindAttempt(member.Id)?.IsRunning(time.GetUtcNow()) == true);
        return isRunning && roll.Exam.IsPracticalExam()
            ? new("members", T("아직 응시 중인 학습자가 있습니다.", "One of the selected learners is still taking the exam."))
            : null;
    }

    /// <summary>Records how a member stands. A practical exam has room for one attempt, so the earlier one is set aside.</summary>
    /// <returns>What the caller stores with the sitting, before it calls <see cref="AddAttemptsAsync"/>.</returns>
    public async Task<ExamRetake> PrepareAsync(ExamRoll roll, ClassMember member, CancellationToken cancellationToken)
    {
        var standing = roll.Standings.GetValueOrDefault(member.Id) ?? new AssignmentStanding();
        var retake = new ExamRetake(member.Id) { MoreAttempts = standing.MoreAttempts + 1, SittingId = standing.SittingId };
        if (roll.Exam.IsPracticalExam() && roll.FindAttempt(member.Id) is { } earlier)
        {
            return retake with
            {
                SessionId = await DetachAsync(roll.Exam, member, earlier, cancellationToken),
                EndedAt = earlier.HandedInAt ?? earlier.EndsAt,
                WasHandedIn = earlier.HandedInAt is not null,
                KeepsEarlierAttempt = true,
            };
        }

        int begun = roll.CountAttempts(member.Id);
        bool hasExtraAttemptLeft = standing.MoreAttempts > 0 && begun < roll.Exam.Attempts + standing.MoreAttempts;
        return retake with { AttemptsBegun = begun, MoreAttempts = hasExtraAttemptLeft ? null : retake.MoreAttempts };
    }

    /// <summary>Frees the session ids of an attempt at a practical exam, in the caller's transaction.</summary>
    /// <returns>The new id of its first part.</returns>
    public async Task<Guid> DetachAsync(Assignment exam, ClassMember member, ExamAttempt earlier, CancellationToken cancellationToken)
    {
        // The retake has the same session ids, and must not find the earlier clusters.
        foreach (var session in exam.GetSessionIds(member.Id)) await database.AfterCommitAsync(() => benches.EndAsync(session));
        return await labs.DetachExamAsync(exam, member, earlier, cancellationToken);
    }

    /// <summary>Call it once the exam's sittings hold these retakes: an attempt that was set aside counts through them.</summary>
    public async Task AddAttemptsAsync(Assignment exam, List<ExamRetake> granted, Guid by)
    {
        var retakes = granted.ToDictionary(retake => retake.Member);
        var edit = new ResultEdit(GradeChangeKind.Decision, by, StandardReasons.Retake, time.GetUtcNow());
        await results.ApplyAsync(new ContextStatements(database), exam, retakes.Keys, AddAttempt, edit);

        void AddAttempt(AssignmentStanding standing)
        {
            standing.MoreAttempts = retakes[standing.MemberId].MoreAttempts ?? standing.MoreAttempts;
            standing.ExamHandedInAt = null;
        }
    }
}
