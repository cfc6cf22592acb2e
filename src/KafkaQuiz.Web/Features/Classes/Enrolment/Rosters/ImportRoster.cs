using System.Security.Claims;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Web.Platform.Uploads;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>What taking a row would do.</summary>
public enum RosterPlan
{
    /// <summary>Nobody is taken from this row.</summary>
    Skip,

    /// <summary>Somebody new comes on the list; they join when they open the class's link.</summary>
    Add,

    /// <summary>A member is known by number or address: what the roster says of them is taken over.</summary>
    Update,

    /// <summary>A member whom the roster says nothing new about.</summary>
    Same,

    /// <summary>Somebody who was removed from the class stays out.</summary>
    Removed,
}

/// <summary>A row of the file with what would come of it.</summary>
/// <param name="Row">The row, explained.</param>
/// <param name="Plan">If it is taken.</param>
/// <param name="IsSure">False where a person has to decide.</param>
public sealed record PlannedRow(RosterRow Row, RosterPlan Plan, bool IsSure)
{
    /// <summary>An approved member without a student number who has that name: to take the row says that it is them.</summary>
    public MemberEntry? Namesake { get; init; }

    /// <summary>Whom the row puts on the list; null where it names nobody.</summary>
    public RosterEntry? Entry => Row.Person is { } person ? RosterEntry.Of(person) with { Member = Namesake?.Member.Id } : null;

    /// <summary>What the class says about the row: whom it matches, or why it cannot be taken. May be empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>Everything that there is to say about the row.</summary>
    public IEnumerable<string> Notes => Row.Notes.Select(note => note.Text.Shown()).Append(Doubt).Append(Note).Where(text => text.Length > 0);

    private string Doubt => Namesake switch
    {
        null => "",
        { Member.UserId: null } => T(
            "같은 이름이 학번 없이 명단에 있습니다. 같은 사람이면 선택하세요.",
            "The roster has this name without a student number. Tick the row if this is the same person."),
        _ => T(
            $"같은 이름으로 학번 없이 참여한 학습자가 있습니다({Namesake.Email}). 같은 사람이면 선택하세요.",
            $"A learner with this name has joined without a student number ({Namesake.Email}). Tick the row if this is the same person."),
    };
}

/// <summary>A roster before anything is written.</summary>
/// <param name="Seat">Who imports.</param>
/// <param name="Refusal">Why the file could not be read, or null.</param>
/// <param name="Roster">What was read, or null.</param>
/// <param name="Rows">Every row of the file.</param>
public sealed record RosterPreview(ClassSeat Seat, RosterRefusal? Refusal, Roster? Roster, IReadOnlyList<PlannedRow> Rows)
{
    /// <summary>Learners of the class whom the file does not name: they may have dropped it since the last one. An import leaves them as they are.</summary>
    public IReadOnlyList<MemberEntry> Absent { get; init; } = [];
}

/// <summary>A person to add to the roster.</summary>
/// <param name="StudentNumber">학번.</param>
/// <param name="Name">The name.</param>
/// <param name="Email">The address.</param>
/// <param name="Department">학과.</param>
/// <param name="Group">The group, such as the 분반.</param>
public sealed record RosterEntry(string? StudentNumber, string? Name, string? Email, string? Department, string? Group)
{
    /// <summary>
    /// Id of a member who joined without a student number and was confirmed to be this person; otherwise members are matched by student
    /// number or email address.
    /// </summary>
    public Guid? Member { get; init; }

    /// <summary>The team (조) within the group; optional.</summary>
    public string? Team { get; init; }

    internal static RosterEntry Of(RosterPerson person) =>
        new(person.Number, person.Name, person.Email, person.Department, person.Section) { Team = person.Team };
}

/// <summary>The row counts of an import.</summary>
/// <param name="Added">New on the list.</param>
/// <param name="Updated">The number of members updated from the import.</param>
public sealed record ImportedRoster(int Added, int Updated);

