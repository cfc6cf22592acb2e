using System.Security.Claims;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Programs;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests;

/// <summary>A learner's workspace in an assigned lab, as the staff of the class see it.</summary>
/// <param name="Lab">The session. It has a verdict and a picture only if it is shared.</param>
/// <param name="IsShared">Whether the staff may watch it now. If not, only the requests are shown.</param>
/// <param name="Terminals">
/// The text of each terminal, with credentials masked; null if it is not shared or its cluster is suspended.
/// </param>
/// <param name="Questions">The learner's requests about this lab, oldest first.</param>
/// <param name="AskedTranscript">The terminals' text at the latest request, if there is no live one; else empty.</param>
public sealed record SeenWorkspace(
    SeenLab Lab, bool IsShared, IReadOnlyList<string>? Terminals, IReadOnlyList<AskedQuestion> Questions, string AskedTranscript)
{
    /// <summary>Null unless the session is of a programming lab, is shared, and its learner has asked for help in it.</summary>
    internal SharedProgram? Program { get; init; }
}

/// <summary>The program in the editor of a learner's page.</summary>
/// <param name="Source">Its present text, with credentials masked.</param>
/// <param name="IsEdited">False if the learner has not changed it in this session, as when they work on their own computer.</param>
internal sealed record SharedProgram(string Source, bool IsEdited);

/// <summary>Reads a learner's workspace without changing it. Private practice, the playground and exams are never found.</summary>
internal sealed class SeeWorkspace(
    ClassAccess access,
    ClassMembers members,
    LabSessions sessions,
    SeeLab labs,
    HelpThreads threads,
    SharedTerminals terminals,
    ProgramDrafts drafts,
    KafkaQuizDbContext database,
    TimeProvider time)
{
    /// <returns>Null unless the user is staff, and the session is shared or its learner has asked about the lab.</returns>
    public async Task<SeenWorkspace?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid member, Guid session, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        var entry = await members.FindAsync(classId, member, cancellationToken);
        if (entry is not { Member.UserId: { } learner } || !entry.Member.IsEnrolledLearner()) return null;
        if (await sessions.FindAsync(learner, session, cancellationToken) is not { } run) return null;

        string labId = run.Session.LabId;
        var assigned = (await LearnerLab.FindAsync(database, learner, labId, cancellationToken)).FindAll(lab => lab.Class.Id == classId);
        var questions = await threads.ReadAsync(member, labId, cancellationToken);
        bool isShared = run.Exam is null && HelpThreads.IsShared(assigned, run.Session, questions, time.GetUtcNow());
        if (!isShared && questions.Count == 0) return null;

        var lab = new SeenLab(seat, entry, run, null, null);
        if (isShared)
            lab = lab with { Verdict = await labs.VerdictAsync(session, cancellationToken), Picture = await labs.PictureAsync(session) };
        var screens = isShared ? terminals.Read(session) : null;
        string? asked = null;
        if (screens is null && questions is [.., { Id: var latest }])
        {
            asked = await database.Set<HelpRequest>().Where(request => request.Id == latest)
                .Select(request => request.Transcript)
                .SingleOrDefaultAsync(cancellationToken);

            // A word in it may have become a password since.
            asked = await terminals.MaskAsync(session, asked ?? "", cancellationToken);
        }

        SharedProgram? program = null;
        if (isShared && run.Lab.Program is not null && questions.Exists(question => question.Session == session))
        {
            var draft = await drafts.ReadAsync(run, cancellationToken);
            program = new(await terminals.MaskAsync(session, draft.Source, cancellationToken), IsEdited: draft.Revision > 0);
        }

        return new(lab, isShared, screens, questions, asked ?? "") { Program = program };
    }
}
