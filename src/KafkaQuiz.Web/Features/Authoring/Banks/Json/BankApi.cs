using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks.Pages;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Json;

/// <summary>Banks under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class BankApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var banks = api.MapBanks().WithTags("banks");
        banks.MapGet("", ListAsync).WithSummary("List the question banks that you own or that are shared with you");
        banks.MapPost("", CreateAsync).TakeOnce().WithSummary("Create a private question bank");

        var bank = banks.MapOneBank();
        bank.MapPut("", RenameAsync).WithSummary("Rename a bank");
        bank.MapDelete("", DeleteAsync).WithSummary("Delete a bank that is not used by any assignment");
        bank.MapGet("/shares", ListSharesAsync).WithSummary("List the colleagues a bank is shared with");
        bank.MapPut("/shares", ShareAsync).WithSummary("Share a bank with a colleague, or stop sharing it");
        bank.MapGet("/questions", SearchAsync).For(BankRole.Reader).WithSummary("List or search the questions in a bank");
        bank.MapGet("/questions/{name}", FindAsync).For(BankRole.Reader).WithSummary("Get a question as YAML, including its answer key");
        bank.MapPut("/questions/{name}", SaveAsync).For(BankRole.Editor).ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Save or publish a question; returns 409 if someone else has saved it since your revision");
        bank.MapPut("/questions/{name}/retired", RetireAsync).For(BankRole.Editor)
            .WithSummary("Retire a question so that it is no longer drawn, or restore it");
        bank.MapGet("/questions/{name}/versions", ListVersionsAsync).For(BankRole.Reader)
            .WithSummary("List the published versions of a question");
        bank.MapPost("/copies", CopyAsync).For(BankRole.Editor).TakeOnce().WithSummary("Copy a course question into a bank as a draft");
        bank.MapPost("/images", UploadAsync).For(BankRole.Editor).WithMetadata(new BodyLimit(QuestionImage.MaxBytes * 2))
            .WithSummary("Upload an image; send the PNG, JPEG, GIF or WebP file as the raw request body");
        bank.MapPost("/import", ImportAsync).For(BankRole.Editor).WithMetadata(new BodyLimit(ExchangePages.MaxBodyBytes))
            .RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Import questions from a file sent as the raw request body; "
                + "mode is review (the default, a dry run), draft or publish; doubtful items are published only if confirm lists them");
        bank.MapGet("/export", ExportAsync).For(BankRole.Reader).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Export published questions as moodle, qti or yaml, or with their notes and pictures as an archive, "
                + "and report what the format cannot represent");
        bank.MapGet("/reports", ListReportsAsync).For(BankRole.Editor)
            .WithSummary("List learners' open reports about the questions in a bank");
        bank.MapPost("/reports/{report:guid}/resolve", ResolveAsync).For(BankRole.Editor).WithSummary("Mark a report as resolved");

        api.MapPut("/attempts/{id:guid}/items/{position:int}/report", ReportAsync).RequireAuthorization(AccountPolicies.Account)
            .WithTags("banks").WithSummary("Report a problem with a question in your attempt");
    }

    private static Results<NoContent, NotFound, ValidationProblem> ToResult(FormErrors? errors) => errors switch
    {
        null => TypedResults.NotFound(),
        { Count: > 0 } => errors.ToProblem(),
        _ => TypedResults.NoContent(),
    };

    private static async Task<Ok<List<BankJson>>> ListAsync(HttpContext http, BankAccess access, CancellationToken cancellationToken) =>
        TypedResults.Ok((await access.ListAsync(http.User, cancellationToken)).ConvertAll(BankJson.From));

    private static async Task<Results<Ok<BankJson>, ValidationProblem>> CreateAsync(
        HttpContext http, BankNameBody body, ManageBank manage, CancellationToken cancellationToken)
    {
        var (bank, errors) = await manage.CreateAsync(http.User.UserId(), body.Name, cancellationToken);
        return bank is null ? errors.ToProblem() : TypedResults.Ok(BankJson.From(new(bank, http.User.UserId(), BankRole.Owner)));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> RenameAsync(
        string bank, BankNameBody body, BankAccess access, ManageBank manage, CancellationToken cancellationToken) =>
        ToResult(await manage.RenameAsync(access.Opened(bank), body.Name, cancellationToken));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        string bank, BankAccess access, ManageBank manage, CancellationToken cancellationToken) =>
        ToResult(await manage.DeleteAsync(access.Opened(bank), cancellationToken));

    private static async Task<Results<Ok<List<BankColleague>>, NotFound>> ListSharesAsync(
        string bank, BankAccess access, ManageBank manage, CancellationToken cancellationToken) =>
        TypedResults.Ok(await manage.ListSharesAsync(access.Opened(bank), cancellationToken));

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ShareAsync(
        string bank, BankShareBody body, BankAccess access, ManageBank manage, CancellationToken cancellationToken) =>
        ToResult(await manage.ShareAsync(access.Opened(bank), body.Email, body.Access, cancellationToken));

    private static async Task<Results<Ok<BankListing>, NotFound>> SearchAsync(
        string bank, string? search, int? page, BankAccess access, ReadBank read, CancellationToken cancellationToken) =>
        TypedResults.Ok(await read.SearchAsync(access.Opened(bank), search, page, cancellationToken));

    private static async Task<Results<Ok<BankQuestionJson>, NotFound>> FindAsync(
        string bank, string name, BankAccess access, ReadBank read, SaveQuestion save, CancellationToken cancellationToken)
    {
        if (await read.FindAsync(access.Opened(bank), name, cancellationToken) is not { } row) return TypedResults.NotFound();
        var (reading, _) = await save.ValidateAsync(access.Opened(bank), name, row.Yaml, cancellationToken);
        return TypedResults.Ok(BankQuestionJson.From(row, reading.Problems));
    }

    private static async Task<Results<Ok<BankQuestionJson>, NotFound, ValidationProblem, ProblemHttpResult>> SaveAsync(
        string bank, string name, QuestionBody body, BankAccess access, SaveQuestion save, CancellationToken cancellationToken)
    {
        var result = await save.HandleAsync(access.Opened(bank), name, body, cancellationToken);
        if (result.Status == SaveStatus.Saved) return TypedResults.Ok(BankQuestionJson.From(result.Stored!, result.Problems));
        if (result.Status == SaveStatus.Conflict)
        {
            string detail = T("다른 사람이 먼저 저장했습니다. 문제를 다시 읽고 변경 내용을 반영하세요.", "Somebody else saved this question first. Reload it and merge your changes.");
            return TypedResults.Problem(detail, statusCode: StatusCodes.Status409Conflict);
        }

        var messages = result.Problems.Where(problem => problem.IsError).Select(problem => $"{problem.Fault.Place.Line}: {problem.Text.Shown()}");
        return new FormErrors("yaml", string.Join('\n', messages)).ToProblem();
    }

    private static async Task<Results<NoContent, NotFound>> RetireAsync(
        string bank, string name, QuestionRetiredBody body, BankAccess access, SaveQuestion save, CancellationToken cancellationToken) =>
        await save.RetireAsync(access.Opened(bank), name, body.Retired, cancellationToken) ? TypedResults.NoContent() : TypedResults.NotFound();

    private static async Task<Results<Ok<List<BankVersionEntry>>, NotFound>> ListVersionsAsync(
        string bank, string name, BankAccess access, ReadBank read, CancellationToken cancellationToken) =>
        TypedResults.Ok(await read.ListVersionsAsync(access.Opened(bank), name, cancellationToken));

    private static async Task<Results<Ok<BankQuestionJson>, NotFound, ValidationProblem>> CopyAsync(
        HttpContext http, string bank, QuestionCopyBody body, BankAccess access, SaveQuestion save, ExamineeKeys keys,
        CancellationToken cancellationToken)
    {
        if (await keys.WithholdsAsync(http.User, body.Question?.Trim(), cancellationToken))
            return new FormErrors("question", ExamineeKeys.Refusal).ToProblem();
        return await save.CopyAsync(access.Opened(bank), body.Question, cancellationToken) is { } copy
            ? TypedResults.Ok(BankQuestionJson.From(copy, []))
            : BankPages.NotCopied().ToProblem();
    }

    private static async Task<Results<Ok<BankImageJson>, NotFound, ValidationProblem>> UploadAsync(
        HttpContext http, string bank, BankAccess access, SaveQuestion save, CancellationToken cancellationToken)
    {
        byte[] bytes = await ExchangeQuestions.ReadUploadAsync(http.Request.Body, QuestionImage.MaxBytes, cancellationToken);
        return await save.UploadAsync(access.Opened(bank), bytes, cancellationToken) is { } image
            ? TypedResults.Ok(new BankImageJson(image.Path))
            : new FormErrors("", SaveQuestion.ImageError).ToProblem();
    }

    private static async Task<Results<Ok<QuestionImportJson>, NotFound, ValidationProblem>> ImportAsync(
        HttpContext http,
        string bank,
        [Values("review", "draft", "publish")] string? mode,
        [Values("number", "text")] string? answerColumn,
        [Values("0", "1")] string? firstChoice,
        string? columns,
        bool? noHeader,
        [Values("sheet", "text")] string? readAs,
        string? confirm,
        BankAccess access,
        ExchangeQuestions exchange,
        CancellationToken cancellationToken)
    {
        if (mode is not (null or "review" or "draft" or "publish"))
            return new FormErrors("mode", T("review, draft, publish 중 하나여야 합니다.", "Must be review, draft or publish.")).ToProblem();
        byte[] file = await ExchangeQuestions.ReadUploadAsync(http.Request.Body, ImportLimits.MaxFileBytes, cancellationToken);
        if (ExchangeQuestions.ParseOptions(answerColumn, firstChoice, columns, noHeader == true, readAs, confirm) is not { } options)
        {
            string roles = string.Join(", ", Enum.GetNames<ColumnRole>()).ToLowerInvariant();
            return new FormErrors("", T(
                $"firstChoice는 0 또는 1, readAs는 sheet 또는 text, confirm은 all 또는 항목 번호 목록이어야 하고, columns에는 다음 값만 쓸 수 있습니다: {roles}",
                "firstChoice must be 0 or 1, readAs sheet or text, confirm all or a list of item numbers, "
                + $"and columns a list of: {roles}")).ToProblem();
        }

        var (report, errors) = mode is null or "review"
            ? (await exchange.ReviewAsync(access.Opened(bank), file, options, cancellationToken), null)
            : await exchange.ImportAsync(access.Opened(bank), file, options, mode == "publish", cancellationToken);
        if (errors is not null) return errors.ToProblem();
        return report.Refusal is { } refusal ? new FormErrors("", refusal.Shown()).ToProblem() : TypedResults.Ok(QuestionImportJson.From(report));
    }

    private static async Task<Results<Ok<QuestionExportJson>, NotFound, ValidationProblem>> ExportAsync(
        string bank, [Values("moodle", "qti", "yaml", "archive")] string? format, int? variants,
        BankAccess access, ExchangeQuestions exchange, CancellationToken cancellationToken)
    {
        if (await exchange.ExportAsync(access.Opened(bank), format, variants, withTitles: false, cancellationToken) is not { } result)
            return new FormErrors("format", T("moodle, qti, yaml, archive 중 하나여야 합니다.", "Must be moodle, qti, yaml or archive."))
                .ToProblem();
        var questions = result.Questions.Select(entry => new ExportItemJson(entry.Id, entry.Variants, [.. entry.Losses.Select(loss => loss.Message.Shown())]));
        var omissions = result.Omissions.Select(omission => omission.Shown());
        return TypedResults.Ok(new QuestionExportJson(bank + result.Extension, result.File, [.. questions], [.. omissions]));
    }

    private static async Task<Results<Ok<List<OpenQuestionReport>>, NotFound>> ListReportsAsync(
        string bank, BankAccess access, QuestionReports reports, CancellationToken cancellationToken) =>
        TypedResults.Ok(await reports.ListOpenAsync(access.Opened(bank), cancellationToken));

    private static async Task<Results<NoContent, NotFound>> ResolveAsync(
        string bank, Guid report, BankAccess access, QuestionReports reports, CancellationToken cancellationToken) =>
        await reports.ResolveAsync(access.Opened(bank), report, cancellationToken) ? TypedResults.NoContent() : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ReportAsync(
        HttpContext http, Guid id, int position, QuestionReportBody body, QuestionReports reports, CancellationToken cancellationToken) =>
        ToResult(await reports.ReportAsync(http.User.UserId(), id, position, body.Text, cancellationToken));
}
