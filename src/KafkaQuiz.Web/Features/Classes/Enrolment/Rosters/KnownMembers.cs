using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>An index of members by student number, address and name. Each lookup returns all who fit; the caller judges them.</summary>
internal sealed class KnownMembers
{
    private readonly Dictionary<string, List<MemberEntry>> _byNumber = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<MemberEntry>> _byEmail = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, List<MemberEntry>> _byName = new(StringComparer.Ordinal);

    public KnownMembers(IEnumerable<MemberEntry> entries)
    {
        // Present members come before removed ones, verified before unverified ones, and those who joined before entries without an account.
        var ordered = entries
            .Where(entry => entry.Member.ErasedAt is null)
            .OrderBy(entry => !entry.Member.IsEnrolled())
            .ThenBy(entry => entry.Member.IsUnverified)
            .ThenBy(entry => entry.Member.UserId is null);
        foreach (var entry in ordered) Add(entry);
    }

    /// <summary>Whether both numbers are given and have different normal forms.</summary>
    public static bool NumbersDiffer(string? first, string? second)
    {
        string firstForm = StudentNumbers.Normalize(first);
        string secondForm = StudentNumbers.Normalize(second);
        return firstForm.Length > 0 && secondForm.Length > 0 && firstForm != secondForm;
    }

    public void Add(MemberEntry entry)
    {
        Index(_byNumber, StudentNumbers.Normalize(entry.Member.StudentNumber), entry);
        Index(_byEmail, entry.Member.Email, entry);
        if (!entry.Email.Equals(entry.Member.Email, StringComparison.OrdinalIgnoreCase)) Index(_byEmail, entry.Email, entry);
        Index(_byName, NameLetters.Of(entry.Name), entry);
    }

    public List<MemberEntry> WithNumber(string? number) => Lookup(_byNumber, StudentNumbers.Normalize(number));

    /// <summary>Those who have the address on the roster or in their account.</summary>
    public List<MemberEntry> WithEmail(string? email) => Lookup(_byEmail, EmailAddress.Read(email) ?? "");

    /// <summary>Those who have the address on the roster or have confirmed it. Anybody can sign up under any address.</summary>
    public List<MemberEntry> WithProvedEmail(string? email) => WithEmail(email).FindAll(entry =>
        entry.IsEmailConfirmed || entry.Member.Email.Equals(EmailAddress.Read(email), StringComparison.OrdinalIgnoreCase));

    /// <summary>Those who have the name. A namesake whom the registrar numbered differently is somebody else.</summary>
    public List<MemberEntry> WithName(string? name) =>
        Lookup(_byName, NameLetters.Of(name ?? "")).FindAll(entry => !NameLetters.Differ(entry.Name, name));

    private static List<MemberEntry> Lookup(Dictionary<string, List<MemberEntry>> index, string key) => [.. index.GetValueOrDefault(key) ?? []];

    private static void Index(Dictionary<string, List<MemberEntry>> index, string key, MemberEntry entry)
    {
        if (key.Length == 0) return;
        if (!index.TryGetValue(key, out var entries)) index[key] = entries = [];
        entries.Add(entry);
    }
}
