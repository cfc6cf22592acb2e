using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations.Withdrawals;

/// <summary>Places and roles in classes, and the codes and invitations that lead into them.</summary>
internal static class ClassWithdrawals
{
    /// <returns>How many members were removed, erased or given a lower role.</returns>
    public static async Task<int> WithdrawPlacesAsync(Comparison change)
    {
        var (restored, replaced, database, now, cancel) = change;
        var withdrawn = replaced.Members.Values
            .Where(today => restored.Members.TryGetValue(today.Id, out var saved) && IsWithdrawn(replaced, saved, today)).ToList();
        foreach (var today in withdrawn)
        {
            // A deleted account's place is erased already.
            if (await database.Set<ClassMember>().FindAsync([today.Id], cancel) is not { ErasedAt: null } member) continue;
            if (IsDemoted(replaced, member, today)) member.Role = today.Role;
            member.RemovedAt ??= today.RemovedAt;
            member.LeftAt ??= today.LeftAt;
            member.LeaveRequestedAt = today.LeaveRequestedAt;
            await change.SaveAsync();
            if (today.ErasedAt is not null) await EraseAsync(change, today);
        }

        foreach (var classId in withdrawn.Select(member => member.ClassId).Distinct())
            await AssignmentSchedule.UpdateWithheldAsync(new ContextStatements(database), classId, now);
        return withdrawn.Count;
    }

    public static async Task EndCodesAndMailAsync(Comparison change)
    {
        var (restored, replaced, database, _, cancel) = change;
        foreach (var (classId, saved) in restored.JoinCodes)
        {
            if (!replaced.JoinCodes.TryGetValue(classId, out string? today) || today == saved) continue;
            await database.Set<Classroom>().Where(row => row.Id == classId)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.JoinCode, today), cancel);
        }

        foreach (var (member, saved) in restored.Invitations)
        {
            if (!replaced.Members.ContainsKey(member) || replaced.HasLost(LostGrants.MarkerOf(saved))) continue;
            if (replaced.Invitations.TryGetValue(member, out var today) && today.Hash.AsSpan().SequenceEqual(saved.Hash)) continue;
            await database.Set<ClassInvitation>().Where(row => row.MemberId == member).ExecuteDeleteAsync(cancel);
        }

        foreach (var optOut in replaced.OptOuts.ExceptBy(restored.OptOuts.Select(row => row.MemberId), row => row.MemberId))
        {
            if (restored.Members.ContainsKey(optOut.MemberId)) await database.InsertIfAbsentAsync(optOut, cancel);
        }

        await change.SaveAsync();
    }

    /// <summary>A code is changed because it has leaked, so each exam and sitting keeps its newer one.</summary>
    public static async Task KeepAccessCodesAsync(Comparison change)
    {
        var (restored, replaced, database, _, cancel) = change;
        foreach (var saved in restored.CodedExams.Values)
        {
            if (replaced.CodedExams.GetValueOrDefault(saved.Id) is not { } today) continue;
            var todaysCodes = today.GetSittings().ToDictionary(sitting => sitting.Id, sitting => sitting.AccessCode);
            var kept = new Assignment { AccessCode = saved.AccessCode };
            if (saved.AccessCode.Length > 0 && today.AccessCode.Length > 0) kept.AccessCode = today.AccessCode;
            kept.SetSittings(saved.GetSittings().ConvertAll(
                sitting => todaysCodes.GetValueOrDefault(sitting.Id) is { Length: > 0 } code
                    ? sitting with { AccessCode = code } : sitting));
            if ((kept.AccessCode, kept.Sittings) == (saved.AccessCode, saved.Sittings)) continue;

            await database.Set<Assignment>().Where(row => row.Id == saved.Id).ExecuteUpdateAsync(
                set => set.SetProperty(row => row.AccessCode, kept.AccessCode).SetProperty(row => row.Sittings, kept.Sittings), cancel);
        }
    }

    private static bool IsDemoted(AccessState replaced, ClassMember saved, ClassMember today) =>
        today.Role < saved.Role && !replaced.HasLost(LostGrants.MarkerOf(saved));

    private static bool IsWithdrawn(AccessState replaced, ClassMember saved, ClassMember today) =>
        IsDemoted(replaced, saved, today)
        || (saved.IsEnrolled() && !today.IsEnrolled())
        || (today.ErasedAt is not null && saved.ErasedAt is null)
        || (today.LeaveRequestedAt is not null && saved.LeaveRequestedAt is null);

    private static async Task EraseAsync(Comparison change, ClassMember today)
    {
        var (database, results, at) = (change.Target, ResultWriter.WithoutListeners, today.ErasedAt!.Value);
        if (today.LeftAt is not null) await Erasure.LeaveAsync(database, results, today.ClassId, today.Id, at, change.Cancel);
        else await Erasure.PlacesAsync(database, results, today.ClassId, [today.Id], haveLeft: false, at, change.Cancel);
        await change.SaveAsync();
    }
}
