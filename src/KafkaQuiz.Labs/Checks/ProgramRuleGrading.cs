using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Programs.Exercises;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Judges the history of the latest run by one rule.</summary>
internal static class ProgramRuleGrading
{
    public static CheckVerdict Evaluate(ProgramRuleCheck check, Scene scene)
    {
        bool isExercise = check.IsOfExercise || scene.Now.Program?.Value?.Exercise is not null;
        var expected = isExercise ? ExpectedOfExercise(check) : Expected(check.Rule, InputNoun.Order);
        if (!Scene.TryRead(scene.Now.Program, "program", expected, out var reading, out var unknown)) return unknown;

        var run = reading.Value ?? new ProgramRun(RunState.NotStarted);
        if (run.State != RunState.Finished)
            return CheckVerdict.Unknown(new NotGradable(NotGradableCause.RunNotFinished, run.State.ToString()), expected, reading.Source);

        var history = new RunHistory(run);
        var interruption = RunInterruption.Find(history);
        if (FindViolation(check, history) is { } violation)
        {
            var failed = CheckVerdict.Of(Keeps(false), expected, violation.Summary, reading.Source);
            return failed with { CounterExample = violation.Example, Interruption = interruption };
        }

        if (run.Exercise is not null && new ExerciseRules(history, GetExercise(check)).HasUnattributedResults)
        {
            var unconfirmed = new LocalizedText("결과가 모두 맞아야 확인할 수 있습니다.", "Only a run without wrong results can confirm this.");
            return CheckVerdict.Of(Keeps(false), expected, unconfirmed, reading.Source) with { Interruption = interruption };
        }

        // A program that does nothing breaks no rule. Only one that met every failure has shown that it keeps them.
        var ending = RunNarration.Ending(run);
        bool isCompleted = run.Ending == RunEnding.Completed;
        if (isCompleted && check.Rule == ProgramRule.Clients && !ClientRule.CanJudge(run, GetExercise(check).Required))
            return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "clients"), expected, reading.Source);

        LocalizedText observed = isCompleted
            ? new("실행이 끝날 때까지 이 조건을 지켰습니다.", "Your program met this requirement throughout the run.")
            : new($"끝까지 실행해야 확인할 수 있습니다. {ending.Ko}", $"Only a full run can confirm this. {ending.En}");
        return CheckVerdict.Of(Keeps(isCompleted), expected, observed, reading.Source) with { Interruption = interruption };
    }

    public static bool BreaksAnyRule(Lab lab, ProgramRun run)
    {
        var history = new RunHistory(run);
        var checks = lab.Tasks.SelectMany(task => task.Checks).OfType<ProgramRuleCheck>();
        return checks.Any(check => FindViolation(check, history) is not null);
    }

    private static Measurement Keeps(bool keepsRule) => Subject.Application.Truth(Quantities.Rule, keepsRule, wanted: true);

    private static Exercise GetExercise(ProgramRuleCheck check) =>
        (check.Exercise ?? new Exercise(ResultComparison.Each, "")) with { Free = check.Free };

    private static RuleViolation? FindViolation(ProgramRuleCheck check, RunHistory history) => history.Run.Exercise is null
        ? FindViolation(check.Rule, history)
        : new ExerciseRules(history, GetExercise(check)).FindViolation(check.Rule, () => FindViolation(check.Rule, history));

    private static RuleViolation? FindViolation(ProgramRule rule, RunHistory history) => rule switch
    {
        ProgramRule.Complete or ProgramRule.SameResults => OutputRules.Complete(history),
        ProgramRule.InOrder => OutputRules.InOrder(history),
        ProgramRule.DeadLetters => OutputRules.DeadLetters(history),
        ProgramRule.CommittedInput => OutputRules.CommittedInput(history),
        ProgramRule.NoDuplicates => DuplicateRule.FindViolation(history),
        ProgramRule.SafeCommits => CommitRules.SafeCommits(history),
        ProgramRule.NoRewind => CommitRules.NoRewind(history),
        ProgramRule.Atomic => CommitRules.Atomic(history),
        ProgramRule.StaysInGroup => MembershipRule.FindViolation(history),
        ProgramRule.Clients => null,
    };

    private static LocalizedText ExpectedOfExercise(ProgramRuleCheck check) => check.Rule switch
    {
        ProgramRule.Clients => ClientRule.Describe(GetExercise(check).Required),
        ProgramRule.InOrder => new("키가 같은 결과는 한 파티션에 순서대로 있어야 합니다.", "The results of each key must be in one partition, in order."),
        ProgramRule.Complete => new("빠뜨린 레코드가 없어야 합니다.", "No record may be left out."),
        ProgramRule.NoDuplicates when check.Exercise is { HasInput: false } =>
            new("요구한 것보다 많은 레코드가 저장되면 안 됩니다.", "No more records may be stored than are required."),
        ProgramRule.NoDuplicates => new("두 번 저장된 결과가 없어야 합니다.", "No result may be stored twice."),
        _ => Expected(check.Rule, InputNoun.Input),
    };

    private static LocalizedText Expected(ProgramRule rule, InputNoun noun) => rule switch
    {
        ProgramRule.SameResults => new("결과가 모범 답안의 결과와 같아야 합니다.", "The results must equal those of the model solution."),
        ProgramRule.InOrder => new("고객마다 주문이 한 파티션에 순서대로 있어야 합니다.", "Each customer's orders must be in one partition, in order."),
        ProgramRule.DeadLetters => new(
            "형식이 잘못된 레코드는 빠짐없이 데드 레터 토픽에 있어야 하고, 정상 레코드는 없어야 합니다.", "All malformed records, and no others, must be dead-lettered."),
        ProgramRule.CommittedInput => new($"중단된 트랜잭션의 {noun.Ko}에는 결과가 없어야 합니다.", $"No aborted {noun.En} may have a result."),
        ProgramRule.NoDuplicates => new($"결과가 두 번 저장된 {noun.Ko}이 없어야 합니다.", $"No {noun.En} may have two results."),
        ProgramRule.SafeCommits => new($"결과가 저장된 {noun.Ko}까지만 커밋해야 합니다.", $"A commit may cover only {noun.En}s whose results are stored."),
        ProgramRule.NoRewind => new("다른 멤버의 커밋을 되돌려서는 안 됩니다.", "No commit may undo another member's commit."),
        ProgramRule.Atomic => new("결과와 오프셋을 항상 함께 커밋해야 합니다.", "Results and offsets must always be committed together."),
        ProgramRule.StaysInGroup => new(
            $"session.timeout.ms와 max.poll.interval.ms를 {RunContract.MaxMemberTimeout.Seconds}초 이하로 둔 채 그룹에 남아 있어야 합니다.",
            "The program must stay in the group, with session.timeout.ms and max.poll.interval.ms "
            + $"of at most {RunContract.MaxMemberTimeout.Seconds} s."),
        _ => new("정상 주문은 모두 끝까지 처리해야 합니다.", "Every valid order must be processed."),
    };
}
