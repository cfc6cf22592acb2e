using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>The settings that change from one term to the next. Dates use the format <c>2027-03-02</c>, in the class's time zone.</summary>
/// <param name="Name">The name of the new class; defaults to that of the old one.</param>
/// <param name="Term">The term of the new class; defaults to that of the old one.</param>
/// <param name="FirstDay">The first day of the old class; defaults to that of week 1, or else of its earliest assignment.</param>
/// <param name="NewFirstDay">
/// The first day of the new class, from which all dates are calculated; if omitted, the dates are unchanged.
/// </param>
public sealed record CopyForm(string? Name, string? Term, string? FirstDay, string? NewFirstDay)
{
    /// <summary>
    /// Whether assignments without an opening time become drafts; if omitted, learners can start them as soon as they join.
    /// </summary>
    public bool? Drafts { get; init; }

    /// <summary>A company's work has no dates to begin with, and its next group starts as soon as it joins.</summary>
    internal static bool MakesDrafts(Classroom original) => !original.IsCompany;
}

/// <summary>
/// Makes the class of the next term: its assignments with all that they say, what completes it, and nobody but whoever copies it. Archived classes can be copied.
/// </summary>
internal sealed class CopyClass(ClassAccess access, KafkaQuizDbContext database, TimeProvider time, IEnumerable<IClassCopyListener> listeners)
{
    /// <returns>What the form starts from; null where there is no such class, or the user may not copy it.</returns>
    public async Task<(ClassSeat Seat, CopyForm Form)?> OfferAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var first = FirstDay(seat.Class, await AssignmentsAsync(classId, cancellationToken));
        return (seat, new(seat.Class.Name, "", ClassCalendar.WriteDay(first), ""));
    }

    public async Task<ClassAnswer<Classroom>> HandleAsync(ClaimsPrincipal user, Guid classId, CopyForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { Class: var copy }) return new Missing();
        var assignments = await AssignmentsAsync(classId, cancellationToken);
        var first = FirstDay(copy, assignments);
        var errors = new ClassForm(form.Name ?? copy.Name, form.Term ?? copy.Term, copy.TimeZone).Fill(copy);
        var from = Day("firstDay", form.FirstDay, errors) ?? first;
        int days = Day("newFirstDay", form.NewFirstDay, errors) is { } to ? to.DayNumber - from.DayNumber : 0;
        if (errors.Count > 0) return errors;

        var now = time.GetUtcNow();
        (copy.Id, copy.JoinCode, copy.CreatedAt, copy.ArchivedAt) = (Guid.CreateVersion7(now), JoinCodes.Create(), now, null);
        (copy.FinalisedAt, copy.PeriodStart, copy.PeriodEnd) = (null, null, null);
        copy.AppealsUntil = null;
        copy.FinishedAt = null;
        copy.DepartmentDeadlines = null;
        copy.NeedsNewWork = true;
        copy.NeedsAssignedQuizzes = true;
        if (copy.TermStartsAt is { } start) copy.TermStartsAt = Shift(start, days, ReaderZone.Find(copy.TimeZone)!);
        if (copy.PaceStartsAt is { } paceStart) copy.PaceStartsAt = Shift(paceStart, days, ReaderZone.Find(copy.TimeZone)!);
        if (copy.CompleteBy is { } completeBy) copy.CompleteBy = Shift(completeBy, days, ReaderZone.Find(copy.TimeZone)!);
        // Where the old class was never asked, the new one is like any other.
        copy.RemindsOfDue ??= true;
        copy.NeedsExams ??= true;
        if (copy.KeepsRecords is null) copy.RecordYears = RecordRetention.DefaultYears;
        database.Add(copy);
        database.Add(new ClassMember { Id = Guid.CreateVersion7(now), ClassId = copy.Id, UserId = user.UserId(), Role = ClassRole.Instructor, AddedAt = now });
        var copies = new Dictionary<string, string>(StringComparer.Ordinal);
        for (int i = 0; i < assignments.Count; i++)
        {
            string old = assignments[i].Id.ToString();
            // Else whoever joins could begin it before the instructor has looked at it.
            if (form.Drafts == true && assignments[i].OpensAt is null) assignments[i].IsDraft = true;
            Add(assignments[i], copy, now.AddMicroseconds(i), days);
            copies.Add(old, assignments[i].Id.ToString());
        }

        var copied = new ClassCopy(classId, copy, copies, user.UserId(), days);
        foreach (var listener in listeners) await listener.CopyAsync(copied, cancellationToken);
        await database.SaveChangesAsync(cancellationToken);
        return copy;
    }

    /// <summary>Adds an assignment of the old class to the new one. Whatever else it says comes along.</summary>
    private void Add(Assignment assignment, Classroom copy, DateTimeOffset createdAt, int days)
    {
        (assignment.Id, assignment.ClassId, assignment.CreatedAt) = (Guid.CreateVersion7(createdAt), copy.Id, createdAt);
        RestoreSettings(assignment);
        assignment.AccessCode = RenewCode(assignment.AccessCode);
        var zone = ReaderZone.Find(copy.TimeZone)!;
        // Make-ups were for the old class's learners.
        assignment.SetSittings(
            from sitting in assignment.GetSittings()
            where sitting.Groups.Count > 0
            select sitting with
            {
                OpensAt = Shift(sitting.OpensAt, days, zone),
                ClosesAt = Shift(sitting.ClosesAt, days, zone),
                AccessCode = RenewCode(sitting.AccessCode),
                ClosedEarlyAt = null,
                Members = [],
                Retakes = [],
            });
        foreach (var property in database.Add(assignment).Properties)
        {
            if (property.Metadata.Name != nameof(Assignment.CreatedAt) && property.CurrentValue is DateTimeOffset moment)
                property.CurrentValue = Shift(moment, days, zone);
        }
    }

    /// <summary>Last term's learners know the old code. An exam or sitting without a code of its own stays without one.</summary>
    private static string RenewCode(string code) => code.Length == 0 ? "" : JoinCodes.Create();

    /// <summary>Leaves behind what happened during the term: "Close now", "Release now", and the extensions for which results waited.</summary>
    private static void RestoreSettings(Assignment assignment)
    {
        if (assignment.ClosedEarlyAt is not null) (assignment.DueAt, assignment.ClosesAt) = (assignment.PlannedDueAt, assignment.PlannedClosesAt);
        (assignment.ClosedEarlyAt, assignment.PlannedDueAt, assignment.PlannedClosesAt) = (null, null, null);
        ExamDefaults.ApplyToCopy(assignment);
        assignment.ScheduledReleaseAt = assignment.TypedReleaseAt;
        if (!ExamDefaults.IsImmediateByChoice(assignment)) assignment.ReleaseRequestedAt = null;
        assignment.ErasedAttemptStartedAt = null;
        assignment.PublishedAt = null;
        (assignment.ContentHash, assignment.DeclinedContentHash, assignment.IsUpgradeAcknowledged) = ("", "", true);
        assignment.ReleaseAt = assignment.Release == ResultRelease.WhenClosed ? assignment.ClosesAt : assignment.ScheduledReleaseAt;
    }

    /// <summary>The same time of day so many days later, also where the clocks were changed in between.</summary>
    internal static DateTimeOffset Shift(DateTimeOffset moment, int days, TimeZoneInfo zone)
    {
        if (days == 0) return moment;
        var local = TimeZoneInfo.ConvertTime(moment, zone).DateTime.AddDays(days);
        return new DateTimeOffset(local, zone.GetUtcOffset(local)).ToUniversalTime();
    }

    /// <summary>In the order in which they were made, which the new class keeps.</summary>
    private async Task<List<Assignment>> AssignmentsAsync(Guid classId, CancellationToken cancellationToken) =>
        await database.Set<Assignment>().AsNoTracking().Where(assignment => assignment.ClassId == classId).OrderBy(assignment => assignment.CreatedAt).ToListAsync(cancellationToken);

    private static DateOnly FirstDay(Classroom classroom, List<Assignment> assignments)
    {
        var first = classroom.TermStartsAt
            ?? assignments.Select(assignment => assignment.OpensAt ?? assignment.DueAt).Min()
            ?? classroom.PaceStartsAt
            ?? classroom.CreatedAt;
        return DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(first, ReaderZone.Find(classroom.TimeZone)!).DateTime);
    }

    private static DateOnly? Day(string field, string? typed, FormErrors errors) =>
        string.IsNullOrWhiteSpace(typed) ? null : ClassCalendar.ParseDay(field, typed, errors);
}
