using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Web.Features.Authoring.Notes;
using KafkaQuiz.Web.Features.Quizzes.Questions;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Pages;

/// <summary>Import with its review, and export with its list of losses.</summary>
internal static class ExchangePages
{
    /// <summary>Room for the largest file as Base64.</summary>
    public const int MaxBodyBytes = ImportLimits.MaxFileBytes * 3 / 2;

    // Each item may have a kind, a picked key and a confirmation.
    private const int MaxFormValues = ImportLimits.MaxItems * 3;

    public static void Map(RouteGroupBuilder bank)
    {
        bank.MapGet("/import", OpenAsync).For(BankRole.Editor);
        bank.MapPost("/import", ImportAsync).For(BankRole.Editor).RequireRateLimiting(RateLimits.Costly)
            .WithMetadata(new BodyLimit(MaxBodyBytes + ImportLimits.MaxKeysFileBytes))
            .WithFormOptions(valueCountLimit: MaxFormValues, valueLengthLimit: MaxBodyBytes);
        bank.MapGet("/import/review", ContinueAsync).For(BankRole.Editor).RequireRateLimiting(RateLimits.Costly);
        bank.MapPost("/import/review", KeepAsync).For(BankRole.Editor).WithFormOptions(valueCountLimit: MaxFormValues);
        bank.MapGet("/export", ExportAsync).For(BankRole.Reader).RequireRateLimiting(RateLimits.Costly);
    }

    /// <summary>Where a kept review is shown again.</summary>
    public static string ReviewAddress(OpenBank bank, Guid review) => $"{bank.Address}/import/review?id={review:N}";

    private static RazorComponentResult Upload(OpenBank bank, FormErrors errors, string text = "") =>
        ImportPage.Render(new() { Bank = bank, Errors = errors, Text = text }).WithStatus(errors);

    private static RazorComponentResult<ImportPage> Gone(OpenBank bank) =>
        ImportPage.Render(new() { Bank = bank, Errors = new FormErrors(), IsReviewGone = true });

    private static async Task<IResult> OpenAsync(string bank, BankAccess access, KeptReviews kept, HttpContext http)
    {
        var opened = access.Opened(bank);
        var review = await kept.FindAsync(http, opened);
        return ImportPage.Render(new() { Bank = opened, Errors = new FormErrors(), KeptReview = review });
    }

    private static async Task<IResult> ImportAsync(
        string bank, IFormCollection form, BankAccess access, ExchangeQuestions exchange, KeptReviews kept, HttpContext http)
    {
        var cancellationToken = http.RequestAborted;
        var opened = access.Opened(bank);
        bool continues = Guid.TryParse(form["review"], out var id);
        var earlier = continues ? await kept.ReadAsync(http, opened, id) : null;
        string action = form["do"].ToString();
        bool asksToImport = action is "publish" or "draft";
        if (continues && earlier is null)
            return asksToImport && await kept.IsFinishedAsync(http, opened, id) ? new SeeOther(opened.Address) : Gone(opened);

        byte[] file = earlier?.File ?? await ImportForm.ReadFileAsync(form, cancellationToken);
        string text = form["text"].ToString();
        bool isPasted = !string.IsNullOrWhiteSpace(text);
        if (file.Length == 0 || (isPasted && form.Files["file"] is not null))
            return Upload(opened, new("file", T("파일을 선택하거나 텍스트를 붙여 넣으세요. 둘 중 하나만 가능합니다.", "Either choose a file or paste a text.")), text);

        if (action == "edit")
        {
            var (editable, failure) = await exchange.ReadTextAsync(opened, file, cancellationToken);
            return Upload(opened, failure is null ? [] : new FormErrors("file", failure.Shown()), editable);
        }

        var change = BoundaryChange.Parse(form[BoundaryChange.Field]);

        // The form of a trial answer has none of the review's decisions.
        var options = action == "grade" && earlier is { } known ? known.State.Options : ImportForm.ReadOptions(form);
        options = change?.Apply(options) ?? options;
        byte[] keysFile = await ImportForm.ReadKeysFileAsync(form, cancellationToken);
        if (keysFile.Length > 0) options = options with { KeyColumn = "", PointsColumn = "" };
        bool confirms = asksToImport && keysFile.Length == 0 && !ImportForm.IsUnreviewed(form, options);
        var (report, errors) = confirms
            ? await exchange.ImportAsync(opened, file, options, action == "publish", cancellationToken)
            : (await ReviewAsync(exchange, opened, file, options, keysFile, cancellationToken), null);
        if (report is { Refusal: { } refusal, Columns.Count: 0 })
            return Upload(opened, new(isPasted ? "text" : "file", refusal.Shown()), text);
        if (confirms && report.Refusal is null && errors is null)
        {
            await kept.FinishAsync(http, opened, KeptReviews.GetId(http, opened, file));
            return new SeeOther(opened.Address);
        }

        // From here on, the keys of the second file are as if they were typed.
        if (report.KeysFromFile is { } keys) options = options with { Keys = keys, Confirmed = Confirmation.None };
        var state = new ReviewState(options, ImportForm.ReadPage(form));
        var review = await kept.KeepAsync(http, opened, file, state);
        int? tried = ImportForm.ReadItem(form, "try");
        var answer = action == "grade" ? QuestionForm.Given(form, ImportForm.TrialPosition) : null;
        int? shown = change?.FirstChanged ?? tried ?? ImportForm.ReadItem(form, "show");
        return Review(opened, report, state, review, errors ?? [], asksToImport && errors is null, shown, tried, answer);
    }

