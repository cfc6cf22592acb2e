using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>A user's finalised letter grades, with the reasons for overrides, for the export of their personal data.</summary>
internal sealed class FinalGradesOfUser(KafkaQuizDbContext database, ReadFinalGrades reader) : IPersonalData
{
    public string Name => "finalGrades";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var enrolments = await (
            from member in database.Set<ClassMember>().AsNoTracking()
            where member.UserId == user
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            where classroom.FinalisedAt != null
            select new { Member = member.Id, Class = classroom }).ToListAsync(cancellationToken);
        var grades = new List<object>();
        foreach (var enrolment in enrolments)
        {
            if (await reader.FindOwnAsync(enrolment.Class, enrolment.Member, cancellationToken) is not { } grade) continue;
            var overrides = await database.Set<FinalGradeChange>()
                .Where(change => change.MemberId == enrolment.Member && change.Action == FinalGradeAction.Override)
                .OrderBy(change => change.Revision)
                .Select(change => new { change.At, change.Letter, change.Why })
                .ToListAsync(cancellationToken);
            grades.Add(new
            {
                Class = enrolment.Class.Name,
                enrolment.Class.Term,
                FinalisedAt = grade.At,
                grade.Letter,
                Total = AssignmentTexts.Exact(grade.Total),
                grade.Rank,
                Overrides = overrides,
            });
        }

        return grades;
    }
}
