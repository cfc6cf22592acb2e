using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>Replays a mistake, and decides by comparison with the solution's replay whether the lab catches it.</summary>
/// <param name="player">Does the replays.</param>
/// <param name="solution">The replay of the solution with the first seed.</param>
/// <param name="labs">The lab with each seed.</param>
/// <param name="changes">The tasks with their texts; null to report every difference from the solution.</param>
internal sealed class MistakeJudge(AttemptPlayer player, AttemptTrace solution, IReadOnlyList<Lab> labs, TaskChanges? changes)
{
    private static readonly LocalizedText doingNothing = new("아무것도 하지 않음", "Doing nothing");

    private static readonly LocalizedText doneBySetup = new(
        "실습을 시작할 때 이미 이 단계의 조건이 충족됩니다. 학습자가 할 일이 남도록 `setup`이나 검사를 고치세요.",
        "This task's check already holds when the lab starts. Change the `setup` or the check, so that the learner has something to do.");

    private static readonly LocalizedText untoldValues = new(
        "풀이에 쓴 값이나 이름을 학습자에게 알려 주지 않으므로 검사할 수 없습니다. 꼭 그 값이어야 한다면 할 일에 적고, 아니라면 허용하세요.",
        "Learners are not told the solution's values or names, so no check may require them. Put them in the task, or accept this.");

    private static readonly LocalizedText repairedLater = new(
        "이 실수를 하면 단계가 완료되지 않지만, 뒤의 작업이 그 조건까지 충족합니다. 학습자가 실수를 바로잡은 경우와 결과가 같으므로 허용하거나, 두 단계에서 서로 다른 값을 요구하세요.",
        "The task stays open after this mistake, until a later step meets its check too, as a learner's correction would. "
        + "Accept this, or let the two tasks require different values.");

    private static readonly LocalizedText overLimit = new(
        "제한된 시간이나 자원 안에 끝나지 않은 작업이 있습니다. 오지 않는 레코드를 기다리는 컨슈머라면 `--timeout-ms 2000`을 붙이세요. 이대로 게시해도 됩니다.",
        "A step did not finish within the time and resources allowed. If it is a consumer that waits for records, "
        + "give it `--timeout-ms 2000`. You can also publish the lab as it is.");

    private static readonly LocalizedText calledRight = new(
        "정답으로 정했지만 이 단계의 검사가 받아들이지 않습니다.", "You called this right, but a check of this task refuses it.");

    private readonly LabDraft _draft = LabDraft.Of(solution.Lab.Definition);
    private readonly CheckAdvisor _advisor = new(player, solution, labs);

    public static Mistake DoNothing(string task) => new($"nothing-{task}", task, doingNothing, MistakeOutcome.Caught);

    /// <summary>One mistake for each task. Every seed is tried, because the random placement of replicas can do a task by itself.</summary>
    public async Task<IReadOnlyList<Mistake>> TryNothingAsync(CancellationToken cancel)
    {
        var traces = new List<AttemptTrace>();
        foreach (var lab in labs) traces.Add(await player.PlayWrongAsync(lab, [], cancel));

        var mistakes = new List<Mistake>();
        foreach (string task in solution.Lab.Tasks.Select(task => task.Id))
        {
            var mistake = DoNothing(task);
            if (traces.Find(trace => trace.End.Task(task)?.Points > 0) is not { } passing)
            {
                var end = traces[0].End;
                mistakes.Add(IsRejected(end) ? mistake with { Hint = end.Task(task)?.Hint } : Undecided(mistake, FindCause(end)));
                continue;
            }

            mistakes.Add(await PassesAsync(
                mistake with { Note = doneBySetup },
                _advisor.Propose(task, solution.PositionOf(task), traces[0].End),
                async stricter => (await player.PlayWrongAsync(stricter.For(passing.Lab.Seed), [], cancel)).End.Task(task)?.Points == 0,
                cancel));
        }

        return [.. mistakes, .. ProbeWarnings.FindTrivialAnswers(traces)];
    }

