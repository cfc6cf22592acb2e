using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.Mailing;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>What a join code leads to.</summary>
/// <param name="Class">The class.</param>
/// <param name="Teachers">Names of its instructors, so that a learner knows the right one.</param>
/// <param name="IsMember">Whether whoever asks belongs to it already.</param>
public sealed record Invitation(Classroom Class, IReadOnlyList<string> Teachers, bool IsMember);

/// <summary>
/// Lets somebody with an account and the code of a class join it as a learner. Joining again changes nothing. Only a confirmed address, an
/// invitation or the number from the organisation's sign-in opens a roster entry. Anybody else gets an unverified entry of their own,
/// which waits for the staff (<see cref="RosterReview"/>).
/// </summary>
internal sealed class JoinClass(
    KafkaQuizDbContext database, ClassMembers members, ResultWriter results, ConfirmAddress confirmation, TimeProvider time)
{
    /// <returns>Null where no class is open to join by that code.</returns>
    public async Task<Invitation?> FindAsync(ClaimsPrincipal user, string? typed, CancellationToken cancellationToken)
    {
        if (JoinCodes.Read(typed) is not { } code) return null;
        var classroom = await database.Set<Classroom>().AsNoTracking().SingleOrDefaultAsync(one => one.JoinCode == code && one.ArchivedAt == null, cancellationToken);
        if (classroom is null) return null;
        var id = user.FindUserId();
        var isMember = id is not null && await IsMemberAsync(classroom.Id, id.Value, cancellationToken);
        if (classroom.FinishedAt is not null && !isMember) return null;

        return new(classroom, await members.TeachersAsync(classroom.Id, cancellationToken), isMember);
    }

    /// <param name="user">Who joins; somebody with an account.</param>
    /// <param name="typed">The code.</param>
    /// <param name="studentNumber">학번, for the instructor's list; may be left out.</param>
    /// <param name="agreement">What they said to the notice on what the class's staff sees.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<Classroom>> HandleAsync(ClaimsPrincipal user, string? typed, string? studentNumber, Agreement agreement, CancellationToken cancellationToken)
    {
        if (!user.HasAccount() || await FindAsync(user, typed, cancellationToken) is not { } invitation) return new Missing();
        if (invitation.IsMember) return invitation.Class;
        string providedNumber = MemberForm.ReadNumber(user.FindOrganisationNumber(), out _) ?? "";
        if (providedNumber.Length > 0) studentNumber = providedNumber;
        if (MemberForm.ReadNumber(studentNumber, out var fault) is not { } number) return new FormErrors("studentNumber", fault);
        if (agreement.Read(out fault) is not { } consent) return new FormErrors(Agreement.Field, fault);
        var now = time.GetUtcNow();
        var member = new ClassMember
        {
            Id = Guid.CreateVersion7(now),
            ClassId = invitation.Class.Id,
            UserId = user.UserId(),
            Role = ClassRole.Learner,
            StudentNumber = number,
            Department = ClassForm.ReadOptional(user.FindOrganisationDepartment(), out _) ?? "",
            IsUnverified = providedNumber.Length == 0,
            RecordYears = RecordRetention.StatedYears(invitation.Class),
            AddedAt = now,
            ConsentVersion = consent,
            ConsentedAt = consent == 0 ? null : now,
        };
        if (await AddAsync(member, null, cancellationToken)) return invitation.Class;
        // Either the button was pressed twice, or the member was removed: that is for the instructor to undo.
        return await IsMemberAsync(invitation.Class.Id, user.UserId(), cancellationToken) ? invitation.Class : Removed();
    }

    internal static FormErrors Removed() => new("", T(
        "이 수업에서 나갔거나 강사가 내보낸 계정입니다. 다시 참여하려면 강사에게 문의하세요.", "This account left the class or was removed from it. Ask the instructor to readmit you."));

    /// <summary>Lets somebody in.</summary>
    /// <param name="member">Who, with an id of their own in case that no place is kept for them.</param>
    /// <param name="seat">The place that is theirs; null to look for one.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>False where they were in the class already, have been removed or left without a new place being kept for them, or where somebody else took the place.</returns>
    internal Task<bool> AddAsync(ClassMember member, Guid? seat, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            if (!await EnrolAsync(member, seat, cancellationToken)) return false;
            // Labs that were done before may count, and grades given to the roster entry now belong to an account.
            var entry = await database.Set<ClassMember>().Where(row => row.ClassId == member.ClassId && row.UserId == member.UserId)
                .Select(row => new { row.Id, row.Email }).SingleAsync(cancellationToken);
            await results.RecountMemberAsync(new ContextStatements(database), entry.Id, time.GetUtcNow());
            await confirmation.AskOnJoiningAsync(member.UserId!.Value, entry.Email, cancellationToken);
            return true;
        },
        cancellationToken);

    private async Task<bool> EnrolAsync(ClassMember member, Guid? invitedTo, CancellationToken cancellationToken)
    {
        // Somebody who was removed takes no other entry.
        var rows = database.Set<ClassMember>().AsNoTracking().Where(row => row.ClassId == member.ClassId);
        if (await rows.AnyAsync(row => row.UserId == member.UserId, cancellationToken)) return false;
        // An entry can only match by its invitation, address or number, so the others of a large class are not read.
        bool hasNumber = member.StudentNumber.Length > 0;
        var present = await rows.Enrolled().Where(row => row.ErasedAt == null)
            .Where(row => row.Id == invitedTo || row.Email != "" || (hasNumber && row.StudentNumber != ""))
            .ToListAsync(cancellationToken);
        if (invitedTo is not null)
            return present.Find(row => row.Id == invitedTo) is { } invited && await TakeEntryAsync(invited, member, present, cancellationToken);

        var account = await database.Users.Where(user => user.Id == member.UserId)
            .Select(user => new { user.Email, IsProved = user.EmailConfirmed && !user.ConfirmedWithoutSignIn })
            .SingleAsync(cancellationToken);
        var byAddress = present.FindAll(row => row.Email.Length > 0 && row.Email.Equals(account.Email, StringComparison.OrdinalIgnoreCase));
        // Nobody gets rid of a result by leaving: the code lets them in again only if the roster has named them since.
        var leftAt = await LeftAtAsync(member, cancellationToken);
        var byNumber = present.FindAll(row => !row.IsUnverified && HasNumber(row, member.StudentNumber));
        bool isNumberProvided = !member.IsUnverified;
        if (isNumberProvided && byNumber is [var numbered] && IsOpen(numbered))
            return await TakeEntryAsync(numbered, member, present, cancellationToken);
        // An address that several entries share does not say which of them this is.
        if (account.IsProved && byAddress is [var own] && IsOpen(own))
            return await TakeEntryAsync(own, member, present, cancellationToken);
        if (leftAt is not null && !present.Exists(row => IsOpen(row) && (byAddress.Contains(row) || HasNumber(row, member.StudentNumber)))) return false;
        // The provider says who somebody is, but not that they belong to a class whose roster has no free entry for them.
        var roster = RosterRule.Entries(rows, member.ClassId);
        if (isNumberProvided && (byNumber.Count > 0 || await roster.AnyAsync(cancellationToken))) member.IsUnverified = true;
        return await database.InsertIfAbsentAsync(member, cancellationToken);

        bool IsOpen(ClassMember row) => row.UserId is null && (leftAt is null || row.AddedAt > leftAt);
    }

    private async Task<bool> TakeEntryAsync(ClassMember entry, ClassMember member, List<ClassMember> present, CancellationToken cancellationToken)
    {
        // A typed number on the entry would draw the grades of whoever really has it.
        bool takesNumber = entry.StudentNumber.Length == 0
            && !member.IsUnverified
            && !present.Exists(row => HasNumber(row, member.StudentNumber));
        string number = takesNumber ? member.StudentNumber : entry.StudentNumber;
        string department = entry.Department.Length > 0 ? entry.Department : member.Department;
        int taken = await database.Set<ClassMember>().Where(row => row.Id == entry.Id && row.UserId == null).ExecuteUpdateAsync(
            set => set
                .SetProperty(row => row.UserId, member.UserId)
                .SetProperty(row => row.ListedAt, entry.ListedAt ?? entry.AddedAt)
                .SetProperty(row => row.AddedAt, member.AddedAt)
                .SetProperty(row => row.StudentNumber, number)
                .SetProperty(row => row.Department, department)
                .SetProperty(row => row.RecordYears, member.RecordYears)
                .SetProperty(row => row.LeaveRequestedAt, (DateTimeOffset?)null)
                .SetProperty(row => row.ConsentVersion, member.ConsentVersion)
                .SetProperty(row => row.ConsentedAt, member.ConsentedAt),
            cancellationToken);
        return taken == 1;
    }

    private static bool HasNumber(ClassMember member, string number) =>
        StudentNumbers.Normalize(number) is { Length: > 0 } normal && StudentNumbers.Normalize(member.StudentNumber) == normal;

    /// <summary>When somebody left the class by themselves; null for everybody else.</summary>
    private Task<DateTimeOffset?> LeftAtAsync(ClassMember member, CancellationToken cancellationToken) =>
        database.Set<FormerMember>().Where(former => former.ClassId == member.ClassId && former.UserId == member.UserId && former.HasLeft)
            .Select(former => (DateTimeOffset?)former.Until).SingleOrDefaultAsync(cancellationToken);

    private Task<bool> IsMemberAsync(Guid classId, Guid user, CancellationToken cancellationToken) =>
        database.EnrolledMembers().AnyAsync(member => member.ClassId == classId && member.UserId == user, cancellationToken);
}
