using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Collecting;

namespace KafkaQuiz.Labs.Verdicts.Rendering;

/// <summary>Tells which of a learner's answers are right, also where a task grades several together. An exam must not show it.</summary>
public static class AnswerMarks
{
    /// <returns>Whether the saved answer is right; null while that is not judged, or only together with other work.</returns>
    public static bool? IsRight(Lab lab, LabVerdict verdict, IReadOnlyDictionary<string, AnswerSeen> answers, string id)
    {
        if (lab.Incident is not null || !IsJudged(id)) return null;
        var task = lab.Tasks.FirstOrDefault(candidate => ListAnswers(candidate.Check).Contains(id));
        var graded = verdict.Tasks.FirstOrDefault(candidate => candidate.Id == task?.Id);
        if (task is null || graded is not { State: TaskState.Open or TaskState.Done }) return null;

        // A small number could be found by trying, if it were judged before the one that it follows from is given.
        if (!ListAnswers(task.Check).All(IsJudged)) return null;
        IReadOnlyList<Check> parts = task.Check is AllOf all ? all.Parts : [task.Check];
        var numbers = parts.OfType<AnswerNumber>().Where(part => part.Answer == id).ToList();
        if (numbers.Count == 0) return null;
        if (graded.State == TaskState.Done) return true;

        var unseen = ClusterConnection.Unseen(new NotGradable(NotGradableCause.NoCluster), "", verdict.TakenAt);
        var scene = new Scene(unseen with { Answers = answers }, null);
        return numbers.TrueForAll(number => AnswerChecks.Evaluate(number, scene).Outcome == CheckOutcome.Holds);

        bool IsJudged(string answerId) =>
            answers.GetValueOrDefault(answerId) is { Text.Length: > 0 } answer && (answer.CountsFrom ?? answer.At) <= verdict.TakenAt;
    }

    private static IEnumerable<string> ListAnswers(Check check) => check.Everything().SelectMany(part => part.Answers);
}
