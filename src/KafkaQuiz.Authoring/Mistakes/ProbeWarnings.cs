using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Replays.Probes;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>Puts a missed probe into the report on an instructor's lab. <c>lab test</c> reports those of other labs by itself.</summary>
internal static class ProbeWarnings
{
    private const string TrivialId = "trivial-answers";

    /// <param name="untouched">Replays in which nothing was done.</param>
    public static IEnumerable<Mistake> FindTrivialAnswers(IReadOnlyList<AttemptTrace> untouched)
    {
        var lab = untouched[0].Lab;
        if (!OwnLab.IsOwn(lab.Definition.Id)) return [];

        // If the answers add nothing, the warning about doing nothing says it all.
        var trivial = untouched.Where(trace => trace.Trivial?.Score.Points > trace.End.Verdict.Points)
            .Select(trace => trace.Trivial!)
            .MaxBy(found => found.Score.Points);
        if (trivial is null || !ProbeResults.IsTooHigh(trivial.Score)) return [];

        bool isFine = LabDraft.Of(lab.Definition).Fine.Contains(TrivialId);
        var description = new LocalizedText("실습을 하지 않고 답만 채움", "Trivial answers without any work");
        var outcome = isFine ? MistakeOutcome.Fine : MistakeOutcome.Passes;
        int number = lab.Tasks.TakeWhile(task => task.Id != trivial.TopTask).Count() + 1;
        var note = ProbeResults.DescribeTooHigh(trivial, new($"{number}단계", $"task {number}"));
        return [new Mistake(TrivialId, trivial.TopTask, description, outcome) { Note = note }];
    }

    /// <summary>If a task takes a wrong answer, that mutant has the same cause as the trivial answers, and comes with a check.</summary>
    public static IEnumerable<Mistake> RemoveRepeated(IReadOnlyList<Mistake> mistakes, IEnumerable<Mutant> mutants)
    {
        var wrongAnswers = mutants.Where(mutant => mutant.Steps[mutant.StepIndex] is Answer).Select(mutant => mutant.Id).ToHashSet();
        var lenientTasks = mistakes
            .Where(mistake => mistake.Outcome is MistakeOutcome.Passes or MistakeOutcome.Fine && wrongAnswers.Contains(mistake.Id))
            .Select(mistake => mistake.Task)
            .ToHashSet();
        return mistakes.Where(mistake => mistake.Id != TrivialId || !lenientTasks.Contains(mistake.Task));
    }

    /// <param name="withoutPage">The failed replay of a solution that passes with a page.</param>
    public static Mistake DescribeNeedOfPage(AttemptTrace withoutPage)
    {
        string task = withoutPage.End.OpenTask?.Id ?? withoutPage.Lab.Tasks[0].Id;
        var description = new LocalizedText("페이지를 닫은 채 풀이 실행", "The solution with no page open");
        return new Mistake("no-page", task, description, MistakeOutcome.Undecided) { Note = ProbeResults.NeedsPage };
    }
}