    public async Task<Mistake> TryAsync(WrongAttempt attempt, CancellationToken cancel)
    {
        var trace = await player.PlayWrongAsync(solution.Lab, attempt.Does, cancel);
        var description = new LocalizedText($"직접 작성한 오답 `{attempt.Name}`", $"Your wrong attempt `{attempt.Name}`");
        var mistake = new Mistake($"wrong-{attempt.Name}", attempt.Fails[0], description, MistakeOutcome.Caught);

        // Otherwise a typo in the attempt would count as a catch.
        if (trace.Failures is [var failure, ..]) return Undecided(mistake, SolutionCheck.DescribeFailedStep(failure.Message));
        if (attempt.Fails.FirstOrDefault(task => trace.End.Task(task)?.State == TaskState.Done) is not { } passed)
            return IsRejected(trace.End) ? Caught(mistake, trace.End, null) : Undecided(mistake, FindCause(trace.End));

        return await PassesAsync(
            mistake with { Task = passed },
            _advisor.Propose(passed, solution.PositionOf(passed), trace.End),
            async stricter =>
            {
                var again = await player.PlayWrongAsync(stricter.For(solution.Lab.Seed), attempt.Does, cancel);
                return again.End.Task(passed)?.State != TaskState.Done;
            },
            cancel);
    }

    /// <returns>Null if the mutant is not a mistake of its own.</returns>
    public async Task<Mistake?> TryAsync(Mutant mutant, CancellationToken cancel)
    {
        var trace = await player.PlayMutantAsync(solution.Lab, mutant, solution, cancel);

        // The tool refused the changed command. That tells the learner, and has the effect of skipping the step.
        if (trace.Failures is [{ HitLimit: false } refused, ..] && refused.Index == mutant.StepIndex) return null;

        var mistake = new Mistake(mutant.Id, solution.TaskAt(mutant.StepIndex), mutant.Description, MistakeOutcome.Caught)
        {
            Step = mutant.StepText,
            Subject = mutant.Subject,
            MustFail = _draft.MustFail.Contains(mutant.Id),
            Score = AttemptScore.From(trace.End.Verdict),
            LeftOut = FindLeftOut(mutant, trace.End.Verdict),
        };
        if (!trace.End.Verdict.IsComplete) return JudgeIncomplete(mistake, mutant, trace);
        if (IsWithinCompanyRules(mutant, mistake.Task)) return null;

        var differing = trace.Checkpoints
            .Where(point => point.Key >= mutant.StepIndex && !point.Value.HasSameState(solution.Checkpoints[point.Key]))
            .ToList();
        var answer = solution.Lab.Solution[mutant.StepIndex] as Answer;
        bool isMistake = answer is null
            ? differing.Count > 0
            : solution.Lab.AnswersOn(practice: true).Any(question => question.Id == answer.Id);
        bool lacksFile = solution.End.AskedFiles.Except(trace.End.AskedFiles).Any();
        if (!isMistake && !lacksFile) return null;
        if (answer is null && !lacksFile && changes is not null && !mistake.MustFail && !_draft.Fine.Contains(mistake.Id))
        {
            if (changes.FindUnmetTask(trace, differing[0].Key) is not { } unmet) return null;
            if (solution.PositionOf(unmet) < mutant.StepIndex) mistake = mistake with { Task = unmet };
        }

        var proposals = answer is null
            ? differing.SelectMany(point => _advisor.Propose(solution.TaskAt(point.Key), point.Key, point.Value))
            : [_advisor.ProposeForAnswer(mutant.StepIndex)];
        var passing = await PassesAsync(
            mistake,
            proposals,
            async stricter => IsRejected((await player.PlayMutantAsync(stricter.For(solution.Lab.Seed), mutant, solution, cancel)).End),
            cancel);
        if (passing is not { Outcome: MistakeOutcome.Passes, Suggestion: null }) return passing;
        if (lacksFile) return passing with { Note = UncheckedWork.File };
        if (differing.Exists(point => UncheckedWork.DiffersInUncheckedQuota(point.Value.State, solution.Checkpoints[point.Key].State)))
            return passing with { Note = UncheckedWork.Quota };
        if (trace.Checkpoints.GetValueOrDefault(solution.PositionOf(passing.Task))?.Task(passing.Task)?.State == TaskState.Open)
            return passing with { Note = repairedLater };

        bool isUntold = differing.Exists(point => _advisor.DiffersInUntoldValues(point.Key, point.Value));
        return isUntold ? passing with { Note = untoldValues } : passing;
    }

    /// <summary>Company rules are ranges that learners read, so another value that passes them is no mistake.</summary>
    private bool IsWithinCompanyRules(Mutant mutant, string taskId) =>
        solution.Lab.Tasks.Any(task => task.Id == taskId && task.Check.Everything().OfType<FollowsRules>().Any())
        && ((string[])["replication-factor", "min-insync-replicas", "retention-ms"])
            .Any(setting => mutant.Id.Contains(setting, StringComparison.Ordinal));

