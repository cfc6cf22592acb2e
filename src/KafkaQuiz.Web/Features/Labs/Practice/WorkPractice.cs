using KafkaQuiz.Bench;
using KafkaQuiz.Console;
using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>What a learner does at the practice cluster of a session of theirs: lines in the terminal, buttons for brokers and time, files.</summary>
internal sealed class WorkPractice(LabSessions sessions, PlaygroundSessions playgrounds, PracticeBenches benches)
{
    /// <summary>Longest text that is typed or pasted at once, characters.</summary>
    public const int LongestLine = 16 * 1024;

    /// <summary>Of a request that saves a file: nine bytes for each character, as Hangul takes in a form.</summary>
    public static readonly BodyLimit FileLimit = new((9 * VirtualFiles.MaxLength) + (64 * 1024));

    /// <summary>Spans that time may be moved on by, seconds.</summary>
    public static IReadOnlyList<int> Spans { get; } = [10, 60, 600, 3600, 86_400, 604_800];

    /// <summary>The session has no bench, or is none of the learner's.</summary>
    public static readonly LocalizedText Gone = new(
        "연습 클러스터가 실행 중이 아닙니다. 연습 클러스터를 다시 시작하세요.", "The practice cluster is not running. Start it again.");

    private static readonly LocalizedText NoSuchTerminal = new("터미널 번호는 1 또는 2입니다.", "The terminal must be 1 or 2.");

    /// <summary>A terminal by its number, from 1; the first if there is no number. Null if the bench has no such terminal.</summary>
    public static ConsoleTerminal? FindTerminal(Workbench bench, int? number) => bench.Terminals.ElementAtOrDefault((number ?? 1) - 1);

    /// <summary>Why a request cannot have this terminal number; null if it can.</summary>
    public static LocalizedText? CheckTerminal(int? number) => number is null or 1 or 2 ? null : NoSuchTerminal;

