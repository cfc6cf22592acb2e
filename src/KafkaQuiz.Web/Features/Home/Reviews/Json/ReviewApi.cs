using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Home.Reviews.Json;

/// <summary>Reviews under <c>/api/v1/review</c>: the same use cases as the page.</summary>
internal static class ReviewApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var review = api.MapGroup("/review").WithTags("review");
        review.MapGet("", GetAsync)
            .WithSummary("Get your review schedule for today and the coming days, and what to practise next for each objective");
        review.MapPost("", StartAsync).WithSummary("Start a practice of up to 20 questions that are due or that cover an objective");
        review.MapPut("exam", SetExamAsync).WithSummary("Set the target date that times your reviews and your daily portion");
        review.MapDelete("exam", ClearExamAsync).WithSummary("Remove the exam date");
    }

    /// <summary>
    /// Your review schedule. Dates use the browser's time zone if it reported one; otherwise Korean time for Korean and UTC for other
    /// languages.
    /// </summary>
    /// <param name="Due">Ids of the questions due today, those most likely to be forgotten first.</param>
    /// <param name="Exam">The exam date; null if there is no upcoming exam.</param>
    /// <param name="Days">Today and the coming days.</param>
    /// <param name="Objectives">The objectives that you have been graded on, weakest first.</param>
    internal sealed record ReviewJson(IReadOnlyList<string> Due, DateOnly? Exam, IReadOnlyList<DayJson> Days, IReadOnlyList<ObjectiveJson> Objectives)
    {
        /// <summary>The minutes a day that you have until the exam date.</summary>
        public int MinutesPerDay { get; init; }

        /// <summary>What is left of today's portion of the course; empty without an exam date.</summary>
        public IReadOnlyList<StudyStepJson> Today { get; init; } = [];

        /// <summary>The steps of the course that will not fit before the exam date.</summary>
        public IReadOnlyList<StudyStepJson> LeftOut { get; init; } = [];
    }

    /// <param name="Kind">What to do.</param>
    /// <param name="Scope">Section, lab or chapter.</param>
    /// <param name="Minutes">Estimated duration.</param>
    internal sealed record StudyStepJson([Values("PractiseSection", "DoLab", "TakeChapterQuiz")] string Kind, string Scope, int Minutes);

    /// <param name="Day">The day.</param>
    /// <param name="Questions">Number of questions due on that day.</param>
    internal sealed record DayJson(DateOnly Day, int Questions);

    /// <param name="Id">Section and name: <c>4.3/idle-members</c>.</param>
    /// <param name="Text">What the learner will be able to do, in Markdown.</param>
    /// <param name="Mastery">0 to 1, an exact fraction. Unlike <c>score</c>, it includes lab tasks.</param>
    /// <param name="Lab">Id of the lab to do next; null if the objective's questions come next.</param>
    internal sealed record ObjectiveJson(string Id, string Text, string Mastery, string? Lab)
    {
        /// <summary>The share of the points that your latest answers earned, as pages show it; null before the first answer.</summary>
        public string? Score { get; init; }

        /// <summary>Whether its questions need more practice.</summary>
        public bool Weak { get; init; }
    }

    /// <param name="Id">Client-generated id for the new attempt; if omitted, the server generates one.</param>
    /// <param name="Objective">An id from <c>objectives</c>; defaults to the questions due today.</param>
    internal sealed record StartJson(Guid? Id, string? Objective)
    {
        /// <summary>Maximum number of questions, 1 to 20; defaults to 20.</summary>
        public int? Questions { get; init; }
    }

    /// <param name="Day">A date such as <c>2027-06-14</c>.</param>
    internal sealed record ExamJson(string? Day)
    {
        /// <summary>The minutes a day that you have, 10 to 720; unchanged if omitted, and 60 at first.</summary>
        public int? MinutesPerDay { get; init; }
    }

    private static async Task<Ok<ReviewJson>> GetAsync(
        HttpContext http, ReadObjectives reader, ReadQueue queue, ProgressReader progress, CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var learner = http.User.UserId();
        var (ideas, objectives) = await reader.OfAsync(learner, cancellationToken);
        var standing = await progress.OfAsync(course.Content, learner, cancellationToken);
        var (_, target, schedule) = await queue.HandleAsync(learner, standing, classStep: null, cancellationToken);
        return TypedResults.Ok(new ReviewJson(
            [.. schedule.Due.Select(due => due.Question.Id)],
            target.Day,
            [.. schedule.Ahead.Select(day => new DayJson(day.Day, day.Questions))],
            [.. objectives.Where(objective => objective.Tried > 0).Select(objective => ToJson(objective, ideas))])
        {
            MinutesPerDay = target.MinutesPerDay,
            Today = [.. target.Portion?.Today.Select(ToJson) ?? []],
            LeftOut = [.. target.Portion?.LeftOut.Select(ToJson) ?? []],
        });
    }

    private static StudyStepJson ToJson(RemainingStep step) =>
        new(step.Step.Kind.ToString(), step.Step.Scope, (int)Math.Ceiling(step.Minutes));

    private static ObjectiveJson ToJson(ObjectiveProgress progress, IReadOnlyList<IdeaProgress> ideas)
    {
        var (section, id, text) = progress.Objective;
        var idea = ideas.FirstOrDefault(one => one.Section.Id == section && one.Objective == id);
        return new($"{section}/{id}", text.Shown(), progress.Mastery.ToString(), progress.Lab)
        {
            Score = idea?.Score.ToString(),
            Weak = idea is { IsWeak: true },
        };
    }

    private static async Task<Results<Created<AttemptJson>, ProblemHttpResult>> StartAsync(
        HttpContext http, StartJson? body, StartReview start, AttemptReader reader, TimeProvider time, CancellationToken cancellationToken)
    {
        if (body?.Questions is < 1 or > StartReview.Most) return AttemptApi.Problem(StatusCodes.Status400BadRequest, AttemptApi.WrongLength);
        var learner = http.User.UserId();
        var started = await start.HandleAsync(learner, body?.Id ?? SentId.ForNew(http) ?? Guid.CreateVersion7(time.GetUtcNow()), body?.Objective, body?.Questions, isShort: false, cancellationToken);
        return await AttemptApi.BegunAsync(started, learner, reader, cancellationToken);
    }

    private static async Task<Results<NoContent, ValidationProblem>> SetExamAsync(
        HttpContext http, ExamJson body, SetExamDay set, CancellationToken cancellationToken)
    {
        string? minutes = body.MinutesPerDay?.ToString(CultureInfo.InvariantCulture);
        var errors = await set.HandleAsync(http.User.UserId(), body.Day ?? "-", minutes, cancellationToken);
        return errors.Count > 0 ? errors.ToProblem() : TypedResults.NoContent();
    }

    private static async Task<NoContent> ClearExamAsync(HttpContext http, SetExamDay set, CancellationToken cancellationToken)
    {
        await set.HandleAsync(http.User.UserId(), null, null, cancellationToken);
        return TypedResults.NoContent();
    }
}
