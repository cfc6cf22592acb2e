using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Insights.Levels.Json;

/// <summary>The level checks of a class under <c>/api/v1/classes/{id}/level-checks</c>.</summary>
internal static class ClassLevelApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var classes = ClassApi.MapGroup(api);
        classes.MapGet("{id:guid}/level-checks", GetAsync)
            .WithSummary("Count the learners at each level of each chapter, before and after the course");
        classes.MapPut("{id:guid}/level-checks", AssignAsync).WithSummary("Assign, move or withdraw the level checks of the class");
    }

    /// <param name="Dates">When the checks are open.</param>
    /// <param name="Learners">The number of learners who have joined.</param>
    /// <param name="Rounds">The assigned checks.</param>
    /// <param name="Gain">Null while nobody has finished both.</param>
    internal sealed record ClassLevelsJson(LevelDatesForm Dates, int Learners, IReadOnlyList<LevelRoundJson> Rounds, LevelGain? Gain);

    /// <param name="Phase">Whether it is the check before or after the course.</param>
    /// <param name="Finished">How many learners finished it.</param>
    /// <param name="Chapters">Their levels.</param>
    internal sealed record LevelRoundJson([Values(typeof(LevelPhase))] string Phase, int Finished, IReadOnlyList<LevelCountsJson> Chapters);

    /// <summary>The number of learners at each level of a chapter.</summary>
    internal sealed record LevelCountsJson(int Chapter, int Known, int Shaky, int New, int TooFewAnswers);

    private static async Task<Results<Ok<ClassLevelsJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, ReadClassLevels read, CurrentCourse course, CancellationToken cancellationToken)
    {
        if (await read.HandleAsync(http.User, id, cancellationToken) is not { } levels) return TypedResults.NotFound();

        var rounds = levels.Rounds.Select(result => new LevelRoundJson(
            LevelTexts.Key(result.Round.Phase),
            result.Maps.Count,
            [.. course.Content.Course.Chapters.Select(chapter => Count(result, chapter.Number))]));
        return TypedResults.Ok(new ClassLevelsJson(levels.Dates, levels.Learners, [.. rounds], levels.GetGain()));
    }

    private static LevelCountsJson Count(LevelRoundResult result, int chapter) => new(
        chapter,
        result.Count(chapter, ChapterLevel.Known),
        result.Count(chapter, ChapterLevel.Shaky),
        result.Count(chapter, ChapterLevel.New),
        result.Count(chapter, ChapterLevel.TooFewAnswers));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AssignAsync(
        HttpContext http, Guid id, LevelDatesForm body, AssignLevelChecks assign, CancellationToken cancellationToken) =>
        (await assign.HandleAsync(http.User, id, body, cancellationToken)).ToApi();
}
