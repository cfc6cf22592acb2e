using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.Pages;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.TimeZones;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Completion.Reports;

/// <summary>The report for education managers, instructors and administrators; the latter revoke certificates there and replace the key that signs badges.</summary>
internal static class ReportPages
{
    public const string Address = "/completions";

    /// <summary>What <c>of</c> says in a query for completions of classes; anything else asks for those of the course.</summary>
    public const string Classes = "classes";

    /// <summary>What it says for both kinds.</summary>
    public const string All = "all";

    public static void Map(IEndpointRouteBuilder site)
    {
        var report = site.MapGroup(Address).RequireAuthorization(AccountPolicies.Completions);
        report.MapGet("", PageAsync);
        report.MapGet("/csv", CsvAsync);
        BulkEndpoints.MapPages(report);
        var admin = site.MapGroup("/admin").RequireAuthorization(AccountPolicies.Administrator);
        admin.MapGet("/certificates/{number}/revoke", async Task<Results<RazorComponentResult, NotFound>> (string number, CheckCertificate check, CancellationToken cancellationToken) =>
            await check.HandleAsync(number, cancellationToken) is { } found ? RevokePage.Render(
                new() { Certificate = found }) : TypedResults.NotFound());
        admin.MapPost("/certificates/{number}/revoke", RevokeAsync);
        admin.MapPost("/issuer-key", async (HttpContext http, IssuerKeys keys, CancellationToken cancellationToken) =>
        {
            await keys.ReplaceAsync(http.User.UserId(), cancellationToken);
            return TypedResults.LocalRedirect(Address + "?done=key");
        }).TakeOnce();
    }

    /// <summary>What a query asks for, with days as a date field sends them. What is no day, no id and no state does not filter; without a state it is who completed it.</summary>
    public static CompletionFilter Filter(string? from, string? to, string? search, string? of, string? inClass, string? state) => new(
        DayAttribute.Parse(from), DayAttribute.Parse(to), search)
    {
        OfClasses = of == Classes || CompletionStates.NeedsDeadline(state),
        OfAll = of == All && !CompletionStates.NeedsDeadline(state),
        ClassId = Guid.TryParse(inClass, out var id) ? id : null,
        State = CompletionStates.Known.FirstOrDefault(known => known == state) ?? CompletionStates.Done,
    };

    /// <summary>The same of a request, for the log of who looked as well.</summary>
    public static CompletionFilter Filter(HttpRequest request)
    {
        var query = request.Query;
        var filter = Filter(query["from"], query["to"], query["search"], query["of"], query["class"], query["state"])
            .Narrow(query["department"], query["batch"]);
        string path = request.Path.Value?.TrimEnd('/') ?? "";
        if (path.EndsWith(".zip", StringComparison.OrdinalIgnoreCase))
            return filter.ShowsOpen ? filter with { State = CompletionStates.Done } : filter;

        // The page opens with every completion. The file and the API keep their default, the course, on which programs rely.
        bool isPage = path.Equals(Address, StringComparison.OrdinalIgnoreCase);
        return isPage && !query.ContainsKey("of") && filter is { State: CompletionStates.Done, Batch: null } ? filter with { OfAll = true } : filter;
    }

    private static async Task<Results<RedirectHttpResult, RazorComponentResult, NotFound>> RevokeAsync(
        HttpContext http, string number, RevokeCertificate revoke, CheckCertificate check, [FromForm] string? reason, [FromForm] string? replace, CancellationToken cancellationToken)
    {
        var errors = await revoke.HandleAsync(http.User.UserId(), number, reason, replace is not null, cancellationToken);
        if (errors is null) return TypedResults.NotFound();
        var certificate = await check.HandleAsync(number, cancellationToken);
        if (errors.Count == 0) return TypedResults.LocalRedirect($"{Address}?done=revoked&of={(certificate?.Class is null ? "" : Classes)}&search={Uri.EscapeDataString(number)}");
        if (certificate is null) return TypedResults.NotFound();
        return RevokePage.Render(
            new() { Certificate = certificate, Errors = errors, Reason = reason, Replace = replace is not null }).WithStatus(errors);
    }

