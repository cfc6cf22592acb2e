using KafkaQuiz.Authoring.Recording.Components;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Logins;
using KafkaQuiz.Console.Files;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>Keeps a recording and the workbench on which it is made in step.</summary>
internal sealed class Recorder(LabEnvironment bench)
{
    /// <summary>The console producer holds typed lines back for a second.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(1.3);

    /// <summary>Stands for the author's wait, which is not recorded. Retention is checked every five minutes.</summary>
    private const int CleanerSeconds = 360;

    private ActionLog Log => bench.Log ?? throw new InvalidOperationException("The workbench keeps no log.");

    /// <summary>Begins the open part on the cluster as it is now.</summary>
    public async Task<LabRecording> BeginAsync(LabRecording recording)
    {
        if (bench.Log is null) bench.StartLog([]);
        var part = recording.Parts[^1] with { Before = await CaptureAsync(recording), After = new(), Actions = [] };
        return recording.WithPart(recording.Open, part) with { LogPosition = Log.Actions.Count };
    }

    /// <summary>The recording with what has been done in its open part so far.</summary>
    public async Task<LabRecording> ObserveAsync(LabRecording recording)
    {
        var state = await CaptureAsync(recording);
        var part = recording.Parts[^1] with { Actions = [.. Log.Actions.Skip(recording.LogPosition)], After = state };
        var files = recording.Open == 0 ? ReadOwnFiles(recording.Brokers) : recording.Files;
        return recording.WithPart(recording.Open, part) with { Files = files };
    }

    /// <summary>Ends the open part and begins the next, unless there is a problem.</summary>
    public async Task<(LabRecording Recording, LocalizedText? Problem)> FinishAsync(LabRecording recording, CancellationToken cancel)
    {
        if (Log.Running.Count > 0)
            await Task.WhenAny(Task.WhenAll(bench.Terminals.Select(terminal => terminal.WhenIdle)), Task.Delay(Linger, cancel));
        if (FindObstacle(recording) is { } obstacle) return (recording, obstacle);

        // Before settling, because a consumer without a broker may never become idle.
        var current = recording.Parts[^1] with { After = await EvidenceCapture.RunAsync(bench) };
        var outage = recording.Open == 0 ? TotalOutage.FindProblem(current) : TotalOutage.FindProblemInTask(current);
        if (outage is not null) return (recording, outage);
        await SettleAsync(cancel);

        var observed = await ObserveAsync(recording);
        if (ComponentCapture.FindSetupProblem(observed) is { } unfit) return (recording, unfit);
        if (SecurityCapture.FindProblem(observed.Parts[^1]) is { } unknownPassword) return (recording, unknownPassword);

        var task = new RecordedLab(observed).Tasks.LastOrDefault();
        if (task?.DefaultQuestion is { } question)
        {
            observed = observed.WithPart(task.Number, task.Part with { Facts = new Dictionary<string, string> { [question.Id] = "" } });
            task = new RecordedLab(observed).Tasks[^1];
        }

        if (task?.FindProblem() is { } problem) return (recording, problem);

        return (observed.Advance(), null);
    }

    /// <summary>
    /// Repeats and finishes the pending parts, after an earlier one has changed. The first that has another outcome now stays open, so
    /// that no check is dropped unseen.
    /// </summary>
    /// <param name="recording">Its open part may be pending.</param>
    /// <param name="isEdited">Whether that part's own commands were changed, so that another outcome is expected.</param>
    /// <param name="cancel">Ends it with the open part unfinished.</param>
    public async Task<(LabRecording Recording, LocalizedText? Problem)> CatchUpAsync(
        LabRecording recording, bool isEdited, CancellationToken cancel)
    {
        var former = recording.Replaced is null ? [] : new RecordedLab(recording.Replaced).Tasks;
        for (; recording.Parts[^1] is { IsPending: true } part; isEdited = false)
        {
            List<UserAction> actions = [.. recording.Parts.Skip(1).SelectMany(task => task.Actions)];
            recording = recording.WithPart(recording.Open, part with { IsPending = false, Actions = [] });
            var expected = former.ElementAtOrDefault(recording.Open - 1)?.Ticked.ToList() ?? [];
            try
            {
                await RepeatAsync(actions, command => command.IsRepeated, withButtons: true, cancel, actions.Count - part.Actions.Count);
                var observed = await ObserveAsync(recording);
                if (FindLost(expected.Where(check => check.IsDelayed), observed) is not null)
                {
                    await PressAsync(new(UserActionKind.Advanced, Number: CleanerSeconds), cancel);
                    observed = await ObserveAsync(recording);
                }

                if ((FindNewFailure(part, observed.Parts[^1]) ?? FindLost(isEdited ? [] : expected, observed)) is { } difference)
                    return (recording, difference);
                (recording, var problem) = await FinishAsync(recording, cancel);
                if (problem is not null) return (recording, problem);
            }
            catch (OperationCanceledException)
            {
                return (recording, new("명령이 제때 끝나지 않았습니다. 터미널에서 이어서 진행하세요.", "A command did not end in time. Go on in the terminal."));
            }
        }

        return (recording, null);
    }

