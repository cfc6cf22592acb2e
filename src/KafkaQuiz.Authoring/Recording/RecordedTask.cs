using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Proposals;
using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Basics;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>A task of a recording, with its proposals and what the author made of them.</summary>
internal sealed class RecordedTask
{
    public RecordedTask(LabRecording recording, int number, List<LabStep> steps, RecordedTask? previous)
    {
        (Number, Part) = (number, recording.Parts[number]);
        var change = new StateChange(Part.Before, Part.After)
        {
            Start = FindStart(recording, number),
            PreviousTask = number > 1 ? IdOf(number - 1) : null,
            Previous = previous?.Change,
            Ask = Part.Ask,
            Choices = Part.Choices,
            HasWaited = Part.Actions.Any(action => action.Kind == UserActionKind.Advanced),
            ManagedGroups = GroupProposals.ListManaged([.. recording.Parts.Take(1..Math.Max(number + 1, recording.Open))]),
            Material = string.Join('\n', [recording.Page, .. recording.Files.Values]),
            Spare = previous is null ? [] : RecordNeeds.ListSpare(previous.Change),
            EarlierEvents = previous is null ? [] : [.. previous.Change.EarlierEvents, .. previous.Change.Events],
            EarlierChecks = previous is null ? [] : [.. previous.Change.EarlierChecks, .. previous.Ticked],
            PreviousResetChecks = previous?.Change.Ran("--reset-offsets") == true ? [.. previous.Ticked] : [],
            Typed = string.Join('\n', Part.Actions.Select(action => action.Text.Replace("\\n", "\n", StringComparison.Ordinal))),
            Given = string.Join(
                '\n', [recording.Page, .. recording.Parts.Take(number).Select(part => part.Ask), .. recording.Files.Values]),
        };
        var typos = FindCorrectedTypos(steps, change).ToHashSet();
        Steps = steps.FindAll(step => !typos.Contains(step));
        Change = change with
        {
            Commands = string.Join('\n', Steps.Select(RecordedSteps.CommandOf)),
            LooksOnlyBeforeWork = Steps is [var first, .., var last] && IsLookUp(first) && !IsLookUp(last)
                && !Steps.SkipWhile(IsLookUp).Any(IsLookUp),
        };
        Checks = [.. CheckProposals.For(Change).Select(Change.Decide)];
        Facts = ProposedQuestion.For(Change, Part.Facts.Keys);
        Values = new TextValues(this);
    }

    public int Number { get; }

    public string Id => IdOf(Number);

    public RecordedPart Part { get; }

    public StateChange Change { get; }

    /// <summary>Its share of the solution, with concrete names.</summary>
    public List<LabStep> Steps { get; }

    public List<DecidedCheck> Checks { get; }

    public List<ProposedQuestion> Facts { get; }

    public TextValues Values { get; }

    public IEnumerable<ProposedCheck> Ticked => Checks.Where(check => check.IsTicked).Select(check => check.Adjusted);

    public IEnumerable<ProposedQuestion> AskedFacts => Facts.Where(fact => Part.Facts.ContainsKey(fact.Id));

    public IEnumerable<ValueQuestion> Questions => Part.Questions.Where(question => question.Ask.Length > 0 && question.Answer.Length > 0);

    /// <summary>Whether a learner who does nothing fails it.</summary>
    public bool NeedsWork => AskedFacts.Any() || Questions.Any() || Ticked.Any(check => !check.HoldsIn(Part.Before, Change));

    /// <summary>Whether its author has asked no question, and at most interrupted what earlier tasks left running.</summary>
    public bool OnlyEndsCommands => !AskedFacts.Any() && !Questions.Any() && Steps.TrueForAll(step => step is Interrupt);

    /// <summary>What a task that only looks something up asks, unless its author chooses a question; null for any other task.</summary>
    public ProposedQuestion? DefaultQuestion =>
        Checks.Count == 0 && Part.Facts.Count == 0 && Part.Questions.Count == 0 && Change.Text.AsksToLookUp
            ? Facts.Find(fact => !fact.CanBeGuessed(Change))
            : null;

