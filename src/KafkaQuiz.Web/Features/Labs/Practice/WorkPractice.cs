using System.Globalization;
using KafkaQuiz.Console.Files;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Practice.Logs;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.WorkLogs;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>What a learner does at the practice cluster of a session of theirs: lines in the terminal, buttons for brokers and time, files.</summary>
internal sealed class WorkPractice(
    LabSessions sessions, PlaygroundSessions playgrounds, PracticeBenches benches, ClusterHosts hosts, RecordWork record)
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

    private static readonly LocalizedText FileNotStored = new(
        "파일을 터미널에는 반영했지만 서버 디스크에 저장하지 못했습니다. 잠시 후 다시 저장하세요.",
        "The terminal has the file, but the server could not store it on disk. Save it again in a moment.");

    private static readonly LocalizedText NoSuchTerminal = new("터미널 번호는 1 또는 2입니다.", "The terminal must be 1 or 2.");

    /// <param name="Problem">Why time was not advanced; null if it was.</param>
    /// <param name="NeedsConfirmation">Records would expire, and the learner has not agreed to that.</param>
    internal sealed record AdvanceResult(LocalizedText? Problem, bool NeedsConfirmation = false);

    /// <summary>A terminal by its number, from 1; the first if there is no number. Null if the bench has no such terminal.</summary>
    public static ConsoleTerminal? FindTerminal(LabBench bench, int? number) => bench.Terminals.ElementAtOrDefault((number ?? 1) - 1);

    /// <summary>Why a request cannot have this terminal number; null if it can.</summary>
    public static LocalizedText? CheckTerminal(int? number) => number is null or 1 or 2 ? null : NoSuchTerminal;

    /// <summary>The bench of a session of the learner; null where the session is not theirs or has no bench.</summary>
    public async Task<PracticeBench?> FindAsync(Guid learner, Guid session, CancellationToken cancellationToken) =>
        await FindTerminalsAsync(learner, session, cancellationToken) as PracticeBench;

    /// <summary>The same for what needs only terminals, which a relayed cluster has too.</summary>
    public async Task<LabBench?> FindTerminalsAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        var run = await sessions.FindAsync(learner, session, cancellationToken);
        if (run is not null)
        {
            var bench = await run.Cluster.OpenBenchAsync(hosts, run, cancellationToken);
            if (bench is not null) record.Attach(run, bench);
            return bench;
        }

        bool isPlayground = await playgrounds.FindAsync(learner, session, cancellationToken) is not null;
        return isPlayground ? await benches.FindAsync(session, makesRoom: true, cancellationToken) : null;
    }

    /// <summary>Whether the session is one of the learner's, in use.</summary>
    public async Task<bool> OwnsAsync(Guid learner, Guid session, CancellationToken cancellationToken) =>
        await sessions.FindAsync(learner, session, cancellationToken) is not null
        || await playgrounds.FindAsync(learner, session, cancellationToken) is not null;

    /// <returns>Why it was not done; null where it was.</returns>
    public async Task<LocalizedText?> ActAsync(Guid learner, Guid session, string? action, int node, CancellationToken cancellationToken)
    {
        if (action is null || !LabEnvironment.Actions.TryGetValue(action, out var what))
            return new($"지원하지 않는 동작입니다. 다음 중 하나를 쓰세요: {string.Join(", ", LabEnvironment.Actions.Keys)}", $"There is no such action. Use one of: {string.Join(", ", LabEnvironment.Actions.Keys)}");
        try
        {
            return await DoAsync(() => FindAsync(learner, session, cancellationToken), ActAndRecordAsync, cancellationToken);
        }
        catch (ArgumentOutOfRangeException)
        {
            return new($"{node}번 노드가 없습니다.", $"There is no node {node}.");
        }

        async Task ActAndRecordAsync(PracticeBench bench)
        {
            await bench.WaitForGradingAsync(cancellationToken);
            await bench.RecordAsync(StepKind.Broker, $"{action} {node}", content: null, async () =>
            {
                await bench.Bench.ActAsync(what, node);
                return true;
            });
            await RecordStepAsync(bench, $"{action} {node}");

            // A learner's own client does not wait for the grader, and may write as soon as this request returns.
            await bench.WaitForGradingAsync(cancellationToken);
        }
    }

    /// <param name="learner">Whose session it is.</param>
    /// <param name="session">Of the bench.</param>
    /// <param name="seconds">By which time moves on.</param>
    /// <param name="expiresRecords">The learner has agreed that retention may delete the lab's records.</param>
    /// <param name="sent">Id of the request: sent twice, it moves time once. Null for one without.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<AdvanceResult> AdvanceAsync(
        Guid learner, Guid session, int seconds, bool expiresRecords, Guid? sent, CancellationToken cancellationToken)
    {
        if (!Spans.Contains(seconds))
        {
            string spans = string.Join(", ", Spans);
            return new(new($"시간(초)은 다음 중 하나여야 합니다: {spans}", $"The number of seconds must be one of: {spans}"));
        }

        // Nothing is graded in a playground, and an incident's applications write and expire records all the time.
        bool asksFirst = !expiresRecords && await sessions.FindAsync(learner, session, cancellationToken) is { Lab.Incident: null };
        IReadOnlyList<string> expiring = [];
        var problem = await DoAsync(() => FindAsync(learner, session, cancellationToken), AdvanceClockAsync, cancellationToken, sent);
        return expiring.Count == 0 ? new(problem) : new(DescribeExpiry(expiring), NeedsConfirmation: true);

        async Task AdvanceClockAsync(PracticeBench bench)
        {
            if (asksFirst) expiring = await RetentionForecast.ListExpiringTopicsAsync(bench.Bench.Machine, TimeSpan.FromSeconds(seconds));
            if (expiring.Count > 0)
            {
                bench.Release(sent);
                return;
            }

            await bench.WaitForGradingAsync(CancellationToken.None);
            await bench.RecordAsync(StepKind.TimeSkip, seconds.ToString(CultureInfo.InvariantCulture), content: null, async () =>
            {
                await bench.Bench.Machine.AdvanceAsync(TimeSpan.FromSeconds(seconds));
                return true;
            });
            bench.Bench.Log?.Add(new(UserActionKind.Advanced, Number: seconds));
        }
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
        return await DoAsync(() => FindTerminalsAsync(learner, session, cancellationToken), EnterLineAsync, cancellationToken, sent);

        async Task EnterLineAsync(LabBench bench)
        {
            // The line comes before the change that it makes among the steps.
            await RecordStepAsync(bench, $"$ {line}");
            var chosen = FindTerminal(bench, terminal)!;
            bool isInput = chosen.IsBusy;
            chosen.Enter(line);
            if (isInput && bench.Log is { } log) await log.SaveInputAsync(chosen);
        }
    }

    /// <summary>Ctrl+C.</summary>
    public Task<LocalizedText?> InterruptAsync(Guid learner, Guid session, int? terminal, CancellationToken cancellationToken) =>
        PressAsync(learner, session, terminal, chosen => chosen.Interrupt(), cancellationToken);

    /// <summary>Ctrl+D: the running command's input ends.</summary>
    public Task<LocalizedText?> EndInputAsync(Guid learner, Guid session, int? terminal, CancellationToken cancellationToken) =>
        PressAsync(learner, session, terminal, chosen => chosen.EndInput(), cancellationToken);

    /// <summary>The terminal's files, or only the one at a path. As on the page, a file that answers an open task is left out.</summary>
    /// <returns>Null if the session has no terminal.</returns>
    public async Task<List<(string Path, string Text)>?> ListFilesAsync(
        Guid learner, Guid session, string? path, CancellationToken cancellationToken)
    {
        if (await FindTerminalsAsync(learner, session, cancellationToken) is not { } bench) return null;
        var files = bench.Terminals[0].Session.Files;
        var found = new List<(string Path, string Text)>();
        foreach (string fullPath in string.IsNullOrEmpty(path) ? files.Paths : [files.FullPath(path)])
        {
            if (files.Read(fullPath) is { } text && !PracticePicture.Tells(text, bench.Asked)) found.Add((fullPath, text));
        }

        return found;
    }

    /// <returns>Why it was not saved; null where it was.</returns>
    public async Task<LocalizedText?> SaveFileAsync(Guid learner, Guid session, string? path, string? text, CancellationToken cancellationToken)
    {
        if (await FindTerminalsAsync(learner, session, cancellationToken) is null) return Gone;
        if (string.IsNullOrWhiteSpace(path) || path.Length > 200) return new("파일 경로를 입력하세요. 예: config/server.properties", "Enter a path, such as config/server.properties");
        // An empty file has an empty text; without one, whatever stood there would be lost.
        if (text is null) return new("파일 내용(text)이 없어 저장하지 않았습니다.", "Nothing was saved: the file contents (text) are missing.");
        var isStored = true;
        try
        {
            var problem = await DoAsync(() => FindTerminalsAsync(learner, session, cancellationToken), SaveAndRecordAsync, cancellationToken);
            return problem ?? (isStored ? null : FileNotStored);
        }
        catch (InvalidOperationException fault) when (fault is not ObjectDisposedException)
        {
            return new(
                $"저장할 수 없습니다. 파일은 {VirtualFiles.MaxFiles}개, 파일마다 {VirtualFiles.MaxLength / 1024}Ki자까지이고, 폴더 이름으로는 저장할 수 없습니다.",
                $"The file cannot be saved. You can have up to {VirtualFiles.MaxFiles} files of {VirtualFiles.MaxLength / 1024} Ki characters each, and the path must not be a folder.");
        }

        async Task SaveAndRecordAsync(LabBench running)
        {
            await running.RecordAsync(StepKind.FileSave, path, text, () =>
            {
                running.Terminals[0].Session.Files.Write(path, text.ReplaceLineEndings("\n"));
                return Task.FromResult(true);
            });
            await RecordStepAsync(running, $"save {path}");
            if (running is not PracticeBench bench) return;
            string fullPath = bench.Bench.Terminal.Session.Files.FullPath(path);
            bench.Bench.Log?.Add(new(UserActionKind.Saved, text.ReplaceLineEndings("\n")) { Path = fullPath });
            isStored = await benches.SecureAsync(bench);
            ObjectDisposedException.ThrowIf(!isStored && benches.FindAwake(session) != bench, bench);
        }
    }

    private static LocalizedText DescribeExpiry(IReadOnlyList<string> topics)
    {
        const int MaxNamed = 10;
        string names = string.Join(", ", topics.Take(MaxNamed)) + (topics.Count > MaxNamed ? ", …" : "");
        return new(
            $"이만큼 앞당기면 보존 기간이 지나 다음 토픽의 레코드가 삭제됩니다: {names}. 실습에 필요한 레코드라면 점수를 잃을 수 있습니다.",
            $"Fast-forwarding this far lets retention delete records in: {names}. If the lab needs them, that can cost you points.");
    }

    /// <summary>An incident's API lists what the learner did, by the cluster's clock.</summary>
    private static async Task RecordStepAsync(LabBench bench, string step)
    {
        if (bench is PracticeBench { Bench.Incident: { } incident }) await incident.Simulation.RecordStepAsync(step);
    }

    private async Task<LocalizedText?> PressAsync(
        Guid learner, Guid session, int? terminal, Action<ConsoleTerminal> press, CancellationToken cancellationToken)
    {
        return CheckTerminal(terminal)
            ?? await DoAsync(() => FindTerminalsAsync(learner, session, cancellationToken), Press, cancellationToken);

        Task Press(LabBench bench)
        {
            press(FindTerminal(bench, terminal)!);
            return Task.CompletedTask;
        }
    }

    private static async Task<LocalizedText?> DoAsync<TBench>(
        Func<Task<TBench?>> find, Func<TBench, Task> work, CancellationToken cancellationToken, Guid? sent = null)
        where TBench : LabBench
    {
        if (await find() is not { } bench) return Gone;
        if (!bench.Take(sent)) return null;
        try
        {
            await work(bench);
        }
        catch (ObjectDisposedException) when (!cancellationToken.IsCancellationRequested)
        {
            // It went to sleep in this moment: once more, on the one that wakes.
            if (await find() is not { } woken) return Gone;
            await work(woken);
        }
        return null;
    }
}
