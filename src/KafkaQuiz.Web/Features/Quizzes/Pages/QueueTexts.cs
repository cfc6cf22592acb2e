using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes.Pages;

/// <summary>Puts the items of a learner's queue into words.</summary>
internal static class QueueTexts
{
    public static Recommendation Describe(PlanStep step) => new(step.Href, step.Action, step.Title, step.Reason, null);

    public static Recommendation Describe(Attempt open)
    {
        string saved = T(
            $"{open.ItemCount}문제. 지금까지 쓴 답은 저장되어 있습니다.",
            $"{Plural(open.ItemCount, "question")}. Your answers so far are saved.");
        return new(AttemptPages.Address(open.Id), T("이어서 풀기", "Continue"), Words.Title(open), saved, null);
    }

    /// <summary>An attempt with a clock of its own. Once that has run out, opening it submits it.</summary>
    public static Recommendation DescribeTimed(Attempt open, TimeSpan left)
    {
        var step = Describe(open) with { Item = new(QueueKind.Unfinished, Math.Max(0, left.TotalMinutes)) };
        return left > TimeSpan.Zero ? step : step with
        {
            Action = T("결과 보기", "See your result"),
            Reason = T("시간이 끝났습니다. 그때까지 저장된 답으로 채점합니다.", "Time ran out. The answers saved until then count."),
        };
    }

    public static Recommendation Describe(NextStep step, CourseContent content)
    {
        var (href, action, title) = CourseTexts.Of(step, content);
        return new(href, action, title, step.Reason.Shown(), step);
    }

    /// <summary>For a component that was given no queue: the unfinished attempt, or else the course's step.</summary>
    public static Recommendation? Describe(Attempt? open, NextStep? next, CourseContent content) =>
        open is not null ? Describe(open) : next is not null ? Describe(next, content) : null;

    /// <summary>An idea or a step of the course.</summary>
    public static Recommendation Describe(QueueItem item, CourseContent content)
    {
        var step = Describe(item.Step!, content) with { Item = item };
        return item.Idea is { } idea
            ? step with { Href = step.Href + "#practice", Action = T("연습하기", "Practise"), Title = IdeaTitles.GetText(content, idea) }
            : step;
    }

    public static Recommendation Describe(PlaygroundScene level) => new(
        PlaygroundPages.AddressOf(level),
        T("이어서 하기", "Continue"),
        T($"레벨 {level.Level!.Number}: {level.Title.Ko}", $"Level {level.Level.Number}: {level.Title.En}"),
        T("입문 레벨이 아직 남아 있습니다. 건너뛰고 코스로 가도 됩니다.", "You have starter levels left. You can also skip to the course."),
        null);

    public static Recommendation DescribeReview(int due) => new(
        "/review",
        T("복습하기", "Review"),
        T($"오늘 복습할 문제 {due}개", $"{Plural(due, "question")} to review today"),
        T("잊었을 가능성이 높은 문제부터 다시 냅니다.", "It starts with those that you are most likely to have forgotten."),
        null);
}
