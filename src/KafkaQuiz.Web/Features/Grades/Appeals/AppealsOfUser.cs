using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Appeals;

/// <summary>A user's provisional letters, appeals and the replies to them, for the export of their personal data.</summary>
internal sealed class AppealsOfUser(KafkaQuizDbContext database, OwnAppeals appeals) : IPersonalData
{
    public string Name => "gradeAppeals";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var enrolments = await (
            from member in database.Set<ClassMember>().AsNoTracking()
            where member.UserId == user
            where database.Set<FinalGradeChange>().Any(entry => entry.MemberId == member.Id && entry.Action == FinalGradeAction.Publish)
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            select new ClassSeat(classroom, member, ClassRole.Learner)).ToListAsync(cancellationToken);
        var classes = new List<object>();
        foreach (var seat in enrolments)
        {
            var view = await appeals.ReadAsync(seat, cancellationToken);
            classes.Add(new { Class = seat.Class.Name, seat.Class.Term, ProvisionalLetter = view.Provisional?.Letter, view.Appeals });
        }

        return classes;
    }
}
