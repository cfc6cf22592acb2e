using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>A grading of a lab that counts for an assignment, or could.</summary>
/// <param name="Id">Of the evaluation.</param>
/// <param name="TakenAt">When.</param>
/// <param name="By">How the cluster was seen.</param>
/// <param name="Points">In hundredths, by the newest checks.</param>
/// <param name="MaxPoints">In hundredths.</param>
/// <param name="VerifiedBy">What it rests on.</param>
public sealed record LabLook(Guid Id, DateTimeOffset TakenAt, LabEvaluationBy By, int Points, int MaxPoints, LabEvidence VerifiedBy)
{
    /// <summary>How the points came to be others than at first, the oldest change first.</summary>
    public IReadOnlyList<LabChange> Changes { get; init; } = [];

    /// <summary>Data was lost by then, which limits the earlier scores of the attempt too.</summary>
    internal bool HasLostData { get; init; }

    /// <inheritdoc cref="LabSession.CompanyRules"/>
    internal string SessionRules { get; init; } = "";
}

/// <summary>A grading that was done again.</summary>
/// <param name="At">When.</param>
/// <param name="By">Name of who did it; empty where that account was deleted.</param>
/// <param name="Why">The reason.</param>
/// <param name="Was">Points before, in hundredths.</param>
/// <param name="Is">Points after it, in hundredths.</param>
public sealed record LabChange(DateTimeOffset At, string By, string Why, int Was, int Is);

/// <summary>Something that a person decided, with their name.</summary>
public sealed record Decision(GradeChange Change, string By);

/// <summary>All that there is about one member's assignment.</summary>
/// <param name="Seat">Who looks: the class's staff, or the member.</param>
/// <param name="Standing">How they stand; an empty one before there is anything.</param>
/// <param name="Attempts">Of a quiz, the oldest first.</param>
/// <param name="Looks">Of a lab, the newest first.</param>
/// <param name="Decisions">The newest first.</param>
public sealed record WorkView(
    ClassSeat Seat, Assignment Assignment, MemberEntry Entry, AssignmentStanding Standing, IReadOnlyList<Attempt> Attempts, IReadOnlyList<LabLook> Looks,
    IReadOnlyList<Decision> Decisions)
{
    public bool IsOwn => Seat.Member?.Id == Entry.Member.Id;

    /// <summary>Whoever looks may not know yet what came of it; no points are here then.</summary>
    public bool IsHeldBack { get; init; }

    /// <summary>The total leaves the result out, as the class drops the lowest ones.</summary>
    public bool IsDropped { get; init; }

    /// <summary>The sign-ins that worked on the attempts of an exam, the earliest first.</summary>
    public IReadOnlyList<AttemptDevice> Devices { get; init; } = [];

    /// <summary>When the member's attempt at a practical exam ends or ended; null if they have not begun one.</summary>
    public DateTimeOffset? ExamEndsAt { get; init; }

    /// <summary>When the time of the member's latest attempt at an exam is or was up, and why; null if that did not matter.</summary>
    internal AttemptEnd? End { get; init; }

    /// <summary>The submitted quiz attempts as the result counts them, oldest first; none while results are withheld.</summary>
    internal IReadOnlyList<HandedIn> Submitted { get; init; } = [];

    /// <summary>The quiz attempts that the server submitted because their time ran out.</summary>
    internal HashSet<Guid> TimedOutAttempts { get; init; } = [];

    /// <summary>Why the member cannot start until the staff let them.</summary>
    internal AdmissionHold Hold { get; init; }
}

