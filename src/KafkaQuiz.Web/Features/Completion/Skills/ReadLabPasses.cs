using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.WorkLogs;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>Reads the labs that people have passed, as far as the reader may know of them. Nobody is shown a withheld result.</summary>
internal sealed class ReadLabPasses(KafkaQuizDbContext database, ContextReader reader)
{
    /// <summary>All of a learner's passes, private practice included, for the learner alone.</summary>
    public async Task<List<LabPass>> ReadOwnAsync(Guid learner, List<string> labs, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var learners = database.Users.Where(user => user.Id == learner).Select(user => user.Id);
        var gradings = await ReadGradingsAsync(learners, labs, now, cancellationToken);
        var counted = await ReadCountedAsync(database.Set<ClassMember>().Where(member => member.UserId == learner), now, cancellationToken);
        return
        [
            .. from grading in gradings
               where !grading.IsExam || counted.ContainsKey(grading.Id)
               select new LabPass(grading.Lab, grading.At, grading.UsedHelp),
        ];
    }

    /// <summary>The passes that a class knows of, by member.</summary>
    public async Task<Dictionary<Guid, List<LabPass>>> ReadInClassAsync(
        SkillScope scope, IQueryable<ClassMember> members, CancellationToken cancellationToken)
    {
        var joined = members.Where(member => member.UserId != null);
        var gradings = await ReadGradingsAsync(joined.Select(member => member.UserId!.Value), scope.Labs, scope.Now, cancellationToken);
        if (gradings.Count == 0) return [];

        var counted = await ReadCountedAsync(joined, scope.Now, cancellationToken);
        var voided = await (
            from member in joined
            join standing in database.Set<AssignmentStanding>() on member.Id equals standing.MemberId
            join assignment in database.Set<Assignment>() on standing.AssignmentId equals assignment.Id
            where standing.Given == 0 && assignment.Kind == AssignmentKind.Lab
            select new { member.Id, standing.AssignmentId, assignment.Scope, standing.DecidedAt }).ToListAsync(cancellationToken);
        var voidedByMember = voided.Where(zero => scope.Released.Exists(lab => lab.Id == zero.AssignmentId)).ToLookup(zero => zero.Id);
        var byLearner = gradings.ToLookup(grading => grading.Learner);
        return (await joined.AsNoTracking().ToListAsync(cancellationToken)).ToDictionary(member => member.Id, member =>
        {
            // A 0 from the staff, as for copied work, takes back what was done until then.
            var standing = byLearner[member.UserId!.Value]
                .Where(grading => !voidedByMember[member.Id].Any(zero => zero.Scope == grading.Lab && !(grading.At > zero.DecidedAt)));
            return SelectKnown(scope, member, standing, counted);
        });
    }

    /// <summary>
    /// Of a session that began as the class's assignment, the class knows everything. Of private practice it knows only a result that
    /// counts for an assignment or first met a requirement, and never how it was done.
    /// </summary>
    private static List<LabPass> SelectKnown(
        SkillScope scope, ClassMember member, IEnumerable<Grading> gradings, Dictionary<Guid, Guid> counted)
    {
        var termStart = scope.Class.TermStart(member);
        var passes = new List<LabPass>();
        foreach (var grading in gradings.OrderBy(grading => grading.At))
        {
            var homework = grading.IsExam ? null : scope.FindHomework(grading.Lab, member);
            bool isCounted = counted.TryGetValue(grading.Id, out var countedFor);
            bool isHomework = homework is not null && IsWorkOn(homework, grading, isCounted);
            if (isHomework || (isCounted && grading.IsExam))
            {
                var assignment = isHomework ? homework!.Id : countedFor;
                if (!passes.Exists(pass => pass.Session == grading.Session))
                    passes.Add(new(grading.Lab, grading.At, grading.UsedHelp) { Session = grading.Session, Assignment = assignment });
            }
            else if (isCounted || (MeetsRequirement(grading) && !passes.Exists(pass => pass.Lab == grading.Lab)))
            {
                passes.Add(new(grading.Lab, grading.At, UsedHelp: null));
            }
        }

        return passes;

        // After the closing time a session is private practice again, unless an extension made its result count.
        bool IsWorkOn(Assignment homework, Grading grading, bool isCounted)
        {
            var lab = new LearnerLab(scope.Class, member, homework, AssignmentTimes.Of(homework, null));
            bool isInTime = !lab.Times.IsOver(grading.At) && !(grading.At > scope.Class.ArchivedAt);
            return lab.IsStartOf(new() { StartedAt = grading.StartedAt, StartedAsAssigned = grading.StartedAsAssigned })
                && homework.Accepts(grading.VerifiedBy) && (isInTime || isCounted);
        }

        bool MeetsRequirement(Grading grading) => !grading.IsExam && scope.Rule.Labs.Contains(grading.Lab)
            && scope.Rule.Evidence.Contains(grading.VerifiedBy) && (!scope.Class.NeedsNewWork || grading.At >= termStart);
    }

