using System.Security.Claims;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Practice;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Classes.Live;

/// <summary>A learner's lab as the class's staff sees it.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Entry">Whose it is.</param>
/// <param name="Run">The session in use.</param>
/// <param name="Verdict">Of the newest evaluation; null before the first.</param>
/// <param name="Picture">The practice cluster as it is; null where there is none that runs and can be reached.</param>
public sealed record SeenLab(ClassSeat Seat, MemberEntry Entry, LabRun Run, LabVerdict? Verdict, PracticePicture? Picture);

/// <summary>
/// Looks at a learner's lab, assigned or not, without touching it: a cluster that sleeps goes on sleeping, and to be looked at keeps none awake. What the learner typed
/// is not shown.
/// </summary>
internal sealed class SeeLab(
    ClassAccess access, ClassMembers members, KafkaQuizDbContext database, LabCatalog catalog, LabVersions versions,
    ListEvaluations evaluations, PracticeBenches benches)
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
        return new(seat, entry, run, await VerdictAsync(session, cancellationToken), await PictureAsync(session));
    }

    /// <summary>The newest verdict of a session that the caller may see; of an evaluation that was graded again, the one that counts.</summary>
    public async Task<LabVerdict?> VerdictAsync(Guid session, CancellationToken cancellationToken)
    {
        if (await evaluations.LatestAsync(session, cancellationToken) is not { } latest) return null;
        var again = await database.Set<LabRegrading>().Where(one => one.EvaluationId == latest.Id).OrderByDescending(one => one.At).Select(one => one.Verdict).FirstOrDefaultAsync(cancellationToken);
        return VerdictJson.ReadVerdict(again ?? latest.Verdict);
    }

    /// <summary>The cluster of a session that the caller may see, as its learner sees it; null where this node has none that is awake.</summary>
    public async Task<PracticePicture?> PictureAsync(Guid session)
    {
        // Not by FindAsync, which wakes it and counts as use.
        if (benches.FindAwake(session) is not { } awake) return null;
        try
        {
            return await awake.LookAsync();
        }
        catch (Exception fault) when (fault is OperationCanceledException or ObjectDisposedException or InvalidOperationException)
        {
            // It went to sleep in this moment.
            return null;
        }
    }
}
