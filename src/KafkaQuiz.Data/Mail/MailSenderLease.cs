using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Mail;

/// <summary>
/// The right to be connected to the mail server, which one node has at a time: providers limit the connections of the whole account.
/// The time at which a lease ends also identifies its holder, because another node can only get a lease that ends later.
/// </summary>
public static class MailSenderLease
{
    private const string Duty = "mail-sender";

    /// <summary>A lease that ends this much later than a new one would was taken before the clock was put back.</summary>
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(2);

    /// <summary>Takes the lease, or renews the caller's own.</summary>
    /// <param name="database">The transaction in which the caller takes its next mail.</param>
    /// <param name="held">The end of the caller's lease; null if it has none.</param>
    /// <param name="now">The caller's time.</param>
    /// <param name="duration">How long other nodes wait if the caller dies.</param>
    /// <returns>The new end of the lease; null if another node has it.</returns>
    public static async ValueTask<DateTimeOffset?> TakeAsync(
        IWriteTransaction database, DateTimeOffset? held, DateTimeOffset now, TimeSpan duration)
    {
        // Whole milliseconds, so that every engine returns the value that was stored.
        var end = DateTimeOffset.FromUnixTimeMilliseconds((now + duration).ToUnixTimeMilliseconds());
        var current = await DutyStatements.HeldUntilAsync(database, Duty);
        bool isRunning = current > now && current <= end + MaxClockSkew;
        if (isRunning && current != held) return null;

        await DutyStatements.SetAsync(database, Duty, end);
        return end;
    }

    /// <summary>Ends the lease that was to end at <paramref name="held"/>. A lease that another node has taken since stays.</summary>
    public static ValueTask<int> ReleaseAsync(IWriteTransaction database, DateTimeOffset held) =>
        DutyStatements.ReleaseAsync(database, Duty, held);
}
