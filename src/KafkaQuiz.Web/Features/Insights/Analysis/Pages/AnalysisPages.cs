using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Insights.Analysis.Pages;

/// <summary>The pages of item analysis.</summary>
internal static class AnalysisPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/analysis").RequireAuthorization(AccountPolicies.Instructor).ExcludeFromDescription();
        pages.MapGet("", CourseAsync);
        pages.MapGet("/chapters/{number:int}", ChapterAsync);
        pages.MapGet("/questions/{section}/{name}", QuestionAsync).WithholdKeysFromExaminees();
        pages.MapGet("/questions/{section}/{name}/answers", AnswersAsync).WithholdKeysFromExaminees();
    }

    private static async Task<IResult> CourseAsync(AnalyseCourse analysis, string? from, string? attempts, CancellationToken cancellationToken)
    {
        var (source, rule) = (AnswerSources.Find(from) ?? AnswerSource.Quizzes, AttemptRules.Find(attempts) ?? AttemptRule.First);
        return CourseReport.Render(new(source, rule, await analysis.HandleAsync(source, rule, null, cancellationToken)));
    }

    private static async Task<IResult> ChapterAsync(AnalyseCourse analysis, int number, string? from, string? attempts, CancellationToken cancellationToken)
    {
        var (source, rule) = (AnswerSources.Find(from) ?? AnswerSource.Quizzes, AttemptRules.Find(attempts) ?? AttemptRule.First);
        return await analysis.HandleAsync(source, rule, number, cancellationToken) is [var chapter]
            ? ChapterReport.Render(new(source, rule, chapter))
            : TypedResults.NotFound();
    }

    private static async Task<IResult> QuestionAsync(
        AnalyseQuestion analysis, string section, string name, string? from, string? attempts, string? version, CancellationToken cancellationToken) =>
        await analysis.HandleAsync(
            $"{section}/{name}", AnswerSources.Find(from) ?? AnswerSource.Quizzes, AttemptRules.Find(attempts) ?? AttemptRule.First, null, version, cancellationToken) is { } found
            ? QuestionReport.Render(new() { Analysis = found })
            : TypedResults.NotFound();

    private static async Task<IResult> AnswersAsync(
        ListAnswers answers, string section, string name, string? from, string? attempts, string? version, string? option, string? value, int? page,
        CancellationToken cancellationToken)
    {
        var (source, rule) = (AnswerSources.Find(from) ?? AnswerSource.Quizzes, AttemptRules.Find(attempts) ?? AttemptRule.First);
        var filter = new AnswerFilter(option, value);
        return await answers.HandleAsync($"{section}/{name}", source, rule, null, version, filter, page ?? 1, cancellationToken) is { } found
            ? AnswerList.Render(new() { Page = found, Filter = filter })
            : TypedResults.NotFound();
    }
}
