using System.Security.Claims;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Exams.Sittings;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>A time extension for members of a class.</summary>
/// <param name="Members">Member ids; null for all learners.</param>
/// <param name="Minutes">
/// Extra minutes, added to any granted earlier; extends an attempt's time limit (including one in progress) and the due and closing times.
/// </param>
/// <param name="DueAt">An extended due time, in the class's time zone; empty removes the extension.</param>
/// <param name="Why">The reason, shown to everyone who can see the grade.</param>
public sealed record TimeForm(IReadOnlyList<Guid>? Members, int? Minutes, string? DueAt, string? Why)
{
    /// <summary>The key of the sitting, if <see cref="Members"/> are everybody whom the live view shows in it.</summary>
    internal string? WholeSitting { get; init; }
}

/// <summary>The outcome of giving extra time.</summary>
/// <param name="Members">How many members got it.</param>
/// <param name="HandedIn">How many got no minutes because they have handed in the practical exam.</param>
internal sealed record GivenTime(int Members, int HandedIn)
{
    /// <summary>The id with which the minutes can be undone; null if nobody got any.</summary>
    public Guid? Grant { get; init; }

    /// <summary>From the query of the page that reports it; null if the query has none.</summary>
    internal static GivenTime? From(int? given, int? handedIn) => given is { } members ? new(members, handedIn ?? 0) : null;
}

/// <summary>Gives one member, some or all more time. Attempts that run have it at once; each member's history says who gave it, when and why.</summary>
internal sealed class GiveTime(ClassAccess access, KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    private const int MostMinutes = 24 * 60;

    public async Task<ClassAnswer<GivenTime>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, TimeForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        var chosen = form.Members?.Distinct().ToList();
        if (form.DueAt is null)
            chosen ??= await CurrentSitting.FindLearnersAsync(database, classId, assignmentId, time.GetUtcNow(), cancellationToken);
        return await database.InOneTransactionAsync<ClassAnswer<GivenTime>>(
            async () =>
            {
                var assignment = await database.Set<Assignment>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == assignmentId && one.ClassId == classId, cancellationToken);
                if (assignment is null) return new Missing();
                var members = database.EnrolledMembers().Where(member => member.ClassId == classId && member.ErasedAt == null);
                members = chosen is null
                    ? members.Where(member => member.Role == ClassRole.Learner)
                    : members.Where(member => EF.Parameter(chosen).Contains(member.Id));
                var ids = await members.Select(member => member.Id).ToListAsync(cancellationToken);
                var errors = Check(form, ids.Count, chosen?.Count);
                var extendedTo = Extension.Parse(form.DueAt ?? "", assignment, null, ReaderZone.Find(seat.Class.TimeZone)!, errors);
                if (errors.Count > 0) return errors;

                int handedIn = 0;
                var edit = new ResultEdit(GradeChangeKind.Decision, user.UserId(), Remark.Read(form.Why), time.GetUtcNow());
                bool isForRoom = form.Members is null || form.WholeSitting is not null;
                var grant = form.Minutes is { } minutes ? MinuteGrant.Create(minutes, edit.At) with { IsForRoom = isForRoom } : null;
                var room = assignment.GetTimetable().Find(sitting => sitting.GetKey() == form.WholeSitting);
                var changed = await results.ApplyAsync(new ContextStatements(database), assignment, ids, Give, edit);
                return new GivenTime(changed.Count, handedIn) { Grant = handedIn < ids.Count ? grant?.Id : null };

                // A hand-in is final, so minutes are of no use. A later due date still applies: it decides whether the work was late.
                void Give(AssignmentStanding standing)
                {
                    if (form.DueAt is not null) standing.Grant(grants => grants with { ExtendedTo = extendedTo });
                    if (grant is null) return;

                    // The room may include an account that is placed in it only once it is approved.
                    var own = room is null ? grant.For(assignment, standing) : grant with { SittingId = room.Id };
                    if (assignment.IsExam() && standing.ExamHandedInAt is not null) handedIn++;
                    else standing.Grant(grants => grants.Add(own));
                }
            },
            cancellationToken);
    }

    private static FormErrors Check(TimeForm form, int found, int? chosen)
    {
        var errors = new FormErrors();
        if (chosen == 0) errors["members"] = T("추가 시간을 줄 학습자를 선택해 주세요.", "Select the learners who get extra time.");
        else if (chosen is { } asked && found < asked) errors["members"] = T("선택한 학습자 중 이 수업에 없는 사람이 있습니다.", "One of the selected people is not in this class.");
        if (form.Minutes is < 1 or > MostMinutes) errors["minutes"] = T($"1에서 {MostMinutes} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 1 to {MostMinutes}.");
        if (form is { Minutes: null, DueAt: null }) errors["minutes"] = T("추가 시간이나 새 마감을 입력해 주세요.", "Enter extra minutes or a new due date.");
        if (Remark.Fault(Remark.Read(form.Why), GradeChange.WhyMaxLength) is { } why) errors["why"] = why;
        return errors;
    }
}