    // A second file that exceeds the reader's limits must not cost the user the review of the first.
    private static async Task<ImportReport> ReviewAsync(
        ExchangeQuestions exchange, OpenBank bank, byte[] file, ImportOptions options, byte[] keysFile, CancellationToken cancellationToken)
    {
        var withKeys = keysFile.Length == 0 ? options : options with { KeysFile = keysFile };
        var report = await exchange.ReviewAsync(bank, file, withKeys, cancellationToken);
        return report.Refusal is not null && keysFile.Length > 0
            ? await exchange.ReviewAsync(bank, file, options, cancellationToken) with { KeysProblem = report.Refusal }
            : report;
    }

    private static async Task<IResult> ContinueAsync(
        string bank, Guid? id, BankAccess access, ExchangeQuestions exchange, KeptReviews kept, HttpContext http)
    {
        var opened = access.Opened(bank);
        if (id is null || await kept.ReadAsync(http, opened, id.Value) is not var (file, state))
            return Gone(opened);
        var report = await exchange.ReviewAsync(opened, file, state.Options, http.RequestAborted);
        return report is { Refusal: { } refusal, Columns.Count: 0 }
            ? Upload(opened, new("file", refusal.Shown()))
            : Review(opened, report, state, id, []);
    }

    /// <summary>Takes the ticks and keys of the review page as they change, without the file; or discards the review.</summary>
    private static async Task<IResult> KeepAsync(
        string bank, Guid? id, IFormCollection form, BankAccess access, KeptReviews kept, HttpContext http)
    {
        var opened = access.Opened(bank);
        if (form["do"] == "discard")
        {
            await kept.DiscardAsync(http, opened, id ?? Guid.Empty);
            return new SeeOther(opened.Address + "/import");
        }

        var state = new ReviewState(ImportForm.ReadOptions(form), ImportForm.ReadPage(form));
        return await kept.UpdateAsync(http, opened, id ?? Guid.Empty, state) ? TypedResults.NoContent() : TypedResults.Conflict();
    }

    private static RazorComponentResult Review(
        OpenBank bank, ImportReport report, ReviewState state, Guid? review, FormErrors errors, bool isReadAgain = false,
        int? changedItem = null, int? triedItem = null, Response? triedAnswer = null) => ImportReviewPage.Render(new()
        {
            Bank = bank,
            Report = report,
            AnswerColumn = state.Options.AnswerColumn == AnswerColumn.Detect ? "" : state.Options.AnswerColumn.ToString(),
            Options = state.Options,
            IsReadAgain = isReadAgain,
            Errors = errors,
            PageNumber = state.Page,
            KeptReview = review,
            ChangedItem = changedItem,
            TriedItem = triedItem,
            TriedAnswer = triedAnswer,
        }).WithStatus(errors);

    private static async Task<IResult> ExportAsync(
        string bank, string? format, string? download, BankAccess access, ExchangeQuestions exchange, ReadBankNotes notes,
        CancellationToken cancellationToken)
    {
        var opened = access.Opened(bank);

        // No other format holds notes.
        format ??= (await notes.ListAsync(opened, cancellationToken)).Exists(note => note.IsPublished) ? "archive" : "moodle";
        if (await exchange.ExportAsync(opened, format, variants: null, withTitles: true, cancellationToken) is not { } result)
            return TypedResults.NotFound();
        if (download is not null) return TypedResults.File(result.File, result.MediaType, opened.Bank.Name + result.Extension);
        var titles = await exchange.ReadTitlesAsync(opened, cancellationToken);
        return ExportPage.Render(new() { Bank = opened, Format = format, Result = result, Titles = titles });
    }
}
