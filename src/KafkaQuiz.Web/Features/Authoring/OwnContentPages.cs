using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Authoring.Notes;

namespace KafkaQuiz.Web.Features.Authoring;

/// <summary>The one entry to everything that instructors can write.</summary>
internal static class OwnContentPages
{
    public const string Address = "/own-content";

    public const string NewNoteAddress = Address + "/notes";

    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet(Address, ShowAsync).RequireAuthorization(AccountPolicies.Instructor);
        site.MapPost(NewNoteAddress, StartNoteAsync).RequireAuthorization(AccountPolicies.Instructor);
    }

    private static async Task<IResult> StartNoteAsync(HttpContext http, DefaultNoteBank bank, CancellationToken cancellationToken) =>
        NoteEditorPages.StartNote(await bank.OpenAsync(http.User.UserId(), cancellationToken));

    private static async Task<IResult> ShowAsync(
        HttpContext http, BankAccess access, ReadBankNotes read, CancellationToken cancellationToken)
    {
        var banks = new List<(OpenBank Bank, List<BankNoteEntry> Notes)>();
        foreach (var bank in await access.ListAsync(http.User, cancellationToken))
            banks.Add((bank, await read.ListAsync(bank, cancellationToken)));
        return OwnContentPage.Render(new(banks));
    }
}
