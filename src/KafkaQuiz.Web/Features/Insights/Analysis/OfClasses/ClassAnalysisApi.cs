using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Insights.Analysis.OfClasses;

/// <summary>Item analysis under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class ClassAnalysisApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/analysis", ShowAsync)
            .WithSummary("Get item analysis for one or all assignments of a class (class staff only)");
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/analysis/{section}/{name}", QuestionAsync).WithholdKeysFromExaminees()
            .WithSummary("Get item analysis for a question in an assignment, by option, parameter and version");
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/analysis/{section}/{name}/answers", AnswersAsync).WithholdKeysFromExaminees()
            .WithSummary("List the anonymised answers behind an assignment's statistic");
    }

    /// <param name="Id">Id of the assignment.</param>
    /// <param name="Title">Its title.</param>
    /// <param name="Learners">Number of learners who submitted work.</param>
    /// <param name="Quiz">Statistics for the whole quiz; null for a lab, or if nobody has taken it.</param>
    /// <param name="Questions">The questions asked, in course order; empty for a lab.</param>
    /// <param name="Tasks">The lab's tasks, in order, as <c>lab/task</c> in an exam of several labs; empty for other assignments.</param>
    /// <param name="WithQuiz">
    /// For a lab requested on its own: the correlation of its scores with those of its chapter's quiz, as a percentage.
    /// </param>
    internal sealed record AssignmentFiguresJson(
        Guid Id, string Title, int Learners, AnalysisApi.WholeJson? Quiz, IReadOnlyList<AskedJson> Questions, IReadOnlyList<AnalysisApi.QuestionJson> Tasks, AnalysisApi.FigureJson WithQuiz)
    {
        /// <summary>Number of submissions that are left out because an essay is not marked yet.</summary>
        public int Unmarked { get; init; }
    }

    /// <param name="Id">Full id.</param>
    /// <param name="Version">Content hash of the question version that was shown.</param>
    /// <param name="Figures">Statistics for this version.</param>
    /// <param name="Finding">The most serious problem, or null.</param>
    /// <param name="Advice">Recommended action, in the request's language.</param>
    internal sealed record AskedJson(string Id, string Version, AnalysisApi.ItemJson Figures, string? Finding, string Advice);

    private static async Task<Results<Ok<IReadOnlyList<AssignmentFiguresJson>>, NotFound, ProblemHttpResult>> ShowAsync(
        HttpContext http,
        Guid id,
        Guid? assignment,
        [Values(typeof(AttemptRule))] string? attempts,
        AnalyseClass analysis,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        if (AttemptRules.Find(attempts) is not { } rule) return AnalysisApi.UnknownRule();
        if (await analysis.HandleAsync(http.User, id, assignment, rule, cancellationToken) is not { } figures) return TypedResults.NotFound();
        return TypedResults.Ok<IReadOnlyList<AssignmentFiguresJson>>([.. figures.Assignments.Select(one => new AssignmentFiguresJson(
            one.Assignment.Id, AssignmentTexts.Title(one.Assignment, course.Content), one.Learners, AnalysisApi.WholeJson.Of(one.Quiz),
            [.. one.Questions.Select(question => new AskedJson(
                question.Id, question.ContentHash, AnalysisApi.ItemJson.Of(question.Item)!, AnalysisApi.Name(question.Finding), AnalysisTexts.Advice(question.Item, question.Finding)))],
            [.. one.Tasks.Select(task => new AnalysisApi.QuestionJson(
                LiveTaskKeys.Format(one.Assignment, task.Lab, task.Id),
                AnalysisApi.ItemJson.Of(task.Item), AnalysisApi.Name(task.Finding), AnalysisTexts.AdviceOnTask(task.Item, task.Finding)))],
            AnalysisApi.FigureJson.Of(one.WithQuiz))
        {
            Unmarked = one.Unmarked,
        })]);
    }

    private static async Task<Results<Ok<AnalysisApi.QuestionReportJson>, NotFound, ProblemHttpResult>> QuestionAsync(
        HttpContext http,
        Guid id,
        Guid assignment,
        string section,
        string name,
        [Values(typeof(AttemptRule))] string? attempts,
        string? version,
        AnalyseAssignment analysis,
        CancellationToken cancellationToken)
    {
        if (AttemptRules.Find(attempts) is not { } rule) return AnalysisApi.UnknownRule();
        return await analysis.HandleAsync(http.User, id, assignment, $"{section}/{name}", rule, version, cancellationToken) is (_, var found)
            ? TypedResults.Ok(AnalysisApi.QuestionReportJson.Of(found)) : TypedResults.NotFound();
    }

    private static async Task<Results<Ok<AnalysisApi.AnswersJson>, NotFound, ProblemHttpResult>> AnswersAsync(
        HttpContext http,
        Guid id,
        Guid assignment,
        string section,
        string name,
        [Values(typeof(AttemptRule))] string? attempts,
        string? version,
        string? option,
        string? value,
        int? page,
        AnalyseAssignment analysis,
        CancellationToken cancellationToken)
    {
        if (AttemptRules.Find(attempts) is not { } rule) return AnalysisApi.UnknownRule();
        return await analysis.AnswersAsync(http.User, id, assignment, $"{section}/{name}", rule, version, new(option, value), page ?? 1, cancellationToken) is (_, var found)
            ? TypedResults.Ok(AnalysisApi.AnswersJson.Of(found)) : TypedResults.NotFound();
    }
}
