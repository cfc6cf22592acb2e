using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>A lab session that is a learner's attempt at a practical exam, or one part of it.</summary>
/// <param name="EndsAt">Work from this time on does not count.</param>
/// <param name="IsRunning">That time has not come yet, and the learner has not handed in.</param>
/// <param name="IsRestricted">
/// The exam is running, its results are withheld, or its lab is private and may be retaken: there are no hints, no review and no restart.
/// </param>
public sealed record LabExam(DateTimeOffset EndsAt, bool IsRunning, bool IsRestricted)
{
    /// <summary>A watch needs a moment to grade an answer after its wait.</summary>
    private static readonly TimeSpan GradingMargin = TimeSpan.FromSeconds(3);

    /// <summary>When the learner handed in early; null if they have not.</summary>
    public DateTimeOffset? HandedInAt { get; init; }

    /// <summary>The causes of <see cref="EndsAt"/>.</summary>
    internal AttemptEnd? End { get; init; }

    internal bool WasClosedByStaff { get; init; }

    /// <summary>The lab of this session.</summary>
    internal string LabId { get; init; } = "";

    /// <summary>All parts of the exam, with the learner's session of each.</summary>
    internal IReadOnlyList<(ExamPart Part, Guid Session)> Parts { get; init; } = [];

    /// <summary>The exam is over, and the learner can return to homework or practice that it interrupted.</summary>
    internal bool HasEarlierWork { get; init; }

    internal Guid AssignmentId { get; init; }

    internal Guid MemberId { get; init; }

    internal Guid ClassId { get; init; }

    /// <summary>Gradings after this time do not count.</summary>
    internal DateTimeOffset CountsUntil => HandedInAt ?? EndsAt;

    /// <summary>
    /// Whether the wait after an answer's last change would outlast the exam. Such an answer is graded at once, so that it counts, and
    /// cannot be changed again, so that trying values still does not pay.
    /// </summary>
    internal bool IsLastChange(AnswerSeen answer) => IsRunning && answer.EndOfWait() + GradingMargin > EndsAt;
}

/// <summary>Finds out whether a session belongs to a practical exam.</summary>
internal sealed class LabExams(ContextReader reader, TimeProvider time)
{
    /// <summary>
    /// The lab as an exam shows it. The grader then has no hint to put into a verdict, so no page, API or export has one.
    /// </summary>
    public static Lab WithoutHelp(Lab lab)
    {
        lab = Content.Labs.Incidents.IncidentGuide.RemoveFrom(lab);
        return lab with { Tasks = [.. lab.Tasks.Select(task => task with { Hints = [], Commands = [], Shows = null })] };
    }

    /// <summary>Those of a learner's sessions whose exam runs or withholds its results, including the attempts before a retake.</summary>
    public async Task<List<Guid>> ListRestrictedAsync(Guid learner, CancellationToken cancellationToken)
    {
        List<Guid> restricted = [];
        foreach (var (session, exam) in await reader.ReadAsync(state => PracticalExams.ListWorkAsync(state, learner), cancellationToken))
        {
            if (await IsRestrictedAsync(learner, session, exam, cancellationToken)) restricted.Add(session);
        }

        return restricted;
    }

    /// <summary>The same for one session. Ask it before a learner sees the grading of a session that may have ended.</summary>
    public async Task<bool> IsRestrictedAsync(LabSession session, CancellationToken cancellationToken) =>
        session.ExamId is { } exam && await IsRestrictedAsync(session.LearnerId, session.Id, exam, cancellationToken);

    /// <summary>The learner's homework or practice of a lab that an exam has set aside; null if there is none.</summary>
    public async Task<Guid?> FindEarlierWorkAsync(Guid learner, string lab, CancellationToken cancellationToken)
    {
        foreach (var session in await reader.ReadAsync(state => PracticalExams.ListSetAsideAsync(state, learner, lab), cancellationToken))
        {
            if (await FindAsync(learner, session, cancellationToken) is null) return session;
        }

        return null;
    }

    /// <summary>
    /// The exam of which a session is the current attempt. Pages ask every few seconds, so it reads neither lab nor evidence.
    /// </summary>
    /// <returns>Null if the learner has no such session, or it is no exam.</returns>
    public async Task<LabExam?> FindAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        if (!PracticalExams.MayBeSessionId(session)) return null;
        var attempt = await reader.ReadAsync(state => PracticalExams.FindAttemptAsync(state, learner, session), cancellationToken);
        if (attempt is null) return null;

        var now = time.GetUtcNow();
        var isAskedAgain = attempt.MayBeRetaken && OwnLab.IsOwn(attempt.Lab);
        var isWithheld = attempt.Role == ClassRole.Learner && (attempt.Exam.HoldsResults(now) || isAskedAgain);
        var isRunning = attempt.HandedInAt is null && now < attempt.EndsAt;
        return new LabExam(attempt.EndsAt, isRunning, isRunning || isWithheld)
        {
            HandedInAt = attempt.HandedInAt,
            End = attempt.End,
            WasClosedByStaff = AttemptEndTexts.WasClosedByStaff(attempt.Exam, attempt.EndsAt),
            LabId = attempt.Lab,
            Parts = [.. attempt.Exam.GetParts().Select(part => (part, attempt.Exam.GetSessionId(attempt.Member, part.Lab)))],
            AssignmentId = attempt.Exam.Id,
            MemberId = attempt.Member,
            ClassId = attempt.Exam.ClassId,
        };
    }

    private async Task<bool> IsRestrictedAsync(Guid learner, Guid session, Guid examId, CancellationToken cancellationToken)
    {
        if (await FindAsync(learner, session, cancellationToken) is { } attempt) return attempt.IsRestricted;

        // An earlier attempt is withheld as long as the exam's results are, and as long as the attempt that has replaced it.
        var (exam, member) = await reader.ReadAsync(state => PracticalExams.FindWithMemberAsync(state, examId, learner), cancellationToken);
        if (exam is null || member is { Role: not ClassRole.Learner }) return false;
        if (exam.HoldsResults(time.GetUtcNow())) return true;
        return member is not null
            && await FindAsync(learner, PracticalExams.SessionId(examId, member.Id), cancellationToken) is { IsRestricted: true };
    }
}