/// <summary>Takes the members of a class from a roster file: first a preview that explains every row, then what the instructor confirmed.</summary>
internal sealed class ImportRoster(
    ClassAccess access, ClassMembers members, KafkaQuizDbContext database, ResultWriter results, LongWriteGuard longWrites,
    TimeProvider time, UploadReader uploads)
{
    /// <summary>An import that changes more members is a long write: a new section or team recounts all of a member's results.</summary>
    private const int MaxQuickUpdates = 20;

    /// <summary>Reads a file and says what would come of each row. Nothing is written.</summary>
    /// <param name="user">Who imports.</param>
    /// <param name="classId">The class.</param>
    /// <param name="file">CSV or a workbook, as it was exported.</param>
    /// <param name="options">Which sheet and columns to read.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>Null where the user may not change the class.</returns>
    public async Task<RosterPreview?> PreviewAsync(
        ClaimsPrincipal user, Guid classId, Stream file, RosterOptions options, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var reading = await uploads.ReadRosterAsync(file, options, cancellationToken);
        if (reading is not Roster roster) return new(seat, ((RefusedRoster)reading).Refusal, null, []);

        var entries = await members.OfAsync(classId, cancellationToken);
        var matcher = new RosterMatcher(entries);
        var namesakes = Namesakes(entries, roster);
        var named = new HashSet<Guid>();
        List<PlannedRow> rows = [.. roster.Rows.Select(Plan)];
        var absent = entries.Where(entry =>
            entry.Member.IsNamedLearner() && !named.Contains(entry.Member.Id));
        return new(seat, null, roster, rows) { Absent = [.. absent] };

        PlannedRow Plan(RosterRow row)
        {
            if (row.Person is null || row.Verdict == RosterVerdict.Skipped) return new(row, RosterPlan.Skip, IsSure: false);
            var person = RosterEntry.Of(row.Person);
            var match = matcher.Match(person);
            var namesake = match.Entry is null ? namesakes.GetValueOrDefault(NameLetters.Of(person.Name ?? "")) : null;
            if (NameLetters.Differ(namesake?.Name, person.Name)) namesake = null;
            var member = (match.Entry ?? namesake)?.Member;
            if (member is not null) named.Add(member.Id);

            bool isSure = match.IsSure && row.Verdict == RosterVerdict.Taken;
            if (member?.IsEnrolled() == false) return new(row, RosterPlan.Removed, isSure);
            var before = RosterIdentity.FromMember(member ?? new ClassMember());
            if (Updated(before, person, out string error) is not { } after) return new(row, RosterPlan.Skip, IsSure: false) { Note = error };
            if (namesake is not null) return new(row, RosterPlan.Update, IsSure: false) { Namesake = namesake };
            var plan = member is null ? RosterPlan.Add : after == before ? RosterPlan.Same : RosterPlan.Update;
            return new(row, plan, isSure) { Note = match.Note };
        }
    }

    /// <summary>Puts people on the list of a class, all or none. <see cref="RosterMatcher"/> says who is there already.</summary>
    public async Task<ClassAnswer<ImportedRoster>> HandleAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyList<RosterEntry> people, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        // A body may leave out what its type promises.
        if (people is null || people.Any(person => person is null))
            return new FormErrors("people", T("명단에 추가할 학습자를 people에 입력해 주세요.", "List the people for the roster in “people”."));
        if (people.Count > SheetUpload.MaxPeople)
            return new FormErrors("people", T($"한 번에 {SheetUpload.MaxPeople}명까지 추가할 수 있습니다.", $"You can add up to {SheetUpload.MaxPeople} people at a time."));
        return await database.InOneTransactionAsync(() => ImportAsync(seat.Class, people, cancellationToken), cancellationToken);
    }

    private async Task<ClassAnswer<ImportedRoster>> ImportAsync(
        Classroom classroom, IReadOnlyList<RosterEntry> people, CancellationToken cancellationToken)
    {
        var classId = classroom.Id;
        var entries = await members.OfAsync(classId, cancellationToken);
        var matcher = new RosterMatcher(entries);
        var unnumbered = entries.Where(IsUnnumbered).ToDictionary(entry => entry.Member.Id, entry => entry.Member);
        var now = time.GetUtcNow();
        var added = new HashSet<Guid>();
        var updated = new HashSet<Guid>();
        var regrouped = new HashSet<Guid>();
        foreach (var (index, person) in people.Index())
        {
            var found = matcher.Match(person).Entry?.Member;
            if (found is null && person.Member is { } id && unnumbered.Remove(id, out var namesake)) found = namesake;
            if (found?.IsEnrolled() == false) continue;
            if (found is null && classroom.FinishedAt is not null)
            {
                database.ChangeTracker.Clear();
                return new FormErrors("people", T(
                    "마무리한 수업에는 학습자를 추가할 수 없습니다. 먼저 마무리를 취소하세요.",
                    "A finished class takes no new learners. Reopen it first."));
            }

            var member = found ?? new ClassMember { Id = Guid.CreateVersion7(now), ClassId = classId, AddedAt = now };
            var before = RosterIdentity.FromMember(member);
            if (Updated(before, person, out string error) is not { } after)
            {
                database.ChangeTracker.Clear();
                string? who = person.Name ?? person.StudentNumber;
                return new FormErrors("people", T($"{index + 1}번째 사람({who}): {error}", $"Person {index + 1} ({who}): {error}"));
            }

            after.WriteTo(member);
            if (found is null)
            {
                database.Add(member);
                matcher.Add(new MemberEntry(member, member.Name, member.Email));
                added.Add(member.Id);
            }
            else if (after != before && !added.Contains(member.Id))
            {
                database.Update(member);
                updated.Add(member.Id);
                if (member.UserId is not null && (before.Group, before.Team) != (after.Group, after.Team)) regrouped.Add(member.Id);
            }
        }

        bool isLong = updated.Count > MaxQuickUpdates || added.Count > LongWriteGuard.MaxLearners;
        if (isLong && await longWrites.CheckAsync(classroom, added.Count, cancellationToken) is { } refusal)
        {
            database.ChangeTracker.Clear();
            return refusal;
        }

        await database.SaveChangesAsync(cancellationToken);
        await SittingPlacement.UpdateClassAsync(new ContextStatements(database), classId, now);
        // An assignment may be for one section or team.
        foreach (var member in regrouped) await results.RecountMemberAsync(new ContextStatements(database), member, now);
        if (people.Count > 0) await KeepRecordsByDefaultAsync(classId, cancellationToken);
        return new ImportedRoster(added.Count, updated.Count);
    }

    /// <summary>A class with a roster is an institution's. Classes that were made without a retention period stay without one.</summary>
    private Task<int> KeepRecordsByDefaultAsync(Guid classId, CancellationToken cancellationToken) => database.Set<Classroom>()
        .Where(classroom => classroom.Id == classId && classroom.KeepsRecords == null && classroom.RecordYears > 0)
        .ExecuteUpdateAsync(set => set.SetProperty(classroom => classroom.KeepsRecords, true), cancellationToken);

    private static bool IsUnnumbered(MemberEntry entry) =>
        entry.Member.IsNamedLearner() && entry.Member.StudentNumber.Length == 0;

    /// <summary>
    /// Members without a number who may be a person of the roster, by a name that is unique in the class and in the file. An unapproved
    /// account is none: the row could then be imported only by giving it to whoever typed that name.
    /// </summary>
    private static Dictionary<string, MemberEntry> Namesakes(IReadOnlyList<MemberEntry> entries, Roster roster)
    {
        var uniqueInFile = roster.Rows
            .Where(row => row.Verdict != RosterVerdict.Skipped)
            .Select(row => row.Person?.Name)
            .OfType<string>()
            .CountBy(NameLetters.Of)
            .Where(name => name.Value == 1)
            .Select(name => name.Key)
            .ToHashSet(StringComparer.Ordinal);
        return entries
            .Where(entry => IsUnnumbered(entry) && !entry.Member.IsUnverified)
            .GroupBy(entry => NameLetters.Of(entry.Name))
            .Where(same => same.Key.Length > 0 && uniqueInFile.Contains(same.Key) && same.Count() == 1)
            .ToDictionary(same => same.Key, same => same.First(), StringComparer.Ordinal);
    }

    /// <summary>Takes over what the roster says; what it does not say stays.</summary>
    /// <returns>Null where a value cannot be stored, for <paramref name="error"/>.</returns>
    private static RosterIdentity? Updated(RosterIdentity current, RosterEntry person, out string error)
    {
        if (ClassForm.ReadOptional(Given(person.Name) ?? current.Name, out error) is not { } name) return null;
        if (ClassForm.ReadOptional(Given(person.Department) ?? current.Department, out error) is not { } department) return null;
        if (MemberForm.ReadGroup(Given(person.Group) ?? current.Group, out error) is not { } group) return null;
        if (MemberForm.ReadGroup(Given(person.Team) ?? current.Team, out error) is not { } team) return null;
        if (MemberForm.ReadNumber(Given(person.StudentNumber) ?? current.VerifiedNumber, out error) is not { } number) return null;
        if ((Given(person.Email) is { } typed ? EmailAddress.Read(typed) : current.Email) is not { } email)
        {
            error = EmailAddress.FaultOf(person.Email);
            return null;
        }

        // A spreadsheet that dropped the zeros of a number must not take them off the roster.
        bool isShortened = number.Length < current.Number.Length && !KnownMembers.NumbersDiffer(number, current.Number);
        if (isShortened && !current.IsUnverified) number = current.Number;
        return current with { Name = name, Number = number, Department = department, Email = email, Group = group, Team = team, IsUnverified = false };
    }

    private static string? Given(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}
