using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>The file for the registrar: one row for each learner, with the final total as it is displayed, and the letter.</summary>
internal static class RegistrarSheet
{
    /// <summary>The same for pages and the API.</summary>
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/final-grades.csv", CsvAsync)
            .RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download final totals and letter grades for the registrar as a CSV file");
        classes.MapGet("{id:guid}/final-grades.xlsx", WorkbookAsync)
            .RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Download final totals and letter grades for the registrar as an Excel workbook");
    }

    private static async Task<Results<PushStreamHttpResult, NotFound>> CsvAsync(
        HttpContext http, Guid id, ReadFinalGrades reader, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } table) return TypedResults.NotFound();
        return TypedResults.Stream(
            file => SheetWriter.WriteCsvAsync(file, ToSheet(table), Zone(table)), SheetWriter.CsvType, FileName(table, "csv"));
    }

    private static async Task<Results<PushStreamHttpResult, NotFound>> WorkbookAsync(
        HttpContext http, Guid id, ReadFinalGrades reader, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(http.User, id, cancellationToken) is not { } table) return TypedResults.NotFound();
        return TypedResults.Stream(
            file => SheetWriter.WriteWorkbookAsync(file, [ToSheet(table)], Zone(table)), SheetWriter.WorkbookType, FileName(table, "xlsx"));
    }

    private static TimeZoneInfo Zone(FinalGradeTable table) => ReaderZone.Find(table.Seat.Class.TimeZone)!;

    private static string FileName(FinalGradeTable table, string extension) =>
        $"{GradeTexts.FinalGrades} {table.Seat.Class.Name}{(table.IsFinalised ? "" : T(" (마무리 전)", " (not finished)"))}.{extension}";

    public static SheetTable ToSheet(FinalGradeTable table) => new(
        GradeTexts.FinalGrades,
        [
            MemberTexts.NumberTitle(table.Seat.Class), T("이름", "Name"), MemberTexts.DepartmentTitle(table.Seat.Class), T("분반", "Section"),
            GradeTexts.FinalTotal, T("등급", "Letter grade"), T("석차", "Rank"),
        ],
        table.Rows.Select(ToRow))
    {
        IsForUpload = true,
    };

    private static IReadOnlyList<SheetValue> ToRow(FinalGradeRow row)
    {
        var member = row.Entry.Member;
        decimal? total = row.FinalTotal is { } millionths ? GradeRounding.ToPercent(millionths) : null;
        return [member.StudentNumber, row.Entry.Name, member.Department, member.GroupName, total, row.Letter, (decimal?)row.Rank];
    }
}
