using KafkaQuiz.Web.Features.Accounts.Profile;
using KafkaQuiz.Web.Features.Classes.Announcements;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>Mails the instructors when a learner leaves or asks to. The mail names nobody, because it cannot be erased later.</summary>
internal sealed class DepartureMails(KafkaQuizDbContext database, ClassMail mail) : IAccountDeletionListener
{
    /// <summary>In the caller's transaction.</summary>
    /// <param name="classroom">The class.</param>
    /// <param name="isRequest">Whether the record stays and the staff has to decide.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task SendAsync(Classroom classroom, bool isRequest, CancellationToken cancellationToken)
    {
        var (reached, _) = await mail.MembersAsync(classroom.Id, cancellationToken);
        foreach (var instructor in reached.Where(mailed => mailed.Member.Role == ClassRole.Instructor))
        {
            string language = instructor.Language;
            string subject = isRequest
                ? In(language, "학습자가 수업 나가기를 요청했습니다", "A learner has asked to leave")
                : In(language, $"학습자가 수업에서 나갔습니다", "A learner has left");
            string text = isRequest
                ? In(language, "이름과 성적은 유지됩니다. 수업의 ‘오늘’ 탭에서 요청을 처리하세요.",
                    "The name and grades are kept. Approve or decline the request on the class's Today tab.")
                : In(language, "점수는 익명으로 보관되며 평균에서 제외됩니다.", "Their results are kept anonymously and excluded from averages.");
            mail.Put(instructor, classroom, subject, text);
        }

        await database.SaveChangesAsync(cancellationToken);
    }

    public async Task DeletingAsync(Guid user, CancellationToken cancellationToken)
    {
        var enrolments = await (
            from member in database.EnrolledLearners().AsNoTracking()
            where member.UserId == user
            join classroom in database.Set<Classroom>().AsNoTracking() on member.ClassId equals classroom.Id
            where classroom.ArchivedAt == null
            select new { Member = member, Class = classroom }).ToListAsync(cancellationToken);
        foreach (var row in enrolments) await SendAsync(row.Class, RecordRetention.Years(row.Class, row.Member) > 0, cancellationToken);
    }
}
