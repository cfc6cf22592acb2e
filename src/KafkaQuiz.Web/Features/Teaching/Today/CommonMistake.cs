using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Insights.Analysis;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Today;

/// <summary>A question or a lab task that many learners of a class got wrong.</summary>
/// <param name="Ask">What it asks, as Markdown in the reader's language.</param>
/// <param name="Wrong">How many did not earn all its points.</param>
/// <param name="Learners">How many were asked.</param>
/// <param name="Address">The page with its figures.</param>
internal sealed partial record CommonMistake(string Ask, int Wrong, int Learners, string Address)
{
    /// <summary>The id of the question; null for a lab task.</summary>
    public string? Question { get; init; }

    /// <summary>Null for an instructor's own question.</summary>
    public string? Section { get; init; }

    /// <summary>The title of the lab; null for a question.</summary>
    public string? Lab { get; init; }

    /// <summary>
    /// The most common wrong answer, or the hint that fits the most common state of the lab; null if no two learners share one.
    /// </summary>
    public AnswerWords? Shared { get; init; }

    public int SharedBy { get; init; }

    /// <summary>One learner, or less than a fifth of them, is a case for a message and not for the whole class.</summary>
    public static bool IsCommon(int wrong, int learners) => wrong >= 2 && wrong * 5 >= learners;

    /// <summary>The tasks of a lab that many have not completed. A task that waits for an earlier one is no mistake of its own.</summary>
    public static List<CommonMistake> FindInLab(Assignment assignment, string labId, IReadOnlyList<LabVerdict> verdicts, CourseContent content)
    {
        if (content.Lab(labId) is not { } lab) return [];
        var unfinished = verdicts
            .SelectMany(verdict => verdict.Tasks)
            .Where(task => task.State is TaskState.Open or TaskState.Broken)
            .ToLookup(task => task.Id);
        var found =
            from task in lab.For(0).Tasks
            let wrong = unfinished[task.Id].ToList()
            where IsCommon(wrong.Count, verdicts.Count)
            let hints = wrong.Select(verdict => Words.FirstParagraph(verdict.Hint)).Where(hint => hint.Length > 0)
            let same = hints.GroupBy(hint => OwnValues().Replace(hint, "")).Where(alike => alike.Count() > 1).MaxBy(alike => alike.Count())
            let address = AnalysisLinks.OfTask(assignment, labId, task.Id, AttemptRule.First)
            select new CommonMistake(Words.FirstParagraph(task.Ask), wrong.Count, verdicts.Count, address)
            {
                Section = lab.Section,
                Lab = lab.Title.Shown(),
                Shared = same is null ? null : new AnswerWords([same.First()], AreTyped: false),
                SharedBy = same?.Count() ?? 0,
            };
        return [.. found];
    }

    /// <summary>The names in a hint, which differ from learner to learner, and the Korean particles that follow them.</summary>
    [GeneratedRegex("`[^`]*`[가-힣]*")]
    private static partial Regex OwnValues();
}
