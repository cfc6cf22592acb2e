using System.Globalization;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Logins;
using KafkaQuiz.Authoring.Recording.Proposals;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Steps;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>Makes an instructor's lab of a recording's finished parts. It is a pure function of the recording.</summary>
internal sealed class RecordedLab
{
    private const int MaxDigits = 15;

    /// <summary>A lab may have 200 checks with those of its hints, and the author needs some for her own.</summary>
    private const int MaxChecksWithHints = 150;

    private readonly LabRecording _recording;
    private readonly List<RecordedTask> _finished;
    private readonly RecordedPasswords _passwords;
    private readonly LoginSetup? _logins;

    /// <param name="recording">Its last part is not finished.</param>
    /// <param name="keepsTypedPasswords">True only for the setup of the author's own cluster, which is never stored.</param>
    public RecordedLab(LabRecording recording, bool keepsTypedPasswords = false)
    {
        _recording = recording;
        _passwords = new RecordedPasswords(recording, keepsTypedPasswords);
        _logins = recording.HasLogins ? new LoginSetup(recording, keepsTypedPasswords) : null;
        var steps = new RecordedSteps([.. recording.Parts.Skip(1).Select(part => part.Actions)], recording.Brokers);
        var stepsByTask = Enumerable.Range(0, recording.Open).Select(steps.InPart).ToList();
        SegmentPauses.Insert(recording.Parts.Skip(1), stepsByTask);
        RetentionPauses.Insert(recording.Parts.Skip(1), stepsByTask);
        foreach (var ofTask in stepsByTask) Tasks.Add(new RecordedTask(recording, Tasks.Count + 1, ofTask, Tasks.LastOrDefault()));
        _finished = [.. Tasks.SkipLast(1)];
        Takeovers.PinStoppedConsumers(_finished);
        Names = FindNames(recording);
    }

    /// <summary>The finished tasks, then the open one.</summary>
    public List<RecordedTask> Tasks { get; } = [];

    public LabNames Names { get; }

    private Dictionary<RecordedTask, List<KnownMistake>> Hints => field ??= ChooseHints();

    public static LabNames FindNames(LabRecording recording)
    {
        // A real program has the names in its own code and settings, and a longer name could fall under another prefixed ACL.
        if (recording is not { HasOwnNames: true, RunsWith: null, HasLogins: false }) return LabNames.None;
        string scripts = string.Join('\n', recording.Parts.SelectMany(part => part.Actions).Select(action => action.Text));
        return LabNames.Find(recording.Parts.Select(part => part.After), scripts);
    }

    /// <summary>It is not a valid lab until a task is finished.</summary>
    public LabDraft ToDraft()
    {
        var lab = new LabDraft
        {
            Title = LocalizedText.Same(WithoutBraces(_recording.Title)),
            Section = _recording.Section,
            Minutes = _recording.Minutes,
            Brokers = _recording.Brokers,
            RunsWith = _recording.RunsWith is null ? null : WithoutBraces(_recording.RunsWith),
            Variables = [.. Names.Variables.Select(name => new DraftVariable(name.Value, Stem: name.Key))],
            Users = _logins?.ListUsers() ?? [],
            Page = LocalizedText.Same(WritePage()),
            Setup = [.. (_logins?.ListSteps() ?? []).Concat(RecordedSetup.From(_recording)).Select(WriteStep)],
            EarnsForOwnWork = _recording.EarnsForOwnWork,
            Answers = [.. _finished.SelectMany(ListQuestions).Select(question => question.Answer)],
            Tasks = [.. _finished.Select(WriteTask)],
            Solution = [.. WriteSolution()],
        };
        return _logins is null ? lab : _passwords.ApplyTo(lab);
    }

    /// <summary>A task's text as the lab has it: with the values of its rows, and with variables in place of names.</summary>
    public string WriteAsk(RecordedTask task)
    {
        string text = task.Values.Fill();
        string written = _passwords.InProse(Names.InProse(text));

        // "Send orders" may mean the topic or what is sent. Such a word stays, and the learner's own name for it follows the text.
        string required = string.Concat(task.Ticked.Select(check => check.Template.En));
        var unreplaced = Names.Variables.Where(name => required.Contains(Code(name.Key), StringComparison.Ordinal)
            && StateChange.CountWord(text, name.Key, StringComparison.OrdinalIgnoreCase) > 0
            && !written.Contains(Names.InName(name.Key), StringComparison.Ordinal));
        string names = ListNames(unreplaced, IsKorean(text));
        return names.Length == 0 ? written : $"{written}\n\n{(IsKorean(text) ? "사용할 이름" : "Your name for it")}: {names}";
    }