    /// <summary>
    /// Types the finished tasks into a workbench that has had the setup. Unlike a replay of the solution, this leaves the author's
    /// producers and consumers running in their terminals.
    /// </summary>
    public async Task RepeatTasksAsync(LabRecording recording, CancellationToken cancel)
    {
        bench.StartLog([]);
        if (recording.Open == 0) return;
        await RepeatAsync(recording.Parts[0].Actions, command => command.SetsUpShell, withButtons: false, cancel);

        List<UserAction> actions = [.. recording.Parts.Take(1..^1).SelectMany(part => part.Actions)];
        await RepeatAsync(actions, command => command.IsRepeated, withButtons: true, cancel);
    }

    private static LocalizedText? FindNewFailure(RecordedPart intended, RecordedPart done)
    {
        var working = RecordedCommand.Parse(intended.Actions).Where(command => !command.HasFailed).Select(command => command.Text);
        if (RecordedCommand.Parse(done.Actions).Find(command => command.HasFailed && working.Contains(command.Text)) is not { } failed)
            return null;
        string name = LabSyntax.Code(failed.Text);
        return new($"{name} 명령이 실패했습니다. 터미널에서 이어서 진행하세요.", $"{name} failed. Go on in the terminal.");
    }

    /// <summary>Names and numbers follow from the changed task, so only the kinds of check are compared.</summary>
    private static LocalizedText? FindLost(IEnumerable<ProposedCheck> expected, LabRecording observed)
    {
        var kinds = new RecordedLab(observed).Tasks[^1].Ticked.Select(check => check.Check.GetType()).ToList();
        if (expected.FirstOrDefault(check => !kinds.Contains(check.Check.GetType())) is not { Sentence: var lost }) return null;
        return new(
            $"명령을 다시 실행했더니 이 결과가 나오지 않았습니다: {lost.Ko}. 확인한 뒤 단계를 마치세요.",
            $"Repeating its commands did not lead to this: {lost.En}. Review the task, then finish it.");
    }

    private async Task<RecordedEvidence> CaptureAsync(LabRecording recording) =>
        await SecurityCapture.AddToAsync(await ComponentCapture.RunAsync(bench, recording), bench, recording);

    private LocalizedText? FindObstacle(LabRecording recording)
    {
        if (Log.IsFull)
            return new("입력이 너무 많아 모두 녹화하지 못했습니다. 이 부분을 다시 녹화하세요.", "There was too much input to record. Record this part again.");
        if (recording.Open > LabRecording.MaxTasks)
            return new($"단계는 {LabRecording.MaxTasks}개까지 녹화할 수 있습니다.", $"A lab can have at most {LabRecording.MaxTasks} tasks.");

        // Producers and consumers may run on into the next task, but nothing runs when a learner starts.
        var unfinished = RecordedCommand.Parse(Log.Actions).Find(command => command is { End: null, ControlsProcess: false }
            && (recording.Open == 0 || !(command.IsConsumer || command.IsTypedInto || command.IsJob)));
        if (unfinished is null) return null;
        string name = LabSyntax.Code(unfinished.Text);
        string key = unfinished.IsJob ? $"`kill %{Log.Actions[unfinished.Start].Job}`" : "Ctrl+C";
        return new($"{name} 명령이 아직 실행 중입니다. 끝나기를 기다리거나 {key}로 멈추세요.", $"{name} is still running. Wait for it, or stop it with {key}.");
    }

