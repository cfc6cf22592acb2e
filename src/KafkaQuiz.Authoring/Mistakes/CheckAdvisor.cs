using System.Collections.Concurrent;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>A check that could be added to a task.</summary>
internal sealed record TaskCheck(string Task, DescribedCheck Check)
{
    public string Key => $"{Task} {Check.Check}";
}

/// <summary>Finds the check that would catch a mistake, and the condition for a hint about one.</summary>
internal sealed class CheckAdvisor(AttemptPlayer player, AttemptTrace solution, IReadOnlyList<Lab> labs)
{
    /// <summary>Each costs up to four replays.</summary>
    private const int MaxProposalsPerMistake = 4;

    private readonly ConcurrentDictionary<string, Lazy<Task<bool>>> _acceptsSolution = new(StringComparer.Ordinal);
    private readonly LabNames _names = FindNames(solution.Lab);
    private readonly StateChange _wholeLab = AsOneTask(solution);

    private LabDefinition Definition => solution.Lab.Definition;

    public static DescribedCheck WhenAnswered(Answer answer) => new(
        WrittenCheck.Of(new AnswerGiven(answer.Id)),
        new("이 질문에 답을 입력했습니다", "This question has been answered"));

    public static LabNames FindNames(Lab lab) => new(lab.Vars
        .Where(variable => variable.Value.Any(char.IsLetter))
        .DistinctBy(variable => variable.Value)
        .ToDictionary(variable => variable.Value, variable => variable.Key));

    /// <summary>Checks that hold at a checkpoint of the solution and fail in <paramref name="wrong"/>, the best first.</summary>
    public IEnumerable<TaskCheck> Propose(string task, int position, Checkpoint wrong) =>
        CheckProposals.Separating(solution.Start.State, solution.Checkpoints[position].State, wrong.State)
            // The replays cannot show that a check fails a learner who was free to choose other values.
            .Where(IsTold)
            .Select(proposal => new TaskCheck(task, Describe(proposal) with { IsUndoneLater = WouldReopen(task, proposal) }))
            .OrderBy(proposal => proposal.Check.IsUndoneLater);

    /// <summary>Whether a check would tell <paramref name="wrong"/> from the solution, if only learners were told its values.</summary>
    public bool DiffersInUntoldValues(int position, Checkpoint wrong) =>
        CheckProposals.Separating(solution.Start.State, solution.Checkpoints[position].State, wrong.State)
            .Any(proposal => !IsTold(proposal));

    /// <summary>The check that an answer is the one that a step of the solution gives.</summary>
    public TaskCheck ProposeForAnswer(int stepIndex)
    {
        string id = ((Answer)solution.Lab.Solution[stepIndex]).Id;
        bool isNumber = solution.Lab.Answers.Any(question => question.Id == id && question.Kind == AnswerKind.Number);
        var check = LabDraft.Of(Definition).Solution[stepIndex].ToAnswerCheck(isNumber);
        var sentence = new LocalizedText("이 질문의 답이 풀이의 답과 같습니다", "The answer to this question is the solution's");
        return new TaskCheck(solution.TaskAt(stepIndex), new DescribedCheck(check, sentence));
    }

    /// <summary>Something that is so after a mistake, but neither before the task nor after the solution has done it.</summary>
    public DescribedCheck? FindHintCondition(string task, Checkpoint wrong)
    {
        int position = solution.PositionOf(task);
        var before = solution.Checkpoints.Last(point => point.Key < position).Value.State;
        return CheckProposals.Separating(solution.Start.State, wrong.State, solution.Checkpoints[position].State)
            .Where(proposal => !proposal.HoldsIn(before, _wholeLab))

            // No learner makes exactly the mutant's typo.
            .Where(proposal => !proposal.Write().ToString().Contains(Mutation.Typo + '"', StringComparison.Ordinal))
            .Select(Describe)
            .FirstOrDefault();
    }

    /// <summary>The first proposal with which the lab catches the mistake, and still accepts the solution with every seed.</summary>
    public async Task<TaskCheck?> FindProvenAsync(
        IEnumerable<TaskCheck> proposals, Func<LabDefinition, Task<bool>> isCaughtBy, CancellationToken cancel)
    {
        try
        {
            foreach (var proposal in proposals.DistinctBy(proposal => proposal.Key).Where(IsNew).Take(MaxProposalsPerMistake))
            {
                var stricter = LabWriter.Change(Definition, lab => lab.WithTask(proposal.Task, proposal.Check.AddTo));
                var accepts = _acceptsSolution.GetOrAdd(proposal.Key, _ => new(() => AcceptsSolutionAsync(stricter, cancel)));
                if (await accepts.Value && await isCaughtBy(stricter)) return proposal;
            }
        }
        catch (Exception error) when (error is InvalidOperationException || cancel.IsCancellationRequested)
        {
            // The time or the budget has run out. That the mistake passes is still worth reporting.
        }

        return null;
    }

    /// <summary>A check that the task already has would only use up one of the tries.</summary>
    private bool IsNew(TaskCheck proposal) =>
        !LabDraft.Of(Definition).FindTask(proposal.Task)!.Parts.Exists(part => part.Fingerprint == proposal.Check.Check.Fingerprint);

    private async Task<bool> AcceptsSolutionAsync(LabDefinition stricter, CancellationToken cancel)
    {
        // A check that holds only by chance fails with the other seeds, so they go first.
        foreach (ulong seed in labs.Select(lab => lab.Seed).Reverse())
        {
            if (!OwnLab.CanDraw(stricter, seed)) return false;
            var lab = stricter.For(seed);
            var trace = await player.PlayCorrectAsync(lab, lab.Solution, cancel);
            if (!trace.End.Verdict.IsComplete) return false;
        }

        return true;
    }

    /// <summary>Names and the contents of records are the learner's own unless a text has them. The author decides on the rest.</summary>
    private bool IsTold(ProposedCheck proposal) =>
        proposal.Contents.All(_wholeLab.Tells) && !UntoldValue.FindIn(proposal.Write(), _wholeLab).Exists(value => value.IsName);

    private bool WouldReopen(string id, ProposedCheck proposal) =>
        !proposal.HoldsIn(solution.End.State, _wholeLab)
        && solution.Lab.Tasks.Any(task => task.Id == id && task.Mode == TaskMode.Level);

    /// <summary>A number that was drawn for this seed is another one for the next learner.</summary>
    private DescribedCheck Describe(ProposedCheck proposal) =>
        new(_names.InCheck(proposal.Write()).WithDrawnNumbers(solution.Lab.Vars), proposal.Sentence);

    /// <summary>What learners are given: the lab's texts and files, and the names that its checks already require.</summary>
    private static StateChange AsOneTask(AttemptTrace solution)
    {
        var lab = solution.Lab;
        var needs = EvidenceNeeds.Of(lab);
        var texts = lab.Tasks.Select(task => task.Ask).Append(lab.Page).Select(TaskChanges.InBothLanguages);
        var files = lab.Setup.OfType<WriteFile>().Select(file => file.Text);
        return new StateChange(solution.Start.State, solution.End.State)
        {
            Start = solution.Start.State,
            Commands = string.Join('\n', lab.Solution.OfType<ConsoleStep>().Select(step => step.Run)),
            Ask = string.Join("\n\n", texts),
            Material = string.Join('\n', files),
            Given = string.Join('\n', files.Concat(needs.Topics).Concat(needs.Groups).Concat(needs.Commits)),
        };
    }
}
