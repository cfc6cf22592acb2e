using System.Security.Claims;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Teaching.HelpRequests;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>A learner's lab as the class's staff sees it.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Entry">Whose it is.</param>
/// <param name="Run">The session in use.</param>
/// <param name="Verdict">Of the newest evaluation; null before the first, and if the class has not assigned the lab.</param>
/// <param name="Picture">The practice cluster as it is; null in private practice, and where none runs and can be reached.</param>
public sealed record SeenLab(ClassSeat Seat, MemberEntry Entry, LabRun Run, LabVerdict? Verdict, PracticePicture? Picture)
{
    /// <summary>Whether the session is the learner's own practice, and not work that this class may watch.</summary>
    internal bool IsPrivate { get; init; }
}

/// <summary>
/// Reads a learner's lab without changing it: a suspended cluster stays suspended, and reading keeps none awake. It never reads the
/// terminals. The picture holds what the learner typed too, so it follows the workspace's rule for sharing.
/// </summary>
internal sealed class SeeLab(
    ClassAccess access, ClassMembers members, KafkaQuizDbContext database, LabCatalog catalog, LabVersions versions,
    ListEvaluations evaluations, PracticeBenches benches, LabExams exams, HelpThreads threads, TimeProvider time)
{
    /// <returns>Null where the member has no such session in use, or the user may not see it.</returns>
    public async Task<SeenLab?> HandleAsync(ClaimsPrincipal user, Guid classId, Guid member, Guid session, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        var entry = await members.FindAsync(classId, member, cancellationToken);
        if (entry is not { Member.UserId: { } learner } || !entry.Member.IsEnrolledLearner()) return null;
        var found = await database.Set<LabSession>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == session && one.LearnerId == learner && one.EndedAt == null, cancellationToken);
        if (found is null or { LabId: LabSession.PlaygroundId }) return null;
        if (!await catalog.IsKnownToClassAsync(classId, found.LabId, cancellationToken)) return null;
        var run = new LabRun(found, await versions.OfAsync(database, found, cancellationToken));

        var assigned = (await LearnerLab.FindAsync(database, learner, found.LabId, cancellationToken)).FindAll(lab => lab.Class.Id == classId);
        bool isWatchable = await exams.FindAsync(learner, session, cancellationToken) is { } exam
            ? exam.ClassId == classId
            : HelpThreads.IsShared(assigned, found, await threads.ReadAsync(member, found.LabId, cancellationToken), time.GetUtcNow());

        // The verdict of an assigned lab explains a grade, whenever its session began.
        var verdict = isWatchable || assigned.Count > 0 ? await VerdictAsync(session, cancellationToken) : null;
        return new(seat, entry, run, verdict, isWatchable ? await PictureAsync(session) : null) { IsPrivate = !isWatchable };
    }

    /// <summary>The newest verdict of a session that the caller may see; of an evaluation that was graded again, the one that counts.</summary>
    public async Task<LabVerdict?> VerdictAsync(Guid session, CancellationToken cancellationToken)
    {
        if (await evaluations.LatestAsync(session, cancellationToken) is not { } latest) return null;
        var again = await database.Set<LabRegrading>().Where(one => one.EvaluationId == latest.Id).OrderByDescending(one => one.At).Select(one => one.Verdict).FirstOrDefaultAsync(cancellationToken);
        return VerdictJson.ReadVerdict(again ?? latest.Verdict);
    }

    /// <summary>The cluster of a session that the caller may see, without passwords; null where this node has none that is awake.</summary>
    public async Task<PracticePicture?> PictureAsync(Guid session)
    {
        // Not by FindAsync, which wakes it and counts as use.
        if (benches.FindAwake(session) is not { } awake) return null;
        try
        {
            return StaffPicture.WithoutPasswords(await awake.LookAsync(), awake.Bench.Terminal.Session.Passwords.All);
        }
        catch (Exception fault) when (fault is OperationCanceledException or ObjectDisposedException or InvalidOperationException)
        {
            // It went to sleep in this moment.
            return null;
        }
    }
}
