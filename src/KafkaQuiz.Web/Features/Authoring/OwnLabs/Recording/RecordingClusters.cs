using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;

/// <summary>The practice clusters of recordings. They sleep, move between nodes and expire like any playground.</summary>
internal sealed class RecordingClusters(
    KafkaQuizDbContext database, PlaygroundSessions playgrounds, PracticeBenches benches, TimeProvider time)
{
    private static readonly TimeSpan RebuildTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Whether the recording's cluster is this user's and still exists, awake or asleep. A damaged one is rebuilt.</summary>
    public async Task<bool> IsKeptAsync(Guid user, LabRecording recording, CancellationToken cancellationToken) =>
        recording.Session is { } session
        && await playgrounds.FindAsync(user, session, cancellationToken) is not null
        && !benches.IsDamaged(session)
        && await benches.HasAsync(session, cancellationToken);

    public async Task<PracticeBench?> FindAsync(Guid user, LabRecording recording, CancellationToken cancellationToken) =>
        await IsKeptAsync(user, recording, cancellationToken)
            ? await benches.FindAsync(recording.Session!.Value, makesRoom: true, cancellationToken)
            : null;

    /// <summary>Whether the recording's cluster is asleep, and could wake only in the place of another.</summary>
    public async Task<bool> IsCrowdedOutAsync(Guid user, LabRecording recording, CancellationToken cancellationToken) =>
        await IsKeptAsync(user, recording, cancellationToken)
        && await benches.FindAsync(recording.Session!.Value, makesRoom: false, cancellationToken) is null
        && !benches.IsDamaged(recording.Session.Value);

    /// <summary>Starts a cluster and brings it to where the open part begins. The earlier one stays until the recording is saved.</summary>
    public async Task<(LabRecording Recording, string? Problem)> StartAsync(Guid user, Lab setup, LabRecording recording)
    {
        var session = new LabSession
        {
            Id = Guid.CreateVersion7(time.GetUtcNow()),
            LearnerId = user,
            LabId = LabSession.PlaygroundId,
            LabHash = setup.Definition.Id,
            Servers = LabSession.PracticeServers,
            StartedAt = time.GetUtcNow(),
        };
        await database.InsertIfAbsentAsync(session, CancellationToken.None);
        var record = new BenchRecord(user, [], Current == English);
        if (await benches.StartAsync(session.Id, record, LabEnvironmentOptions.For(setup), CancellationToken.None) is not { } bench)
            return (recording, StartPlayground.NoRoom.Shown());

        using var timeout = new CancellationTokenSource(RebuildTimeout);
        var recorder = new Recorder(bench.Bench);
        try
        {
            var target = ClusterTarget.Of((await bench.ServersAsync())!);
            var result = await PracticeSetup.RunAsync(setup, bench.Bench, target, bench.Policy, timeout.Token);
            if (!result.Done) return (recording, result.Problem!.Shown());
            await recorder.RepeatTasksAsync(recording, timeout.Token);
        }
        catch (Exception error) when (error is InvalidOperationException or OperationCanceledException or NotGradableException)
        {
            return (recording, T("앞부분을 다시 실행하지 못했습니다: ", "The earlier parts could not be repeated: ") + error.Message);
        }

        var begun = await recorder.BeginAsync(recording with { Session = session.Id });
        return (begun, await MarkPartAsync(bench, begun));
    }

    /// <summary>Repeats the pending parts of a recording. The result is to be saved even if there is a problem.</summary>
    public async Task<(LabRecording Recording, string? Problem)> CatchUpAsync(Guid user, LabRecording recording, bool isEdited)
    {
        if (!recording.Parts[^1].IsPending) return (recording, null);
        if (await FindAsync(user, recording, CancellationToken.None) is not { } bench) return (recording, WorkPractice.Gone.Shown());

        using var timeout = new CancellationTokenSource(RebuildTimeout);
        var (next, problem) = await new Recorder(bench.Bench).CatchUpAsync(recording, isEdited, timeout.Token);
        if (await MarkPartAsync(bench, next) is { } notSaved) return (recording, notSaved);
        return (next, problem is null ? null : $"{RecorderView.NameOf(next.Open)}: {problem.Shown()}");
    }

    /// <summary>
    /// Shows in the terminal where the open part begins, and saves the cluster so that it never lags behind the recording.
    /// </summary>
    /// <returns>Null if it was saved.</returns>
    public async Task<string?> MarkPartAsync(PracticeBench bench, LabRecording recording)
    {
        bench.Bench.Terminal.Announce($"── {RecorderView.NameOf(recording.Open)} ──");
        return await benches.SecureAsync(bench)
            ? null
            : T("클러스터를 저장하지 못했습니다. 잠시 후 다시 시도하세요.", "The cluster could not be saved. Try again in a moment.");
    }

    /// <summary>Ends the user's clusters of a recording, except the one that it uses.</summary>
    public async Task EndOthersAsync(Guid user, string lab, Guid? kept)
    {
        var others = playgrounds.Query(user).Where(row => row.LabHash == lab && row.Id != kept);
        foreach (var session in await others.Select(row => row.Id).ToListAsync()) await benches.EndAsync(session);
        await others.ExecuteDeleteAsync();
    }
}
