using System.Globalization;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Teaching.Overview;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Grades.Totals.Json;

/// <summary>Final grades under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class FinalGradesApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/final-grades", GetAsync)
            .WithSummary("Get final totals, ranks and letter grades, with their distribution and history");
        classes.MapPut("{id:guid}/final-grades/scale", SetScaleAsync)
            .WithSummary("Set the letter grade scale, using cut-offs or quotas");
        classes.MapPut("{id:guid}/final-grades/{member:guid}", OverrideAsync)
            .WithSummary("Override a learner's letter grade with a reason; an empty letter removes the override");
        classes.MapPost("{id:guid}/final-grades/finalise", FinaliseAsync)
            .WithSummary("Finalise grades: store the letter grades and block changes until the grades are reopened");
        classes.MapPost("{id:guid}/final-grades/reopen", ReopenAsync)
            .WithSummary("Reopen finalised grades with a reason");
        RegistrarSheet.Map(classes);
    }

    /// <param name="Letter">Such as <c>A+</c>.</param>
    /// <param name="Limit">The minimum total; with quotas, the percentage of the class that may get this letter or a better one.</param>
    internal sealed record LetterBandJson(string? Letter, decimal? Limit);

    /// <param name="Method">How letters are assigned.</param>
    /// <param name="Bands">The passing letters, best first.</param>
    /// <param name="FailLetter">Defaults to <c>F</c>.</param>
    /// <param name="Ties">With quotas, the letter for a tie across a boundary: <c>lower</c> (the default) or <c>higher</c>.</param>
    /// <param name="PassMark">With quotas, the pass mark: totals below it fail.</param>
    /// <param name="PerSection">With quotas: whether each section is ranked separately and has its own quotas.</param>
    internal sealed record LetterScaleJson(
        [Values(LetterScaleForm.Cutoffs, LetterScaleForm.Quotas)] string? Method,
        IReadOnlyList<LetterBandJson>? Bands,
        string? FailLetter,
        [Values(LetterScaleForm.Lower, LetterScaleForm.Higher)] string? Ties,
        decimal? PassMark,
        bool? PerSection)
    {
        public static LetterScaleJson From(LetterScale scale)
        {
            var form = LetterScaleForm.FromScale(scale);
            var bands = scale.Bands.Select(band => new LetterBandJson(band.Letter, band.Limit));
            return new(form.Method, [.. bands], scale.FailLetter, form.Ties, scale.PassMark, scale.PerSection);
        }

        public LetterScaleForm ToForm()
        {
            var bands = (Bands ?? []).OfType<LetterBandJson>()
                .Select(band => (band.Letter, band.Limit?.ToString(CultureInfo.InvariantCulture)));
            return new(Method, [.. bands], FailLetter, Ties, PassMark?.ToString(CultureInfo.InvariantCulture))
            {
                PerSection = PerSection == true,
            };
        }
    }

    /// <param name="Member">Id of the member.</param>
    /// <param name="Name">The learner's name.</param>
    /// <param name="StudentNumber">May be empty.</param>
    /// <param name="CurrentTotal">0 to 100, excluding blanks.</param>
    /// <param name="FinalTotal">0 to 100, with blanks as 0. Rank and letter use it rounded to two decimals.</param>
    /// <param name="Blanks">The number of assignments without a result.</param>
    /// <param name="Rank">Starts at 1; null without a scale or a total.</param>
    /// <param name="Letter">The effective letter grade.</param>
    /// <param name="ScaleLetter">The letter grade according to the scale.</param>
    /// <param name="BoundaryTie">Whether the tie rule decided <paramref name="ScaleLetter"/>.</param>
    /// <param name="OverrideReason">Null unless the letter grade was overridden.</param>
    /// <param name="Duplicate">Whether another member has the same student number.</param>
    internal sealed record FinalGradeJson(
        Guid Member,
        string Name,
        string StudentNumber,
        decimal? CurrentTotal,
        decimal? FinalTotal,
        int Blanks,
        int? Rank,
        string? Letter,
        string? ScaleLetter,
        bool BoundaryTie,
        string? OverrideReason,
        bool Duplicate)
    {
        /// <summary>The letter grade that was published for the appeal period; null if none was.</summary>
        public string? ProvisionalLetter { get; init; }
    }

    /// <param name="Action">What was done.</param>
    /// <param name="At">UTC.</param>
    /// <param name="By">Name of the user who made the decision; empty if that account was deleted.</param>
    /// <param name="Member">For an override: the member it applies to.</param>
    /// <param name="Letter">For an override: the letter grade; empty if the override was removed.</param>
    /// <param name="Why">The reason.</param>
    internal sealed record FinalGradeChangeJson(
        [Values(typeof(FinalGradeAction), Except = ["appeal", "reply"])] string Action,
        DateTimeOffset At,
        string By,
        Guid? Member,
        string Letter,
        string Why);

    /// <param name="FinalisedAt">UTC; null if the grades are not finalised.</param>
    /// <param name="Version">Changes whenever a total or letter changes; pass it when you finalise.</param>
    /// <param name="Scale">Null until one is set.</param>
    /// <param name="Distribution">Distribution of the final totals.</param>
    /// <param name="Letters">The number of learners with each letter grade.</param>
    /// <param name="Learners">Sorted by student number.</param>
    /// <param name="History">Newest first.</param>
    internal sealed record FinalGradesJson(
        DateTimeOffset? FinalisedAt,
        string Version,
        LetterScaleJson? Scale,
        TotalsApi.DistributionJson Distribution,
        IReadOnlyList<LetterCount> Letters,
        IReadOnlyList<FinalGradeJson> Learners,
        IReadOnlyList<FinalGradeChangeJson> History)
    {
        /// <summary>The end of the appeal period in UTC; null unless provisional letter grades are published.</summary>
        public DateTimeOffset? AppealsUntil { get; init; }

        /// <summary>Everything that is still open before finalising, blocking items first.</summary>
        public IReadOnlyList<OpenItem> Open { get; init; } = [];
    }

    /// <param name="Letter">A letter of the scale, or <c>I</c> for incomplete; empty removes the override.</param>
    /// <param name="Why">The reason, up to 500 characters.</param>
    internal sealed record LetterOverrideJson(string? Letter, string? Why);

    /// <param name="BlanksAsZero">Confirms that blank grades count as 0; required if there are any.</param>
    /// <param name="Version">If given, the request is rejected if the grades have changed since they were read.</param>
    /// <param name="EndAppeals">Confirms that the appeal period ends early; required while it is running.</param>
    internal sealed record FinaliseJson(bool? BlanksAsZero, string? Version, bool? EndAppeals);

    /// <param name="Why">The reason, up to 500 characters.</param>
    internal sealed record ReopenGradesJson(string? Why);

    private static async Task<Results<Ok<FinalGradesJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, ReadFinalGrades reader, FinalGradeChecks checks, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } table) return TypedResults.NotFound();
        return TypedResults.Ok(new FinalGradesJson(
            table.Seat.Class.FinalisedAt,
            table.GetVersion(),
            table.Scale is null ? null : LetterScaleJson.From(table.Scale),
            TotalsApi.DistributionJson.From(Distribution.FromResults(table.Rows.Select(row => row.FinalTotal))),
            table.CountLetters(),
            [.. table.Rows.Select(ToLearnerJson)],
            [.. table.History.Select(ToChangeJson)])
        {
            AppealsUntil = table.Seat.Class.AppealsUntil,
            Open = await checks.ListAsync(table, cancellationToken),
        });
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> SetScaleAsync(
        HttpContext http, Guid id, LetterScaleJson body, DecideFinalGrades decide, CancellationToken cancellationToken) =>
        (await decide.SetScaleAsync(http.User, id, body.ToForm(), cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> OverrideAsync(
        HttpContext http, Guid id, Guid member, LetterOverrideJson body, DecideFinalGrades decide, CancellationToken cancellationToken) =>
        (await decide.OverrideAsync(http.User, id, member, body.Letter, body.Why, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> FinaliseAsync(
        HttpContext http, Guid id, FinaliseJson body, DecideFinalGrades decide, CancellationToken cancellationToken) =>
        (await decide.FinaliseAsync(http.User, id, body.BlanksAsZero == true, body.EndAppeals == true, body.Version, cancellationToken))
            .ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ReopenAsync(
        HttpContext http, Guid id, ReopenGradesJson body, DecideFinalGrades decide, CancellationToken cancellationToken) =>
        (await decide.ReopenAsync(http.User, id, body.Why, cancellationToken)).ToApi();

    private static FinalGradeJson ToLearnerJson(FinalGradeRow row) => new(
        row.Entry.Member.Id,
        row.Entry.Name,
        row.Entry.Member.StudentNumber,
        AssignmentTexts.Exact(row.CurrentTotal),
        AssignmentTexts.Exact(row.FinalTotal),
        row.Blanks,
        row.Rank,
        row.Letter,
        row.Award?.Letter,
        row.Award?.IsBoundaryTie ?? false,
        row.Override?.Why,
        row.Entry.IsDuplicate)
    {
        ProvisionalLetter = row.Provisional?.Letter,
    };

    private static FinalGradeChangeJson ToChangeJson(FinalGradeHistoryEntry entry)
    {
        var change = entry.Change;
        string action = change.Action switch
        {
            FinalGradeAction.Finalise => "finalise",
            FinalGradeAction.Publish => "publish",
            FinalGradeAction.Reopen => "reopen",
            _ => "override",
        };
        return new(action, change.At, entry.By, change.MemberId, change.Letter, change.Why);
    }
}
