using System.Globalization;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Completion.Validity;

/// <summary>
/// Extends a completion once its learner has done the class's renewal list again. Only work that was started in the renewal period
/// counts, so grading an old session again renews nothing. An expired completion can still be renewed.
/// </summary>
internal sealed class RenewCompletions(
    KafkaQuizDbContext database, ContextReader reader, JudgeClass judge, TimeProvider time, ILogger<RenewCompletions> log)
{
    public async Task HandleAsync(Classroom classroom, List<CompletedCourse> completions, CancellationToken cancellationToken)
    {
        var renewable = completions.FindAll(completion => completion.RenewableFrom <= time.GetUtcNow());
        if (renewable.Count == 0 || await database.FindValidityAsync(classroom.Id, cancellationToken) is not { } validity) return;

        var (standings, nextExamEnd) = await JudgeAsync(validity, renewable, cancellationToken);

        // Nothing is written when the time of a practical exam runs out.
        if (nextExamEnd is { } end) await database.InsertIfAbsentAsync(DueMarks.CreateTimed(classroom.Id, end), cancellationToken);
        foreach (var completion in renewable)
        {
            if (standings[completion.Id].CompletedAt is not { } doneAt) continue;

            // Renewing early loses no days.
            var until = completion.ValidUntil!.Value;
            var (nextFrom, nextUntil) = ValidityPeriod.After(doneAt > until ? doneAt : until, validity.Months, classroom);
            int renewed = await database.Set<CompletedCourse>()
                .Where(row => row.Id == completion.Id && row.ValidUntil == until)
                .ExecuteUpdateAsync(
                    set => set
                        .SetProperty(row => row.RenewableFrom, nextFrom)
                        .SetProperty(row => row.ValidUntil, nextUntil)
                        .SetProperty(row => row.RenewedAt, doneAt)
                        .SetProperty(row => row.RemindedAt, (DateTimeOffset?)null),
                    cancellationToken);
            if (renewed > 0)
                log.LogInformation("{Learner} renewed the completion of the class {Class}", completion.LearnerId, classroom.Id);
        }
    }

    /// <summary>The renewal list, with what a learner has done of it in the present period.</summary>
    public async Task<IReadOnlyList<Requirement>> ListAsync(CompletedCourse completion, CancellationToken cancellationToken)
    {
        if (await database.FindValidityAsync(completion.ClassId!.Value, cancellationToken) is not { } validity) return [];
        return (await JudgeAsync(validity, [completion], cancellationToken)).Standings[completion.Id].Requirements;
    }

    /// <returns>The standings by completion, and when the first of these learners' running exams ends.</returns>
    private async Task<(Dictionary<Guid, ClassStanding> Standings, DateTimeOffset? NextExamEnd)> JudgeAsync(
        ClassValidity validity, List<CompletedCourse> completions, CancellationToken cancellationToken)
    {
        var rule = CompletionJson.Read<ClassRule>(validity.Renewal);
        if (await judge.ReadRuleAsync(validity.ClassId, cancellationToken) is { Evidence.Count: > 0 } ofClass)
            rule = rule with { Evidence = ofClass.Evidence };

        var exams = await database.FindListedExamsAsync(validity.ClassId, rule.Assignments.Select(listed => listed.Of), cancellationToken);
        var examResults = await ReadExamResultsAsync(validity.ClassId, exams, completions, cancellationToken);
        rule = rule with { Assignments = [.. rule.Assignments.Select(listed => UpdatePassMark(listed, exams))] };

        var (learners, labIds) = (completions.ConvertAll(completion => completion.LearnerId), rule.Labs.ToList());
        var since = completions.Min(completion => completion.RenewableFrom!.Value);
        var quizzes = await database.Set<Attempt>()
            .Where(quiz => learners.Contains(quiz.LearnerId) && quiz.StartedAt >= since)
            .Where(quiz => quiz.Kind == AttemptKind.ChapterQuiz && quiz.SubmittedAt != null)
            .Select(quiz => new { quiz.LearnerId, quiz.StartedAt, quiz.Scope, quiz.Points, quiz.MaxPoints, quiz.SubmittedAt })
            .ToListAsync(cancellationToken);
        var regradings = database.Set<LabRegrading>();
        var labs = await (
            from evaluation in database.Set<LabEvaluation>()
            let session = evaluation.Session!
            where learners.Contains(session.LearnerId) && labIds.Contains(session.LabId) && session.StartedAt >= since
            where evaluation.Complete || regradings.Any(again => again.EvaluationId == evaluation.Id && again.Complete)
            select new
            {
                session.ExamId,
                session.LearnerId,
                session.StartedAt,
                session.LabId,
                session.CompanyRules,
                evaluation.VerifiedBy,
                evaluation.TakenAt,
            }).ToListAsync(cancellationToken);
        var accounts = database.Users.Select(user => user.Id).Where(id => learners.Contains(id));
        var ruledAssignments = await RuledLabs.FindAssignmentsAsync(reader, validity.ClassId, labIds, cancellationToken);
        var ruled = await RuledLabs.ReadAsync(database, validity.ClassId, ruledAssignments, accounts, cancellationToken);

        // An archived class gives no session its rules.
        var archived = database.Set<Classroom>().Where(row => row.Id == validity.ClassId && row.ArchivedAt != null);
        if (!ruled.IsEmpty && !await archived.AnyAsync(cancellationToken))
            labs.RemoveAll(lab => !ruled.Accepts(lab.LearnerId, lab.LabId, lab.CompanyRules));

        // A practical exam counts only as a listed exam: as a lab, it would reveal its result before the release.
        var labsByLearner = labs.Where(lab => lab.ExamId is null).ToLookup(lab => lab.LearnerId);
        var quizzesByLearner = quizzes.ToLookup(quiz => quiz.LearnerId);
        var standings = completions.ToDictionary(completion => completion.Id, completion =>
        {
            var taken =
                from quiz in quizzesByLearner[completion.LearnerId]
                where quiz.StartedAt >= completion.RenewableFrom
                let share = Fraction.Parse(quiz.Points!) / Fraction.Parse(quiz.MaxPoints)
                select new QuizResult(int.Parse(quiz.Scope, CultureInfo.InvariantCulture), share, quiz.SubmittedAt!.Value);
            var done =
                from lab in labsByLearner[completion.LearnerId]
                where lab.StartedAt >= completion.RenewableFrom
                select new CompletedLab(lab.LabId, lab.VerifiedBy, lab.TakenAt);

            // Every listed exam gets an entry, because one without it would count as excused.
            var results = rule.Assignments.ToDictionary(
                listed => listed.Of, listed => examResults.GetValueOrDefault((listed.Of, completion.LearnerId)).Best);
            return ClassStanding.Of(rule, new([.. taken], [.. done], results, null), time.GetUtcNow());
        });
        return (standings, examResults.Values.Min(result => result.RunsUntil));
    }

    /// <summary>The mark follows the exam's retakes. An exam without them keeps the one that it had when it was listed.</summary>
    private static LeastResult UpdatePassMark(LeastResult listed, List<Assignment> exams) =>
        exams.Find(exam => $"{exam.Id}" == listed.Of && RenewalExams.CanRenew(exam)) is { } found
            ? listed with { Least = found.RetakeBelow }
            : listed;

    private async Task<Dictionary<(string Exam, Guid Learner), RenewalResult>> ReadExamResultsAsync(
        Guid classId, List<Assignment> exams, List<CompletedCourse> completions, CancellationToken cancellationToken)
    {
        var results = new Dictionary<(string Exam, Guid Learner), RenewalResult>();
        if (exams.Count == 0) return results;

        var since = completions.ToDictionary(completion => completion.LearnerId, completion => completion.RenewableFrom!.Value);
        var accounts = completions.ConvertAll(completion => (Guid?)completion.LearnerId);
        var learners = await database.EnrolledLearners().AsNoTracking()
            .Where(member => member.ClassId == classId && accounts.Contains(member.UserId))
            .ToDictionaryAsync(member => member.Id, member => member.UserId!.Value, cancellationToken);
        var periods = learners.ToDictionary(member => member.Key, member => since[member.Value]);
        foreach (var exam in exams)
        {
            var byMember = await reader.ReadManyAsync(
                state => RenewalExams.ReadResultsAsync(state, exam, periods, time.GetUtcNow()), cancellationToken);
            foreach (var (member, result) in byMember) results[($"{exam.Id}", learners[member])] = result;
        }

        return results;
    }
}
