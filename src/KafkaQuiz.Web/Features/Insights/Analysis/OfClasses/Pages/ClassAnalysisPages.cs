using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Grades.WorkLogs;
using KafkaQuiz.Web.Features.Insights.Analysis.Pages;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Insights.Analysis.OfClasses.Pages;

/// <summary>Item analysis on the pages of a class.</summary>
internal static class ClassAnalysisPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/analysis", ShowAsync);
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/analysis", ShowAssignmentAsync);
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/analysis/{section}/{name}", ShowQuestionAsync).WithholdKeysFromExaminees();
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/analysis/{section}/{name}/answers", ShowAnswersAsync).WithholdKeysFromExaminees();
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/tasks/{task}", ShowTaskAsync);
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, string? attempts, AnalyseClass analysis, ClassMembers members, CancellationToken cancellationToken)
    {
        var rule = AttemptRules.Find(attempts) ?? AttemptRule.First;
        if (await analysis.HandleAsync(http.User, id, null, rule, cancellationToken) is not { } figures) return TypedResults.NotFound();
        int unapproved = await members.CountAwaitingApprovalAsync(id, cancellationToken);
        return ClassReport.Render(new() { Figures = figures, Rule = rule, Unapproved = unapproved });
    }

    private static async Task<IResult> ShowAssignmentAsync(
        HttpContext http, Guid id, Guid assignment, string? attempts, AnalyseClass analysis, ClassMembers members, ListHarmfulSteps harmful,
        CancellationToken cancellationToken)
    {
        var rule = AttemptRules.Find(attempts) ?? AttemptRule.First;
        if (await analysis.HandleAsync(http.User, id, assignment, rule, cancellationToken) is not { Assignments: [var figures] } found)
            return TypedResults.NotFound();
        return AssignmentReport.Render(new()
        {
            Seat = found.Seat,
            Figures = figures,
            Rule = rule,
            Unapproved = await members.CountAwaitingApprovalAsync(id, cancellationToken),
            Harmful = figures.Assignment.Kind == AssignmentKind.Lab ? await harmful.HandleAsync(figures.Assignment, cancellationToken) : [],
        });
    }

    private static async Task<IResult> ShowQuestionAsync(
        HttpContext http, Guid id, Guid assignment, string section, string name, string? attempts, string? version, AnalyseAssignment analysis, CancellationToken cancellationToken) =>
        await analysis.HandleAsync(http.User, id, assignment, $"{section}/{name}", AttemptRules.Find(attempts) ?? AttemptRule.First, version, cancellationToken) is (var seat, var question)
            ? QuestionReport.Render(new() { Seat = seat, Analysis = question })
            : TypedResults.NotFound();

    private static async Task<IResult> ShowAnswersAsync(
        HttpContext http, Guid id, Guid assignment, string section, string name, string? attempts, string? version, string? option, string? value, int? page,
        AnalyseAssignment analysis, CancellationToken cancellationToken)
    {
        var (rule, filter) = (AttemptRules.Find(attempts) ?? AttemptRule.First, new AnswerFilter(option, value));
        return await analysis.AnswersAsync(http.User, id, assignment, $"{section}/{name}", rule, version, filter, page ?? 1, cancellationToken) is (var seat, var found)
            ? AnswerList.Render(new() { Seat = seat, Page = found, Filter = filter })
            : TypedResults.NotFound();
    }

    private static async Task<IResult> ShowTaskAsync(
        HttpContext http, Guid id, Guid assignment, string task, string? lab, string? attempts, ListTask list,
        CancellationToken cancellationToken) =>
        await list.HandleAsync(http.User, id, assignment, lab, task, cancellationToken) is { } results
            ? TaskReport.Render(new() { Results = results, Rule = AttemptRules.Find(attempts) ?? AttemptRule.First })
            : TypedResults.NotFound();
}
