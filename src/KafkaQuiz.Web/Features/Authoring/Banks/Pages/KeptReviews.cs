using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Uploads;
using Microsoft.AspNetCore.DataProtection;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Pages;

/// <summary>What the user has decided on the review page of an import, and which of its pages they are on.</summary>
internal sealed record ReviewState(ImportOptions Options, int Page);

/// <summary>
/// Keeps the import that a user reviewed last, so that any node can show it again after a reload. Nothing is left in the browser, which
/// may be a classroom's. The file and the decisions are two encrypted <see cref="SentRequest"/> rows with ids that follow from the user:
/// a new review replaces them, and they go with the account or after a day or two.
/// </summary>
internal sealed class KeptReviews(KafkaQuizDbContext database, IDataProtectionProvider protection, TimeProvider time)
{
    private const int MaxStateBytes = 1024 * 1024;
    private const string FilePart = "file";
    private const string StatePart = "state";
    private const string ImportedPart = "imported";

    /// <summary>Names the review of one file for one bank by one user, and tells nothing about the file.</summary>
    public static Guid GetId(HttpContext http, OpenBank bank, byte[] file) =>
        SentId.Hash(http, bank.Key, bank.Bank.Secret, Convert.ToHexString(SHA256.HashData(file)));

    /// <summary>If the decisions are too long, only the file is kept: the page cannot go on without it.</summary>
    public async Task<Guid> KeepAsync(HttpContext http, OpenBank bank, byte[] file, ReviewState state)
    {
        var review = GetId(http, bank, file);
        byte[] written = Write(state) ?? Write(new(new(), Page: 1))!;
        var stateRow = ToRow(http, bank, review, StatePart, written);
        var fileRow = await FindAsync(http, bank) == review ? null : ToRow(http, bank, review, FilePart, file);
        await database.InOneTransactionAsync(
            async () =>
            {
                // Another tab may have replaced the file since it was found.
                if (fileRow is null && await UpdateAsync(http, stateRow)) return true;
                await DiscardAsync(http);
                await database.InsertIfAbsentAsync(fileRow ?? ToRow(http, bank, review, FilePart, file), http.RequestAborted);
                return await database.InsertIfAbsentAsync(stateRow, http.RequestAborted);
            },
            http.RequestAborted);
        return review;
    }

    /// <returns>False if that review is no longer kept, or the decisions are too long.</returns>
    public async Task<bool> UpdateAsync(HttpContext http, OpenBank bank, Guid review, ReviewState state)
    {
        if (Write(state) is not { } written) return false;
        var row = ToRow(http, bank, review, StatePart, written);
        return await database.InOneTransactionAsync(() => UpdateAsync(http, row), http.RequestAborted);
    }

    /// <summary>The id of the review that the user has left unfinished in this bank; null if there is none.</summary>
    public async Task<Guid?> FindAsync(HttpContext http, OpenBank bank)
    {
        byte[]? content = await Rows(http).Select(row => row.Content).FirstOrDefaultAsync(http.RequestAborted);
        if (content is null) return null;
        var review = new Guid(content.AsSpan(0, 16));
        return content.AsSpan().SequenceEqual(ToContent(bank, review)) ? review : null;
    }

    /// <summary>Null if that review is not the one that is kept for this user and bank.</summary>
    public async Task<(byte[] File, ReviewState State)?> ReadAsync(HttpContext http, OpenBank bank, Guid review)
    {
        byte[] content = ToContent(bank, review);
        var parts = await Rows(http).Where(row => row.Content == content)
            .ToDictionaryAsync(row => row.Id, row => row.Answer, http.RequestAborted);
        if (parts.Count != 2) return null;
        byte[] Open(string part) => GetProtector(http, bank, review, part).Unprotect(parts[GetRowId(http, part)]);
        try
        {
            return (Open(FilePart), JsonSerializer.Deserialize<ReviewState>(Open(StatePart), ReaderJson.Options)!);
        }
        catch (CryptographicException)
        {
            // The server's keys were replaced, as after a restore without them.
            return null;
        }
    }

    /// <summary>Deletes the review if it is the one that is kept. One in another tab may have taken its place.</summary>
    public Task DiscardAsync(HttpContext http, OpenBank bank, Guid review)
    {
        byte[] content = ToContent(bank, review);
        return database.InOneTransactionAsync(
            () => Rows(http).Where(row => row.Content == content).ExecuteDeleteAsync(http.RequestAborted), http.RequestAborted);
    }

    /// <summary>Replaces the review by a note that it was imported, for the second request of a double click.</summary>
    public Task FinishAsync(HttpContext http, OpenBank bank, Guid review)
    {
        var note = ToRow(http, bank, review, ImportedPart, []);
        return database.InOneTransactionAsync(
            async () =>
            {
                await Rows(http).Where(row => row.Content == note.Content).ExecuteDeleteAsync(http.RequestAborted);
                await database.Set<SentRequest>().Where(row => row.Id == note.Id).ExecuteDeleteAsync(http.RequestAborted);
                return await database.InsertIfAbsentAsync(note, http.RequestAborted);
            },
            http.RequestAborted);
    }

    /// <summary>Whether that review is the one that the user imported last.</summary>
    public Task<bool> IsFinishedAsync(HttpContext http, OpenBank bank, Guid review)
    {
        var (id, content) = (GetRowId(http, ImportedPart), ToContent(bank, review));
        return database.Set<SentRequest>().AnyAsync(row => row.Id == id && row.Content == content, http.RequestAborted);
    }

    private static byte[]? Write(ReviewState state) =>
        JsonSerializer.SerializeToUtf8Bytes(state, ReaderJson.Options) is { Length: <= MaxStateBytes } bytes ? bytes : null;

    private static Guid GetRowId(HttpContext http, string part) => SentId.Hash(http, "", "import review", part);

    private static byte[] ToContent(OpenBank bank, Guid review) =>
        [.. review.ToByteArray(), .. SHA256.HashData(Encoding.UTF8.GetBytes(bank.Key))[..16]];

    private IQueryable<SentRequest> Rows(HttpContext http)
    {
        var (file, state) = (GetRowId(http, FilePart), GetRowId(http, StatePart));
        return database.Set<SentRequest>().AsNoTracking().Where(row => row.Id == file || row.Id == state);
    }

    private IDataProtector GetProtector(HttpContext http, OpenBank bank, Guid review, string part) =>
        protection.CreateProtector("KafkaQuiz.ImportReviews.v1", http.User.UserId().ToString(), bank.Key, review.ToString(), part);

    private SentRequest ToRow(HttpContext http, OpenBank bank, Guid review, string part, byte[] bytes) => new()
    {
        Id = GetRowId(http, part),
        UserId = http.User.UserId(),
        Content = ToContent(bank, review),
        Answer = GetProtector(http, bank, review, part).Protect(bytes),
        At = time.GetUtcNow(),
    };

    // The rows keep their time, so that both expire together and the large one is written only once.
    private async Task<bool> UpdateAsync(HttpContext http, SentRequest state) =>
        await Rows(http).Where(row => row.Id == state.Id && row.Content == state.Content)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Answer, state.Answer), http.RequestAborted) > 0;

    private Task<int> DiscardAsync(HttpContext http) => Rows(http).ExecuteDeleteAsync(http.RequestAborted);
}
