using System.Security.Claims;
using System.Text.Json.Serialization;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>When a class's two level checks are open. Dates have the format <c>2027-03-02</c>, in the class's time zone.</summary>
/// <param name="BeforeFrom">The first day of the check before the course; null or empty if it is not assigned.</param>
/// <param name="BeforeUntil">Its last day, until 23:59; null or empty if it stays open until the other opens.</param>
/// <param name="AfterFrom">The first day of the check after the course; null or empty if it is not assigned.</param>
/// <param name="AfterUntil">Its last day, until 23:59; null or empty if it stays open.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record LevelDatesForm(string? BeforeFrom, string? BeforeUntil, string? AfterFrom, string? AfterUntil);

/// <summary>Assigns, moves or withdraws the level checks of a class. A copy of the class inherits them.</summary>
internal sealed class AssignLevelChecks(ClassAccess access, KafkaQuizDbContext database) : IClassCopyListener
{
    public static LevelDatesForm ToForm(Classroom classroom, IReadOnlyList<LevelRound> rounds)
    {
        var before = rounds.FirstOrDefault(round => round.Phase == LevelPhase.Before);
        var after = rounds.FirstOrDefault(round => round.Phase == LevelPhase.After);
        return new(Write(before?.OpensAt), Write(before?.ClosesAt), Write(after?.OpensAt), Write(after?.ClosesAt));

        string? Write(DateTimeOffset? at) => at is { } moment ? ClassCalendar.WriteDay(new ClassCalendar(classroom).GetDay(moment)) : null;
    }

    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, LevelDatesForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();

        var errors = new FormErrors();
        var before = Parse(classroom, LevelPhase.Before, form.BeforeFrom, form.BeforeUntil, errors);
        var after = Parse(classroom, LevelPhase.After, form.AfterFrom, form.AfterUntil, errors);
        if (after?.OpensAt < before?.OpensAt)
            errors["afterFrom"] = T("사후 진단은 사전 진단보다 먼저 시작할 수 없습니다.", "The second check cannot open before the first.");
        if (errors.Count > 0) return errors;

        // A first check that is taken after the course would hide the gain.
        if (before is { ClosesAt: null } && after?.OpensAt > before.OpensAt)
        {
            var calendar = new ClassCalendar(classroom);
            before.ClosesAt = calendar.GetEnd(calendar.GetDay(after.OpensAt).AddDays(-1));
        }

        List<LevelRound> wanted = [.. new[] { before, after }.OfType<LevelRound>()];
        var refusal = await database.InOneTransactionAsync(() => SaveAsync(classId, wanted, cancellationToken), cancellationToken);
        if (refusal is not null) return refusal;
        return classroom;
    }

    public async Task CopyAsync(ClassCopy copy, CancellationToken cancellationToken)
    {
        var zone = new ClassCalendar(copy.Copy).Zone;
        var rounds = database.Set<LevelRound>().AsNoTracking().Where(round => round.ClassId == copy.OriginalId);
        foreach (var round in await rounds.ToListAsync(cancellationToken))
        {
            (round.Id, round.ClassId) = (Guid.NewGuid(), copy.Copy.Id);
            round.OpensAt = CopyClass.Shift(round.OpensAt, copy.Days, zone);
            round.ClosesAt = round.ClosesAt is { } closesAt ? CopyClass.Shift(closesAt, copy.Days, zone) : null;
            database.Add(round);
        }
    }

    /// <returns>Null if the phase is not assigned, or its dates are wrong.</returns>
    private static LevelRound? Parse(Classroom classroom, LevelPhase phase, string? from, string? until, FormErrors errors)
    {
        bool hasEnd = !string.IsNullOrWhiteSpace(until);
        if (string.IsNullOrWhiteSpace(from) && !hasEnd) return null;

        string name = LevelTexts.Key(phase);
        var last = hasEnd ? ClassCalendar.ParseDay(name + "Until", until, errors) : null;
        if (ClassCalendar.ParseDay(name + "From", from, errors) is not { } first) return null;
        if (last < first) errors[name + "Until"] = T("종료일은 시작일보다 빠를 수 없습니다.", "The end date cannot be before the start date.");

        var calendar = new ClassCalendar(classroom);
        return new LevelRound
        {
            Id = Guid.NewGuid(),
            ClassId = classroom.Id,
            Phase = phase,
            OpensAt = calendar.GetStart(first),
            ClosesAt = last is { } day ? calendar.GetEnd(day) : null,
        };
    }

    /// <returns>Null if it was saved.</returns>
    private async Task<FormErrors?> SaveAsync(Guid classId, List<LevelRound> wanted, CancellationToken cancellationToken)
    {
        var stored = await database.Set<LevelRound>().Where(round => round.ClassId == classId).ToListAsync(cancellationToken);
        var withdrawn = stored.FindAll(round => !wanted.Exists(one => one.Phase == round.Phase));
        foreach (var round in withdrawn)
        {
            if (!await database.Set<LevelCheck>().AnyAsync(check => check.RoundId == round.Id, cancellationToken)) continue;
            return new FormErrors(LevelTexts.Key(round.Phase) + "From", T(
                "이미 시작한 학습자가 있어 취소할 수 없습니다. 닫으려면 종료일을 정하세요.",
                "Learners have already started this check, so it cannot be withdrawn. Set its end date to close it."));
        }

        database.RemoveRange(withdrawn);
        foreach (var round in wanted)
        {
            if (stored.Find(one => one.Phase == round.Phase) is { } kept) (kept.OpensAt, kept.ClosesAt) = (round.OpensAt, round.ClosesAt);
            else database.Add(round);
        }

        await database.SaveChangesAsync(cancellationToken);
        return null;
    }
}
