using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Course;

/// <summary><c>/api/v1/course</c> (open to all) and <c>/api/v1/progress</c>.</summary>
internal static class CourseApi
{
    public static void MapCourseApi(this IEndpointRouteBuilder api)
    {
        api.MapGet("/course", Course).AllowAnonymous().WithTags("course").WithSummary("Get the course outline");
        api.MapGet("/sections/{id}/note", Note).AllowAnonymous().WithTags("course").WithSummary("Get a section's study note as Markdown");
        api.MapGet("/glossary", Glossary).AllowAnonymous().WithTags("course").WithSummary("Get the glossary in both languages");
        api.MapGet("/progress", ProgressAsync).WithTags("course").WithSummary("Get your progress, weak sections and next step");
        api.MapPut("/progress/goal", ChooseGoalAsync).WithTags("course").WithSummary("Choose the goal that orders your next steps");
        api.MapOptionalChapterApi();
    }

    /// <param name="Section">The section.</param>
    /// <param name="Intro">Markdown above the first heading.</param>
    /// <param name="Paragraphs">The content under each heading.</param>
    internal sealed record NoteJson(string Section, string Intro, IReadOnlyList<ParagraphJson> Paragraphs);

    /// <param name="Anchor">The paragraph's anchor on the section's page.</param>
    /// <param name="Title">Its heading.</param>
    /// <param name="Text">Markdown; figures are fenced <c>figure</c> blocks.</param>
    internal sealed record ParagraphJson(string Anchor, string Title, string Text);

    internal sealed record TermJson(string Id, string Ko, string En, string Means, string? Section);

    internal sealed record CourseJson(string Title, string Version, IReadOnlyList<ChapterJson> Chapters)
    {
        /// <summary>The goals that a learner may choose from. The first applies until they do.</summary>
        public IReadOnlyList<GoalJson> Goals { get; init; } = [];
    }

    /// <param name="Id">What <c>PUT /progress/goal</c> takes.</param>
    /// <param name="Title">Its name.</param>
    /// <param name="Summary">One sentence about it.</param>
    /// <param name="Chapters">The numbers of all chapters, in the order in which they are recommended.</param>
    internal sealed record GoalJson(string Id, string Title, string Summary, IReadOnlyList<int> Chapters);

    /// <param name="Goal">The id of one of the course's <c>goals</c>.</param>
    internal sealed record GoalChoiceJson(string? Goal);

    internal sealed record ChapterJson(int Number, string Title, IReadOnlyList<SectionJson> Sections);

    internal sealed record SectionJson(string Id, string Title, int Questions);

    /// <param name="Complete">Whether the course is complete.</param>
    /// <param name="Chapters">In course order.</param>
    /// <param name="RequiredLabs">The labs that the course requires, in course order.</param>
    /// <param name="Next">The recommended next step; null if there are no questions.</param>
    internal sealed record ProgressJson(bool Complete, IReadOnlyList<ChapterProgressJson> Chapters, IReadOnlyList<RequiredLabJson> RequiredLabs, NextJson? Next)
    {
        /// <summary>
        /// The days on which you practised this week, which starts on Monday. Dates use the browser's time zone if it reported one;
        /// otherwise Korean time for Korean and UTC for other languages.
        /// </summary>
        public IReadOnlyList<DateOnly> Week { get; init; } = [];

        /// <summary>If <c>next</c> is a lab, the step to take if you postpone it; otherwise null.</summary>
        public NextJson? Otherwise { get; init; }

        /// <summary>The id of the goal that you chose; null if you have not chosen one.</summary>
        public string? Goal { get; init; }
    }

    internal sealed record RequiredLabJson(string Id, bool Passed);

    /// <param name="Number">The chapter.</param>
    /// <param name="Mastery">0 to 1, an exact fraction.</param>
    /// <param name="BestQuiz">Best quiz score, as an exact fraction; null before the first quiz.</param>
    /// <param name="Passed">Whether the chapter quiz has been passed.</param>
    /// <param name="Sections">In course order.</param>
    internal sealed record ChapterProgressJson(int Number, string Mastery, string? BestQuiz, bool Passed, IReadOnlyList<SectionProgressJson> Sections);

