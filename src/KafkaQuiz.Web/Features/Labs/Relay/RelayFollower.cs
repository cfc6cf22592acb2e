using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>
/// Accompanies a connected relay. It has the learner's current lab graded even while no page is open, because some tasks must be seen as
/// they happen, prints the progress in the relay's terminal, and ends a relay that may no longer run.
/// </summary>
internal sealed class RelayFollower(
    IDatabaseReader reader, IDatabaseEngine engine, LabWatches watches, Scoped<LabSessions> sessions, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    public static string Disconnected => T(
        "연결 해제, 가입, 비밀번호 변경 또는 만료로 릴레이가 끝났습니다. 점수는 그대로입니다. 이어서 하려면 실습 화면에서 새 명령을 받으세요.",
        "The relay has ended: it was disconnected or has expired, or you signed up or changed your password. Your points are kept. "
            + "To continue, get a new command on the lab's page.");

    public static string Replaced => T(
        "다른 터미널에서 릴레이를 실행했으므로 이 릴레이는 끝냅니다.", "This relay ends, because you have started another one.");

    /// <summary>Runs until the link has ended.</summary>
    public async Task RunAsync(RelayToken token, RelayConnection connection)
    {
        var state = await ReadStateAsync(token, connection);
        while (!connection.Link.Closed.IsCompleted) state = await FollowAsync(token, connection, state?.Session);
    }

    /// <returns>The relay's state, once it names another session or the watch has ended early.</returns>
    private async Task<RelayState?> FollowAsync(RelayToken token, RelayConnection connection, Guid? session)
    {
        using var end = new CancellationTokenSource();
        var reporting = session is { } id ? ReportAsync(connection, id, end.Token) : Task.FromResult(true);
        try
        {
            while (await Task.WhenAny(connection.Link.Closed, Task.Delay(Interval, end.Token)) != connection.Link.Closed)
            {
                var state = await ReadStateAsync(token, connection);
                bool isInterrupted = reporting.IsCompleted && !await reporting;
                if (state is not null && (state.Session != session || isInterrupted)) return state;
            }

            return null;
        }
        finally
        {
            await end.CancelAsync();
            await reporting;
        }
    }

    /// <returns>Null if the relay was told to exit, or the database is away.</returns>
    private async Task<RelayState?> ReadStateAsync(RelayToken token, RelayConnection connection)
    {
        try
        {
            var state = await reader.ReadLatestAsync(read => RelayReads.FindStateAsync(read, token.Learner), CancellationToken.None);
            if (state is null || !token.IsValid(state, time.GetUtcNow())) connection.Link.Exit(Disconnected);
            else if (state.ConnectionId != connection.Id) connection.Link.Exit(Replaced);
            else return state;
        }
        catch (Exception exception) when (engine.FaultOf(exception) is not null)
        {
            // An outage of the database must not end a class's relays.
        }

        return null;
    }

    /// <returns>Whether the lab is complete.</returns>
    private async Task<bool> ReportAsync(RelayConnection connection, Guid session, CancellationToken cancellationToken)
    {
        if (await FindTitleAsync(session) is not { } title) return false;
        string? printed = null;
        var began = time.GetUtcNow();
        await foreach (var verdict in watches.WatchAsync(session, cancellationToken))
        {
            // The watch begins with its last verdict, which may be about the relay that this one has replaced.
            if (verdict.Fault is not null && verdict.TakenAt < began) continue;
            if (Describe(verdict, connection.Problems.GetValueOrDefault(session)) is { } line && line != printed)
                connection.Link.Print($"[{title}] {printed = line}");
            if (verdict.IsComplete) return true;
        }

        return false;
    }

    private async Task<string?> FindTitleAsync(Guid session)
    {
        try
        {
            var run = await sessions.RunAsync(async own => await own.OpenAsync(session, CancellationToken.None));
            return run?.Lab.Definition.Title.Shown();
        }
        catch (Exception exception) when (engine.FaultOf(exception) is not null)
        {
            return null;
        }
    }

    private static string? Describe(LabVerdict verdict, RelayProblem? problem)
    {
        if (verdict.Fault is { } fault) return fault.Cause == NotGradableCause.NoRelay ? null : (problem?.Message ?? fault.Message).Shown();
        if (verdict.Tasks.Count == 0) return null;
        if (verdict.IsComplete)
            return T("실습을 완료했습니다. 이대로 두면 다음 실습에도 쓸 수 있습니다.", "The lab is complete. Leave this running for the next lab.");

        int done = verdict.Tasks.Count(task => task.State == TaskState.Done);
        return TaskCount.Describe(done, verdict.Tasks.Count);
    }
}