/// <summary>Reads a member's work for an assignment: for the class's staff, and for the member.</summary>
internal sealed class MemberWork(
    ClassAccess access, ClassMembers members, KafkaQuizDbContext database, AttemptReader reader, LabVersions versions, Gradebook gradebook,
    ExamineeKeys keys, ContextReader rows, LabExams exams, TimeProvider time)
{
    /// <summary>Lab evaluations that are listed at most.</summary>
    private const int MostLooks = 50;

    /// <returns>Null where there is no such work, or the user may not see it.</returns>
    public async Task<WorkView?> HandleAsync(ClaimsPrincipal user, Guid classId, Guid assignmentId, Guid memberId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.SeeWork, memberId, cancellationToken) is not { } seat) return null;
        var assignment = await rows.ReadAsync(state => ClassLookups.FindAssignmentAsync(state, classId, assignmentId), cancellationToken);
        if (assignment is null || !seat.Sees(assignment, hasWork: true) || await members.FindAsync(classId, memberId, cancellationToken) is not { } entry) return null;
        if (seat.IsStaff) entry = await members.FlagAsync(entry, cancellationToken);
        var standing = await database.Set<AssignmentStanding>().AsNoTracking().SingleOrDefaultAsync(one => one.AssignmentId == assignmentId && one.MemberId == memberId, cancellationToken)
            ?? new AssignmentStanding { AssignmentId = assignmentId, MemberId = memberId };
        var begun = await (
            from assigned in database.Set<AssignedAttempt>()
            where assigned.AssignmentId == assignmentId && assigned.MemberId == memberId
            join attempt in database.Set<Attempt>().AsNoTracking() on assigned.AttemptId equals attempt.Id
            orderby assigned.Number, attempt.StartedAt
            select new { Attempt = attempt, Assigned = assigned }).ToListAsync(cancellationToken);
        var attempts = begun.ConvertAll(row => row.Attempt);
        var latest = assignment.IsExam()
            ? await rows.ReadAsync(state => ExamAttempts.FindLatestAsync(state, assignment, standing, memberId), cancellationToken)
            : null;
        if (!seat.Sees(assignment, hasWork: attempts.Count > 0 || latest is not null || standing.InForce is not null)) return null;
        var attemptIds = attempts.ConvertAll(attempt => attempt.Id);
        if (standing.AwaitsMarking)
        {
            // The points of such an attempt lack its essays, so they are shown to nobody.
            foreach (var row in begun.Where(row => row.Assigned.AwaitsMarking)) row.Attempt.Points = null;
        }

        var devices = attemptIds.Count == 0 ? [] : await database.Set<AttemptDevice>().AsNoTracking()
            .Where(device => attemptIds.Contains(device.AttemptId)).OrderBy(device => device.FirstSeenAt).ToListAsync(cancellationToken);
        var decisions = await (
            from change in database.Set<GradeChange>().AsNoTracking()
            where change.AssignmentId == assignmentId && change.MemberId == memberId && change.Kind != GradeChangeKind.FirstAttemptErased
            join found in database.Set<User>() on change.By equals found.Id into people
            from person in people.DefaultIfEmpty()
            orderby change.At descending
            select new { Change = change, By = person == null ? "" : person.DisplayName }).ToListAsync(cancellationToken);
        var view = new WorkView(
            seat, assignment, entry, standing, attempts,
            assignment.Kind == AssignmentKind.Lab
                ? await LooksAsync(seat, entry.Member, assignment, standing, cancellationToken)
                : [],
            [.. decisions.Select(one => new Decision(one.Change, one.By))])
        {
            Devices = devices,
            TimedOutAttempts = [.. begun.Where(row => row.Assigned.WasSubmittedAtTimeUp()).Select(row => row.Attempt.Id)],
            ExamEndsAt = assignment.IsPracticalExam() ? latest?.HandedInAt ?? latest?.EndsAt : null,
            End = ExplainEnd(assignment, standing, latest),
            Hold = latest is null
                ? await AdmissionRule.FindHoldAsync(rows, assignment, entry.Member, standing, time.GetUtcNow(), cancellationToken)
                : AdmissionHold.None,
            IsDropped = seat.Class is not { DropLowest: 0, GradeCategories: null }
                && (await gradebook.TotalAsync(seat.Class, entry.Member, isTold: !seat.IsStaff, cancellationToken))
                    .Dropped.Contains(assignmentId),
        };
        var now = time.GetUtcNow();
        if (!seat.IsStaff && (assignment.HoldsResults(now) || now < view.ExamEndsAt)) return WithoutResults(view);
        if (!attempts.Exists(attempt => attempt.Points is not null)) return view;
        var works = await rows.ReadAsync(state => AssignmentResults.WorksAsync(state, assignment, standing, memberId), cancellationToken);
        return view with { Submitted = works.FindAll(work => !work.AwaitsMarking) };
    }

    private static AttemptEnd? ExplainEnd(Assignment exam, AssignmentStanding standing, ExamAttempt? attempt)
    {
        if (attempt is null || attempt.HandedInAt < attempt.EndsAt) return null;

        // Grants that changed after the attempt was submitted no longer explain its end.
        var end = AttemptEnd.Derive(exam, standing, attempt);
        return end?.At == (attempt.HandedInAt ?? attempt.EndsAt) ? end : null;
    }

    /// <summary>The same for a learner whose results are held back: what they handed in, and the time that they were given.</summary>
    private static WorkView WithoutResults(WorkView view)
    {
        foreach (var attempt in view.Attempts) attempt.Points = null;
        // A grade that a person gave tells as much as one that was earned, and so may the reason for it.
        var told = view.Decisions.Where(one => one.Change.Given is null).ToList();
        foreach (var decision in told) (decision.Change.Earned, decision.Change.Comment) = (null, "");
        return view with { Standing = view.Standing.WithoutResults(), Looks = [], Decisions = told, IsHeldBack = true };
    }

    /// <summary>The learners before and after this one on the list, for staff who grade one after the other.</summary>
    public async Task<(MemberEntry? Before, MemberEntry? After)> NeighboursAsync(WorkView view, CancellationToken cancellationToken)
    {
        if (!view.Seat.IsStaff) return default;
        var learners = (await members.OfAsync(view.Seat.Class.Id, cancellationToken)).Where(entry => entry.Member.IsEnrolledLearner()).ToList();
        int at = learners.FindIndex(entry => entry.Member.Id == view.Entry.Member.Id);
        return at < 0 ? default : (learners.ElementAtOrDefault(at - 1), learners.ElementAtOrDefault(at + 1));
    }

    /// <summary>An attempt of the class with its answers, for the class's staff.</summary>
    /// <returns>Null where there is none that belongs to an assignment of this class, or the user may not see it or its keys.</returns>
    public async Task<(ClassSeat Seat, AssignedAttempt Assigned, RunAttempt Run)?> AnswersAsync(ClaimsPrincipal user, Guid classId, Guid attemptId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        if (await keys.WithholdsAttemptAsync(user, attemptId, cancellationToken)) return null;
        var found = await (
            from assigned in database.Set<AssignedAttempt>().AsNoTracking()
            where assigned.AttemptId == attemptId
            join assignment in database.Set<Assignment>() on assigned.AssignmentId equals assignment.Id
            where assignment.ClassId == classId
            join attempt in database.Set<Attempt>() on assigned.AttemptId equals attempt.Id
            select new { Assigned = assigned, attempt.LearnerId }).SingleOrDefaultAsync(cancellationToken);
        return found is not null && await reader.FindAsync(found.LearnerId, attemptId, cancellationToken) is { } run ? (seat, found.Assigned, run.ForStaff()) : null;
    }

    /// <summary>Whose attempt <see cref="AnswersAsync"/> found.</summary>
    public Task<MemberEntry?> FindLearnerAsync(ClassSeat seat, AssignedAttempt attempt, CancellationToken cancellationToken) =>
        members.FindAsync(seat.Class.Id, attempt.MemberId, cancellationToken);

    /// <summary>What was seen of a learner's cluster when a lab of the class was graded: for the class's staff, and for the learner.</summary>
    /// <returns>Null where there is none that counts for the assignment, or the user may not see it.</returns>
    public async Task<(WorkView Work, LabRun Run, LabVerdict Verdict, LabEvaluation Evaluation)?> EvidenceAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, Guid memberId, Guid evaluationId, CancellationToken cancellationToken)
    {
        if (await HandleAsync(user, classId, assignmentId, memberId, cancellationToken) is not { Assignment.Kind: AssignmentKind.Lab, IsHeldBack: false } work) return null;
        var evaluation = await database.Set<LabEvaluation>().AsNoTracking().Include(one => one.Session)
            .SingleOrDefaultAsync(one => one.Id == evaluationId && one.Session!.LearnerId == work.Entry.Member.UserId, cancellationToken);
        // What was done before the assignment opened is the learner's own.
        if (evaluation is null || !work.Assignment.HasLab(evaluation.Session!.LabId)) return null;
        if (!work.Seat.IsStaff && await exams.IsRestrictedAsync(evaluation.Session, cancellationToken)) return null;
        bool countsUntilRetake = work.Assignment.IsExam()
            && (evaluation.Id == work.Standing.WorkId || evaluation.Session.IsEarlierAttemptAt(assignmentId));
        if (!countsUntilRetake && AssignmentTimes.Of(work.Assignment, work.Standing).IsAhead(evaluation.TakenAt)) return null;
        return (work, new LabRun(evaluation.Session!, await versions.OfAsync(database, evaluation.Session!, cancellationToken)), VerdictJson.ReadVerdict(evaluation.Verdict), evaluation);
    }

    /// <summary>Whether a grading's program may be shown. The staff see work for this assignment, not practice or another exam.</summary>
    public static bool ShowsSource(ClaimsPrincipal user, WorkView work, LabEvaluation evaluation)
    {
        var (assignment, member) = (work.Assignment, work.Entry.Member);
        if (user.UserId() == member.UserId || evaluation.Id == work.Standing.WorkId) return true;
        if (assignment.IsPracticalExam()) return assignment.HasSession(member.Id, evaluation.SessionId);

        bool wasAssigned = evaluation.TakenAt >= assignment.CreatedAt && evaluation.TakenAt >= member.AddedAt;
        bool wasOpen = AssignmentTimes.Of(assignment, work.Standing).IsOpen(evaluation.TakenAt);
        return wasAssigned && wasOpen && member.UserId is not null && evaluation.Session!.ExamId is null;
    }

    private async Task<IReadOnlyList<LabLook>> LooksAsync(
        ClassSeat seat, ClassMember member, Assignment assignment, AssignmentStanding standing, CancellationToken cancellationToken)
    {
        var learner = member.UserId;
        var from = assignment.CountsFrom(seat.Class, member) ?? DateTimeOffset.MinValue;
        var evaluations = database.Set<LabEvaluation>().AsNoTracking();
        if (assignment.IsPracticalExam())
        {
            // Practice of the same lab is no part of the exam.
            var sessionIds = assignment.GetSessionIds(standing.MemberId);
            evaluations = evaluations.Where(look => sessionIds.Contains(look.SessionId) || look.Id == standing.WorkId);
        }
        else if (!seat.IsStaff && learner is { } own)
        {
            // Nor does homework show the work of an exam before its release.
            var withheld = await exams.ListRestrictedAsync(own, cancellationToken);
            if (withheld.Count > 0) evaluations = evaluations.Where(look => !withheld.Contains(look.SessionId));
        }

        // The one that counts is among them, however many came after it.
        var labs = assignment.GetLabs().ToList();
        var looks = await evaluations
            .Where(look => look.Session!.LearnerId == learner && labs.Contains(look.Session.LabId) && look.Graded)
            .Where(look => look.TakenAt >= from || look.Id == standing.AcceptedEvaluationId)
            .OrderByDescending(look => look.Id == standing.WorkId).ThenByDescending(look => look.TakenAt).Take(MostLooks)
            .Select(look => new LabLook(look.Id, look.TakenAt, look.By, look.Points, look.MaxPoints, look.VerifiedBy)
            {
                HasLostData = look.LossCap != null,
                SessionRules = look.Session!.CompanyRules,
            })
            .ToListAsync(cancellationToken);
        var ids = looks.ConvertAll(look => look.Id);
        var again = (await database.Set<LabRegrading>().AsNoTracking().Where(one => ids.Contains(one.EvaluationId)).OrderBy(one => one.At)
            .Select(one => new { one.EvaluationId, one.At, one.By, one.Why, one.Points, one.MaxPoints, one.LossCap }).ToListAsync(cancellationToken)).ToLookup(one => one.EvaluationId);
        // Who did it on a page is there by their id, who did it on the command line by their name.
        var users = again.SelectMany(one => one).Select(one => Guid.TryParse(one.By, out var user) ? user : Guid.Empty).Distinct().ToList();
        Dictionary<Guid, string> names = [];
        if (users.Count > 0) names = await database.Users.Where(user => users.Contains(user.Id)).ToDictionaryAsync(user => user.Id, user => user.DisplayName, cancellationToken);
        return
        [
            .. from look in looks
               let changes = again[look.Id].ToList()
               orderby look.TakenAt descending
               select changes.Count == 0 ? look : look with
               {
                   Points = changes[^1].Points,
                   MaxPoints = changes[^1].MaxPoints,
                   HasLostData = changes[^1].LossCap is not null,
                   Changes = [.. changes.Select((one, at) => new LabChange(
                       one.At, Guid.TryParse(one.By, out var user) ? names.GetValueOrDefault(user, "") : one.By, one.Why, at == 0 ? look.Points : changes[at - 1].Points, one.Points))],
               },
        ];
    }
}
