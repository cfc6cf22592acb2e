using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Exchange;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>A question in a bank's question list.</summary>
/// <param name="Name">The question's id within the bank. The full id is the bank's key, a slash and this id.</param>
/// <param name="Title">What lists call it.</param>
/// <param name="Kind">Empty for a draft without a valid kind.</param>
/// <param name="PublishedVersion">The version used in assignments; 0 if there is none yet.</param>
/// <param name="HasDraft">Whether it has unpublished changes.</param>
/// <param name="IsRetired">Whether the question is retired and no longer drawn for quizzes.</param>
public sealed record BankListEntry(
    string Name, string Title, [Values(typeof(QuestionKind), "")] string Kind, int PublishedVersion, bool HasDraft, bool IsRetired);

/// <summary>A page of question search results.</summary>
/// <param name="Questions">At most 50.</param>
/// <param name="Total">The total number of matches.</param>
/// <param name="Page">From 1.</param>
/// <param name="Pages">At least 1.</param>
public sealed record BankListing(IReadOnlyList<BankListEntry> Questions, int Total, int Page, int Pages);

/// <summary>A published version of a question.</summary>
/// <param name="Number">1 for the first.</param>
/// <param name="Author">The publisher's display name; null if the account was deleted.</param>
/// <param name="PublishedAt">When.</param>
/// <param name="Yaml">The question.</param>
public sealed record BankVersionEntry(int Number, string? Author, DateTimeOffset PublishedAt, string Yaml);

/// <summary>Reads the questions of a bank for those who may open it.</summary>
internal sealed class ReadBank(KafkaQuizDbContext database)
{
    private const int PageSize = 50;
    private const int MaxSearchWords = 8;

    public async Task<BankListing> SearchAsync(OpenBank bank, string? search, int? page, CancellationToken cancellationToken)
    {
        var found = Questions(bank);
        foreach (string word in QuestionTexts.Normalize(search).Split(' ', StringSplitOptions.RemoveEmptyEntries).Take(MaxSearchWords))
            found = found.Where(question => question.SearchText.Contains(word));
        int total = await found.CountAsync(cancellationToken);
        int pages = Math.Max(1, (total + PageSize - 1) / PageSize);
        int shown = Math.Clamp(page ?? 1, 1, pages);
        var entries = await Entries(found).Skip((shown - 1) * PageSize).Take(PageSize).ToListAsync(cancellationToken);
        return new(entries, total, shown, pages);
    }

    /// <summary>What the form of an assignment offers: the first published questions, and those that are picked already.</summary>
    public async Task<(List<BankListEntry> Offered, int Drawable)> OfferAsync(
        OpenBank bank, List<string> pickedNames, int limit, CancellationToken cancellationToken)
    {
        var drawable = Questions(bank).Where(question => question.PublishedVersion > 0 && !question.IsRetired);
        var first = await Entries(drawable).Take(limit).ToListAsync(cancellationToken);
        var picked = await Entries(Questions(bank).Where(question => pickedNames.Contains(question.Name))).ToListAsync(cancellationToken);
        return ([.. first.Union(picked)], await drawable.CountAsync(cancellationToken));
    }

    public Task<BankQuestion?> FindAsync(OpenBank bank, string name, CancellationToken cancellationToken) =>
        Questions(bank).SingleOrDefaultAsync(question => question.Name == name, cancellationToken);

    /// <summary>The versions of a question, the newest first.</summary>
    public Task<List<BankVersionEntry>> ListVersionsAsync(OpenBank bank, string name, CancellationToken cancellationToken) => (
        from version in database.Set<BankQuestionVersion>()
        where version.BankKey == bank.Key && version.Name == name
        orderby version.Number descending
        let author = database.Users.Where(user => user.Id == version.AuthorId).Select(user => user.DisplayName).FirstOrDefault()
        select new BankVersionEntry(version.Number, author, version.PublishedAt, version.Yaml)).ToListAsync(cancellationToken);

    public async Task<QuestionImage?> FindImageAsync(OpenBank bank, string hash, CancellationToken cancellationToken)
    {
        if (!hash.All(char.IsAsciiHexDigitLower)) return null;
        var image = await database.Set<BankImage>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.BankKey == bank.Key && row.Hash == hash, cancellationToken);
        return image is null ? null : new QuestionImage(image.MediaType, image.Bytes);
    }

    /// <summary>The user's classes in which learners have begun an assignment that can ask a question.</summary>
    public Task<List<Classroom>> ListAskedInAsync(OpenBank bank, string name, CancellationToken cancellationToken)
    {
        string drawn = $"\"{bank.Key}\"";
        string picked = $"\"{bank.Key}/{name}\"";
        var asking = database.Set<Assignment>()
            .Where(assignment => assignment.Questions.Contains(drawn) || assignment.Questions.Contains(picked))
            .Where(assignment => database.Set<AssignedAttempt>().Any(attempt => attempt.AssignmentId == assignment.Id));
        var teaching = database.EnrolledMembers()
            .Where(member => member.UserId == bank.UserId && member.Role == ClassRole.Instructor);
        return database.Set<Classroom>().AsNoTracking()
            .Where(classroom => teaching.Any(member => member.ClassId == classroom.Id))
            .Where(classroom => asking.Any(assignment => assignment.ClassId == classroom.Id))
            .OrderByDescending(classroom => classroom.CreatedAt).ToListAsync(cancellationToken);
    }

    private static IQueryable<BankListEntry> Entries(IQueryable<BankQuestion> questions) => questions.OrderBy(row => row.Position)
        .Select(row => new BankListEntry(row.Name, row.Title, row.Kind, row.PublishedVersion, row.HasDraft, row.IsRetired));

    private IQueryable<BankQuestion> Questions(OpenBank bank) =>
        database.Set<BankQuestion>().AsNoTracking().Where(question => question.BankKey == bank.Key);
}
