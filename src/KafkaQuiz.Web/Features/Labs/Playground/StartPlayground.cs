using KafkaQuiz.Content;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Playground;
using KafkaQuiz.Workbench.Saving;
using Language = KafkaQuiz.Web.Platform.Languages.Language;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>
/// Replaces the user's playground with a new one that has their files. The old one stays unless the new one is ready. Its cluster counts
/// towards the same limits as those of labs.
/// </summary>
internal sealed partial class StartPlayground(
    KafkaQuizDbContext database,
    PlaygroundSessions playgrounds,
    PracticeBenches benches,
    Preparations preparations,
    TimeProvider time,
    ILogger<StartPlayground> log)
{
    private static readonly TimeSpan SetupTimeout = TimeSpan.FromMinutes(3);

    public static LocalizedText NoRoom { get; } = new(
        "지금은 연습 클러스터가 모두 사용 중입니다. 잠시 후 다시 시도하세요.", "All practice clusters are in use. Try again later.");

    public static LocalizedText Damaged { get; } = new(
        "저장된 플레이그라운드가 손상되어 열 수 없습니다. 새로 열면 읽을 수 있는 파일은 그대로 옮겨집니다.",
        "Your saved playground is damaged and cannot be opened. A new one gets your files, if they can be read.");

    private static LocalizedText TooManyFiles { get; } = new(
        "파일이 너무 많아 새 플레이그라운드로 옮길 수 없습니다. 지금 플레이그라운드에서 필요 없는 파일을 rm으로 지운 뒤 다시 시도하세요.",
        "Your files do not fit into a new playground. Delete some with rm in the current one, and try again.");

    private static LocalizedText NotSaved { get; } = new(
        "새 플레이그라운드를 서버에 저장하지 못해 지금 것을 그대로 두었습니다. 잠시 후 다시 시도하세요.",
        "The server could not save a new playground, so you still have the current one. Try again in a moment.");

    /// <param name="user">Whose playground it is.</param>
    /// <param name="scene">Null for the playground without a scene.</param>
    /// <param name="id">The new session's id; sent twice, it starts one. Null if the client chose none.</param>
    /// <returns>Why it was not started; null once it is ready.</returns>
    public Task<LocalizedText?> HandleAsync(Guid user, PlaygroundScene? scene, Guid? id) =>
        HandleAsync(user, id, new Plan(scene?.Id ?? "", PlaygroundDriver.Options, (bench, cancel) => SetUpAsync(bench, scene, cancel)));

    /// <summary>The same with the cluster that a note prepares for its examples.</summary>
    public Task<LocalizedText?> HandleAsync(Guid user, SectionNote note, Guid? id)
    {
        var setup = note.Ko.Setup;
        var plan = new Plan(note.Section, NoteDriver.GetOptions(setup), (bench, cancel) => NoteDriver.PrepareAsync(bench, setup, cancel));
        return HandleAsync(user, id, plan);
    }

    private static async Task SetUpAsync(LabEnvironment bench, PlaygroundScene? scene, CancellationToken cancel)
    {
        await PlaygroundDriver.PrepareAsync(bench, scene?.Setup ?? SceneSetup.Default, cancel);
        if (scene?.Level is not null) await LevelDriver.SettleAsync(bench, cancel);
    }

    private Task<LocalizedText?> HandleAsync(Guid user, Guid? id, Plan plan) =>
        preparations.OnceAsync(user, () => StartAsync(user, plan, id ?? Guid.CreateVersion7(time.GetUtcNow())));

    private async Task<LocalizedText?> StartAsync(Guid user, Plan plan, Guid session)
    {
        var previous = await playgrounds.QueryReplaceable(user).AsNoTracking().OrderByDescending(row => row.StartedAt).ToListAsync();
        if (previous.Exists(row => row.Id == session)) return null;

        var stored = new LabSession
        {
            Id = session,
            LearnerId = user,
            LabId = LabSession.PlaygroundId,
            LabHash = plan.Id,
            Servers = LabSession.PracticeServers,
            StartedAt = time.GetUtcNow(),
        };
        if (!await database.InsertIfAbsentAsync(stored, CancellationToken.None)) return null;

        bool isReady = false;
        try
        {
            var record = new BenchRecord(user, [], Language.Current == Language.English);
            var files = await CollectFilesAsync(previous, record);
            if (await PrepareAsync(record, plan, session, files) is { } problem) return problem;

            isReady = true;
            foreach (var replaced in previous) await DeleteAsync(user, replaced.Id);
            return null;
        }
        finally
        {
            if (!isReady) await DeleteAsync(user, session);
        }
    }

    /// <summary>Suspends the earlier playgrounds, so that the new one has room, and reads the user's files.</summary>
    private async Task<List<KeyValuePair<string, string>>> CollectFilesAsync(List<LabSession> previous, BenchRecord record)
    {
        List<KeyValuePair<string, string>> files = [];
        foreach (var row in previous)
        {
            await benches.MakeWayAsync(row.Id);
            if (await benches.ReadTerminalAsync(row.Id, record) is not { } terminal) continue;
            var note = await playgrounds.FindNoteAsync(row.LearnerId, row.LabHash, CancellationToken.None);
            var options = note is null ? PlaygroundDriver.Options : NoteDriver.GetOptions(note.Ko.Setup);
            files.AddRange(OwnFiles.ListOwn(terminal, options));
        }

        return files;
    }

    private async Task<LocalizedText?> PrepareAsync(BenchRecord record, Plan plan, Guid session, List<KeyValuePair<string, string>> files)
    {
        if (await benches.StartAsync(session, record, plan.Options, CancellationToken.None) is not { } bench) return NoRoom;

        using var timeout = new CancellationTokenSource(SetupTimeout);
        try
        {
            await plan.PrepareAsync(bench.Bench, timeout.Token);
        }
        catch (InvalidOperationException error) when (OwnQuestion.IsOwn(plan.Id))
        {
            // An instructor's mistake, which neither waiting nor the administrator would correct.
            return new(
                $"노트의 준비 명령이 실패했습니다. 노트 작성자에게 알려 주세요. {error.Message}",
                $"A setup command of the note failed. Tell the note's author. {error.Message}");
        }
        catch (Exception error) when (error is InvalidOperationException or OperationCanceledException)
        {
            LogSetupFailed(log, error, plan.Id);
            return new(
                "플레이그라운드를 준비하지 못했습니다. 잠시 후 다시 시도하세요. 계속되면 관리자에게 알려 주세요.",
                "The playground could not be prepared. Try again later. If the problem persists, tell the administrator.");
        }

        if (!OwnFiles.TryAdd(bench.Bench, files)) return TooManyFiles;
        return await benches.SecureAsync(bench) || files.Count == 0 ? null : NotSaved;
    }

    private async Task DeleteAsync(Guid user, Guid session)
    {
        await benches.EndAsync(session);
        await playgrounds.Query(user).Where(row => row.Id == session).ExecuteDeleteAsync();
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The playground could not be prepared (scene or note: {Scene})")]
    private static partial void LogSetupFailed(ILogger log, Exception error, string? scene);

    /// <summary>How a playground is set up. Its id is that of its scene or note, or empty.</summary>
    private sealed record Plan(string Id, LabEnvironmentOptions Options, Func<LabEnvironment, CancellationToken, Task> PrepareAsync);
}
