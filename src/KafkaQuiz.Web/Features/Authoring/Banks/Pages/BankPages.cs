using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks.Sharing;
using KafkaQuiz.Web.Features.Authoring.Notes;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Pages;

/// <summary>The list of banks, the page of a bank, and its settings.</summary>
internal sealed class BankPages(
    BankAccess access, ReadBank read, ManageBank manage, QuestionReports reports, ReadBankNotes notes, BankClasses classes)
{
    public static void Map(RouteGroupBuilder banks, RouteGroupBuilder bank)
    {
        banks.MapGet("", ListAsync);
        banks.MapPost("", CreateAsync).TakeOnce();
        bank.MapGet("", ShowAsync).For(BankRole.Reader);
        bank.MapPost("/copies", CopyAsync).For(BankRole.Editor).TakeOnce();
        bank.MapPost("/reports/{report:guid}/resolve", ResolveAsync).For(BankRole.Editor);
        bank.MapGet("/settings", ShowSettingsAsync);
        bank.MapPost("/settings", RenameAsync);
        bank.MapPost("/shares", ShareAsync);
        bank.MapPost("/delete", DeleteAsync);
    }

    public static FormErrors NotCopied() => new("question", T(
        "코스에 없는 문제입니다. 4.3/idle-consumer처럼 id를 입력해 주세요.", "The course has no such question. Enter an id such as 4.3/idle-consumer."));

    private static async Task<IResult> ListAsync(HttpContext http, BankAccess access, CancellationToken cancellationToken) =>
        BankListPage.Render(new() { Banks = await access.ListAsync(http.User, cancellationToken) });

    private static async Task<IResult> CreateAsync(
        HttpContext http, IFormCollection form, BankAccess access, ManageBank manage, CancellationToken cancellationToken)
    {
        var (bank, errors) = await manage.CreateAsync(http.User.UserId(), form["name"], cancellationToken);
        if (bank is not null) return new SeeOther("/banks/" + bank.Key);
        var banks = await access.ListAsync(http.User, cancellationToken);
        return BankListPage.Render(new() { Banks = banks, Errors = errors, Name = form["name"].ToString() }).WithStatus(errors);
    }

    private static Task<IResult> ShowAsync(string bank, string? search, int? page, BankPages pages, CancellationToken cancellationToken) =>
        pages.RenderBankAsync(bank, search, page, [], cancellationToken);

    private static async Task<IResult> CopyAsync(
        HttpContext http, string bank, IFormCollection form, BankAccess access, SaveQuestion save, BankPages pages, ExamineeKeys keys,
        CancellationToken cancellationToken)
    {
        if (await keys.WithholdsAsync(http.User, ((string?)form["question"])?.Trim(), cancellationToken)) return ExamineeKeysFilter.Refuse(http);
        var opened = access.Opened(bank);
        return await save.CopyAsync(opened, form["question"], cancellationToken) is { } copy
            ? new SeeOther(opened.QuestionAddress(copy.Name))
            : await pages.RenderBankAsync(bank, null, null, NotCopied(), cancellationToken);
    }

    private static async Task<IResult> ResolveAsync(string bank, Guid report, BankAccess access, QuestionReports reports, CancellationToken cancellationToken)
    {
        var opened = access.Opened(bank);
        await reports.ResolveAsync(opened, report, cancellationToken);
        return new SeeOther(opened.Address);
    }

    private static Task<IResult> ShowSettingsAsync(string bank, BankPages pages, CancellationToken cancellationToken) =>
        pages.RenderSettingsAsync(bank, [], cancellationToken);

    private static async Task<IResult> RenameAsync(
        string bank, IFormCollection form, BankAccess access, ManageBank manage, BankPages pages, CancellationToken cancellationToken)
    {
        var errors = await manage.RenameAsync(access.Opened(bank), form["name"], cancellationToken);
        return errors.Count == 0 ? new SeeOther($"/banks/{bank}") : await pages.RenderSettingsAsync(bank, errors, cancellationToken);
    }

    private static async Task<IResult> ShareAsync(
        string bank, IFormCollection form, BankAccess access, ManageBank manage, BankPages pages, CancellationToken cancellationToken)
    {
        var errors = await manage.ShareAsync(access.Opened(bank), form["email"], form["access"], cancellationToken);
        return errors.Count == 0 ? new SeeOther($"/banks/{bank}/settings") : await pages.RenderSettingsAsync(bank, errors, cancellationToken);
    }

    private static async Task<IResult> DeleteAsync(string bank, BankAccess access, ManageBank manage, BankPages pages, CancellationToken cancellationToken)
    {
        var errors = await manage.DeleteAsync(access.Opened(bank), cancellationToken);
        return errors.Count == 0 ? new SeeOther("/banks") : await pages.RenderSettingsAsync(bank, errors, cancellationToken);
    }

    private async Task<IResult> RenderBankAsync(string key, string? search, int? page, FormErrors errors, CancellationToken cancellationToken)
    {
        var bank = access.Opened(key);
        var listing = await read.SearchAsync(bank, search, page, cancellationToken);
        var open = bank.CanEdit ? await reports.ListOpenAsync(bank, cancellationToken) : [];
        var ofBank = await notes.ListAsync(bank, cancellationToken);
        return BankPage.Render(new()
        {
            Bank = bank,
            Listing = listing,
            Search = search ?? "",
            Reports = open,
            Notes = ofBank,
            Errors = errors,
        }).WithStatus(errors);
    }

    public async Task<IResult> RenderSettingsAsync(string key, FormErrors errors, CancellationToken cancellationToken)
    {
        var bank = access.Opened(key);
        var colleagues = await manage.ListSharesAsync(bank, cancellationToken);
        var users = await classes.ListAsync(bank, cancellationToken);
        return BankSettingsPage.Render(new() { Bank = bank, Colleagues = colleagues, Classes = users, Errors = errors })
            .WithStatus(errors);
    }
}
