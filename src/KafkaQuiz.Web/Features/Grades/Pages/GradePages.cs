using System.Globalization;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Grades.WorkLogs;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Features.Teaching.Learners;

namespace KafkaQuiz.Web.Features.Grades.Pages;

/// <summary>What stands behind each grade of the Learners tab.</summary>
internal static class GradePages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        GradeSheet.Map(classes);
        AssignedLogEndpoints.MapPages(classes);
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/members/{member:guid}", ShowWorkAsync);
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/members/{member:guid}", DecideAsync).PreviewLostTime();
        classes.MapPost("{id:guid}/members/{member:guid}/excuse", ExcuseAsync);
        classes.MapGet("{id:guid}/attempts/{attempt:guid}", ShowAnswersAsync);
        classes.MapPost("{id:guid}/attempts/{attempt:guid}", ReopenAsync);
    }

    private static async Task<IResult> ShowWorkAsync(
        HttpContext http, Guid id, Guid assignment, Guid member, Guid? grading, MemberWork work, ReadWorkDetails details,
        ProgramSources sources, CancellationToken cancellationToken)
    {
        if (grading is null) return await WorkAsync(http, id, assignment, member, work, details, null, []);

        var evidence = await work.EvidenceAsync(http.User, id, assignment, member, grading.Value, cancellationToken);
        if (evidence is not (var view, var run, var verdict, var found)) return TypedResults.NotFound();
        string? source = MemberWork.ShowsSource(http.User, view, found) ? await sources.FindAsync(found, cancellationToken) : null;
        return await RenderWorkAsync(http, view, details, null, [], new ShownGrading(run, verdict, source));
    }

    private static async Task<IResult> WorkAsync(
        HttpContext http, Guid id, Guid assignment, Guid member, MemberWork work, ReadWorkDetails details, IFormCollection? form,
        FormErrors errors) =>
        await work.HandleAsync(http.User, id, assignment, member, http.RequestAborted) is { } view
            ? await RenderWorkAsync(http, view, details, form, errors, grading: null)
            : TypedResults.NotFound();

    private static async Task<IResult> RenderWorkAsync(
        HttpContext http, WorkView view, ReadWorkDetails details, IFormCollection? form, FormErrors errors, ShownGrading? grading) =>
        WorkPage.Render(new()
        {
            View = view,
            Details = await details.HandleAsync(view, http.RequestAborted),
            Typed = form is null ? null : Read(form),
            Attempts = form?["moreAttempts"].ToString(),
            Minutes = form?["moreMinutes"].ToString(),
            Errors = errors,
            Grading = grading,
        }).WithStatus(errors);

    private static async Task<IResult> DecideAsync(
        HttpContext http, Guid id, Guid assignment, Guid member, IFormCollection form, DecideGrade decide, MemberWork work,
        ReadWorkDetails details, CancellationToken cancellationToken) =>
        await decide.HandleAsync(http.User, id, assignment, member, Read(form.Changes()), cancellationToken) switch
        {
            // Whoever uses the keyboard goes on at the result, which is read out.
            Data.Classes.AssignmentStanding => new SeeOther($"{http.Request.Path}#{WorkPage.Result}"),
            FormErrors errors => new LateResult(() => WorkAsync(http, id, assignment, member, work, details, form, errors)),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> ExcuseAsync(
        HttpContext http, Guid id, Guid member, ExcuseEarlier excuse, LearnerPages learners, CancellationToken cancellationToken) =>
        await excuse.HandleAsync(http.User, id, member, cancellationToken) switch
        {
            int => new SeeOther($"{ClassPages.Address(id)}/members/{member}"),
            FormErrors errors => await learners.ListAsync(http, id, errors),
            Missing => TypedResults.NotFound(),
        };

    /// <summary>What the fields of the form say of a decision that is in force.</summary>
    public static IEnumerable<(string Names, string? Value)> Shown(DecisionForm form) =>
    [
        ("grade", form.Grade), ("excused", form.Excused == true ? "1" : ""), ("comment", form.Comment), ("dueAt", form.DueAt),
        ("moreAttempts", form.MoreAttempts?.ToString(CultureInfo.InvariantCulture)), ("moreMinutes", form.MoreMinutes?.ToString(CultureInfo.InvariantCulture)),
    ];

    private static DecisionForm Read(IFormCollection form) => new(
        form["grade"], Excused(form), form["comment"], form["dueAt"],
        form.ContainsKey("moreAttempts") ? Number(form["moreAttempts"], "번") : null, form["why"])
    {
        MoreMinutes = form.ContainsKey("moreMinutes") ? Number(form["moreMinutes"], "분") : null,
        HasOnlyStaffMinutes = true,
        OutOf = TypedNumber.Read(form["outOf"].ToString()),
    };

    /// <summary>A form that does not say what it showed, such as that of a page from before an update, sends nothing for a box that is not ticked.</summary>
    private static bool? Excused(IFormCollection form) =>
        form.ContainsKey("excused") || ShownFields.Of(form).Count == 0 ? form["excused"].Any(value => value == "1") : null;

    /// <summary>A number that is none is refused as one that is too small.</summary>
    private static int Number(string? typed, string unit) => string.IsNullOrWhiteSpace(typed) ? 0 : TypedNumber.Whole(typed, unit) ?? -1;

    private static Task<IResult> ShowAnswersAsync(HttpContext http, Guid id, Guid attempt, MemberWork work, CancellationToken cancellationToken) =>
        AnswersAsync(http, id, attempt, work, "", [], cancellationToken);

    private static async Task<IResult> AnswersAsync(
        HttpContext http, Guid id, Guid attempt, MemberWork work, string minutes, FormErrors errors, CancellationToken cancellationToken) =>
        await work.AnswersAsync(http.User, id, attempt, cancellationToken) is (var seat, var assigned, var run)
            ? AnswersPage.Render(new()
            {
                Seat = seat,
                Assigned = assigned,
                Run = run,
                Learner = await work.FindLearnerAsync(seat, assigned, cancellationToken),
                Minutes = minutes,
                Errors = errors,
            }).WithStatus(errors)
            : TypedResults.NotFound();

    private static async Task<IResult> ReopenAsync(
        HttpContext http, Guid id, Guid attempt, IFormCollection form, ReopenAttempt reopen, MemberWork work, CancellationToken cancellationToken)
    {
        string typed = form["minutes"].ToString();
        return await reopen.HandleAsync(http.User, id, attempt, new(Number(typed, "분")), cancellationToken) switch
        {
            Data.Classes.AssignedAttempt opened => new SeeOther($"{ClassPages.Address(id)}/assignments/{opened.AssignmentId}/members/{opened.MemberId}#{WorkPage.Result}"),
            FormErrors errors => await AnswersAsync(http, id, attempt, work, typed, errors, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }
}
