using System.Text.Json;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>
/// Merges, swaps and splits members, records each change and undoes it. Every method is part of the transaction of a caller who has checked
/// access, and writes nothing when it refuses.
/// </summary>
internal sealed class RosterChanges(
    KafkaQuizDbContext database, MemberRecords records, MoveWork work, IAnswerDecisions decisions, CurrentCourse course,
    TimeProvider time)
{
    /// <summary>The field of a refusal that asks whose grades count.</summary>
    public const string KeepField = "keep";

    /// <summary>Of two members, the one with an account stays; if both or neither have one, the first.</summary>
    /// <param name="classId">The class.</param>
    /// <param name="memberId">The first member.</param>
    /// <param name="otherId">The second.</param>
    /// <param name="prefersOther">Whether the second's grade counts where both have one; null to refuse such a merge.</param>
    /// <param name="by">The user who merges.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<RosterChange>> MergeAsync(
        Guid classId, Guid memberId, Guid otherId, bool? prefersOther, Guid by, CancellationToken cancellationToken)
    {
        if (await ReadPairAsync(classId, memberId, otherId, cancellationToken) is not [var member, var other]) return new Missing();
        var edit = member.UserId is null && other.UserId is not null
            ? RosterEdits.Merge(other, member, _ => !prefersOther, time.GetUtcNow())
            : RosterEdits.Merge(member, other, _ => prefersOther, time.GetUtcNow());
        if (edit.Conflicts.Count == 0) return await ApplyAsync(classId, RosterChangeKind.Merge, edit, by, cancellationToken);
        string titles = await TitlesAsync(edit.Conflicts, cancellationToken);
        return new FormErrors(KeepField, T(
            $"두 항목의 점수가 서로 다른 과제가 있습니다: {titles}. 어느 쪽 점수를 쓸지 선택하세요.",
            $"The two entries have different grades for: {titles}. Choose which grades to keep."));
    }

    public async Task<ClassAnswer<RosterChange>> SwapAsync(Guid classId, Guid memberId, Guid otherId, Guid by, CancellationToken cancellationToken)
    {
        if (await ReadPairAsync(classId, memberId, otherId, cancellationToken) is not [var member, var other]) return new Missing();
        if (member.UserId is null && other.UserId is null)
            return new FormErrors("", T("둘 다 아직 참여하지 않아 맞바꿀 계정이 없습니다.", "Neither has joined yet, so there is no account to swap."));
        if (member.Identity.IsUnverified || other.Identity.IsUnverified)
        {
            return new FormErrors("", T(
                "본인 확인이 되지 않은 계정에는 맞바꿀 명단 항목이 없습니다. 해당 명단 항목과 합치세요.",
                "An unapproved account has no roster entry to swap. Merge it with the correct entry instead."));
        }

        var edit = RosterEdits.Swap(member, other);
        if (edit.Conflicts.Count == 0) return await ApplyAsync(classId, RosterChangeKind.Swap, edit, by, cancellationToken);
        string titles = await TitlesAsync(edit.Conflicts, cancellationToken);
        return new FormErrors("", T(
            $"맞바꾸면 한 학습자에게 직접 입력한 점수가 두 개 생깁니다: {titles}. 먼저 하나를 삭제하세요.",
            $"The swap would give one person two manually entered grades for: {titles}. Clear one of them first."));
    }

    public async Task<ClassAnswer<RosterChange>> SplitAsync(Guid classId, Guid memberId, Guid by, CancellationToken cancellationToken)
    {
        if (await records.ReadAsync(classId, memberId, cancellationToken) is not { IsEnrolled: true } member) return new Missing();
        if (member.UserId is null || member.Identity.IsUnverified || member.Identity is { Name: "", Number: "", Email: "" })
        {
            return new FormErrors("", T(
                "명단 항목과 연결된 계정만 분리할 수 있습니다.", "Only an account that is linked to a roster entry can be unlinked."));
        }

        var edit = RosterEdits.Split(member, Guid.CreateVersion7(time.GetUtcNow()));
        return await ApplyAsync(classId, RosterChangeKind.Split, edit, by, cancellationToken);
    }

    public async Task<ClassAnswer<RosterChange>> UndoAsync(Guid classId, Guid changeId, Guid by, CancellationToken cancellationToken)
    {
        var changes = database.Set<RosterChange>().Where(row => row.ClassId == classId);
        if (await changes.AsNoTracking().SingleOrDefaultAsync(row => row.Id == changeId, cancellationToken) is not { } change) return new Missing();
        if (change.UndoneAt is not null) return change;
        if (await IsLockedAsync(classId, cancellationToken)) return Locked();
        Guid[] ids = [change.MemberId, change.OtherId];
        var later = changes.Where(row => row.Sequence > change.Sequence && row.UndoneAt == null);
        if (await later.AnyAsync(row => ids.Contains(row.MemberId) || ids.Contains(row.OtherId), cancellationToken))
            return new FormErrors("", T("이 학습자의 이후 변경을 먼저 되돌리세요.", "Undo the later changes to these people first."));

        var edit = ReadSnapshot(change);
        var current = new MemberRecord[ids.Length];
        foreach (var (side, after) in edit.After.Index())
        {
            var found = after.Exists ? await records.ReadAsync(classId, after.Id, cancellationToken) : after;
            if (found is null || found.UserId != after.UserId)
            {
                return new FormErrors("", T(
                    "그사이 이 항목의 계정이나 역할이 바뀌어 되돌릴 수 없습니다. 학습자 화면에서 합치거나 분리하세요.",
                    "The account or role of an entry has changed since then, so this cannot be undone. Merge or unlink on the learner's page instead."));
            }

            current[side] = found;
        }

        var ownEntries = await database.Set<GradeChange>()
            .Where(row => ids.Contains(row.MemberId) && row.Kind == GradeChangeKind.RosterChange && row.At == change.At)
            .Select(row => row.Id)
            .ToHashSetAsync(cancellationToken);
        var now = time.GetUtcNow();
        var restored = RosterEdits.Undo(edit, current, change.Kind == RosterChangeKind.Merge, ownEntries);
        if (edit.Moved is { } moved) await work.UndoAsync(classId, edit, moved, cancellationToken);
        await records.WriteAsync(classId, current, restored, by, now, cancellationToken);
        await CatchUpAsync(classId, edit, restored, by, now);
        await changes.Where(row => row.Id == changeId).ExecuteUpdateAsync(set => set.SetProperty(row => row.UndoneAt, now), cancellationToken);
        change.UndoneAt = now;
        return change;
    }

    public static RosterEdit ReadSnapshot(RosterChange change) => JsonSerializer.Deserialize<RosterEdit>(change.Snapshot, JsonSerializerOptions.Web)!;

    /// <summary>Carries out an edit without conflicts, and records it.</summary>
    public async Task<ClassAnswer<RosterChange>> ApplyAsync(
        Guid classId, RosterChangeKind kind, RosterEdit edit, Guid by, CancellationToken cancellationToken)
    {
        if (await IsLockedAsync(classId, cancellationToken)) return Locked();
        var now = time.GetUtcNow();
        if (await work.InterruptsExamAsync(edit, cancellationToken))
            return new FormErrors("", T("실기 시험에 응시 중입니다. 시험이 끝난 뒤에 합치세요.", "A practical exam is in progress. Merge after it has ended."));

        if (kind == RosterChangeKind.Merge) edit = edit with { Moved = await work.MoveAsync(classId, edit, cancellationToken) };
        await records.WriteAsync(classId, edit.Before, edit.After, by, now, cancellationToken);
        await CatchUpAsync(classId, edit, edit.After, by, now);
        int? last = await database.Set<RosterChange>().Where(row => row.ClassId == classId).MaxAsync(row => (int?)row.Sequence, cancellationToken);
        var change = new RosterChange
        {
            Id = Guid.CreateVersion7(now),
            ClassId = classId,
            Sequence = (last ?? 0) + 1,
            Kind = kind,
            MemberId = edit.Before[0].Id,
            OtherId = edit.Before[1].Id,
            By = by,
            At = now,
            Snapshot = JsonSerializer.Serialize(edit, JsonSerializerOptions.Web),
        };
        database.Add(change);
        await database.SaveChangesAsync(cancellationToken);
        return change;
    }

    /// <summary>Regrades skip a removed entry, so work that comes back from one may have missed some.</summary>
    private async Task CatchUpAsync(Guid classId, RosterEdit edit, MemberRecord[] members, Guid by, DateTimeOffset now)
    {
        if (edit.After[1] is not { Exists: true, IsEnrolled: false }) return;
        foreach (var member in members.Where(member => member.IsEnrolled))
            await decisions.CatchUpAsync(new ContextStatements(database), classId, member.Id, by, now);
    }

    /// <returns>Null unless both are present learners of the class, and different ones.</returns>
    private async Task<MemberRecord[]?> ReadPairAsync(Guid classId, Guid memberId, Guid otherId, CancellationToken cancellationToken)
    {
        if (memberId == otherId) return null;
        var member = await records.ReadAsync(classId, memberId, cancellationToken);
        var other = await records.ReadAsync(classId, otherId, cancellationToken);
        return member is { IsEnrolled: true } && other is { IsEnrolled: true } ? [member, other] : null;
    }

    private async Task<bool> IsLockedAsync(Guid classId, CancellationToken cancellationToken) =>
        (await database.Set<Classroom>().AsNoTracking().SingleAsync(row => row.Id == classId, cancellationToken)).GradesLocked;

    private static FormErrors Locked() => new("", T(
        "마무리했거나 보관한 수업에서는 명단 항목 간에 성적을 옮길 수 없습니다. 먼저 마무리를 취소하거나 수업을 다시 여세요.",
        "The class is finished or archived, so grades cannot be moved between entries. Reopen it first."));

    private async Task<string> TitlesAsync(IReadOnlyList<Guid> ids, CancellationToken cancellationToken)
    {
        var assignments = await database.Set<Assignment>().AsNoTracking().Where(row => ids.Contains(row.Id)).ToListAsync(cancellationToken);
        return string.Join(", ", assignments.Select(assignment => AssignmentTexts.Title(assignment, course.Content)));
    }
}
