using System.Security.Claims;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Observations;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Stuck;

/// <summary>Groups the learners of an assigned lab by what their newest stored evidence shows. It needs no cluster.</summary>
internal sealed class ListStuckLearners(ClassAccess access, AssignedWorks works, KafkaQuizDbContext database, LearnerNames names)
{
    /// <summary>Each costs a grading.</summary>
    public const int MaxLearners = 500;

    private const int BatchSize = 50;

    private readonly LabRegrader _regrader = new(database, lab: null);

    /// <returns>Null if there is no such lab assignment, or the user may not act in this way in its class.</returns>
    public async Task<StuckList?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, ClassAct act, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, act, cancellationToken) is not { } seat) return null;
        if (await works.FindAsync(seat, assignmentId, cancellationToken) is not { Kind: AssignmentKind.Lab } assignment) return null;

        var labs = assignment.GetLabs().ToList();
        var newest = new List<StuckLearner>();
        bool isTruncated = false;
        foreach (string lab in labs)
        {
            var atLab = await ListNewestAsync(seat.Class, assignment, lab, cancellationToken);
            newest.AddRange(atLab.Take(MaxLearners));
            isTruncated |= atLab.Count > MaxLearners;
        }

        var accepted = await database.Set<RegradeRun>().AsNoTracking()
            .Where(run => run.ClassId == classId && labs.Contains(run.Subject) && run.UndoneAt == null)
            .Where(run => run.Kind == RegradeKind.Lab && run.Mode == RegradeMode.Accepted)
            .OrderBy(run => run.At)
            .ToListAsync(cancellationToken);
        string[] acceptedKeys = Observation.SplitKeys(LabAcceptances.GetKeys(accepted));

        var groups = new Dictionary<string, StuckGroup>(StringComparer.Ordinal);
        foreach (var batch in newest.Chunk(BatchSize))
        {
            var ids = batch.Select(learner => learner.Evaluation).ToList();
            var stored = database.Set<LabEvaluation>().AsNoTracking().Where(evaluation => ids.Contains(evaluation.Id));
            foreach (var seen in await _regrader.Seen(stored).ToListAsync(cancellationToken))
                await AddAsync(groups, seen, batch[ids.IndexOf(seen.Look.Id)], acceptedKeys, cancellationToken);
        }

        var ordered = groups.Values
            .OrderBy(group => labs.IndexOf(group.Lab.Definition.Id))
            .ThenBy(group => group.TaskNumber)
            .ThenByDescending(group => group.Learners.Count)
            .ThenBy(group => group.Observation.Key, StringComparer.Ordinal)
            .Select(group => group with { Learners = [.. group.Learners.OrderBy(learner => learner.Name, StringComparer.Ordinal)] });
        return new(seat, assignment, [.. ordered], accepted, isTruncated);
    }

    private static IReadOnlyList<Observation> Observe(Lab lab, ClusterEvidence? baseline, LabEvaluation evaluation) =>
        Observation.FindAll(lab, baseline, VerdictJson.ReadMemory(evaluation.MemoryBefore), EvidenceJson.Read(evaluation.Evidence));

    /// <summary>The newest evaluation of each learner who has not passed, the most recent first.</summary>
    private async Task<List<StuckLearner>> ListNewestAsync(
        Classroom classroom, Assignment assignment, string lab, CancellationToken cancellationToken)
    {
        var enrolled = await database.EnrolledLearners().AsNoTracking()
            .Where(member => member.ClassId == classroom.Id && member.UserId != null)
            .ToListAsync(cancellationToken);
        var members = enrolled.Where(member => assignment.IsFor(member)).ToDictionary(member => member.UserId!.Value);

        // Work from outside the class's time is private practice.
        var (from, until) = (assignment.OpensAt ?? classroom.CreatedAt, classroom.ArchivedAt);
        var evaluations = await _regrader.Of(lab, classroom.Id)
            .Where(evaluation => evaluation.Graded && evaluation.TakenAt >= from && (until == null || evaluation.TakenAt <= until))
            .OrderByDescending(evaluation => evaluation.TakenAt)
            .Select(evaluation => new
            {
                evaluation.Id,
                evaluation.SessionId,
                evaluation.Session!.LearnerId,
                Complete = database.Set<LabRegrading>().Where(regrading => regrading.EvaluationId == evaluation.Id)
                    .OrderByDescending(regrading => regrading.At).Select(regrading => (bool?)regrading.Complete).FirstOrDefault()
                    ?? evaluation.Complete,
            })
            .ToListAsync(cancellationToken);

        var examSessions = await ListExamSessionsAsync(assignment, lab, cancellationToken);
        var newest = evaluations
            .Where(row => members.TryGetValue(row.LearnerId, out var member) && IsOfAssignment(row.SessionId, member))
            .GroupBy(row => row.LearnerId)
            .Where(own => !own.Any(row => row.Complete))
            .Select(own => own.First())
            .ToList();
        var named = await names.OfAsync(classroom.Id, [.. newest.Take(MaxLearners).Select(row => row.LearnerId)], cancellationToken);
        return newest.ConvertAll(row => new StuckLearner(members[row.LearnerId].Id, named.GetValueOrDefault(row.LearnerId, ""), row.Id));

        bool IsOfAssignment(Guid session, ClassMember member) => assignment.IsPracticalExam()
            ? session == assignment.GetSessionId(member.Id, lab)
            : !examSessions.Contains(session);
    }

    /// <summary>The ids that the learners' practical exams of this lab would have, in any class. An id's form does not tell.</summary>
    private async Task<HashSet<Guid>> ListExamSessionsAsync(Assignment assignment, string lab, CancellationToken cancellationToken)
    {
        var learners = database.EnrolledLearners().Where(member => member.ClassId == assignment.ClassId);
        var seats =
            from other in database.Set<Assignment>().WithLab(lab)
            where other.Id != assignment.Id
            join member in database.Set<ClassMember>() on other.ClassId equals member.ClassId
            where member.UserId != null && learners.Any(learner => learner.UserId == member.UserId)
            select new { Exam = new Assignment { Id = other.Id, Scope = other.Scope }, Member = member.Id };
        return [.. (await seats.ToListAsync(cancellationToken)).Select(seat => seat.Exam.GetSessionId(seat.Member, lab))];
    }

    private async Task AddAsync(
        Dictionary<string, StuckGroup> groups,
        SeenEvaluation seen,
        StuckLearner learner,
        string[] acceptedKeys,
        CancellationToken cancellationToken)
    {
        var verdict = VerdictJson.ReadVerdict(seen.Latest?.Verdict ?? seen.Look.Verdict);
        if (!verdict.Tasks.Any(task => task.State is TaskState.Open or TaskState.Broken)) return;

        var lab = seen.GetLab(await _regrader.LoadVersionAsync(seen.LabHash, cancellationToken));
        List<Observation>? untouched = null;
        foreach (var observation in Observe(lab, seen.ReadBaseline(), seen.Look))
        {
            if (!groups.TryGetValue(observation.Key, out var group))
            {
                untouched ??= await FindUntouchedAsync(lab, seen, verdict, cancellationToken);
                group = new(observation, lab, [], untouched.Exists(start => start.Key == observation.Key))
                {
                    Wider = observation.OfferRange(acceptedKeys, untouched),
                };
            }
            groups[observation.Key] = group with { Learners = [.. group.Learners, learner] };
        }
    }

    /// <summary>What was observed at the lab's start, and of later tasks when the learner last finished one.</summary>
    private async Task<List<Observation>> FindUntouchedAsync(
        Lab lab, SeenEvaluation seen, LabVerdict verdict, CancellationToken cancellationToken)
    {
        var baseline = seen.ReadBaseline();
        var start = (baseline ?? EvidenceJson.Read(seen.Look.Evidence)) with { Answers = new Dictionary<string, AnswerSeen>() };
        var observations = Observation.FindAll(lab, baseline, LabMemory.Empty, start).ToList();

        if (verdict.Tasks.MaxBy(task => task.DoneAt) is { DoneAt: { } doneAt } done)
        {
            // The database rounds the time that the verdict holds exactly.
            var from = doneAt.AddMilliseconds(-1);
            var then = await database.Set<LabEvaluation>().AsNoTracking()
                .Where(evaluation => evaluation.SessionId == seen.Look.SessionId && evaluation.TakenAt >= from)
                .OrderBy(evaluation => evaluation.TakenAt)
                .FirstOrDefaultAsync(cancellationToken);
            var later = lab.Tasks.SkipWhile(task => task.Id != done.Id).Where(task => task.Mode != TaskMode.Always).Select(task => task.Id);

            // Only a watch sees that moment. Before pressing the button, a learner may have worked on several tasks.
            if (then is { By: LabEvaluationBy.Watch })
                observations.AddRange(Observe(lab, baseline, then).Where(observation => later.Contains(observation.Task)));
        }
        return observations;
    }
}
