using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Exams.WaitingRooms;

namespace KafkaQuiz.Web.Features.Exams.Live.Pages;

/// <summary>What the live view shows around its board, as of when the page was loaded.</summary>
public sealed record LiveDetails(
    IReadOnlyList<Assignment> OtherAssignments,
    IReadOnlyList<MemberEntry> Members,
    IReadOnlyList<ListedTimeGrant> Grants,
    IReadOnlyList<MemberEntry> OnSecondDevice,
    IReadOnlyList<MemberEntry> SharingNumber,
    IReadOnlyList<string> AdmittedNames);

/// <summary>Reads the <see cref="LiveDetails"/> of a board. The caller has checked access.</summary>
internal sealed class ReadLiveDetails(
    KafkaQuizDbContext database, ClassMembers members, ListTimeGrants grants, SecondDevices devices, AssignedWorks works, TimeProvider time)
{
    public async Task<LiveDetails> HandleAsync(LiveBoard board, CancellationToken cancellationToken)
    {
        var assignment = board.Assignment;
        var entries = await members.OfAsync(assignment.ClassId, cancellationToken);
        var given = await grants.ReadAsync(assignment, member: null, cancellationToken);
        if (board.Sitting is { } sitting) given.RemoveAll(grant => grant.Sitting != sitting.Id);
        var onSecondDevice = await devices.MembersAsync(assignment.Id, cancellationToken);
        bool offersAdmission = board.Rows.Count > 0 && assignment.AllowedNetworks.Length > 0;
        var standings = offersAdmission ? await works.StandingsAsync(assignment, cancellationToken) : [];
        return new(
            await ListOthersAsync(assignment, cancellationToken),
            entries,
            given,
            [.. entries.Where(entry => onSecondDevice.Contains(entry.Member.Id))],
            FindSharingNumber(entries),
            [.. entries.Where(entry => standings.GetValueOrDefault(entry.Member.Id) is { IsAdmitted: true }).Select(entry => entry.Name)]);
    }

    /// <summary>An account and the roster entry that it claims are no second sitting.</summary>
    private static List<MemberEntry> FindSharingNumber(IReadOnlyList<MemberEntry> entries) =>
    [
        .. entries.Where(entry => entry is { IsDuplicate: true, Member.UserId: not null })
            .GroupBy(entry => StudentNumbers.Normalize(entry.Member.StudentNumber))
            .Where(accounts => accounts.Count() > 1)
            .SelectMany(accounts => accounts),
    ];

    /// <summary>Open exams come first, then what is open and due next.</summary>
    private async Task<List<Assignment>> ListOthersAsync(Assignment current, CancellationToken cancellationToken)
    {
        var (classId, now) = (current.ClassId, time.GetUtcNow());
        var assignments = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId && assignment.Kind != AssignmentKind.Offline)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        return
        [
            .. from assignment in assignments
               where assignment.Id != current.Id
               let isRunning = WaitingRoom.IsOpen(assignment, now) || assignment.GetTimesOfSittings().Any(times => times.IsOpen(now))
               orderby isRunning descending, (isRunning && assignment.Minutes > 0) descending, assignment.DueAt ?? DateTimeOffset.MaxValue
               select assignment,
        ];
    }
}