    /// <param name="Id">The section.</param>
    /// <param name="Questions">Number of questions in the section.</param>
    /// <param name="Answered">Number of those questions that have been graded.</param>
    /// <param name="Mastery">0 to 1, an exact fraction.</param>
    /// <param name="Mastered">Whether the section is mastered.</param>
    /// <param name="Weak">Whether the section needs more practice.</param>
    /// <param name="Retired">Number of additional graded questions that are now retired; their marks still count.</param>
    internal sealed record SectionProgressJson(
        string Id, int Questions, int Answered, string Mastery, bool Mastered, bool Weak, int Retired)
    {
        /// <summary>Whether the section needs no more practice before the chapter's quiz.</summary>
        public bool Known { get; init; }

        /// <summary>The share of the points that your latest answers earned, as pages show it: 0 to 1, an exact fraction.</summary>
        public string Score { get; init; } = "0";

        /// <summary>Number of questions that you skipped in a practice and that have never been graded.</summary>
        public int Skipped { get; init; }
    }

    /// <param name="Kind">What to do.</param>
    /// <param name="Scope">Section, lab or chapter.</param>
    /// <param name="Reason">Why this step is recommended.</param>
    internal sealed record NextJson(
        [Values("PractiseSection", "DoLab", "TakeChapterQuiz", "Refresh")] string Kind, string Scope, string Reason);

    private static Ok<CourseJson> Course(CurrentCourse course)
    {
        var content = course.Content;
        return TypedResults.Ok(new CourseJson(content.Course.Title.Shown(), content.Version,
        [
            .. content.Course.Chapters.Select(chapter => new ChapterJson(chapter.Number, chapter.Title.Shown(),
                [.. chapter.Sections.Select(section => new SectionJson(section.Id, section.Title.Shown(), content.Bank(section.Id).Count))])),
        ])
        {
            Goals = [.. content.Course.Goals.Select(one => new GoalJson(one.Id, one.Title.Shown(), one.Summary.Shown(), one.Chapters))],
        });
    }

    private static Results<Ok<NoteJson>, NotFound> Note(HttpContext http, string id, CurrentCourse course, Settings settings)
    {
        if (course.Content.Note(id)?.In(ContentLanguage.Chosen) is not { } note) return TypedResults.NotFound();
        var paragraphs = note.Paragraphs.Select(
            paragraph => new ParagraphJson(paragraph.Anchor, paragraph.Title, ComposeAddress.Fill(paragraph.Body, settings, http.Request)));
        return TypedResults.Ok(new NoteJson(id, note.Intro, [.. paragraphs]));
    }

    private static Ok<IReadOnlyList<TermJson>> Glossary(CurrentCourse course) =>
        TypedResults.Ok<IReadOnlyList<TermJson>>([.. course.Content.Glossary.Select(term => new TermJson(term.Id, term.Name.Ko, term.Name.En, term.Means.Shown(), term.Section))]);

    private static async Task<Ok<ProgressJson>> ProgressAsync(
        HttpContext http, CurrentCourse course, ProgressReader reader, ReadWeek week, IStudyQueue queue, CancellationToken cancellationToken)
    {
        var progress = await reader.OfAsync(course.Content, http.User.UserId(), cancellationToken);
        var next = await queue.FindCourseStepAsync(http.User.UserId(), progress, cancellationToken);
        return TypedResults.Ok(new ProgressJson(
            progress.Course.Complete,
            [.. progress.Course.Chapters.Select(ToJson)],
            [.. progress.Course.RequiredLabs.Select(lab => new RequiredLabJson(lab.Key, lab.Value))],
            Next(next))
        {
            Week = await week.OfAsync(http.User.UserId(), progress, cancellationToken),
            Otherwise = Next(next?.Otherwise),
            Goal = progress.Course.ChosenGoal?.Id,
        });
    }

    private static async Task<Results<NoContent, ValidationProblem>> ChooseGoalAsync(
        HttpContext http, GoalChoiceJson body, ChooseGoal choose, CancellationToken cancellationToken) =>
        await choose.HandleAsync(http.User.UserId(), body.Goal, cancellationToken) is { Count: > 0 } errors
            ? errors.ToProblem()
            : TypedResults.NoContent();

    internal static ChapterProgressJson ToJson(ChapterProgress chapter) => new(
        chapter.Chapter.Number, chapter.Mastery.ToString(), chapter.BestQuiz?.ToString(), chapter.Passed,
        [.. chapter.Sections.Select(Section)]);

    private static NextJson? Next(NextStep? step) => step is null ? null : new(step.Kind.ToString(), step.Scope, step.Reason.Shown());

    private static SectionProgressJson Section(SectionProgress section) =>
        new(section.Section.Id, section.Questions, section.Answered, section.Mastery.ToString(), section.Mastered, section.IsWeak,
            section.Retired)
        {
            Known = section.IsKnown,
            Score = section.AnsweredShare.ToString(),
            Skipped = section.Skipped,
        };
}
