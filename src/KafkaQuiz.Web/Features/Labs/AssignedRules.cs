using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>Finds the company rules that a learner's next session of a lab gets from their assignments.</summary>
internal sealed class AssignedRules(KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>The newest assignment with rules decides. Drafts and closed ones count, because the work may count for them later.</summary>
    /// <returns>As <see cref="Assignment.CompanyRules"/>.</returns>
    public async Task<string> FindAsync(Guid learner, string lab, CancellationToken cancellationToken)
    {
        var rows = await (
            from member in database.ApprovedMembers()
            where member.UserId == learner && member.Role == ClassRole.Learner
            join assignment in database.Set<Assignment>() on member.ClassId equals assignment.ClassId
            where assignment.Kind == AssignmentKind.Lab && assignment.Scope == lab && assignment.CompanyRules != ""
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            where classroom.ArchivedAt == null
            orderby assignment.CreatedAt
            select new { Member = member, Assignment = assignment }).AsNoTracking().ToListAsync(cancellationToken);
        var choices = rows.FindAll(row => !row.Assignment.IsPracticalExam() && row.Assignment.IsFor(row.Member))
            .ConvertAll(row => row.Assignment.CompanyRules);
        string newest = choices.LastOrDefault() ?? "";
        if (choices.TrueForAll(rules => CompanyRules.Covers(newest, rules))) return newest;
        return await FindUnpassedAsync(learner, lab, cancellationToken) ?? newest;
    }

    /// <summary>A lab as its page shows it before the start.</summary>
    public async Task<LabDefinition> ApplyAsync(Guid learner, LabDefinition lab, CancellationToken cancellationToken)
    {
        string rules = await FindAsync(learner, lab.Id, cancellationToken);
        return rules.Length == 0 ? lab : AttachedRules.Apply(lab.For(0), rules).Definition;
    }

    /// <summary>Assignments with different rules take turns, so that the learner can earn full marks in each.</summary>
    private async Task<string?> FindUnpassedAsync(Guid learner, string lab, CancellationToken cancellationToken)
    {
        // A renewal needs a new pass.
        var now = time.GetUtcNow();
        var renewable = database.Set<CompletedCourse>().Where(done => done.LearnerId == learner && done.RenewableFrom <= now);
        var passedUnder = await database.Set<LabEvaluation>()
            .Where(evaluation => evaluation.Session!.LearnerId == learner && evaluation.Session.LabId == lab && evaluation.Complete)
            .Where(evaluation => !renewable.Any(done => evaluation.Session!.StartedAt < done.RenewableFrom))
            .Select(evaluation => evaluation.Session!.CompanyRules)
            .Distinct()
            .ToListAsync(cancellationToken);

        // Open assignments come first, but a closed one may still be required for completion.
        return (await LearnerLab.FindAsync(database, learner, lab, cancellationToken))
            .Where(assigned => assigned.Class.ArchivedAt is null)
            .OrderBy(assigned => !assigned.Times.IsOver(now))
            .Select(assigned => assigned.Assignment)
            .LastOrDefault(assignment => assignment.CompanyRules.Length > 0 && passedUnder.TrueForAll(assignment.HasRulesBeyond))
            ?.CompanyRules;
    }
}
