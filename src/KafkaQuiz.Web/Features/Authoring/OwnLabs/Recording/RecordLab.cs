using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;

/// <summary>Starts, shows and changes the recording of a lab. What is finished is read from the lab's YAML, and changed there.</summary>
internal sealed class RecordLab(
    KafkaQuizDbContext database, ManageLabs labs, SaveLab save, RecordingClusters clusters, SessionLocks locks, CurrentCourse course,
    UserAllowances allowances)
{
    private static string Outdated =>
        T("다른 창에서 녹화가 바뀌었습니다. 지금 상태를 확인한 뒤 다시 시도하세요.", "The recording changed in another window. Review it and try again.");

    private static string Unreadable =>
        T("YAML에 문법 오류가 있어 저장하지 못했습니다. YAML을 먼저 고치세요.", "Nothing was saved, because the YAML has a syntax error. Fix it first.");

    /// <returns>The new lab's id, or why there is none.</returns>
    public async Task<(string? Id, string? Problem)> CreateAsync(
        Guid user, string? title, string? section, int? brokers, bool hasLogins, CancellationToken cancellationToken)
    {
        var details = new RecordingChange { Title = title ?? "", Section = section ?? "", Brokers = brokers };
        if (details.Validate(course.Content) is { } invalid) return (null, invalid);
        var (lab, errors) = await labs.CreateAsync(user, null, cancellationToken);
        if (lab is null) return (null, errors.Values.First());

        var recording = details.ApplyTo(new LabRecording("", "", brokers ?? 1) { EarnsForOwnWork = true, HasLogins = hasLogins });
        string yaml = LabWriter.Write(new RecordedLab(recording).ToDraft());
        string json = StoredRecording.ToJson(recording, yaml);
        await Row(lab.Id).ExecuteUpdateAsync(
            set => set.SetProperty(row => row.Recording, json).SetProperty(row => row.Yaml, yaml)
                .SetProperty(row => row.Title, recording.Title),
            CancellationToken.None);

        // Other writers must not wait while a cluster starts. If there is no room for one now, the recorder offers to start it.
        await database.AfterCommitAsync(() => ChangeAsync(user, lab.Id, new RecordingChange { Action = "redo" }, CancellationToken.None));
        return (lab.Id, null);
    }

    /// <returns>Null unless the user may edit the lab, and it was recorded.</returns>
    public async Task<RecorderView?> ReadAsync(Guid user, string id, CancellationToken cancellationToken)
    {
        if (await labs.FindAsync(user, id, cancellationToken) is not { Recording: { } json } stored) return null;
        var recording = StoredRecording.Read(json, stored.Yaml);
        var bench = await clusters.FindAsync(user, recording, cancellationToken);
        var observed = bench is null
            ? recording.WithPart(recording.Open, recording.Parts[^1] with { After = recording.Parts[^1].Before })
            : await new Recorder(bench.Bench).ObserveAsync(recording);
        return new RecorderView(stored, observed, bench)
        {
            IsKept = bench is not null || await clusters.IsKeptAsync(user, recording, cancellationToken),
            HasYamlChanges = !LabWriter.Matches(stored.Yaml, new RecordedLab(recording.Settle()).ToDraft()),
            Errors = recording.Open > 1 ? save.Validate(id, stored.Yaml).FindAll(problem => problem.IsError) : [],
        };
    }

    /// <inheritdoc cref="RecordingClusters.IsCrowdedOutAsync"/>
    public async Task<bool> IsCrowdedOutAsync(Guid user, string id, CancellationToken cancellationToken) =>
        await labs.FindAsync(user, id, cancellationToken) is { Recording: { } json }
        && await clusters.IsCrowdedOutAsync(user, LabRecording.Parse(json), cancellationToken);

    /// <summary>Saves the author's entries, also if the action is then refused.</summary>
    /// <returns>Why something was not done; null if all was.</returns>
    public async Task<string?> ChangeAsync(Guid user, string id, RecordingChange change, CancellationToken cancellationToken)
    {
        using var held = await locks.AcquireAsync(user, cancellationToken);
        if (await labs.FindAsync(user, id, cancellationToken) is not { Recording: { } json } stored) return Outdated;
        var saved = LabDraft.Read(stored.Yaml);
        if (saved is null && change.Action is not (null or "save")) return Unreadable;

        var before = StoredRecording.Read(json, stored.Yaml);
        int part = change.Part ?? before.Open;
        if (part < 0 || part > before.Open) return change.Validate(course.Content) ?? Outdated;
        change = change.WithoutUnchangedTexts(before);
        if (change.Validate(course.Content) is { } invalid) return invalid;

        bool isFinished = part > 0 && part < before.Open && before.Replaced is null;
        if (isFinished && change.Ask is not null && saved is not null && saved.FindTask(RecordedTask.IdOf(part)) is null)
            return T("YAML에서 이 단계의 id가 바뀌었습니다. 이 단계는 YAML에서 고치세요.", "This task's id was changed in the YAML. Edit the task there.");
        if (change.Answers is { } answers && FindProblem(before, answers) is { } refused) return refused;

        var (edited, notSaid) = await SayAsync(user, change.ApplyTo(before), part, change.Say);
        var (next, problem) = change.Action switch
        {
            _ when notSaid is not null => (edited, notSaid),
            "finish" when part == before.Open => await FinishAsync(user, id, edited),
            "complete" => await CompleteAsync(user, id, edited, saved!),
            "redo" => await RedoAsync(user, id, edited, part, change),
            "restore" when edited.Replaced is not null =>
                await RedoAsync(user, id, edited.Restore(), edited.Replaced.Open, new RecordingChange()),
            _ => (edited, null),
        };
        var kept = problem is null ? next : edited;
        if (problem is null && change.Action is not (null or "save"))
            (kept, problem) = await clusters.CatchUpAsync(user, kept, isEdited: change.Commands is not null);
        string? notSaved = await StoreAsync(id, json, before, kept);
        if (change.Action is "redo" or "restore") await clusters.EndOthersAsync(user, id, notSaved is null ? kept.Session : before.Session);
        return notSaved ?? problem;
    }

    /// <summary>Answers are saved only if the author's own work still passes, and doing nothing still fails.</summary>
    private static string? FindProblem(LabRecording recording, List<RowAnswer> answers)
    {
        var finished = new RecordedLab(recording).Tasks.SkipLast(1).ToList();
        bool Exists(RowAnswer answer) =>
            finished.ElementAtOrDefault(answer.Part - 1)?.Checks.Exists(row => row.Proposed.Id == answer.Check) == true;
        if (!answers.TrueForAll(Exists)) return Outdated;

        var answered = new RecordedLab(answers.Aggregate(recording, (changed, answer) => answer.ApplyTo(changed)));
        return answered.Tasks.SkipLast(1)
            .Select(task => task.FindProblemInRows() is { } problem ? $"{RecorderView.NameOf(task.Number)}: {problem.Shown()}" : null)
            .FirstOrDefault(problem => problem is not null);
    }

    /// <summary>Adds a check's values to its task's text, and requires the check.</summary>
    private async Task<(LabRecording, string?)> SayAsync(Guid user, LabRecording recording, int number, string? checkId)
    {
        if (checkId is null) return (recording, null);
        var bench = number == recording.Open ? await clusters.FindAsync(user, recording, CancellationToken.None) : null;
        var observed = bench is null ? recording : await new Recorder(bench.Bench).ObserveAsync(recording);
        var check = new RecordedLab(observed).Tasks.ElementAtOrDefault(number - 1)?.Checks.Find(check => check.Proposed.Id == checkId);
        if (check is null) return (recording, Outdated);

        var part = recording.Parts[number];
        var said = new RecordingChange
        {
            Part = number,
            Ask = check.Say(LabSyntax.IsKorean(part.Ask)),
            Checks = new(part.Choices) { [checkId] = check.Pin() },
        };
        return said.Validate(course.Content) is { } invalid ? (recording, invalid) : (said.ApplyTo(recording), null);
    }

    private async Task<(LabRecording, string?)> FinishAsync(Guid user, string id, LabRecording recording)
    {
        if (await clusters.FindAsync(user, recording, CancellationToken.None) is not { } bench)
            return (recording, WorkPractice.Gone.Shown());
        var (next, problem) = await new Recorder(bench.Bench).FinishAsync(recording, CancellationToken.None);
        if (problem is not null) return (recording, problem.Shown());
        if (recording.Open == 0 && ReadSetup(id, next).Problem is { } invalid) return (recording, invalid);
        return (next, await clusters.MarkPartAsync(bench, next));
    }

    private async Task<(LabRecording, string?)> CompleteAsync(Guid user, string id, LabRecording recording, LabDraft saved)
    {
        if (recording.Open == 0) return (recording, T("먼저 단계를 하나 이상 녹화하세요.", "Record at least one task first."));
        if (TotalOutage.FindProblem(recording.Parts[0]) is { } outage) return (recording, $"{RecorderView.NameOf(0)}: {outage.Shown()}");
        var bench = await clusters.FindAsync(user, recording, CancellationToken.None);
        var tasks = new RecordedLab(bench is null ? recording : await new Recorder(bench.Bench).ObserveAsync(recording)).Tasks;
        foreach (var task in tasks.SkipLast(1).Where(task => saved.FindTask(task.Id) is not null))
        {
            if (task.FindProblem() is { } unfit) return (recording, $"{RecorderView.NameOf(task.Number)}: {unfit.Shown()}");
        }

        if (recording.Open == 1) return await FinishAsync(user, id, recording);

        // Consumers that have ended since the last task, by Ctrl+C or because the cluster was paused, are no new task.
        bool hasWork = bench is not null && tasks[^1].NeedsWork && !tasks[^1].OnlyEndsCommands;
        if (tasks[^1].Part.Ask.Length == 0 && !hasWork && recording.Later.All(part => part.Ask.Length == 0))
            return (recording with { Later = [], Replaced = null }, null);
        var (next, problem) = await FinishAsync(user, id, recording);
        string wayOut = T("이 단계를 빼려면 글을 지우고 선택을 모두 해제하세요.", "To leave this task out, clear its text and untick everything.");
        return (next, problem is null ? null : $"{RecorderView.NameOf(recording.Open)}: {problem} {wayOut}");
    }

    private async Task<(LabRecording, string?)> RedoAsync(Guid user, string id, LabRecording recording, int part, RecordingChange change)
    {
        if (change.Commands is not null && part == recording.Open)
            return (recording, T("마친 단계의 명령만 고칠 수 있습니다.", "Only the commands of a finished task can be edited."));
        if (!allowances.TrySpendCostly(user))
            return (recording, T("너무 자주 다시 시작했습니다. 1분 뒤에 다시 시도하세요.", "Too many restarts. Try again in a minute."));

        var rewound = recording.Reopen(part);
        if (part == 0) rewound = rewound with { Brokers = change.Brokers ?? recording.Brokers, Files = new Dictionary<string, string>() };

        var (setup, problem) = ReadSetup(id, rewound);
        if (setup is null) return (recording, problem);
        var (begun, notStarted) = await clusters.StartAsync(user, setup, rewound);
        if (change.EditActions(recording.Parts[part]) is not { } actions) return (begun, notStarted);

        var edited = recording.Parts[part] with { Before = begun.Parts[part].Before, Actions = actions, IsPending = true };
        return (begun.WithPart(part, edited), notStarted);
    }

    private (Lab? Setup, string? Problem) ReadSetup(string id, LabRecording recording)
    {
        var reading = OwnLab.Read(LabWriter.Write(RecordedSetup.ToLab(recording)), id, course.Content);
        if (reading.Lab is { } lab) return (lab.For(0), null);
        var error = reading.Problems.First(fault => fault.Severity == Content.Faults.FaultSeverity.Error);
        return (null, T("이 준비 과정은 실습에 넣을 수 없습니다. ", "A lab cannot have this preparation. ") + error.Message.Shown());
    }

    /// <summary>The YAML comes first: if the server stops in between, repeating the change merges to the same text.</summary>
    private async Task<string?> StoreAsync(string id, string storedJson, LabRecording before, LabRecording after)
    {
        var unchanged = Row(id).Where(row => row.Recording == storedJson);
        if (await unchanged.Select(row => new { row.Yaml, row.Revision }).SingleOrDefaultAsync() is not { } draft) return Outdated;
        if (StoredRecording.WriteYaml(draft.Yaml, before, after) is not { } yaml) return Unreadable;
        if (yaml != draft.Yaml)
        {
            if (LabDraft.Read(yaml) is null)
                return T("녹화한 내용이 너무 깁니다. 이 부분을 더 짧게 다시 녹화하세요.", "The recording is too long. Record this part again with less input.");
            if (await save.SaveAsync(id, yaml, draft.Revision, CancellationToken.None) is { } refusal)
                return string.Join(' ', refusal.Reasons);
        }

        string json = StoredRecording.ToJson(after, yaml);
        string? title = after.Title == before.Title ? null : after.Title;
        int rows = await unchanged.ExecuteUpdateAsync(
            set => set.SetProperty(row => row.Recording, json).SetProperty(row => row.Title, row => title ?? row.Title));
        return rows == 1 ? null : Outdated;
    }

    private IQueryable<InstructorLab> Row(string id) => database.Set<InstructorLab>().Where(row => row.Id == id);
}