    /// <summary>Why it cannot become a task of the lab; null if it can.</summary>
    public LocalizedText? FindProblem()
    {
        if (TotalOutage.FindProblem(Part) is { } outage) return outage;
        if (Part.Ask.Length == 0) return new("학습자가 할 일을 적으세요.", "Write what the learner is to do.");
        if (Part.Questions.Any(question => (question.Ask.Length == 0) != (question.Answer.Length == 0)))
            return new("질문과 정답을 모두 적거나 둘 다 비우세요.", "Fill in both the question and its answer, or clear both.");
        return FindProblemInRows() ?? Values.FindConflict();
    }

    /// <summary>Null if the author's own work meets the ticked rows, and doing nothing does not.</summary>
    public LocalizedText? FindProblemInRows()
    {
        if (Checks.Find(check => check.IsTicked && !check.HoldsIn(Part.After)) is { } failed)
        {
            var (sentence, advice) = (failed.Adjusted.Sentence, failed.Proposed.Shortfall ?? LocalizedText.Same(""));
            return new(
                $"녹화한 풀이가 이 검사를 통과하지 못합니다: {sentence.Ko}. {advice.Ko}".TrimEnd(),
                $"Your own solution fails this check: {sentence.En}. {advice.En}".TrimEnd());
        }

        if (NeedsWork) return null;
        return (Checks.Count == 0 ? UncheckedWork.Find(this) : null) ?? new(
            "지금은 아무것도 하지 않아도 통과합니다. 터미널에서 직접 해 본 뒤 바뀐 것을 선택하거나, 출력에 대한 질문을 추가하세요.",
            "Doing nothing would pass. Do the task in the terminal and tick what changed, or ask a question about the output.");
    }

    public static string IdOf(int number) => $"task-{number}";

    private static bool IsLookUp(LabStep step) => RecordedSteps.CommandOf(step) is { } command
        && !command.AsSpan().ContainsAny(";&")
        && (command.Contains("-describe", StringComparison.Ordinal) || command.Contains("kafka-get-offsets", StringComparison.Ordinal));

    /// <summary>The commands on a topic that was created and deleted again within the task, and that no text mentions.</summary>
    private static IEnumerable<LabStep> FindCorrectedTypos(List<LabStep> steps, StateChange change)
    {
        return change.Events.Where(entry => entry is { Kind: JournalKind.Topic, What: "deleted" }).Select(entry => entry.Topic!)
            .Where(name => change.Before.Topic(name) is null && change.After.Topic(name) is null && !change.IsKnown(name))
            .Select(name => steps.FindAll(step => WrittenStep.Of(step).ToString().Contains(name, StringComparison.Ordinal)
                && RecordedSteps.TopicsOf(step).DefaultIfEmpty(name).Contains(name)))
            .Where(uses => uses.TrueForAll(DoesNothingElse))
            .SelectMany(uses => uses);

        static bool DoesNothingElse(LabStep step) => RecordedSteps.TopicsOf(step).Count() == 1
            && !RecordedSteps.CommandOf(step).AsSpan().ContainsAny(";&>")
            && step is ConsoleStep { Background: false };
    }

    /// <summary>The state after the setup. If the cluster was rebuilt since, the topics that were never deleted have new ids.</summary>
    private static RecordedEvidence FindStart(LabRecording recording, int number)
    {
        var before = recording.Parts[number].Before;
        var earlier = recording.Parts.Take(1..number);
        var kept = recording.Parts[0].After.Topics
            .Where(topic => earlier.All(part => part.Before.Topic(topic.Name)?.Id == part.After.Topic(topic.Name)?.Id))
            .Select(topic => topic.WithId(before.Topic(topic.Name)?.Id ?? ""));
        var start = recording.Parts[0].After with { Topics = [.. kept], JournalPosition = before.JournalPosition };

        // A new cluster may also have elected another controller.
        return earlier.All(part => part.Before.Controller == part.After.Controller) ? start with { Controller = before.Controller } : start;
    }
}
