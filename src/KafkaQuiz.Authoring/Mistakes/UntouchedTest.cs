using KafkaQuiz.Authoring.Drafts;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>Tests a lab that needs a real program as far as possible without one: its setup must run, and earn no points.</summary>
internal static class UntouchedTest
{
    public static async Task<MistakeReport> RunAsync(Lab lab, AttemptPlayer player, CancellationToken cancel)
    {
        var trace = await player.PlayWrongAsync(lab, [], cancel);
        var end = trace.End;
        var accepted = LabDraft.Of(lab.Definition).Fine;
        return new MistakeReport
        {
            IsOfProgram = true,
            Tasks = [.. lab.Tasks.Select(task => new TestedTask(task.Id, task.Ask))],
            Mistakes = [.. lab.Tasks.Select(task => Judge(task.Id)), .. ProbeWarnings.FindTrivialAnswers([trace])],
        };

        Mistake Judge(string task)
        {
            var mistake = MistakeJudge.DoNothing(task);
            if (end.Task(task) is not { } verdict) return mistake with { Outcome = MistakeOutcome.Undecided };
            if (verdict.Points == 0) return mistake with { Hint = verdict.Hint };
            return mistake with { Outcome = accepted.Contains(mistake.Id) ? MistakeOutcome.Fine : MistakeOutcome.Passes };
        }
    }
}
