using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Exams.WaitingRooms;

/// <summary>The countdown of a waiting room.</summary>
/// <param name="Now">The server's time.</param>
/// <param name="OpensAt">When the exam opens; null if it has no opening time and is open.</param>
/// <param name="Messages">Unread messages from class staff.</param>
internal sealed record WaitingRoomTime(DateTimeOffset Now, DateTimeOffset? OpensAt, IReadOnlyList<StaffMessage> Messages);

/// <summary>
/// Where learners wait for an exam to open. It grants nothing: no question is drawn here, and <see cref="StartAssignment"/> checks
/// the time and the access code as it does for everybody.
/// </summary>
internal sealed class WaitingRoom(
    ClassAccess access, ClassMembers members, AssignedWorks works, OwnMessages messages, WaitingRoomPresence presence)
{
    /// <summary>How long before its exam a room opens. It is also how much longer the access code can be guessed.</summary>
    public static readonly TimeSpan OpensBefore = TimeSpan.FromHours(1);

    public static bool IsOpen(Assignment assignment, DateTimeOffset now) =>
        assignment.IsExam() && assignment.GetTimesOfSittings().Any(times => OpensSoon(times, now));

    /// <summary>Whether the room is open for this learner, who could start once the exam opens.</summary>
    public static bool IsOpen(AssignedWork work) =>
        OpensSoon(work.Times, work.Now) && MayStart(work with { Now = work.Times.OpensAt!.Value });

    /// <summary>An exam whose room is open, or that has opened and that the learner can still start.</summary>
    /// <returns>Neither value nor errors if the user has no such assignment.</returns>
    public async Task<ClassAnswer<AssignedWork>> FindAsync(
        ClaimsPrincipal user, Guid classId, Guid assignment, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Work, cancellationToken) is not { } seat) return new Missing();
        var assigned = await works.OfAsync([seat], cancellationToken);
        if (assigned.FirstOrDefault(candidate => candidate.Assignment.Id == assignment) is not { } work)
        {
            bool awaitsApproval = seat.Member is { } member && await members.AwaitsApprovalAsync(member, cancellationToken);
            if (awaitsApproval) return PendingClaims.AudienceRefusal;
            return new Missing();
        }

        if (work.NeedsApproval) return new FormErrors("", PendingClaims.DescribeHold(work.Hold, work.Assignment));
        if (IsOpen(work) || MayStart(work)) return work;
        return new FormErrors("", T(
            "지금은 대기실에 입장할 수 없습니다. 대기실은 시험 시작 1시간 전에 열립니다.",
            "The waiting room is not open. It opens one hour before an exam."));
    }

    /// <summary>Checks the access code, and shows the learner as present until the exam opens.</summary>
    /// <returns>What is wrong with the code, or null.</returns>
    public string? Enter(AssignedWork work, string? accessCode)
    {
        var member = work.Seat.Member!;
        if (StartAssignment.LearnerRefusal(work.Assignment, member, work.Standing, accessCode) is { } refusal) return refusal;
        presence.Arrive(work.Assignment.Id, member.Id, work.Times.OpensAt ?? work.Now);
        return null;
    }

    public async Task<WaitingRoomTime> ReadTimeAsync(ClaimsPrincipal user, AssignedWork work, CancellationToken cancellationToken) =>
        new(work.Now, work.Times.OpensAt, await messages.AtAssignmentAsync(user.UserId(), work.Assignment.Id, cancellationToken));

    public static bool OpensSoon(AssignmentTimes times, DateTimeOffset now) => times.IsAhead(now) && times.OpensAt - now <= OpensBefore;

    private static bool MayStart(AssignedWork work) =>
        !work.Seat.IsStaff && work.Assignment.IsExam() && !work.IsRunning && work.MayBegin;
}
