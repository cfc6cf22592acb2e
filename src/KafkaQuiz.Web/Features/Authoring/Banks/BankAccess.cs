using System.Security.Claims;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>What somebody may do with a bank. Each role includes those before it.</summary>
public enum BankRole
{
    /// <summary>Read, export, and use in assignments.</summary>
    Reader,

    /// <summary>Also write, import and publish questions.</summary>
    Editor,

    /// <summary>Also share, rename and delete the bank.</summary>
    Owner,
}

/// <summary>A bank that <see cref="BankAccess"/> has opened for a user.</summary>
public sealed record OpenBank(QuestionBank Bank, Guid UserId, BankRole Role)
{
    public string Key => Bank.Key;

    public string Address => "/banks/" + Key;

    public bool CanEdit => Role >= BankRole.Editor;

    public string QuestionAddress(string name) => $"{Address}/questions/{name}";
}

/// <summary>
/// Who may open a bank: its owner and the instructors it is shared with. Administrators have no special access, since exams are in it.
/// What is not allowed looks like something that does not exist.
/// </summary>
internal sealed class BankAccess(KafkaQuizDbContext database, PublishedBanks published)
{
    private OpenBank? _opened;

    /// <summary>The bank of the request's address, which <see cref="BankRoutes"/> has checked before any handler runs.</summary>
    public OpenBank Opened(string key) =>
        _opened?.Key == key ? _opened : throw new InvalidOperationException("The endpoint must be in the group of a bank.");

    public async Task<bool> TryOpenAsync(ClaimsPrincipal user, string key, BankRole needed, CancellationToken cancellationToken)
    {
        _opened = (await ListAsync(user, cancellationToken)).Find(bank => bank.Key == key && bank.Role >= needed);
        return _opened is not null;
    }

    /// <summary>Every bank that a user may open, the newest first.</summary>
    public async Task<List<OpenBank>> ListAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        if (!user.IsInstructor()) return [];
        var userId = user.UserId();
        var shares = database.Set<BankShare>().Where(share => share.UserId == userId);
        var rows = await database.Set<QuestionBank>().AsNoTracking()
            .Where(bank => bank.OwnerId == userId || shares.Any(share => share.BankKey == bank.Key))
            .OrderByDescending(bank => bank.CreatedAt)
            .Select(bank => new { Bank = bank, CanEdit = shares.Any(share => share.BankKey == bank.Key && share.CanEdit) })
            .ToListAsync(cancellationToken);
        return rows.ConvertAll(row =>
        {
            var shared = row.CanEdit ? BankRole.Editor : BankRole.Reader;
            return new OpenBank(row.Bank, userId, row.Bank.OwnerId == userId ? BankRole.Owner : shared);
        });
    }

    /// <summary>The course with those of the wanted banks and questions that a user may use.</summary>
    /// <param name="user">Who wants them.</param>
    /// <param name="wanted">Keys of banks and full ids of questions; what belongs to the course is ignored.</param>
    /// <param name="granted">References that hold without access to their bank, because a colleague has put them into an assignment.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<CourseContent> ContentAsync(
        ClaimsPrincipal user, IEnumerable<string> wanted, IReadOnlyCollection<string> granted, CancellationToken cancellationToken)
    {
        var references = wanted.Where(OwnQuestion.IsOwn).ToList();
        var keys = references.Count == 0 ? [] : (await ListAsync(user, cancellationToken)).ConvertAll(bank => bank.Key);
        var allowed = references.Where(reference => granted.Contains(reference) || keys.Contains(OwnQuestion.GetBankKey(reference)));
        return await published.ForReferencesAsync(allowed, cancellationToken);
    }

    /// <summary>The course with one question, if the user may open its bank or an assignment of a class that they manage can ask it.</summary>
    public async Task<CourseContent> ContentAsync(ClaimsPrincipal user, string? questionId, Guid? managedClass, CancellationToken cancellationToken)
    {
        string id = questionId ?? "";
        var own = await ContentAsync(user, [id], Array.Empty<string>(), cancellationToken);
        if (!OwnQuestion.IsOwn(id) || own.Question(id) is not null || managedClass is not { } classId) return own;

        var references = await published.FindReferencesAsync(classId, cancellationToken);
        bool isAssigned = references.Contains(id) || references.Contains(OwnQuestion.GetBankKey(id));
        return isAssigned ? await published.ForClassAsync(classId, [id], cancellationToken) : own;
    }
}
