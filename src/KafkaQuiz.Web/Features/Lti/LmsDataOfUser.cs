using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Lti;

/// <summary>For the export of the account page: the user's LMS courses, and when grades were sent to them.</summary>
internal sealed class LmsDataOfUser(KafkaQuizDbContext database) : IPersonalData
{
    public string Name => "lms";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var members = database.Set<ClassMember>().Where(member => member.UserId == user).Select(member => member.Id);
        var courses = await (
            from link in database.Set<LtiMember>()
            where members.Contains(link.MemberId)
            join course in database.Set<LtiCourse>() on link.CourseId equals course.Id
            orderby course.Id
            select new { course.ClassId, course.Title, link.Subject, link.DroppedAt }).ToListAsync(cancellationToken);

        // The values are in the export's classes, which know whether a result is withheld now.
        var sent = await (
            from score in database.Set<LtiScore>()
            where members.Contains(score.MemberId) && score.SentAt != null
            join column in database.Set<LtiLineItem>() on score.LineItemId equals column.Id
            orderby score.SentAt
            select new { column.AssignmentId, score.SentAt }).ToListAsync(cancellationToken);
        return new { Courses = courses, GradesSent = sent };
    }
}
