using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Grades.Json;

/// <summary>Import of grades under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class GradeImportApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/grades/preview", PreviewAsync).WithMetadata(SheetUpload.PreviewLimit).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Preview each row of a grade file without saving; send the .xlsx, .xls or CSV file as the raw request body");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/grades", ImportAsync).WithMetadata(SheetUpload.ConfirmLimit)
            .WithSummary("Import grades for an assignment atomically; the grade history records who set each grade, when and why");
    }

    /// <param name="Column">Title of the column from which the grades were read.</param>
    /// <param name="OutOf">Maximum points.</param>
    /// <param name="Rows">Every row of the file.</param>
    /// <param name="Absent">Learners with no grade for this offline work, either already recorded or in the file.</param>
    internal sealed record PreviewJson(string Column, decimal OutOf, IReadOnlyList<GradeRowJson> Rows, IReadOnlyList<AbsentJson> Absent)
    {
        /// <summary>The maximum that the file states for the column; null if it states none.</summary>
        public decimal? StatedMaximum { get; init; }

        /// <summary>The columns that can hold grades or comments.</summary>
        public IReadOnlyList<SheetColumn> Columns { get; init; } = [];

        public static PreviewJson Of(GradesPreview preview) => new(
            preview.Column, preview.OutOf, [.. preview.Rows.Select(row => GradeRowJson.Of(row, preview.Seat.Class))],
            [.. preview.Absent.Select(entry => new AbsentJson(entry.Member.Id, entry.Name, entry.Member.StudentNumber))])
        {
            StatedMaximum = preview.StatedMaximum,
            Columns = preview.Roster?.OtherColumns ?? [],
        };
    }

    /// <param name="Row">Row number in the file.</param>
    /// <param name="Plan">For an accepted row: <c>set</c> or <c>same</c>; otherwise <c>skip</c>.</param>
    /// <param name="Sure">False if the row needs manual review.</param>
    /// <param name="Member">Id of the learner; null if no learner in the class matches.</param>
    /// <param name="Name">The learner's name or, if there is no match, the name in the file.</param>
    /// <param name="Grade">
    /// The grade as written in the file, with the file's maximum (<c>37/40</c>) if that differs from the assignment's. Send this value to
    /// the import.
    /// </param>
    /// <param name="Before">The current grade, 0 to 100; null if there is none.</param>
    /// <param name="After">The grade in the file, 0 to 100; null if there is none.</param>
    /// <param name="Comment">Comment for the learner; null if the file has none.</param>
    /// <param name="Notes">The reasons for this outcome.</param>
    /// <param name="Final">True if the row changes the grade only when it is imported with <c>final</c>.</param>
    internal sealed record GradeRowJson(
        int Row,
        [Values(typeof(GradePlan))] string Plan,
        bool Sure,
        Guid? Member,
        string? Name,
        string Grade,
        decimal? Before,
        decimal? After,
        string? Comment,
        IReadOnlyList<string> Notes,
        bool Final)
    {
        public static GradeRowJson Of(PlannedGrade planned, Classroom classroom) => new(
            planned.Row.Number, planned.Plan switch { GradePlan.Set => "set", GradePlan.Same => "same", _ => "skip" }, planned.IsSure, planned.Entry?.Member.Id,
            planned.Entry?.Name ?? planned.Row.Person?.Name, planned.Grade, AssignmentTexts.Exact(planned.Before), AssignmentTexts.Exact(planned.After),
            planned.Comment.Length > 0 ? planned.Comment : null, [.. planned.Notes.Select(note => MemberTexts.Word(classroom, note))],
            planned.IsFinal);
    }

    /// <param name="Member">Id of the learner.</param>
    /// <param name="Name">The learner's name.</param>
    /// <param name="StudentNumber">May be empty.</param>
    internal sealed record AbsentJson(Guid Member, string Name, string StudentNumber);

    private static async Task<Results<Ok<PreviewJson>, NotFound, ValidationProblem>> PreviewAsync(
        HttpContext http,
        Guid id,
        Guid assignment,
        string? column,
        string? commentColumn,
        decimal? outOf,
        string? sheet,
        string? numberColumn,
        string? nameColumn,
        string? emailColumn,
        PreviewGrades previews,
        CancellationToken cancellationToken)
    {
        var people = new SheetChoice { Sheet = sheet, NumberColumn = numberColumn, NameColumn = nameColumn, EmailColumn = emailColumn };
        var choice = new GradeFileChoice(people.ToOptions(canAsk: false), column, commentColumn, outOf);
        var answer = await previews.HandleAsync(http.User, id, assignment, http.Request.Body, choice, cancellationToken);
        if (answer is GradesPreview { GradeLetter: null, Roster: { } roster }) answer = ChooseColumn(roster);
        if (answer is GradesPreview { NeedsMaximum: true } preview) answer = AskForMaximum(preview.Column);
        return answer.ToApi(PreviewJson.Of);
    }

    private static FormErrors AskForMaximum(string column) => new("outOf", T(
        $"'{column}' 열이 몇 점 만점인지 파일에 없습니다. 만점을 outOf에 입력해 주세요. 백분율이면 100입니다.",
        $"The file does not say what the column '{column}' is out of. Specify the maximum in “outOf”, or 100 for percentages."));

    private static FormErrors ChooseColumn(Roster roster)
    {
        if (roster.OtherColumns.Count == 0) return new("column", T("파일에 점수가 있는 열이 없습니다.", "The file has no column with grades."));
        string titles = string.Join(", ", roster.OtherColumns.Select(column => $"{column.Letter}: {column.Title}"));
        return new("column", T(
            $"점수가 있는 열의 제목이나 문자를 column에 입력해 주세요. 파일에 있는 열: {titles}",
            $"Specify the grade column in “column”, by its header or letter. The file has: {titles}"));
    }

    private static async Task<Results<Ok<ImportedGrades>, NotFound, ValidationProblem>> ImportAsync(
        HttpContext http, Guid id, Guid assignment, GradesForm body, ImportGrades import, CancellationToken cancellationToken) =>
        (await import.HandleAsync(http.User, id, assignment, body, cancellationToken)).ToApi(imported => imported);
}
