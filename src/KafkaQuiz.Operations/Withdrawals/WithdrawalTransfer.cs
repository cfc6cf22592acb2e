using System.Data.Common;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations.Withdrawals;

/// <summary>
/// Keeps one restore from undoing what was withdrawn since its backup. The withdrawals go into the staged copy, so that they are in
/// force at the same moment as the backup. Those made while it was being copied follow right after the exchange.
/// </summary>
internal sealed class WithdrawalTransfer(IDatabaseEngine live, DateTimeOffset now)
{
    /// <summary>The staged copy with its withdrawals; null unless the replaced data is of the same site.</summary>
    private AccessState? _staged;

    public WithdrawalReport Report { get; private set; } = new();

    /// <param name="staged">A copy of the backup with this version's tables.</param>
    /// <param name="isLiveReadable">False if the database is missing or damaged.</param>
    /// <param name="cancel">Ends it without a change.</param>
    public async Task ApplyToStagedAsync(string staged, bool isLiveReadable, CancellationToken cancel)
    {
        try
        {
            await using var target = DatabaseMove.Open(new SqliteEngine(staged, Path.GetDirectoryName(staged)!));
            await RestoredLmsCourses.MarkAsync(target, cancel);
            var restored = await AccessState.ReadAsync(target, cancel);
            var replaced = isLiveReadable ? await ReadLiveAsync(cancel) : AccessState.Unknown;
            if (!replaced.KnowsAnybodyOf(restored))
            {
                await AccountWithdrawals.EndSessionsAndTokensAsync(new Comparison(restored, AccessState.Unknown, target, now, cancel));
                Report = new WithdrawalReport { IsHistoryLost = restored.Accounts.Count > 0 };
                return;
            }

            var report = await ApplyAsync(new Comparison(restored, replaced, target, now, cancel));
            _staged = await AccessState.ReadAsync(target, cancel);
            var unknown = _staged.Accounts.Values.Where(account => account.User.Email is not null).Select(account => account.User.Id);
            Report = report with
            {
                UnknownAccounts = [.. unknown.Except(replaced.Accounts.Keys)],
                HasLostAdministrators = HasAdministrator(restored) && !HasAdministrator(_staged),
            };
        }
        finally
        {
            SqliteOptions.CloseIdle(staged);
        }
    }

    /// <summary>It cannot be cancelled and does not throw, because the backup is in force by now.</summary>
    /// <param name="safetyCopy">The replaced data as it was at the exchange.</param>
    public async Task ApplyLateOnesAsync(string safetyCopy)
    {
        if (_staged is null) return;
        try
        {
            await using var old = BackupReader.Open(safetyCopy);
            var replaced = await AccessState.ReadAsync(old, CancellationToken.None);
            await using var target = DatabaseMove.Open(live);
            await ApplyAsync(new Comparison(_staged, replaced, target, now, CancellationToken.None));
        }
        catch (Exception fault) when (fault is DbException or DbUpdateException or IOException or InvalidOperationException)
        {
            Report = Report with { LateFailure = fault.GetBaseException().Message };
        }
        finally
        {
            live.ReleaseFiles();
        }
    }

    private static bool HasAdministrator(AccessState state) =>
        state.Roles.SelectMany(roles => roles).Any(role => role.RoleId == state.AdministratorRole);

    private static Task<WithdrawalReport> ApplyAsync(Comparison change) => change.Target.InOneTransactionAsync(
        async () =>
        {
            await AccountWithdrawals.EndSessionsAndTokensAsync(change);
            await LostGrants.RecordAsync(change);
            await ClassWithdrawals.EndCodesAndMailAsync(change);
            await ClassWithdrawals.KeepAccessCodesAsync(change);
            // Before the deletions, or an impostor who has deleted the account would take the other person's entry along.
            int entries = await RosterWithdrawals.RepeatAsync(change);
            await LmsWithdrawals.WithdrawAsync(change);
            await CertificateWithdrawals.KeepIssuerKeysAsync(change);
            // Before the deletions, which pass banks on to those who share them and count valid completions.
            await SharingWithdrawals.WithdrawBanksAsync(change);
            await SharingWithdrawals.WithdrawLabsAsync(change);
            await CertificateWithdrawals.RevokeCompletionsAsync(change);
            return new WithdrawalReport
            {
                Certificates = await CertificateWithdrawals.RevokeCertificatesAsync(change),
                // Before the sign-ins, because another account may now have the address of a deleted one.
                DeletedAccounts = await AccountWithdrawals.DeleteAccountsAsync(change),
                SignIns = await AccountWithdrawals.KeepSignInsAsync(change),
                Roles = await AccountWithdrawals.WithdrawRolesAsync(change),
                ClassPlaces = entries + await ClassWithdrawals.WithdrawPlacesAsync(change),
            };
        },
        change.Cancel);

    private async Task<AccessState> ReadLiveAsync(CancellationToken cancel)
    {
        try
        {
            await using var database = DatabaseMove.Open(live);
            return await AccessState.ReadAsync(database, cancel);
        }
        finally
        {
            live.ReleaseFiles();
        }
    }
}