    /// <summary>A mutant leaves a task out if it skips that task's only step, not counting waits and look-ups.</summary>
    private List<LeftOutTask> FindLeftOut(Mutant mutant, LabVerdict verdict)
    {
        if (!mutant.IsSkip) return [];
        int end = solution.PositionOf(solution.TaskAt(mutant.StepIndex));
        int previousEnd = solution.Checkpoints.Keys.Last(position => position < mutant.StepIndex);
        int workSteps = solution.Lab.Solution.Index()
            .Count(step => step.Index > previousEnd && step.Index <= end && StepMutations.For(step.Item, solution.Lab).Any());
        return workSteps == 1 ? [.. LeftOutTask.FindAmong(verdict.Tasks.Where(task => solution.PositionOf(task.Id) == end))] : [];
    }

    private Mistake JudgeIncomplete(Mistake mistake, Mutant mutant, AttemptTrace trace)
    {
        if (trace.Failures is [var first, ..] && first.Index < mutant.StepIndex)
            return Undecided(mistake, first.HitLimit ? overLimit : SolutionCheck.DescribeFailedStep(first.Message));
        if (!IsRejected(trace.End)) return Undecided(mistake, FindCause(trace.End));

        string task = FindRefusingTask(mistake.Task, trace);
        int position = solution.PositionOf(task);
        if (trace.Checkpoints[position].Task(task)?.State is TaskState.Done or TaskState.Holding) position = AttemptTrace.EndPosition;

        // The task may be open only because the server was too slow to run its steps.
        if (trace.Failures is [{ HitLimit: true } slow, ..] && slow.Index <= position) return Undecided(mistake, overLimit);
        if (changes is not null && mutant.IsNearMiss)
        {
            mistake = mistake with
            {
                Widenings = new NearMisses(solution, changes).FindWidenings(task, trace),
                Note = _draft.Fine.Contains(mistake.Id) ? calledRight : null,
            };
        }

        return Caught(mistake with { Task = task }, trace.Checkpoints[position], mutant.Steps[mutant.StepIndex] as Answer);
    }

    /// <summary>
    /// A learner is stopped by the task in which they slip. The replay carries on, so a later step may complete that task instead of
    /// its own, which is then the one left open.
    /// </summary>
    private string FindRefusingTask(string taskOfStep, AttemptTrace trace)
    {
        string leftOpen = trace.End.OpenTask?.Id ?? taskOfStep;
        int position = solution.PositionOf(taskOfStep);
        if (changes is null || position >= solution.PositionOf(leftOpen)) return leftOpen;
        return trace.Checkpoints[position].Task(taskOfStep)?.State == TaskState.Open ? taskOfStep : leftOpen;
    }

    /// <summary>Whether the lab is incomplete through the attempt's doing. That includes leaving too few brokers to be graded.</summary>
    private bool IsRejected(Checkpoint end) =>
        end.OpenTask is not null || (!end.Verdict.IsComplete && end.State.LiveBrokers.Count < solution.End.State.LiveBrokers.Count);

    private Mistake Caught(Mistake mistake, Checkpoint wrong, Answer? wrongAnswer) => mistake with
    {
        Hint = wrong.Task(mistake.Task)?.Hint,
        HintCondition = wrongAnswer is null ? _advisor.FindHintCondition(mistake.Task, wrong) : CheckAdvisor.WhenAnswered(wrongAnswer),
    };

    private async Task<Mistake> PassesAsync(
        Mistake mistake, IEnumerable<TaskCheck> proposals, Func<LabDefinition, Task<bool>> isCaughtBy, CancellationToken cancel)
    {
        if (_draft.Fine.Contains(mistake.Id)) return mistake with { Outcome = MistakeOutcome.Fine };
        var proven = await _advisor.FindProvenAsync(proposals, isCaughtBy, cancel);
        return mistake with { Outcome = MistakeOutcome.Passes, Task = proven?.Task ?? mistake.Task, Suggestion = proven?.Check };
    }

    private static Mistake Undecided(Mistake mistake, LocalizedText? reason) =>
        mistake with { Outcome = MistakeOutcome.Undecided, Note = reason };

    private static LocalizedText? FindCause(Checkpoint end) =>
        (end.Verdict.Fault ?? end.Verdict.Tasks.Select(task => task.Check.Fault).OfType<NotGradable>().FirstOrDefault())?.Message;
}
