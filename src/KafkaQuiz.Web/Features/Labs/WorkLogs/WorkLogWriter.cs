using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Labs.WorkLogs;

/// <summary>
/// Stores changes of work logs. Each reads the log's state in its own transaction, so any node can make it. A log that cannot be written
/// stops neither the lab nor its grading.
/// </summary>
internal sealed class WorkLogWriter(IDurableWriter writer, IDatabaseReader reader, TimeProvider time, ILogger<WorkLogWriter> log)
{
    private const int StepsMaskedAtOnce = 50;

    /// <returns>What <paramref name="edit"/> returned; the default if nothing was stored.</returns>
    public Task<T?> EditAsync<T>(LabSession session, StepMask mask, Func<WorkLogEditor, ValueTask<T>> edit)
    {
        var now = time.GetUtcNow();
        return WriteAsync<T>(session, async database =>
        {
            if (await WorkLogRows.OpenAsync(database, session.Id) is not { } head) return default;
            var help = (head.UsedHints, head.UsedOfferedCommands);
            bool isFirst = head.Steps == 0;
            bool touchesMistake = false;
            var editor = new WorkLogEditor(WorkLogState.Parse(head.State), head.Steps, LoadAsync, mask, now);
            var result = await edit(editor);
            foreach (var step in editor.Changed.Values)
            {
                byte[]? picture = editor.Pictures.GetValueOrDefault(step.Number);
                await WorkLogRows.SaveAsync(database, ToRow(session.Id, step, picture ?? []), keepsPicture: picture is null);
            }

            head.Steps = editor.Count;
            head.State = editor.State.ToJson();
            head.UsedHints = editor.State.Hints.Count > 0;
            head.UsedOfferedCommands |= editor.UsedOfferedCommand;
            await WorkLogRows.SaveAsync(database, head);

            // A class's stored statuses count mistakes, and the help used for a pass, which may be graded before it is logged.
            touchesMistake |= editor.Changed.Values.Any(step => step.Mark == StepMark.Harmful);
            bool changesHelp = isFirst || help != (head.UsedHints, head.UsedOfferedCommands);
            if (touchesMistake || (changesHelp && await HasPassedAsync(database, session)))
                await DueMarks.MarkLearnerAsync(database, session.LearnerId);
            return result;

            async ValueTask<WorkStep> LoadAsync(int number)
            {
                var step = WorkStep.Parse(
                    await WorkLogRows.FindContentAsync(database, session.Id, number)
                    ?? throw new InvalidOperationException($"The work log has no step {number}."));
                touchesMistake |= step.Mark == StepMark.Harmful;
                return step;
            }
        });
    }

    /// <summary>Masks the stored steps again, because a word in them may have become a password since.</summary>
    /// <returns>False if that failed.</returns>
    /// <remarks>
    /// A long log takes seconds, and on SQLite everybody's saves wait for a transaction. So only the changes are made in one.
    /// </remarks>
    public Task<bool> MaskAsync(LabSession session, StepMask mask) => TryAsync(session, async () =>
    {
        for (int after = 0; ;)
        {
            var rows = await reader.ReadAsync(
                database => WorkLogRows.ListAfterAsync(database, session.Id, after, StepsMaskedAtOnce), CancellationToken.None);
            if (rows.Count == 0) return true;

            var changes = rows.Select(row => (Read: row, Masked: Mask(row, mask))).Where(pair => Differ(pair.Read, pair.Masked)).ToList();
            bool isDone = changes.Count == 0
                || await writer.WriteForLearnerAsync(
                    session.LearnerId, database => ReplaceAsync(database, changes), CancellationToken.None);

            // Otherwise one of them has changed meanwhile, and they are read again.
            if (isDone) after = rows[^1].Number;
        }
    });

    internal static WorkLogStep ToRow(Guid session, WorkStep step, byte[] picture) => new()
    {
        SessionId = session,
        Number = step.Number,
        At = step.At,
        IsKey = step.IsKey,
        IsHarmful = step.Mark == StepMark.Harmful,
        Content = step.ToJson(),
        Picture = picture,
    };

    private static WorkLogStep Mask(WorkLogStep row, StepMask mask)
    {
        byte[] picture = StepPicture.Read(row.Picture) is { } cluster ? StepPicture.Write(cluster, mask) : [];
        return ToRow(row.SessionId, mask.Apply(WorkStep.Parse(row.Content)), picture);
    }

    private static bool Differ(WorkLogStep first, WorkLogStep second) =>
        first.Content != second.Content || !first.Picture.AsSpan().SequenceEqual(second.Picture);

    private static async ValueTask<bool> ReplaceAsync(IWriteTransaction database, List<(WorkLogStep Read, WorkLogStep Masked)> changes)
    {
        bool isDone = true;
        foreach (var (read, masked) in changes) isDone &= await WorkLogRows.TryReplaceAsync(database, read, masked);
        return isDone;
    }

    private static async ValueTask<bool> HasPassedAsync(IWriteTransaction database, LabSession session) =>
        (await CompletionLookups.PrerequisitesAsync(database, session.LearnerId)).Labs.Contains(session.LabId);

    private Task<T?> WriteAsync<T>(LabSession session, Func<IWriteTransaction, ValueTask<T?>> work) =>
        TryAsync(session, async () => await writer.WriteForLearnerAsync(session.LearnerId, work, CancellationToken.None));

    private async Task<T?> TryAsync<T>(LabSession session, Func<Task<T?>> work)
    {
        try
        {
            return await work();
        }
        catch (ObjectDisposedException)
        {
            // The server has stopped.
            return default;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            log.LogWarning("A step of lab session {Session} was not logged: {Fault}", session.Id, fault.Message);
            return default;
        }
    }
}
