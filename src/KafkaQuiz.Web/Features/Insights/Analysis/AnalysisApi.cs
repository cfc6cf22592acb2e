using System.Text.Json;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Statistics;
using KafkaQuiz.Statistics.Items;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Insights.Analysis;

/// <summary>Item analysis under <c>/api/v1/analysis</c>: the same use cases as the pages.</summary>
internal static class AnalysisApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var analysis = api.MapGroup("/analysis").RequireAuthorization(AccountPolicies.Instructor).WithTags("analysis");
        analysis.MapGet("/questions", CourseAsync)
            .WithSummary("Get item analysis for one or all chapters, using each learner's first, last or best finished attempt");
        analysis.MapGet("/questions/{section}/{name}", QuestionAsync).WithholdKeysFromExaminees()
            .WithSummary("Get item analysis for a question, by option, parameter and version");
        analysis.MapGet("/questions/{section}/{name}/answers", AnswersAsync).WithholdKeysFromExaminees()
            .WithSummary("List the anonymised answers behind a statistic");
    }

    /// <param name="Value">Null if the statistic is undefined.</param>
    /// <param name="N">Number of answers it is based on.</param>
    /// <param name="Low">Lower bound of the 95% interval, or null.</param>
    /// <param name="High">Upper bound of the 95% interval, or null.</param>
    internal sealed record FigureJson(double? Value, int N, double? Low, double? High)
    {
        public static FigureJson Of(Estimate estimate) => new(estimate.Value, estimate.N, estimate.Between?.Low, estimate.Between?.High);
    }

    /// <summary>
    /// Item statistics (see docs/reference/item-analysis.md). Facility and curve range from 0 to 1; the others are percentages.
    /// </summary>
    internal sealed record ItemJson(
        FigureJson Facility, FigureJson StandardDeviation, FigureJson Discrimination, FigureJson Efficiency, IReadOnlyList<FigureJson> Curve, FigureJson IntendedWeight, FigureJson EffectiveWeight)
    {
        public static ItemJson? Of(ItemStatistics? item) => item is null ? null : new(
            FigureJson.Of(item.Facility), FigureJson.Of(item.StandardDeviation), FigureJson.Of(item.Discrimination), FigureJson.Of(item.Efficiency), [.. item.Curve.Select(FigureJson.Of)],
            FigureJson.Of(item.IntendedWeight), FigureJson.Of(item.EffectiveWeight));
    }

    /// <summary>
    /// Statistics for a whole quiz. Mean, standard deviation and standard error are in points; alpha and error ratio are percentages.
    /// </summary>
    internal sealed record WholeJson(
        FigureJson Mean, FigureJson StandardDeviation, FigureJson Skewness, FigureJson Kurtosis, FigureJson Alpha, FigureJson ErrorRatio, FigureJson StandardError)
    {
        public static WholeJson? Of(QuizStatistics? quiz) => quiz is null ? null : new(
            FigureJson.Of(quiz.Mean), FigureJson.Of(quiz.StandardDeviation), FigureJson.Of(quiz.Skewness), FigureJson.Of(quiz.Kurtosis), FigureJson.Of(quiz.Alpha),
            FigureJson.Of(quiz.ErrorRatio), FigureJson.Of(quiz.StandardError));
    }

    /// <param name="Number">The chapter.</param>
    /// <param name="Attempts">Number of attempts included.</param>
    /// <param name="Questions">In course order.</param>
    /// <param name="Quiz">Null for practices, or if nobody has taken the quiz.</param>
    internal sealed record ChapterJson(int Number, int Attempts, IReadOnlyList<QuestionJson> Questions, WholeJson? Quiz);

    /// <param name="Id">Full id.</param>
    /// <param name="Figures">Null if there are no answers.</param>
    /// <param name="Finding">The most serious problem, or null.</param>
    /// <param name="Advice">Recommended action, in the request's language.</param>
    internal sealed record QuestionJson(string Id, ItemJson? Figures, [Values(typeof(Finding))] string? Finding, string Advice);

    /// <param name="Id">Full id.</param>
    /// <param name="Version">Content hash of the version.</param>
    /// <param name="Figures">Null if there are no answers.</param>
    /// <param name="RandomGuess">Expected score from random guessing, 0 to 1, or null.</param>
    /// <param name="Finding">The most serious problem, or null.</param>
    /// <param name="Advice">Recommended action, in the request's language.</param>
    /// <param name="Options">Statistics for each answer option.</param>
    /// <param name="Values">Statistics for each parameter value.</param>
    /// <param name="Versions">All versions, newest first.</param>
    internal sealed record QuestionReportJson(
        string Id, string Version, ItemJson? Figures, double? RandomGuess, string? Finding, string Advice, IReadOnlyList<OptionJson> Options,
        IReadOnlyList<ValueJson> Values, IReadOnlyList<VersionJson> Versions)
    {
        public static QuestionReportJson Of(QuestionAnalysis found) => new(
            found.Answers.QuestionId, found.Answers.Version.ContentHash, ItemJson.Of(found.Item), found.Guess, Name(found.Finding), AnalysisTexts.Advice(found.Item, found.Finding),
            [.. found.Options.Select(option => new OptionJson(option.Option.Text.Shown(), option.Option.IsRight, ItemJson.Of(option.Chosen)!, Name(option.Finding)))],
            [.. found.Values.Select(value => new ValueJson(value.Parameter, value.Value, value.Differs, ItemJson.Of(value.Item)!))],
            [.. found.Answers.Versions.Select(one => new VersionJson(one.ContentHash, one.IsCurrent, one.First, one.Last, ItemJson.Of(one.Item)))]);
    }

    /// <param name="Text">The option as its author wrote it, or as learners typed it.</param>
    /// <param name="Right">Whether it is part of the correct answer.</param>
    /// <param name="Figures">
    /// Choosing the option scores 1, so facility is the share who chose it and discrimination is the point-biserial correlation.
    /// </param>
    /// <param name="Finding">The problem with this option, or null.</param>
    internal sealed record OptionJson(string Text, bool Right, ItemJson Figures, [Values(typeof(Finding))] string? Finding);

    /// <param name="Parameter">Name of the parameter.</param>
    /// <param name="Value">Its value.</param>
    /// <param name="Differs">Whether this value was clearly harder or easier than the others.</param>
    /// <param name="Figures">Statistics for the learners who were shown this value.</param>
    internal sealed record ValueJson(string Parameter, string Value, bool Differs, ItemJson Figures);

    internal sealed record VersionJson(string ContentHash, bool Current, DateTimeOffset? First, DateTimeOffset? Last, ItemJson? Figures);

    /// <param name="Total">Number of answers across all pages.</param>
    /// <param name="Page">Page number, starting at 1; 50 answers per page.</param>
    /// <param name="Answers">Newest first.</param>
    internal sealed record AnswersJson(int Total, int Page, IReadOnlyList<AnswerJson> Answers)
    {
        public static AnswersJson Of(AnswerPage found) => new(found.Total, found.Page, [.. found.Shown.Select(answer => new AnswerJson(
            answer.Variant.Seed, answer.Response.Names.ToDictionary(field => field, field => answer.Response[field]), answer.Mark, answer.Total,
            AnswerWords.Of(answer.Variant, answer.Response).Texts, [.. found.Options.ChosenBy(answer.Attempt).Select(option => option + 1)]))]);
    }

    /// <param name="Seed">The variant that was shown.</param>
    /// <param name="Fields">The answer as submitted, by field, using the option keys of this variant.</param>
    /// <param name="Mark">Fraction of the points earned, 0 to 1.</param>
    /// <param name="Total">Fraction of the points earned in the whole attempt.</param>
    /// <param name="Words">
    /// The answer as text: the options chosen, ordered or matched, in the author's wording, or the text typed. Empty if unanswered.
    /// </param>
    /// <param name="Options">Numbers of the chosen options, starting at 1, in the order of the question's <c>options</c>.</param>
    internal sealed record AnswerJson(
        ulong Seed, IReadOnlyDictionary<string, IReadOnlyList<string>> Fields, double Mark, double Total, IReadOnlyList<string> Words, IReadOnlyList<int> Options);

    private static async Task<Results<Ok<IReadOnlyList<ChapterJson>>, ProblemHttpResult>> CourseAsync(
        AnalyseCourse analysis,
        int? chapter,
        [Values(typeof(AnswerSource))] string? from,
        [Values(typeof(AttemptRule))] string? attempts,
        CancellationToken cancellationToken)
    {
        if (AnswerSources.Find(from) is not { } source) return UnknownSource();
        if (AttemptRules.Find(attempts) is not { } rule) return UnknownRule();
        return TypedResults.Ok<IReadOnlyList<ChapterJson>>(
        [
            .. (await analysis.HandleAsync(source, rule, chapter, cancellationToken)).Select(one => new ChapterJson(one.Chapter.Number, one.Attempts,
                [.. one.Questions.Select(question => new QuestionJson(
                    question.Question.Id, ItemJson.Of(question.Item), Name(question.Finding), AnalysisTexts.Advice(question.Item, question.Finding)))], WholeJson.Of(one.Quiz))),
        ]);
    }

    private static async Task<Results<Ok<QuestionReportJson>, NotFound, ProblemHttpResult>> QuestionAsync(
        AnalyseQuestion analysis,
        string section,
        string name,
        [Values(typeof(AnswerSource))] string? from,
        [Values(typeof(AttemptRule))] string? attempts,
        string? version,
        CancellationToken cancellationToken)
    {
        if (AnswerSources.Find(from) is not { } source) return UnknownSource();
        if (AttemptRules.Find(attempts) is not { } rule) return UnknownRule();
        return await analysis.HandleAsync($"{section}/{name}", source, rule, null, version, cancellationToken) is { } found
            ? TypedResults.Ok(QuestionReportJson.Of(found)) : TypedResults.NotFound();
    }

    /// <param name="answers">The use case.</param>
    /// <param name="section">Section of the question.</param>
    /// <param name="name">Name of the question within the section.</param>
    /// <param name="from"><c>quizzes</c> (default) or <c>practices</c>.</param>
    /// <param name="attempts">Which of each learner's attempts to use: <c>first</c> (default), <c>last</c> or <c>best</c>.</param>
    /// <param name="version">Prefix of a content hash; defaults to the current version.</param>
    /// <param name="option">Option number, starting at 1, or <c>none</c>.</param>
    /// <param name="value">A parameter value, such as <c>days:7</c>.</param>
    /// <param name="page">Page number, starting at 1.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    private static async Task<Results<Ok<AnswersJson>, NotFound, ProblemHttpResult>> AnswersAsync(
        ListAnswers answers,
        string section,
        string name,
        [Values(typeof(AnswerSource))] string? from,
        [Values(typeof(AttemptRule))] string? attempts,
        string? version,
        string? option,
        string? value,
        int? page,
        CancellationToken cancellationToken)
    {
        if (AnswerSources.Find(from) is not { } source) return UnknownSource();
        if (AttemptRules.Find(attempts) is not { } rule) return UnknownRule();
        return await answers.HandleAsync($"{section}/{name}", source, rule, null, version, new(option, value), page ?? 1, cancellationToken) is { } found
            ? TypedResults.Ok(AnswersJson.Of(found)) : TypedResults.NotFound();
    }

    internal static string? Name(Finding? finding) => finding is { } found ? JsonNamingPolicy.KebabCaseLower.ConvertName(found.ToString()) : null;

    private static ProblemHttpResult UnknownSource() => TypedResults.Problem(
        T("from은 quizzes 또는 practices여야 합니다.", "from must be quizzes or practices."), statusCode: StatusCodes.Status400BadRequest);

    internal static ProblemHttpResult UnknownRule() => TypedResults.Problem(
        T("attempts는 first, last, best 중 하나여야 합니다.", "attempts must be first, last or best."), statusCode: StatusCodes.Status400BadRequest);
}