    private static async Task<RazorComponentResult> PageAsync(
        HttpContext http, CompletionReport completions, CompletionAccess access, BulkCertificates bulk, int? page, string? done,
        ReportedDeadlines deadlines, CancellationToken cancellationToken)
    {
        var filter = Filter(http.Request);
        var classes = await access.ChoiceAsync(http.User, cancellationToken);
        var chosen = classes.FirstOrDefault(classroom => classroom.Id == filter.ClassId);

        // The chart needs the whole class. It comes first, so that the rows are taken from the same reading.
        var pace = await deadlines.ReadPaceAsync(chosen?.Id, cancellationToken);
        var (rows, total) = await completions.HandleAsync(http.User, filter, page ?? 1, cancellationToken);
        return CompletionsPage.Render(new()
        {
            Rows = rows,
            Total = total,
            Page = Math.Max(1, page ?? 1),
            Filter = filter,
            Classes = classes,
            Listed = chosen is null ? [] : await completions.ListMembersAsync(http.User, filter, cancellationToken),
            Pace = pace,
            Departments = await access.ListDepartmentsAsync(http.User, chosen?.Id, cancellationToken),
            Batches = await bulk.ListBatchesAsync(http.User, filter.ClassId, cancellationToken),
            Done = done,
        });
    }

    private static async Task CsvAsync(
        HttpContext http, CompletionReport completions, CompletionAccess access, CancellationToken cancellationToken)
    {
        var filter = Filter(http.Request);
        var (rows, _) = await completions.HandleAsync(http.User, filter, null, cancellationToken);
        http.Response.ContentType = SheetWriter.CsvType;
        http.Response.Headers.ContentDisposition = "attachment; filename=\"completions.csv\"";
        var korea = ReaderZone.Find("Asia/Seoul")!;

        // Programs read the file of all classes, so only that of one class has the class's own words.
        var chosen = (await access.ChoiceAsync(http.User, cancellationToken)).Where(classroom => classroom.Id == filter.ClassId).ToList();
        bool hasTerm = filter.ShowsClasses && chosen is not [{ IsCompany: true, Term: "" }];
        bool hasValidity = rows.Any(row => row.ValidUntil is not null);
        bool hasStates = rows.Any(row => row.Badge is not null);
        var table = new SheetTable(
            T("수료 현황", "Completions"),
            [
                T("이름", "Name"), T("이메일", "E-mail"), T("수료 일시", "Completed"), T("발급번호", "Certificate"), T("발급 일시", "Issued"), T("취소 일시", "Revoked"),
                .. filter.ShowsClasses ? new[] { T("수업", "Class") } : [],
                .. hasTerm ? new[] { T("학기", "Term") } : [],
                .. filter.ShowsOpen ? OpenTitles : [],
                MemberTexts.Word(chosen, T("학번·사번", "Student or employee number")), MemberTexts.Word(chosen, T("학과·부서", "Department")),
                .. hasStates ? new[] { T("진도", "Pace"), DeadlineTexts.ColumnTitle } : [],
                .. hasValidity ? new[] { T("유효 기한", "Valid until") } : [],
            ],
            rows.Select(row => (IReadOnlyList<SheetValue>)
            [
                row.Name, row.Email, AsPrinted(row.CompletedAt, row), row.Certificate,
                AsPrinted(row.IssuedAt, row), AsPrinted(row.RevokedAt, row),
                .. filter.ShowsClasses ? new SheetValue[] { row.Class } : [],
                .. hasTerm ? new SheetValue[] { row.Term } : [],
                .. filter.ShowsOpen ? OpenValues(row) : [],
                row.StudentNumber, row.Department,
                .. hasStates ? new SheetValue[] { row.Badge?.Text, row.CompleteBy } : [],
                .. hasValidity ? new SheetValue[] { AsPrinted(row.ValidUntil, row) } : [],
            ]));
        // In the time of Korea, by whose days the filter goes.
        await SheetWriter.WriteCsvAsync(http.Response.Body, table, korea, cancellationToken);

        DateTimeOffset? AsPrinted(DateTimeOffset? time, CompletionRow row) => CertificateDay.Shift(time, row.Zone, korea);
    }

    /// <summary>Columns of a list that holds others than those who completed it: behind the usual ones.</summary>
    private static string[] OpenTitles =>
    [
        T("상태", "Status"), T("채운 조건", "Requirements met"), T("전체 조건", "Requirements"), T("마지막 학습", "Last active"),
        T($"최근 {OpenLearners.ActiveDays}일 안에 학습", $"Active in the last {OpenLearners.ActiveDays} days"),
    ];

    private static SheetValue[] OpenValues(CompletionRow row) =>
    [
        CompletionStates.FileValue(row.State), (decimal?)row.Met, (decimal?)row.Required, row.LastActiveAt,
        row.ActiveLately switch { true => T("예", "yes"), false => T("아니요", "no"), _ => "" },
    ];
}