    /// <summary>A name may stand in a text where it was not recognised, so the page lists those that the tasks need.</summary>
    public string WritePage()
    {
        string page = _passwords.InProse(_recording.Page.Length > 0 ? Names.InProse(_recording.Page) : WithoutBraces(_recording.Title));
        string texts = string.Join('\n', _finished.Select(task => task.Part.Ask).Append(_recording.Page));
        string required = string.Concat(_finished.SelectMany(task => task.Ticked).Select(check => check.Template.En));
        var told = Names.Variables.Where(name => _finished.Exists(task => task.Change.Asks(name.Key)) || IsImplied(name.Key)
            || (!IsPrepared(name.Key) && required.Contains(Code(name.Key), StringComparison.Ordinal)));
        bool isKorean = IsKorean(texts);
        string names = ListNames(told, isKorean);
        return names.Length == 0 ? page : $"{page}\n\n{(isKorean ? "이 실습에서 사용할 이름" : "Your names in this lab")}: {names}\n";
    }

    private static string WithoutBraces(string text) => text.Replace('{', '(').Replace('}', ')');

    private string ListNames(IEnumerable<KeyValuePair<string, string>> variables, bool isKorean)
    {
        string Kind(string variable) => variable.StartsWith("group", StringComparison.Ordinal)
            ? (isKorean ? "그룹" : "group")
            : (isKorean ? "토픽" : "topic");
        return string.Join(", ", variables.Select(name => $"{Kind(name.Value)} `{Names.InName(name.Key)}`"));
    }

    /// <summary>Texts take the only prepared topic or group for granted. Finding one among several may be the task.</summary>
    private bool IsImplied(string name)
    {
        var start = _recording.Parts[0].After;
        bool isOnly = start.Topics.Select(topic => topic.Name).SequenceEqual([name])
            || start.Groups.Where(group => group.IsNamed).Select(group => group.Name).SequenceEqual([name]);
        return isOnly
            && !_finished.SelectMany(task => task.Questions).Any(question => question.Answer.Contains(name, StringComparison.Ordinal));
    }

    private bool IsPrepared(string name) =>
        _recording.Parts[0].After is var start && (start.Topic(name) is not null || start.Group(name) is not null);

    private DraftTask WriteTask(RecordedTask task)
    {
        List<WrittenCheck> checks =
            [.. task.Checks.Where(check => check.IsTicked).Select(check => Names.InCheck(check.Write(task))),
                .. ListQuestions(task).Select(question => question.Check)];
        if (checks.Count > CheckParts.MaxParts) checks = [.. checks.Chunk(CheckParts.MaxParts).Select(WrittenCheck.All)];

        // A share counts only for the current task, unless it is independent. No task holds after a mistake that its rows rule out.
        var mistakes = Hints.GetValueOrDefault(task) ?? [];
        var paid = task.Number > 1 ? mistakes.Find(mistake => mistake.Share > 0) : null;
        return new(task.Id)
        {
            Points = task.Part.Points,
            Ask = LocalizedText.Same(WriteAsk(task)),
            After = task.Change.PreviousTask,
            StaysDone = IsUndoneLater(task),
            AnswersLater = task.Number < _finished.Count && ListQuestions(task).Any(),
            ShowsRequirements = task.Part.ShowsRequirements,
            Check = WrittenCheck.All(checks),
            IndependentWhen = paid is null ? null : Write(paid.When),
            Hints = mistakes.ConvertAll(mistake => new DraftHint(Write(mistake.When), mistake.Say, mistake.Share)),
        };
    }

    private WrittenCheck Write(Check check) => Names.InCheck(WrittenCheck.Of(check));

    private WrittenStep WriteStep(LabStep step) => Names.InStep(WrittenStep.Of(step));

    /// <summary>The known mistakes of the first tasks, as far as the lab has room for their checks.</summary>
    private Dictionary<RecordedTask, List<KnownMistake>> ChooseHints()
    {
        Dictionary<RecordedTask, List<KnownMistake>> hinted = [];
        int checks = _finished.Sum(task => 1 + task.Ticked.Sum(row => row.Check.Everything().Count()));
        foreach (var task in _finished)
        {
            var mistakes = KnownMistakes.List(task);

            // A condition is also part of the task's marking scheme, where it may stand twice.
            checks += 3 * mistakes.Sum(mistake => mistake.When.Everything().Count());
            if (checks <= MaxChecksWithHints) hinted[task] = mistakes;
        }

        return hinted;
    }

    /// <summary>Such a task must stay done: a stopped broker is started again, or a lag that was asked for is read away.</summary>
    private bool IsUndoneLater(RecordedTask task)
    {
        var later = _finished.Skip(task.Number).Select(next => next.Part).ToList();
        return task.AskedFacts.Any()
            || task.Ticked.Any(check => _finished.Skip(task.Number).Any(next => check.IsUpsetBy(next.Change)))
            || task.Ticked.Any(check => check.IsTransient || later.Exists(part => !check.HoldsIn(part.After, task.Change)))
            || later.Exists(part => part.Before.Topics.Any(topic => part.After.Topic(topic.Name) is not { } after
                || after.Id != topic.Id || after.Partitions.Count != topic.Partitions.Count));
    }

