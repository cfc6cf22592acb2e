using System.Security.Claims;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>
/// Takes back a learner's consent that the staff of a class sees their data (article 37 of the Personal Information Protection Act): they leave the class, which keeps results without a name.
/// Where the institution keeps the records (<see cref="RecordRetention"/>), leaving is a request that an instructor decides.
/// </summary>
internal sealed class LeaveClass(
    ClassAccess access, KafkaQuizDbContext database, ResultWriter results, DepartureMails mails, TimeProvider time, ILogger<LeaveClass> log)
{
    /// <returns>The learner's place, for the page that asks whether they are sure; null where the user is no learner of the class.</returns>
    public async Task<ClassSeat?> FindAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken) =>
        await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is { Member.Role: ClassRole.Learner } seat ? seat : null;

    public async Task<ClassAnswer<Classroom>> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, cancellationToken) is not { Member: { } member } seat) return new Missing();
        if (RecordRetention.Years(seat.Class, member) > 0) return await RequestAsync(seat.Class, member, cancellationToken);
        var left = await database.InOneTransactionAsync<ClassAnswer<Classroom>>(
            async () =>
            {
                var now = time.GetUtcNow();
                // Nothing is handed in to an archived class, so that nobody can be asked to.
                if (seat.Class.ArchivedAt is null && await ExamAttempts.HasUnfinishedAsync(new ContextStatements(database), member, now))
                    return new FormErrors("", T("진행 중인 과제가 있습니다. 먼저 제출한 뒤에 나가세요.", "You have an assignment in progress. Submit it before you leave."));
                await Erasure.LeaveAsync(database, results, classId, member.Id, now, cancellationToken);
                if (seat.Class.ArchivedAt is null) await mails.SendAsync(seat.Class, isRequest: false, cancellationToken);
                return seat.Class;
            },
            cancellationToken);
        if (left.IsDone) log.LogInformation("{Learner} left the class {Class}", user.UserId(), classId);
        return left;
    }

    /// <summary>Takes back a request to leave. Without one it changes nothing.</summary>
    public async Task<ClassAnswer<Classroom>> WithdrawAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, cancellationToken) is not { Member: { } member } seat) return new Missing();
        await database.Set<ClassMember>().Where(row => row.Id == member.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.LeaveRequestedAt, (DateTimeOffset?)null), cancellationToken);
        return seat.Class;
    }

    private Task<Classroom> RequestAsync(Classroom classroom, ClassMember member, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            var now = time.GetUtcNow();
            int requested = await database.Set<ClassMember>().Where(row => row.Id == member.Id && row.LeaveRequestedAt == null)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.LeaveRequestedAt, now), cancellationToken);
            if (requested > 0) await mails.SendAsync(classroom, isRequest: true, cancellationToken);
            return classroom;
        },
        cancellationToken);
}
