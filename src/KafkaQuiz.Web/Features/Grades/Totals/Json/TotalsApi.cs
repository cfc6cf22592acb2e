using System.Globalization;
using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Assignments.Json;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Grades.Totals.Json;

/// <summary>Categories, a learner's own totals and the overview of an assignment, under <c>/api/v1/classes/{id}</c>.</summary>
internal static class TotalsApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/categories", GetCategoriesAsync)
            .WithSummary("List the weighted grade categories with their assignments");
        classes.MapPut("{id:guid}/categories", SetCategoriesAsync).ReportLosses()
            .WithSummary("Replace all categories; with an empty list the total is the weighted mean of all assignments");
        classes.MapGet("{id:guid}/grades/own", GetOwnAsync)
            .WithSummary("Get your current and final totals, and your letter grade once grades are finalised");
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/overview", GetOverviewAsync)
            .WithSummary("Get each learner's submission status for an assignment, and the distribution of results");
        FinalGradesApi.Map(classes);
    }

    /// <param name="Name">Unique within the class.</param>
    /// <param name="Weight">Percent of the total; all weights add up to 100.</param>
    /// <param name="DropLowest">How many of each learner's lowest results in this category are dropped.</param>
    /// <param name="Assignments">Ids of its assignments. An assignment without a category does not count.</param>
    internal sealed record CategoryJson(string? Name, decimal? Weight, int? DropLowest, IReadOnlyList<Guid>? Assignments);

    /// <param name="Categories">In display order.</param>
    internal sealed record CategoriesJson(IReadOnlyList<CategoryJson>? Categories);

    /// <param name="CurrentTotal">0 to 100, based on graded or closed work; null if there is none yet.</param>
    /// <param name="FinalTotal">0 to 100, with blank and unreleased results as 0; null if nothing counts.</param>
    /// <param name="Letter">Null until the grades are finalised and all results are released.</param>
    internal sealed record OwnTotalsJson(decimal? CurrentTotal, decimal? FinalTotal, string? Letter);

    /// <param name="Mean">0 to 100; null if there are no results, as are the median, lowest and highest.</param>
    /// <param name="Median">0 to 100.</param>
    /// <param name="Lowest">0 to 100.</param>
    /// <param name="Highest">0 to 100.</param>
    /// <param name="Bins">Ten bin counts: 0 to under 10, and so on; the last bin includes 100.</param>
    internal sealed record DistributionJson(decimal? Mean, decimal? Median, decimal? Lowest, decimal? Highest, IReadOnlyList<int> Bins)
    {
        public static DistributionJson From(Distribution distribution) => new(
            AssignmentTexts.Exact(distribution.Mean),
            AssignmentTexts.Exact(distribution.Median),
            AssignmentTexts.Exact(distribution.Lowest),
            AssignmentTexts.Exact(distribution.Highest),
            distribution.Bins);
    }

    /// <param name="Member">Id of the member.</param>
    /// <param name="Name">The learner's name.</param>
    /// <param name="StudentNumber">May be empty.</param>
    /// <param name="State">The state of the learner's work.</param>
    /// <param name="Result">0 to 100; null if there is none.</param>
    /// <param name="Points">The result out of the assignment's <c>maxPoints</c>.</param>
    /// <param name="Late">Whether it was submitted late.</param>
    /// <param name="AwaitsApproval">Whether the account is awaiting approval; if so, it is excluded from the distribution.</param>
    internal sealed record SubmissionJson(
        Guid Member,
        string Name,
        string StudentNumber,
        [Values("handed-in", "in-progress", "not-yet", "missing", "excused")] string State,
        decimal? Result,
        decimal? Points,
        bool Late,
        bool AwaitsApproval)
    {
        /// <summary>Whether the work is <c>missing</c> because the staff recorded an absence.</summary>
        public bool Absent { get; init; }
    }

    /// <param name="Assignment">The assignment; includes its questions for instructors.</param>
    /// <param name="Distribution">Missing work counts as 0, as in the gradebook's mean.</param>
    /// <param name="Learners">Sorted by student number; empty for a draft.</param>
    internal sealed record AssignmentOverviewJson(
        AssignmentApi.AssignmentJson Assignment, DistributionJson Distribution, IReadOnlyList<SubmissionJson> Learners);

    private static async Task<Results<Ok<CategoriesJson>, NotFound>> GetCategoriesAsync(
        HttpContext http, Guid id, ReadClass reader, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        return TypedResults.Ok(new CategoriesJson([.. view.Seat.Class.GetCategories().Select(ToJson)]));

        CategoryJson ToJson(GradeCategory category)
        {
            var assignments = view.Works.Where(work => work.Assignment.Category == category.Id).Select(work => work.Assignment.Id);
            return new(category.Name, category.Weight, category.DropLowest, [.. assignments]);
        }
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetCategoriesAsync(
        HttpContext http, Guid id, CategoriesJson body, SetCategories categories, CancellationToken cancellationToken)
    {
        // A misspelt property must not remove all categories.
        if (body.Categories is null)
        {
            return new FormErrors("categories", T("영역의 목록이 필요합니다.", "A list of categories is required.")).ToProblem();
        }
        var inputs = body.Categories.OfType<CategoryJson>().Select(category => new CategoryInput(
            category.Name,
            category.Weight?.ToString(CultureInfo.InvariantCulture),
            category.DropLowest?.ToString(CultureInfo.InvariantCulture),
            category.Assignments ?? []));
        return (await categories.HandleAsync(http.User, id, [.. inputs], cancellationToken)).ToApi();
    }

    private static async Task<Results<Ok<OwnTotalsJson>, NotFound>> GetOwnAsync(
        HttpContext http, Guid id, ReadClass reader, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { Seat.IsStaff: false } view) return TypedResults.NotFound();
        return TypedResults.Ok(new OwnTotalsJson(AssignmentTexts.Exact(view.Total), AssignmentTexts.Exact(view.FinalTotal), view.Letter));
    }

    private static async Task<Results<Ok<AssignmentOverviewJson>, NotFound>> GetOverviewAsync(
        HttpContext http,
        Guid id,
        Guid assignment,
        ReadAssignmentOverview reader,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, assignment, cancellationToken) is not { } overview) return TypedResults.NotFound();
        var json = overview.Seat.Manages
            ? AssignmentApi.AssignmentJson.Of(overview.Assignment, course.Content, overview.Seat.Class)
            : AssignmentApi.AssignmentJson.Of(
                overview.Assignment, AssignmentTimes.Of(overview.Assignment, null), course.Content, overview.Seat.Class);
        var learners = overview.Rows.Select(row => new SubmissionJson(
            row.Entry.Member.Id,
            row.Entry.Name,
            row.Entry.Member.StudentNumber,
            ToKey(row.State),
            AssignmentTexts.Exact(row.Cell.Result),
            GradeTexts.Points(row.Cell.Result, overview.Assignment),
            row.Cell.IsLate,
            row.Entry.AwaitsApproval)
        {
            Absent = row.State == WorkState.Absent,
        });
        return TypedResults.Ok(new AssignmentOverviewJson(json, DistributionJson.From(overview.Distribution), [.. learners]));
    }

    private static string ToKey(WorkState state) => state switch
    {
        WorkState.Done => "handed-in",
        WorkState.InProgress => "in-progress",
        WorkState.Missing or WorkState.Absent => "missing",
        WorkState.Excused => "excused",
        _ => "not-yet",
    };
}
