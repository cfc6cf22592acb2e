using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Tokens;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>Makes a class, open to join at once, with whoever makes it as its instructor.</summary>
internal sealed class CreateClass(KafkaQuizDbContext database, WithheldAccess withheld, TimeProvider time)
{
    public async Task<ClassAnswer<Classroom>> HandleAsync(ClaimsPrincipal user, ClassForm form, CancellationToken cancellationToken)
    {
        if (!withheld.Allows(user, CurrentUser.IsInstructor)) return new Missing();
        var now = time.GetUtcNow();
        var classroom = new Classroom { Id = Guid.CreateVersion7(now), JoinCode = JoinCodes.Create(), CreatedAt = now, RemindsOfDue = true };
        classroom.NeedsAssignedQuizzes = true;
        classroom.NeedsExams = true;
        classroom.RecordYears = RecordRetention.DefaultYears;
        if (form.Fill(classroom) is { Count: > 0 } errors) return errors;
        database.Add(classroom);
        database.Add(new ClassMember { Id = Guid.CreateVersion7(now), ClassId = classroom.Id, UserId = user.UserId(), Role = ClassRole.Instructor, AddedAt = now });
        await database.SaveChangesAsync(cancellationToken);
        return classroom;
    }
}
