using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>Reads the harmful steps in the work logs of a class's assigned labs. Private practice and exams are not read.</summary>
internal sealed class ReadSkillMistakes(KafkaQuizDbContext database)
{
    /// <returns>By member.</returns>
    public async Task<ILookup<Guid, SkillMistake>> HandleAsync(
        SkillScope scope, IQueryable<ClassMember> members, CancellationToken cancellationToken)
    {
        var labs = scope.Labs;
        var steps = await (
            from member in members.AsNoTracking()
            join session in database.Set<LabSession>() on member.UserId equals session.LearnerId
            where labs.Contains(session.LabId) && session.StartedAsAssigned
            join step in database.Set<WorkLogStep>() on session.Id equals step.SessionId
            where step.IsKey && step.IsHarmful
            select new { Member = member, session.LabId, session.StartedAt, step.At, step.Content }).ToListAsync(cancellationToken);
        var mistakes =
            from step in steps
            join lab in scope.Released.Where(assignment => assignment.IsOrdinaryLab()) on step.LabId equals lab.Scope
            let times = AssignmentTimes.Of(lab, null)
            where lab.IsFor(step.Member) && !times.IsOver(step.At) && !(step.At > scope.Class.ArchivedAt)
            let session = new LabSession { StartedAt = step.StartedAt, StartedAsAssigned = true }
            where new LearnerLab(scope.Class, step.Member, lab, times).IsStartOf(session)
            let mistake = Describe(lab, WorkStep.Parse(step.Content))
            where (mistake.Task ?? mistake.Command) is not null
            select (Member: step.Member.Id, Mistake: mistake);
        return mistakes.ToLookup(found => found.Member, found => found.Mistake);
    }

    private static SkillMistake Describe(Assignment lab, WorkStep step) => new(
        lab.Scope,
        lab.Id,
        step.Effects.FirstOrDefault(effect => effect.IsHarmful)?.Task,
        step.Kind == StepKind.Command ? CommandText.ToPattern(step.Text) : null);
}