    private IEnumerable<WrittenStep> WriteSolution()
    {
        if (_finished.Count == 0 || _recording.RunsWith is not null) yield break;

        // The setup leaves no variables or current folder behind, but the author's later commands may rely on them.
        foreach (var command in RecordedCommand.Parse(_recording.Parts[0].Actions)
            .Where(command => command is { IsKept: true, SetsUpShell: true }))
            yield return WriteStep(RecordedSteps.Command(command.Text) with { MayFail = true });

        bool isBrokerUnknown = false;
        foreach (var task in _finished)
        {
            var leader = task.Ticked.Select(check => check.FailedLeader).FirstOrDefault(failed => failed is not null);
            isBrokerUnknown |= leader is not null;
            foreach (var step in task.Steps) yield return WriteStep(isBrokerUnknown ? ByRole(step, leader) : step);
            foreach (var check in task.Ticked.Where(check => check.IsDelayed && !check.HoldsIn(task.Part.Before, task.Change)))
                yield return WriteStep(new WaitFor(check.Check, default));
            foreach (var question in ListQuestions(task)) yield return question.Step;
        }
    }

    /// <summary>Stops whichever broker is the leader in the replay's cluster, and later starts whichever is down.</summary>
    private static LabStep ByRole(LabStep step, (string Topic, int Partition, int Broker)? leader)
    {
        if (step is not BrokerStep { Action: not BrokerAction.Slow } broker) return step;
        if (broker.Action is BrokerAction.Start or BrokerAction.Heal) return broker with { Broker = null };
        if (leader is not var (topic, partition, id) || broker.Broker != id) return step;

        Fact role = topic.Length == 0 ? new("active-controller") : new("partition-leader") { Topic = topic, Partition = partition };
        return broker with { Broker = null, Fact = role };
    }

    /// <summary>The answer can wait, but the value can no longer be looked up once a task has changed it.</summary>
    private static LocalizedText WithReminder(LocalizedText question, ProposedQuestion fact, RecordedTask changing) =>
        fact.Topic is { } topic && changing.Part.After.Topic(topic) is null
            ? new($"{question.Ko} 토픽을 삭제하기 전에 확인하세요.", $"{question.En} Look it up before you delete the topic.")
            : new($"{question.Ko} {changing.Number}단계를 시작하기 전에 확인하세요.",
                $"{question.En} Look it up before you start task {changing.Number}.");

    /// <summary>The first later task that changes or removes the value that a question asks for; null if there is none.</summary>
    private RecordedTask? FindChangingTask(RecordedTask task, ProposedQuestion fact)
    {
        object? ValueIn(RecordedEvidence state) =>
            ProposedQuestion.For(task.Change with { After = state }, [fact.Id]).Find(question => question.Id == fact.Id)?.Value;
        return _finished.Skip(task.Number).FirstOrDefault(later => !Equals(ValueIn(later.Part.Before), ValueIn(later.Part.After)));
    }

    /// <summary>A partition count that every learner has, because it is prepared or required exactly; otherwise null.</summary>
    private int? FindCommonAnswer(RecordedTask task, ProposedQuestion fact)
    {
        if (fact is not { Topic: { } topic, Value: int count } || fact.Fact.Name != "partitions") return null;
        var row = _finished.Take(task.Number).SelectMany(earlier => earlier.Checks)
            .LastOrDefault(check => check.Proposed.Check is TopicPartitions size && size.Topic == topic);
        bool isCommon = row is null ? IsPrepared(topic) : row.IsTicked && row.Adjusted.Amount == Amount.Exactly(count);
        return isCommon ? count : null;
    }

    private IEnumerable<(DraftAnswer Answer, WrittenCheck Check, WrittenStep Step)> ListQuestions(RecordedTask task)
    {
        foreach (var fact in task.AskedFacts)
        {
            string id = $"{task.Id}-{fact.Id}";

            // Learners often answer last, when the cluster no longer has the value that they saw.
            var changing = FindChangingTask(task, fact);
            int? fixedAnswer = changing is null ? null : FindCommonAnswer(task, fact);
            var ask = task.Part.Facts[fact.Id] is { Length: > 0 } own ? LocalizedText.Same(own) : fact.Ask;
            if (changing is not null && fixedAnswer is null) ask = WithReminder(ask, fact, changing);

            var step = WriteStep(new Answer(id, null, fact.Fact, 0));
            var expected = fixedAnswer is null ? step : WriteStep(new Answer(id, $"{fixedAnswer}", null, 0));
            var question = new DraftAnswer(id, fact.Value is string ? "text" : "number", ask.Select(Names.InProse));
            yield return (question, expected.ToAnswerCheck(isNumber: true), step);
        }

        foreach (var (index, question) in task.Questions.Index())
        {
            string id = $"{task.Id}-value-{index + 1}";
            bool isNumber = long.TryParse(question.Answer, CultureInfo.InvariantCulture, out _) && question.Answer.Length <= MaxDigits;
            bool isRecord = task.Part.After.Topics.SelectMany(topic => topic.Records).Any(record => record.Value == question.Answer);
            string answer = isRecord ? LabNames.Escape(question.Answer) : Names.InName(question.Answer);
            var step = WrittenStep.Of(new Answer(id, answer, null, 0));
            var ask = LocalizedText.Same(Names.InProse(question.Ask));
            yield return (new(id, isNumber ? "number" : "text", ask), step.ToAnswerCheck(isNumber), step);
        }
    }
}
