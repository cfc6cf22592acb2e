using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Languages;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Quizzes.Pages;

/// <summary>The one step that the home page and the result page recommend.</summary>
/// <param name="Href">Where it leads.</param>
/// <param name="Action">The label of its button.</param>
/// <param name="Title">The attempt, section, lab or quiz.</param>
/// <param name="Reason">One sentence for the learner.</param>
/// <param name="Step">The step of the course; null when the recommendation is to continue an attempt.</param>
public sealed record Recommendation(string Href, string Action, string Title, string Reason, NextStep? Step)
{
    /// <summary>An unfinished attempt comes before the next step of the course. Null if there is neither.</summary>
    /// <param name="open"><see cref="LearnerProgress.Open"/>.</param>
    /// <param name="next"><see cref="LearnerProgress.Next"/>.</param>
    /// <param name="content">The course.</param>
    internal static Recommendation? Of(Attempt? open, NextStep? next, CourseContent content)
    {
        if (open is not null)
        {
            string saved = T(
                $"{open.ItemCount}문제. 지금까지 쓴 답은 저장되어 있습니다.",
                $"{Plural(open.ItemCount, "question")}. Your answers so far are saved.");
            return new(AttemptPages.Address(open.Id), T("이어서 풀기", "Continue"), Words.Title(open), saved, null);
        }

        if (next is null) return null;
        var (href, action, title) = CourseTexts.Of(next, content);
        return new(href, action, title, next.Reason.Shown(), next);
    }
}
