using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Grounds;
using KafkaQuiz.Web.Features.Completion.Pages;
using KafkaQuiz.Web.Features.Completion.Validity;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Who completed a class, as a file: the learners and the order that the page shows.</summary>
internal static class ClassCompletionSheet
{
    /// <summary>The same for pages and the API.</summary>
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion.csv", CsvAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download each learner's completion status and unmet requirements as an Excel-compatible CSV file");
        classes.MapGet("{id:guid}/completion.xlsx", WorkbookAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download each learner's completion status and unmet requirements as an Excel workbook");
    }

    /// <param name="requirements">Adds columns for the pace, and for each requirement's score, date, supervision and attempt.</param>
    private static async Task<Results<PushStreamHttpResult, NotFound>> CsvAsync(
        HttpContext http,
        Guid id,
        string? search,
        string? group,
        [Values(typeof(ClassCompletionReport), From = nameof(ClassCompletionReport.States))] string? state,
        [Values(typeof(ClassCompletionReport), From = nameof(ClassCompletionReport.Orders))] string? sort,
        string? department,
        bool? requirements,
        ClassCompletionReport report,
        WorkHistories histories,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var query = new ClassCompletionQuery(search, group, state, sort, null) { Department = department };
        if (await report.ExportAsync(http.User, id, query, cancellationToken) is not { } table) return TypedResults.NotFound();
        if (requirements == true) table = await histories.DescribeAsync(table, cancellationToken);
        var sheet = Of(table, course.Content, requirements == true);
        return TypedResults.Stream(
            file => SheetWriter.WriteCsvAsync(file, sheet, Zone(table)), SheetWriter.CsvType, FileName(table, "csv"));
    }

    /// <param name="requirements">Adds columns for the pace, and for each requirement's score, date, supervision and attempt.</param>
    private static async Task<Results<PushStreamHttpResult, NotFound>> WorkbookAsync(
        HttpContext http,
        Guid id,
        string? search,
        string? group,
        [Values(typeof(ClassCompletionReport), From = nameof(ClassCompletionReport.States))] string? state,
        [Values(typeof(ClassCompletionReport), From = nameof(ClassCompletionReport.Orders))] string? sort,
        string? department,
        bool? requirements,
        ClassCompletionReport report,
        WorkHistories histories,
        CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var query = new ClassCompletionQuery(search, group, state, sort, null) { Department = department };
        if (await report.ExportAsync(http.User, id, query, cancellationToken) is not { } table) return TypedResults.NotFound();
        if (requirements == true) table = await histories.DescribeAsync(table, cancellationToken);
        var sheet = Of(table, course.Content, requirements == true);
        return TypedResults.Stream(
            file => SheetWriter.WriteWorkbookAsync(file, [sheet], Zone(table)), SheetWriter.WorkbookType, FileName(table, "xlsx"));
    }

    private static TimeZoneInfo Zone(ClassCompletionTable table) => ReaderZone.Find(table.Seat.Class.TimeZone)!;

    /// <summary>The columns of the requirements depend on the class's rule, so a program gets them only if it asks.</summary>
    public static SheetTable Of(ClassCompletionTable table, CourseContent content, bool withRequirements)
    {
        string[] notes = table.People.Any(row => DescribeFlags(row, table).Length > 0) ? [MemberFlagTexts.ColumnTitle] : [];
        string[] validity = table.People.Any(row => row.Completion?.ValidUntil is not null) ? [ValidityTexts.Title] : [];
        var requirements = withRequirements ? new RequirementColumns(table, content, Zone(table)) : null;
        bool hasChanges = withRequirements && table.People.Any(row => row.Review.Changes.Count + row.Review.Decisions.Count > 0);
        string[] changes = hasChanges ? [T("수료 후 변경", "Changes since completion")] : [];
        return new(
            T("수료", "Completion"),
            [
                MemberTexts.NumberTitle(table.Seat.Class), T("이름", "Name"), MemberTexts.DepartmentTitle(table.Seat.Class),
                T("조", "Group"), T("이메일", "E-mail"),
                T("수료 일시", "Completed"), T("발급번호", "Certificate"), T("취소 일시", "Revoked"), T("남은 조건", "Remaining"), T("상태", "Status"),
                .. notes,
                .. requirements?.Titles ?? [],
                .. changes,
                .. validity,
            ],
            table.People.Select(row => (IReadOnlyList<SheetValue>)
            [
                row.Entry.Listed.StudentNumber, row.Entry.Name, row.Entry.Listed.Department, row.Entry.Listed.GroupName, row.Entry.Email,
                CertificateDay.Shift(row.Completion?.CompletedAt, row.Zone, Zone(table)), row.Certificate, row.Completion?.RevokedAt,
                string.Join("; ", ListRemaining(row, table, content)),
                DescribeState(row, table),
                .. notes.Select(_ => (SheetValue)DescribeFlags(row, table)),
                .. requirements?.GetValues(row) ?? [],
                .. changes.Select(_ => (SheetValue)DescribeChanges(row.Review, table, content)),
                .. validity.Select(_ => (SheetValue)row.Completion?.ValidUntil),
            ]));
    }

    private static IEnumerable<string> ListRemaining(ClassCompletionRow row, ClassCompletionTable table, CourseContent content) =>
        row.Decision.Status is CompletionStatus.Excused or CompletionStatus.Unsettled or CompletionStatus.TooLate
            ? StatusTexts.ListReasons(row, table, content)
            : row.Missing.Select(open => RequirementTexts.Missing(open, content, table.Assignments, Zone(table)));

    private static string DescribeChanges(CompletionReview review, ClassCompletionTable table, CourseContent content) =>
        string.Join("; ", GroundsTexts.Describe(review, table, content).Concat(review.IsPending ? [GroundsTexts.Pending] : []));

    private static string DescribeFlags(ClassCompletionRow row, ClassCompletionTable table) =>
        string.Join(" / ", MemberFlagTexts.List(row.Entry, table.Seat.Class).Select(flag => flag.Text));

    /// <summary>Of somebody whose data was erased only this says that they completed the class.</summary>
    private static string DescribeState(ClassCompletionRow row, ClassCompletionTable table) => row.State switch
    {
        _ when row.Decision.Status is CompletionStatus.UnderReview or CompletionStatus.Expired =>
            StatusTexts.Describe(row.Decision.Status).Text,
        "done" => T("수료함", "Completed"),
        "revoked" => T("취소됨", "Revoked"),
        _ when table.Seat.Class.FinishedAt is not null => StatusTexts.NotCompleted,
        _ => T("수료 전", "Not yet"),
    };

    private static string FileName(ClassCompletionTable table, string ending) => $"{T("수료", "Completion")} {table.Seat.Class.Name}.{ending}";
}
