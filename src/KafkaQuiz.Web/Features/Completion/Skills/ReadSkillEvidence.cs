using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>Reads the work from which a class derives its learners' skills. The caller has checked access.</summary>
internal sealed class ReadSkillEvidence(
    ReadLabPasses passes, JudgeClass judge, KafkaQuizDbContext database, CurrentCourse course, TimeProvider time)
{
    /// <summary>Bounds the answers that an export holds in memory.</summary>
    private const int PeoplePerQuery = 250;

    public async Task<SkillScope> ReadScopeAsync(Classroom classroom, CancellationToken cancellationToken)
    {
        var rule = await judge.ReadRuleAsync(classroom.Id, cancellationToken) ?? ClassRule.Of(course.Content);
        var published = await database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == classroom.Id && !assignment.IsDraft)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        return new(classroom, rule, published, course.Content, time.GetUtcNow());
    }

    /// <summary>The rows of some people, in their order.</summary>
    public async Task<List<SkillRow>> ReadRowsAsync(SkillScope scope, IEnumerable<GridPerson> people, CancellationToken cancellationToken)
    {
        var rows = new List<SkillRow>();
        foreach (var some in people.Chunk(PeoplePerQuery))
        {
            var ids = some.Select(person => person.Member.Id).ToList();
            var members = database.Set<ClassMember>().Where(member => ids.Contains(member.Id));
            var labs = await passes.ReadInClassAsync(scope, members, cancellationToken);
            var assigned = await ReadAssignedAnswersAsync(scope, members, cancellationToken);
            var required = await ReadRequiredAnswersAsync(scope, members, cancellationToken);
            foreach (var person in some)
            {
                var id = person.Member.Id;
                var evidence = new SkillEvidence(labs.GetValueOrDefault(id, []), [.. assigned[id], .. required[id]])
                {
                    ValidFrom = person.SkillsValidFrom,
                };
                rows.Add(new(person, scope.Derive(evidence)) { Evidence = evidence });
            }
        }

        return rows;
    }

    /// <summary>Levels by labs alone, which is all that a department's figures count. Both arguments name the same people.</summary>
    public async Task<Dictionary<Guid, SkillLevel[]>> ReadLabLevelsAsync(
        SkillScope scope, IQueryable<ClassMember> members, IEnumerable<GridPerson> people, CancellationToken cancellationToken)
    {
        var labs = await passes.ReadInClassAsync(scope, members, cancellationToken);
        return people.ToDictionary(person => person.Member.Id, person =>
        {
            var evidence = new SkillEvidence(labs.GetValueOrDefault(person.Member.Id, []), []) { ValidFrom = person.SkillsValidFrom };
            return scope.Derive(evidence).Select(shown => shown.Level).ToArray();
        });
    }

    /// <summary>The answers of the attempts that count for released quizzes, by member.</summary>
    private async Task<ILookup<Guid, GradedAnswer>> ReadAssignedAnswersAsync(
        SkillScope scope, IQueryable<ClassMember> members, CancellationToken cancellationToken)
    {
        var quizzes = scope.Released.FindAll(assignment => assignment.Kind is AssignmentKind.Quiz or AssignmentKind.ChapterQuiz);
        var ids = quizzes.ConvertAll(quiz => quiz.Id);
        var scoreOnly = quizzes.Where(quiz => quiz.ReleaseLevel == ReleaseLevel.Score).Select(quiz => quiz.Id).ToHashSet();
        var grades = database.Set<Grade>();
        var answers = await (
            from member in members
            join standing in database.Set<AssignmentStanding>() on member.Id equals standing.MemberId
            where ids.Contains(standing.AssignmentId) && !standing.AwaitsMarking && standing.Given != 0
            join attempt in database.Set<Attempt>() on standing.WorkId equals attempt.Id
            where attempt.SubmittedAt != null
            join item in database.Set<AttemptItem>() on attempt.Id equals item.AttemptId
            join grade in grades on new { item.AttemptId, item.Position } equals new { grade.AttemptId, grade.Position }
            where !grade.IsPending && !grades.Any(later =>
                later.AttemptId == grade.AttemptId && later.Position == grade.Position && later.Revision > grade.Revision)
            select new
            {
                member.Id,
                standing.AssignmentId,
                item.QuestionId,
                grade.Fraction,
                attempt.Points,
                attempt.MaxPoints,
                attempt.SubmittedAt,
            }).ToListAsync(cancellationToken);

        // Where only the score is released, a level must not tell which answers were right.
        return answers.ToLookup(answer => answer.Id, answer => new GradedAnswer(
            answer.QuestionId,
            scoreOnly.Contains(answer.AssignmentId) ? GetShare(answer.Points, answer.MaxPoints) : Fraction.Parse(answer.Fraction),
            answer.SubmittedAt!.Value));
    }

    /// <summary>A class knows the score of a required chapter's practice quiz but not its answers, so each question gets that score.</summary>
    private async Task<ILookup<Guid, GradedAnswer>> ReadRequiredAnswersAsync(
        SkillScope scope, IQueryable<ClassMember> members, CancellationToken cancellationToken)
    {
        var chapters = scope.PractisedChapters;
        var answers = await (
            from member in members
            join best in database.Set<QuizStanding>() on member.UserId equals best.LearnerId
            where chapters.Contains(best.Scope)
            join attempt in database.Set<Attempt>() on best.BestAttemptId equals attempt.Id
            join item in database.Set<AttemptItem>() on attempt.Id equals item.AttemptId
            select new { member.Id, member.AddedAt, item.QuestionId, attempt.Points, attempt.MaxPoints, attempt.SubmittedAt })
            .ToListAsync(cancellationToken);
        return answers
            .Where(answer => !scope.Class.NeedsNewWork || answer.SubmittedAt >= scope.Class.TermStart(new() { AddedAt = answer.AddedAt }))
            .ToLookup(
                answer => answer.Id,
                answer => new GradedAnswer(answer.QuestionId, GetShare(answer.Points, answer.MaxPoints), answer.SubmittedAt!.Value));
    }

    private static Fraction GetShare(string? points, string maxPoints)
    {
        var max = Fraction.Parse(maxPoints);
        return points is null || max == Fraction.Zero ? Fraction.Zero : Fraction.Parse(points) / max;
    }
}