    /// <summary>The evaluations that are the members' released results, each with its assignment.</summary>
    private async Task<Dictionary<Guid, Guid>> ReadCountedAsync(
        IQueryable<ClassMember> members, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var withheld = database.Withheld(now);
        var counted = await (
            from member in members
            join standing in database.Set<AssignmentStanding>() on member.Id equals standing.MemberId
            join assignment in database.Set<Assignment>() on standing.AssignmentId equals assignment.Id
            where assignment.Kind == AssignmentKind.Lab && standing.WorkId != null && !withheld.Any(held => held.Id == assignment.Id)
            select new { Evaluation = standing.WorkId!.Value, standing.AssignmentId }).ToListAsync(cancellationToken);
        var assignments = counted.DistinctBy(result => result.Evaluation)
            .ToDictionary(result => result.Evaluation, result => result.AssignmentId);

        // A result names only its last grading, and an exam of several labs has one that counts in each.
        var exams = await (
            from member in members
            join standing in database.Set<AssignmentStanding>().AsNoTracking() on member.Id equals standing.MemberId
            join exam in database.Set<Assignment>().AsNoTracking() on standing.AssignmentId equals exam.Id
            where exam.Parts != "" && standing.WorkId != null && !withheld.Any(held => held.Id == exam.Id)
            select new { Exam = exam, Standing = standing }).ToListAsync(cancellationToken);
        foreach (var result in exams)
        {
            var parts = await reader.ReadManyAsync(state => PartScores.ReadAsync(state, result.Exam, result.Standing), cancellationToken);
            foreach (var best in parts.Select(part => part.Best).OfType<HandedIn>()) assignments[best.Id] = result.Exam.Id;
        }

        return assignments;
    }

    /// <summary>The complete evaluations of some labs, without those that any class of their learner may be withholding.</summary>
    private async Task<List<Grading>> ReadGradingsAsync(
        IQueryable<Guid> learners, List<string> labs, DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (labs.Count == 0) return [];
        var regradings = database.Set<LabRegrading>();
        var gradings = await (
            from session in database.Set<LabSession>()
            where learners.Contains(session.LearnerId) && labs.Contains(session.LabId)
            join evaluation in database.Set<LabEvaluation>() on session.Id equals evaluation.SessionId
            where evaluation.Complete || regradings.Any(again => again.EvaluationId == evaluation.Id && again.Complete)
            join found in database.Set<WorkLog>() on session.Id equals found.SessionId into logs
            from log in logs.DefaultIfEmpty()
            select new Grading(evaluation.Id, session.Id, session.LearnerId, session.LabId, evaluation.TakenAt, evaluation.VerifiedBy)
            {
                StartedAt = session.StartedAt,
                StartedAsAssigned = session.StartedAsAssigned,
                IsExam = session.ExamId != null,
                LoggedHelp = log == null ? null : log.UsedHints || log.UsedOfferedCommands,
            }).ToListAsync(cancellationToken);
        var withheld = await (
            from assignment in database.Withheld(now)
            where assignment.Kind == AssignmentKind.Lab && !assignment.IsDraft
            join member in database.Set<ClassMember>() on assignment.ClassId equals member.ClassId
            where member.Role == ClassRole.Learner && member.UserId != null && learners.Contains(member.UserId!.Value)
            select new { Learner = member.UserId!.Value, assignment.Scope, From = assignment.OpensAt ?? assignment.CreatedAt })
            .ToListAsync(cancellationToken);
        var withheldFrom = withheld.ToLookup(lab => (lab.Learner, lab.Scope), lab => lab.From);
        return gradings.FindAll(grading => !withheldFrom[(grading.Learner, grading.Lab)].Any(from => grading.At >= from));
    }

    private sealed record Grading(Guid Id, Guid Session, Guid Learner, string Lab, DateTimeOffset At, LabEvidence VerifiedBy)
    {
        public DateTimeOffset StartedAt { get; init; }

        public bool StartedAsAssigned { get; init; }

        /// <summary>Null for a session without a work log.</summary>
        public bool? LoggedHelp { get; init; }

        public bool IsExam { get; init; }

        /// <summary>An exam offers no help. On the learner's own machine, the log cannot see whether a command was copied.</summary>
        public bool? UsedHelp
        {
            get
            {
                if (LoggedHelp == true) return true;
                if (IsExam) return false;
                return VerifiedBy == LabEvidence.PracticeCluster ? LoggedHelp : null;
            }
        }
    }
}
