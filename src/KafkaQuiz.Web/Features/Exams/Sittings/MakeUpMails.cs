using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>Tells the learners who are named in a sitting when it takes place. The access code is never mailed.</summary>
internal sealed class MakeUpMails(ClassMail mail, KafkaQuizDbContext database, CurrentCourse course, Settings settings, TimeProvider time)
{
    /// <summary>Queues the mails in the caller's transaction.</summary>
    public async Task SendAsync(
        Classroom classroom, Assignment exam, ExamSitting sitting, List<Guid> members, CancellationToken cancellationToken)
    {
        if (members.Count == 0 || exam.IsDraft || settings.Smtp is null) return;
        var (reached, _) = await mail.MembersAsync(classroom.Id, cancellationToken);
        foreach (var to in reached.Where(candidate => members.Contains(candidate.Member.Id)))
        {
            string title = AssignmentMailTexts.GetTitle(to.Language, exam, course.Content);
            string subject = In(to.Language, $"추가 시험 안내: {title}", $"Your make-up exam: {title}");
            string times = AssignmentMailTexts.DescribeTimes(to.Language, classroom, sitting.OpensAt, sitting.EndsAt);
            string note = In(to.Language, "추가 시험에 배정되었습니다. 이 시간 안에 응시하세요.", "You have a make-up sitting. Take the exam between these times.");
            mail.Put(to, classroom, subject, $"{title}\n{times}\n\n{note}", sitting.EndsAt - time.GetUtcNow());
        }

        await database.SaveChangesAsync(cancellationToken);
    }
}
