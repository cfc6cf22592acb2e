using System.Security.Claims;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests;

/// <summary>A request for help with an assigned lab.</summary>
/// <param name="Task">Id of the task that the learner is stuck on.</param>
/// <param name="Text">An optional question of up to 1000 characters.</param>
public sealed record HelpForm(string? Task, string? Text);

/// <summary>The help that a learner can get from one class in a lab session.</summary>
/// <param name="Class">The class.</param>
/// <param name="Run">The session.</param>
/// <param name="Questions">What the learner has asked about this lab, oldest first.</param>
/// <param name="MayAsk">Whether the assignment is open.</param>
/// <param name="IsShared">Whether the staff can watch the session now.</param>
public sealed record OwnHelp(Classroom Class, LabRun Run, IReadOnlyList<AskedQuestion> Questions, bool MayAsk, bool IsShared)
{
    /// <inheritdoc cref="HelpThreads.IsPaused"/>
    internal bool IsPaused { get; init; }
}

/// <summary>A learner's side of help requests: asking, withdrawing, and reading the replies.</summary>
internal sealed class AskForHelp(
    KafkaQuizDbContext database, LabSessions sessions, HelpThreads threads, SharedTerminals terminals, LabGrading grading,
    TimeProvider time)
{
    /// <summary>Each request stores the text of the terminals.</summary>
    private const int MaxRequestsPerLab = 50;

    /// <summary>One entry for each class that has assigned the lab, unless there is nothing to ask or to read.</summary>
    public async Task<List<OwnHelp>> ListAsync(LabRun run, CancellationToken cancellationToken)
    {
        if (run.Exam is not null) return [];
        var assigned = await LearnerLab.FindAsync(database, run.Session.LearnerId, run.Session.LabId, cancellationToken);
        var all = new List<OwnHelp>();
        foreach (var ofClass in assigned.GroupBy(lab => lab.Class.Id))
            all.Add(await DescribeAsync(run, [.. ofClass], cancellationToken));
        return all.FindAll(help => help.MayAsk || help.IsPaused || help.Questions.Count > 0);
    }

    /// <returns>Null unless the session is the user's and the class has assigned its lab to them.</returns>
    public async Task<OwnHelp?> ReadAsync(ClaimsPrincipal user, Guid classId, Guid session, CancellationToken cancellationToken) =>
        await FindAsync(user, classId, session, cancellationToken) is (var run, var labs)
            ? await DescribeAsync(run, labs, cancellationToken)
            : null;

    public async Task<ClassAnswer<LabRun>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid session, HelpForm form, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, session, cancellationToken) is not (var run, var labs)) return new Missing();
        var now = time.GetUtcNow();
        if (labs.Find(lab => lab.IsOpen(now)) is not { } open)
            return new FormErrors("", T("과제가 열려 있을 때만 도움을 요청할 수 있습니다.", "You can ask for help only while the assignment is open."));
        if (run.Lab.Tasks.All(task => task.Id != form.Task)) return new FormErrors("task", T("단계를 선택해 주세요.", "Choose a task."));

        string text = await terminals.MaskQuestionAsync(session, Remark.Read(form.Text), cancellationToken);
        if (Remark.Fault(text, HelpRequest.TextMaxLength) is { } fault) return new FormErrors("text", fault);
        var request = new HelpRequest
        {
            Id = Guid.CreateVersion7(now),
            AssignmentId = open.Assignment.Id,
            MemberId = open.Member.Id,
            SessionId = session,
            TaskId = form.Task!,
            Text = text,
            Transcript = string.Join("\n────────\n", (terminals.Read(session) ?? []).Where(screen => screen.Length > 0)),
            AskedAt = now,
        };
        return await database.InOneTransactionAsync(() => StoreAsync(request, run, cancellationToken), cancellationToken);
    }

    /// <summary>Takes the learner out of the queue.</summary>
    public async Task<ClassAnswer<LabRun>> WithdrawAsync(
        ClaimsPrincipal user, Guid classId, Guid session, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, session, cancellationToken) is not (var run, var labs)) return new Missing();
        await HelpThreads.CloseAsync(threads.Find(labs[0].Member.Id, run.Session.LabId), time.GetUtcNow(), cancellationToken);
        return run;
    }

    private async Task<ClassAnswer<LabRun>> StoreAsync(HelpRequest request, LabRun run, CancellationToken cancellationToken)
    {
        if (await threads.Find(request.MemberId, run.Session.LabId).CountAsync(cancellationToken) >= MaxRequestsPerLab)
        {
            return new FormErrors("", T(
                $"한 실습에서 {MaxRequestsPerLab}번까지 요청할 수 있습니다. 강사에게 직접 문의하세요.",
                $"You can ask {MaxRequestsPerLab} times about one lab. Please contact your instructor directly."));
        }

        database.Add(request);
        await database.SaveChangesAsync(cancellationToken);

        // A page without JavaScript has no watch, and the staff would read an old verdict beside the picture of the cluster.
        if (run.Cluster.IsHosted) await database.AfterCommitAsync(() => grading.RefreshAsync(run, cancellationToken));
        return run;
    }

    private async Task<(LabRun Run, List<LearnerLab> Labs)?> FindAsync(
        ClaimsPrincipal user, Guid classId, Guid session, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(user.UserId(), session, cancellationToken) is not { Exam: null } run) return null;
        var assigned = await LearnerLab.FindAsync(database, user.UserId(), run.Session.LabId, cancellationToken);
        var labs = assigned.FindAll(lab => lab.Class.Id == classId);
        return labs.Count > 0 ? (run, labs) : null;
    }

    private async Task<OwnHelp> DescribeAsync(LabRun run, List<LearnerLab> labs, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var questions = await threads.ReadAsync(labs[0].Member.Id, run.Session.LabId, cancellationToken);
        return new(
            labs[0].Class, run, questions, labs.Exists(lab => lab.IsOpen(now)), HelpThreads.IsShared(labs, run.Session, questions, now))
        {
            IsPaused = HelpThreads.IsPaused(labs, run.Session, questions, now),
        };
    }
}