    /// <summary>The bench of a session of the learner; null where the session is not theirs or has no bench.</summary>
    public async Task<PracticeBench?> FindAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, session, cancellationToken) is not { Session.IsPractice: true } run)
        {
            bool isPlayground = await playgrounds.FindAsync(learner, session, cancellationToken) is not null;
            return isPlayground ? await benches.FindAsync(session, makesRoom: true, cancellationToken) : null;
        }

        var bench = await benches.FindAsync(session, makesRoom: true, cancellationToken);
        benches.Ask(session, OpenFacts.Of(run.Lab, run.Memory));
        return bench;
    }

    /// <summary>Whether the session is one of the learner's, in use.</summary>
    public async Task<bool> OwnsAsync(Guid learner, Guid session, CancellationToken cancellationToken) =>
        await sessions.FindAsync(learner, session, cancellationToken) is not null
        || await playgrounds.FindAsync(learner, session, cancellationToken) is not null;

    /// <returns>Why it was not done; null where it was.</returns>
    public async Task<LocalizedText?> ActAsync(Guid learner, Guid session, string? action, int node, CancellationToken cancellationToken)
    {
        if (action is null || !Workbench.Actions.TryGetValue(action, out var what))
            return new($"지원하지 않는 동작입니다. 다음 중 하나를 쓰세요: {string.Join(", ", Workbench.Actions.Keys)}", $"There is no such action. Use one of: {string.Join(", ", Workbench.Actions.Keys)}");
        try
        {
            return await DoAsync(learner, session, ActAndRecordAsync, cancellationToken);
        }
        catch (ArgumentOutOfRangeException)
        {
            return new($"{node}번 노드가 없습니다.", $"There is no node {node}.");
        }

        async Task ActAndRecordAsync(Workbench bench)
        {
            await bench.ActAsync(what, node);
            await RecordStepAsync(bench, $"{action} {node}");
        }
    }

    /// <param name="learner">Whose session it is.</param>
    /// <param name="session">Of the bench.</param>
    /// <param name="seconds">By which time moves on.</param>
    /// <param name="sent">Id of the request: sent twice, it moves time once. Null for one without.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>Why it was not done; null where it was.</returns>
    public async Task<LocalizedText?> AdvanceAsync(Guid learner, Guid session, int seconds, Guid? sent, CancellationToken cancellationToken)
    {
        if (!Spans.Contains(seconds)) return new($"시간(초)은 다음 중 하나여야 합니다: {string.Join(", ", Spans)}", $"The number of seconds must be one of: {string.Join(", ", Spans)}");
        return await DoAsync(learner, session, bench => bench.Machine.AdvanceAsync(TimeSpan.FromSeconds(seconds)), cancellationToken, sent);
    }

    /// <param name="learner">Whose session it is.</param>
    /// <param name="session">Of the bench.</param>
    /// <param name="terminal">Its number; null for the first.</param>
    /// <param name="line">One, or several as pasted.</param>
    /// <param name="sent">Id of the request: sent twice, it is entered once. Null for one without.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>Why it was not entered; null where it was. It runs on; the transcript shows what it prints.</returns>
    public async Task<LocalizedText?> EnterAsync(
        Guid learner, Guid session, int? terminal, string? line, Guid? sent, CancellationToken cancellationToken)
    {
        if (CheckTerminal(terminal) is { } problem) return problem;
        if (line is null || line.Length > LongestLine) return new($"한 번에 {LongestLine}자까지 입력할 수 있습니다.", $"You can enter up to {LongestLine} characters at a time.");
        return await DoAsync(learner, session, EnterLineAsync, cancellationToken, sent);

        async Task EnterLineAsync(Workbench bench)
        {
            // The line comes before the change that it makes among the steps.
            await RecordStepAsync(bench, $"$ {line}");
            FindTerminal(bench, terminal)!.Enter(line);
        }
    }

    /// <summary>Ctrl+C.</summary>
    public async Task<LocalizedText?> InterruptAsync(Guid learner, Guid session, int? terminal, CancellationToken cancellationToken) =>
        CheckTerminal(terminal) ?? await DoAsync(learner, session, bench => FindTerminal(bench, terminal)!.Interrupt(), cancellationToken);

    /// <summary>Ctrl+D: the running command's input ends.</summary>
    public async Task<LocalizedText?> EndInputAsync(Guid learner, Guid session, int? terminal, CancellationToken cancellationToken) =>
        CheckTerminal(terminal) ?? await DoAsync(learner, session, bench => FindTerminal(bench, terminal)!.EndInput(), cancellationToken);

    /// <returns>Why it was not saved; null where it was.</returns>
    public async Task<LocalizedText?> SaveFileAsync(Guid learner, Guid session, string? path, string? text, CancellationToken cancellationToken)
    {
        if (await FindAsync(learner, session, cancellationToken) is not { } bench) return Gone;
        if (string.IsNullOrWhiteSpace(path) || path.Length > 200) return new("파일 경로를 입력하세요. 예: config/server.properties", "Enter a path, such as config/server.properties");
        // An empty file has an empty text; without one, whatever stood there would be lost.
        if (text is null) return new("파일 내용(text)이 없어 저장하지 않았습니다.", "Nothing was saved: the file contents (text) are missing.");
        try
        {
            return await DoAsync(learner, session, bench, SaveAndRecordAsync, cancellationToken);
        }
        catch (InvalidOperationException fault) when (fault is not ObjectDisposedException)
        {
            return new(
                $"저장할 수 없습니다. 파일은 {VirtualFiles.MaxFiles}개, 파일마다 {VirtualFiles.MaxLength / 1024}Ki자까지이고, 폴더 이름으로는 저장할 수 없습니다.",
                $"The file cannot be saved. You can have up to {VirtualFiles.MaxFiles} files of {VirtualFiles.MaxLength / 1024} Ki characters each, and the path must not be a folder.");
        }

        Task SaveAndRecordAsync(Workbench running)
        {
            running.Terminal.Session.Files.Write(path, text.ReplaceLineEndings("\n"));
            return RecordStepAsync(running, $"save {path}");
        }
    }

    /// <summary>The review of an incident lists what the learner did.</summary>
    private static async Task RecordStepAsync(Workbench bench, string step)
    {
        if (bench.Incident is { } incident) await incident.Simulation.RecordStepAsync(step);
    }

    private Task<LocalizedText?> DoAsync(Guid learner, Guid session, Action<Workbench> work, CancellationToken cancellationToken, Guid? sent = null) => DoAsync(
        learner,
        session,
        bench =>
        {
            work(bench);
            return Task.CompletedTask;
        },
        cancellationToken,
        sent);

    private async Task<LocalizedText?> DoAsync(Guid learner, Guid session, Func<Workbench, Task> work, CancellationToken cancellationToken, Guid? sent = null)
    {
        if (await FindAsync(learner, session, cancellationToken) is not { } bench) return Gone;
        return bench.Take(sent) ? await DoAsync(learner, session, bench, work, cancellationToken) : null;
    }

    private async Task<LocalizedText?> DoAsync(
        Guid learner, Guid session, PracticeBench bench, Func<Workbench, Task> work, CancellationToken cancellationToken)
    {
        try
        {
            await work(bench.Bench);
        }
        catch (ObjectDisposedException) when (!cancellationToken.IsCancellationRequested)
        {
            // It went to sleep in this moment: once more, on the one that wakes.
            if (await FindAsync(learner, session, cancellationToken) is not { } woken) return Gone;
            await work(woken.Bench);
        }
        return null;
    }
}
