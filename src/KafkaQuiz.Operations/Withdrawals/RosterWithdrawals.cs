using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations.Withdrawals;

/// <summary>
/// Repeats the changes that took a roster entry from an account since the backup: splits, swaps, and approvals that were undone.
/// Otherwise an impostor would have the other person's name, grades and certificate again.
/// </summary>
internal static class RosterWithdrawals
{
    /// <returns>How many changes were repeated.</returns>
    public static async Task<int> RepeatAsync(Comparison change)
    {
        int repeated = 0;
        foreach (var today in change.Replaced.RosterChanges.Values.OrderBy(row => row.UndoneAt ?? row.At).ThenBy(row => row.Sequence))
        {
            var saved = change.Restored.RosterChanges.GetValueOrDefault(today.Id);
            bool isNew = saved is null && today is { Kind: not RosterChangeKind.Merge, UndoneAt: null };
            bool isUndone = saved is { UndoneAt: null } && today.UndoneAt is not null;
            if (!isNew && !(isUndone && TookEntry(change, today))) continue;
            if (!await ExchangeEntriesAsync(change, today)) continue;

            await RecordAsync(change, today, isNew);
            repeated++;
        }

        return repeated;
    }

    /// <summary>
    /// Whether undoing a change took an entry from an account. Undoing a split gives one, and is lost like other later work.
    /// </summary>
    private static bool TookEntry(Comparison change, RosterChange undone) =>
        undone.Kind == RosterChangeKind.Swap
        || (undone.Kind == RosterChangeKind.Merge && !change.Restored.Members.ContainsKey(undone.OtherId));

    /// <returns>False if the backup does not have the account on that entry.</returns>
    private static async Task<bool> ExchangeEntriesAsync(Comparison change, RosterChange today)
    {
        var (_, _, database, now, cancel) = change;
        var members = database.Set<ClassMember>();
        var first = await members.FindAsync([today.MemberId], cancel);
        var second = await members.FindAsync([today.OtherId], cancel);
        if (first is not { IsUnverified: false, ErasedAt: null } || second is { IsUnverified: true } or { ErasedAt: not null })
            return false;
        if (first.UserId is null && second?.UserId is null) return false;

        if (second is null)
        {
            second = new ClassMember { Id = today.OtherId, ClassId = first.ClassId, Role = ClassRole.Learner, AddedAt = first.AddedAt };
            RosterIdentity.Unknown.WriteTo(second);
            members.Add(second);
        }

        var (firstIdentity, secondIdentity) = (RosterIdentity.FromMember(first), RosterIdentity.FromMember(second));
        secondIdentity.WriteTo(first);
        firstIdentity.WriteTo(second);
        await change.SaveAsync();

        var statements = new ContextStatements(database);
        await ResultWriter.ExchangeDecisionsAsync(statements, first.Id, second.Id);
        await ResultWriter.WithoutListeners.RecountMemberAsync(statements, first.Id, now);
        await ResultWriter.WithoutListeners.RecountMemberAsync(statements, second.Id, now);
        return true;
    }

    /// <summary>The change stays on record, so that the staff can undo it, and the next restore repeats it too.</summary>
    private static async Task RecordAsync(Comparison change, RosterChange today, bool isNew)
    {
        var ofClass = change.Target.Set<RosterChange>().Where(row => row.ClassId == today.ClassId);
        if (isNew)
        {
            today.Sequence = (await ofClass.MaxAsync(row => (int?)row.Sequence, change.Cancel) ?? 0) + 1;
            change.Target.Add(today);
            await change.SaveAsync();
            return;
        }

        await ofClass.Where(row => row.Id == today.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.UndoneAt, today.UndoneAt), change.Cancel);
    }
}
