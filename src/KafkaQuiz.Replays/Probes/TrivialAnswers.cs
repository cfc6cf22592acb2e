using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Scoring;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Replay;

namespace KafkaQuiz.Replays.Probes;

/// <summary>What a way of answering without any work earns.</summary>
/// <param name="Description">What was typed. Where there are choices, the first is taken.</param>
/// <param name="Score">On a cluster that nobody has touched.</param>
/// <param name="TopTask">The id of the task that earns the most.</param>
internal sealed record TrivialScore(LocalizedText Description, AttemptScore Score, string TopTask);

/// <summary>Fills in a lab's questions without looking at them. Grading is a pure function, so this needs no replay of its own.</summary>
internal static class TrivialAnswers
{
    /// <param name="lab">Has the questions.</param>
    /// <param name="baseline">Of the replay in which nothing was done.</param>
    /// <param name="memory">At the end of that replay.</param>
    /// <param name="untouched">Its last snapshot.</param>
    /// <returns>Null if the lab asks nothing, or the snapshot cannot be graded.</returns>
    public static TrivialScore? FindHighest(Lab lab, ClusterEvidence? baseline, LabMemory memory, ClusterEvidence untouched)
    {
        var questions = lab.AnswersOn(practice: true);
        if (questions.Count == 0) return null;

        var ones = questions.ToDictionary(question => question.Id, _ => 1m);
        TrivialScore?[] scores =
        [
            Try(new("모든 답에 0 입력", "0 for every answer"), questions.ToDictionary(question => question.Id, _ => 0m)),
            Try(new("모든 답에 1 입력", "1 for every answer"), ones),
            Try(new("1을 입력하고 그 값으로 나머지 답 계산", "1, and the later answers calculated from it"), FollowThroughJudge.ApplyFormulas(lab, ones)),
        ];
        return scores.OfType<TrivialScore>().MaxBy(trivial => trivial.Score.Points);

        TrivialScore? Try(LocalizedText description, Dictionary<string, decimal> numbers)
        {
            var answers = questions.ToDictionary(asked => asked.Id, asked => Type(asked, numbers[asked.Id], untouched.TakenAt));
            var verdict = LabGrader.Grade(lab, baseline, memory, untouched with { Answers = answers }).Verdict;
            return AttemptScore.From(verdict) is { } score ? new(description, score, verdict.Tasks.MaxBy(task => task.Points)!.Id) : null;
        }
    }

    /// <summary>A learner does not choose an incident's cause, and the first choice is right for at most one of them.</summary>
    public static TrivialScore? Average(IReadOnlyList<TrivialScore> byCause)
    {
        if (byCause.MaxBy(trivial => trivial.Score.Points) is not { } highest) return null;
        var mean = highest.Score with
        {
            Points = byCause.Average(trivial => trivial.Score.Points),
            PartialPoints = byCause.Average(trivial => trivial.Score.PartialPoints),
        };
        return highest with { Score = mean };
    }

    private static AnswerSeen Type(LabAnswer question, decimal number, DateTimeOffset now) => question.Kind == AnswerKind.Choice
        ? new AnswerSeen(question.Choices[0].Value, null, now)
        : new AnswerSeen(number.ToString(CultureInfo.InvariantCulture), question.Kind == AnswerKind.Number ? number : null, now);
}
