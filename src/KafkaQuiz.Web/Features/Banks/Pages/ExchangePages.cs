using System.Buffers.Text;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Host;
using KafkaQuiz.Web.Languages;
using Microsoft.AspNetCore.Http.HttpResults;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Banks.Pages;

/// <summary>Import with its review, and export with its list of losses.</summary>
internal static class ExchangePages
{
    /// <summary>The review page carries the file as Base64, so that any node can take the confirmation and nothing is stored before it.</summary>
    public const int MaxBodyBytes = ImportLimits.MaxFileBytes * 3 / 2;

    public static void Map(RouteGroupBuilder bank)
    {
        bank.MapGet("/import", (string bank, BankAccess access) => Upload(access.Opened(bank), [])).For(BankRole.Editor);
        bank.MapPost("/import", ImportAsync).For(BankRole.Editor).RequireRateLimiting(RateLimits.Costly)
            .WithMetadata(new BodyLimit(MaxBodyBytes)).WithFormOptions(valueLengthLimit: MaxBodyBytes);
        bank.MapGet("/export", ExportAsync).For(BankRole.Reader).RequireRateLimiting(RateLimits.Costly);
    }

    private static RazorComponentResult Upload(OpenBank bank, FormErrors errors) =>
        new RazorComponentResult<ImportPage>(new { Bank = bank, Errors = errors }).WithStatus(errors);

    private static async Task<IResult> ImportAsync(
        string bank, IFormCollection form, BankAccess access, ExchangeQuestions exchange, CancellationToken cancellationToken)
    {
        var opened = access.Opened(bank);
        byte[] file = await ReadFileAsync(form, cancellationToken);
        if (file.Length == 0) return Upload(opened, new("file", T("가져올 파일을 선택해 주세요.", "Choose a file to import.")));

        string action = form["do"].ToString();
        bool confirms = action is "publish" or "draft";
        var answerColumn = ExchangeQuestions.ParseAnswerColumn(form["answerColumn"]);
        var report = confirms
            ? await exchange.ImportAsync(opened, file, answerColumn, action == "publish", cancellationToken)
            : await exchange.ReviewAsync(opened, file, answerColumn, cancellationToken);
        if (report.Refusal is { } refusal) return Upload(opened, new("file", refusal.Shown()));
        if (confirms) return new SeeOther(opened.Address);
        return new RazorComponentResult<ImportReviewPage>(new
        {
            Bank = opened,
            Report = report,
            EncodedFile = Base64Url.EncodeToString(file),
            AnswerColumn = form["answerColumn"].ToString(),
        });
    }

    private static async Task<byte[]> ReadFileAsync(IFormCollection form, CancellationToken cancellationToken)
    {
        if (form.Files["file"] is { } upload)
        {
            await using var content = upload.OpenReadStream();
            return await ExchangeQuestions.ReadUploadAsync(content, ImportLimits.MaxFileBytes, cancellationToken);
        }

        string encoded = form["encoded"].ToString();
        return Base64Url.IsValid(encoded) ? Base64Url.DecodeFromChars(encoded) : [];
    }

    private static async Task<IResult> ExportAsync(
        string bank, string? format, string? download, BankAccess access, ExchangeQuestions exchange, CancellationToken cancellationToken)
    {
        var opened = access.Opened(bank);
        if (await exchange.ExportAsync(opened, format, variants: null, withTitles: true, cancellationToken) is not { } result)
            return TypedResults.NotFound();
        if (download is not null) return TypedResults.File(result.File, result.MediaType, opened.Bank.Name + result.Extension);
        var titles = await exchange.ReadTitlesAsync(opened, cancellationToken);
        return new RazorComponentResult<ExportPage>(new { Bank = opened, Format = format ?? "moodle", Result = result, Titles = titles });
    }
}
