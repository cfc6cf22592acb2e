using System.Security.Claims;
using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>A learner's level in one skill.</summary>
/// <param name="Own">By all their work, private practice included.</param>
/// <param name="InClasses">As each of their classes sees it; null where a class's work does not cover the skill.</param>
/// <param name="NextLab">The id of the lab that would raise one of these; null if none would.</param>
public sealed record OwnSkill(ShownSkill Own, IReadOnlyList<ShownSkill?> InClasses, string? NextLab);

/// <summary>A learner's own row.</summary>
/// <param name="Classes">The running classes in which they learn.</param>
/// <param name="Skills">Every skill of the course.</param>
public sealed record OwnSkills(IReadOnlyList<Classroom> Classes, IReadOnlyList<OwnSkill> Skills);

/// <summary>Reads a learner's skills, and beside them the very rows that their classes' staff and managers see.</summary>
internal sealed class ReadOwnSkills(
    ClassAccess access, ReadLabPasses passes, ReadGridPeople roster, ReadSkillEvidence evidence, ContextReader reader,
    CurrentCourse course, TimeProvider time)
{
    public async Task<OwnSkills> HandleAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        var (learner, content) = (user.UserId(), course.Content);
        var labs = content.Skills.SelectMany(skill => skill.Labs).Distinct().ToList();
        var grades = await reader.ReadAsync(state => ProgressReads.NewestGradesAsync(state, learner), cancellationToken);
        var own = new SkillEvidence(
            await passes.ReadOwnAsync(learner, labs, time.GetUtcNow(), cancellationToken),
            [.. grades.Select(grade => new GradedAnswer(grade.QuestionId, grade.Fraction, grade.GradedAt))]);

        var rows = await ReadClassRowsAsync(user, cancellationToken);
        var skills = content.Skills.Select(skill =>
        {
            var shown = ShownSkill.Derive(skill, own, SkillScope.GetPassMark(content));
            var cells = rows.ConvertAll(row => row.Row.Cells.FirstOrDefault(cell => cell.Skill.Id == skill.Id));
            string? forClass = rows.Zip(cells, FindNextLab).FirstOrDefault(lab => lab is not null);
            return new OwnSkill(shown, cells, forClass ?? shown.FindNextLab(own, _ => true));
        });
        return new(rows.ConvertAll(row => row.Scope.Class), [.. skills]);
    }

    /// <summary>An open assignment can raise a class's cell to the top. A lab that it only requires can raise it to a pass.</summary>
    private static string? FindNextLab(ClassRow row, ShownSkill? cell) => cell?.FindNextLab(row.Row.Evidence, lab =>
        row.Scope.FindHomework(lab, row.Member) is { } homework
            ? AssignmentTimes.Of(homework, null).IsOpen(row.Scope.Now)
            : cell.Level is SkillLevel.None or SkillLevel.Questions && row.Scope.Rule.Labs.Contains(lab));

    private async Task<List<ClassRow>> ReadClassRowsAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        var rows = new List<ClassRow>();
        foreach (var seat in await access.OfAsync(user, all: false, cancellationToken))
        {
            if (seat is not { Class.ArchivedAt: null, Member: { Role: ClassRole.Learner } member }) continue;
            var scope = await evidence.ReadScopeAsync(seat.Class, cancellationToken);
            var people = await roster.HandleAsync(seat.Class, [member.Id], scope.Now, cancellationToken);
            if (await evidence.ReadRowsAsync(scope, people, cancellationToken) is [{ Cells.Count: > 0 } row]) rows.Add(new(scope, member, row));
        }

        return rows;
    }

    private sealed record ClassRow(SkillScope Scope, ClassMember Member, SkillRow Row);
}