    private Dictionary<string, string> ReadOwnFiles(int brokers)
    {
        var files = bench.Terminal.Session.Files;
        var ofServers = Enumerable.Range(1, brokers).Select(NodeProperties.PathOf).Append("logs/kafkaServer.out");
        return files.Paths.Except(ofServers.Select(path => $"{VirtualFiles.Home}/{path}"))
            .ToDictionary(path => path, path => files.Read(path) ?? "");
    }

    private async Task SettleAsync(CancellationToken cancel)
    {
        foreach (var terminal in bench.Terminals) await IdleConsumers.WaitAsync(bench, terminal.Session, 0, null, cancel);
    }

    private async Task RepeatAsync(
        IReadOnlyList<UserAction> actions, Predicate<RecordedCommand> isRepeated, bool withButtons, CancellationToken cancel, int from = 0)
    {
        var commands = RecordedCommand.Parse(actions).FindAll(isRepeated);
        foreach (var (position, action) in actions.Index().Skip(from))
        {
            var terminal = bench.Terminals[action.Terminal];
            var command = commands.Find(found => found.Start == position || found.End == position || found.Inputs.Contains(position));
            if (command is null)
            {
                if (withButtons) await PressAsync(action, cancel);
            }
            else if (action.Kind == UserActionKind.Started)
            {
                // A task that was recorded again may have left a producer or consumer running where this command is typed.
                if (terminal.IsBusy && commands.Exists(other => other is { End: null, IsJob: false } && other.Start < from
                    && actions[other.Start].Terminal == action.Terminal))
                    terminal.Interrupt();
                await StartAsync(terminal, command, cancel);
            }
            else if (action.Kind == UserActionKind.Input)
            {
                // At the prompt, the line would run as a command.
                if (terminal.IsBusy) terminal.Enter(action.Text);
                if (!command.Inputs.Contains(position + 1) && command.End != position + 1) await Task.Delay(Linger, cancel);
            }
            else
            {
                await EndAsync(terminal, command, action.Job, cancel);
            }
        }

        await SettleAsync(cancel);
    }

    private async Task StartAsync(ConsoleTerminal terminal, RecordedCommand command, CancellationToken cancel)
    {
        await terminal.WhenIdle.WaitAsync(cancel);
        int consumers = terminal.Session.Consumers.Started;
        terminal.Enter(command.IsJob ? command.Text + " &" : command.Text);
        if (command.IsConsumer)
            await IdleConsumers.WaitAsync(bench, terminal.Session, consumers + 1, command.IsJob ? null : terminal.WhenIdle, cancel);
    }

    private async Task EndAsync(ConsoleTerminal terminal, RecordedCommand command, int job, CancellationToken cancel)
    {
        if (command.IsConsumer) await SettleAsync(cancel);
        if (command.IsJob)
        {
            if (!terminal.TryRun(command.WasStopped ? $"kill %{job}; wait %{job}" : $"wait %{job}")) return;
        }
        else if (command is { WasStopped: true, Inputs.Count: 0 } or { IsConsumer: true, IsCompound: false })
        {
            // After an edit, a consumer may wait for more records than there are.
            if (terminal.IsBusy) terminal.Interrupt();
        }
        else
        {
            terminal.EndInput();
        }

        await terminal.WhenIdle.WaitAsync(cancel);
    }

    private async Task PressAsync(UserAction action, CancellationToken cancel)
    {
        switch (action.Kind)
        {
            case UserActionKind.Saved:
                bench.Terminal.Session.Files.Write(action.Path!, action.Text);
                Log.Add(action);
                break;
            case UserActionKind.Advanced:
                await bench.Machine.AdvanceAsync(TimeSpan.FromSeconds(action.Number)).WaitAsync(cancel);
                Log.Add(action);
                break;
            case UserActionKind.Broker:
                await bench.ActAsync(LabEnvironment.Actions[action.Text], action.Number).WaitAsync(cancel);

                // The author had waited for the other nodes to notice, which takes a broker's session timeout.
                await bench.Machine.AdvanceAsync(TimeSpan.FromSeconds(12)).WaitAsync(cancel);
                break;
        }
    }
}
