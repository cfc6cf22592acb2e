using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>An account that joined with the class code and waits for the staff to say who it is.</summary>
/// <param name="Account">The member who joined.</param>
/// <param name="Entry">The member whose number, address or name it has; null if there is none.</param>
/// <param name="IsMatch">Whether a confirmed address or a number from single sign-on proves that a free entry is its own.</param>
public sealed record RosterClaim(MemberEntry Account, MemberEntry? Entry, bool IsMatch)
{
    /// <summary>
    /// Whether the staff's lists show the two as one person: a match, or an uncontested name or address. A number alone may be a typing
    /// error. It proves nothing, because a classmate can type the same.
    /// </summary>
    internal bool IsLikely { get; init; }
}

/// <summary>What the staff of a class has to decide about its members. Pure.</summary>
public sealed class RosterReview
{
    /// <summary>For how long the class's first page mentions somebody who left.</summary>
    private static readonly TimeSpan DepartureIsNews = TimeSpan.FromDays(14);

    internal RosterReview(IReadOnlyList<MemberEntry> entries)
    {
        List<MemberEntry> learners = [.. entries.Where(entry => entry.Member.IsNamedLearner())];
        Claims = FindClaims(learners, HasRoster(entries));
        var duplicates = learners
            .Where(entry => entry.IsDuplicate && !entry.Member.IsUnverified)
            .GroupBy(entry => StudentNumbers.Normalize(entry.Member.StudentNumber))
            .Where(same => same.Skip(1).Any());
        Duplicates = [.. duplicates.Select(same => same.ToList())];
        LeaveRequests = learners.FindAll(entry => entry.Member.LeaveRequestedAt is not null);
        NameRequests = [.. entries.Where(entry => entry.Member.RequestedCertificateName.Length > 0)];
        Departures = [.. entries.Where(entry => entry.Member.LeftAt is not null).OrderByDescending(entry => entry.Member.LeftAt)];
    }

    public IReadOnlyList<RosterClaim> Claims { get; }

    /// <summary>Verified members who share a student number.</summary>
    public IReadOnlyList<IReadOnlyList<MemberEntry>> Duplicates { get; }

    public IReadOnlyList<MemberEntry> LeaveRequests { get; }

    /// <summary>Those who asked for another name on their certificate.</summary>
    public IReadOnlyList<MemberEntry> NameRequests { get; }

    /// <summary>Those who left, the latest first.</summary>
    public IReadOnlyList<MemberEntry> Departures { get; }

    public int OpenCount => Claims.Count + Duplicates.Count + LeaveRequests.Count + NameRequests.Count;

    /// <summary>How many left lately without the staff's doing, so that the class has only their nameless results.</summary>
    public int RecentDepartures(DateTimeOffset now) =>
        Departures.Count(entry => entry.Member.IsEnrolled() && entry.Member.LeftAt > now - DepartureIsNews);

    internal static bool HasRoster(IEnumerable<MemberEntry> entries) => entries.Select(entry => entry.Member).Any(RosterRule.IsEntry);

    private static List<RosterClaim> FindClaims(List<MemberEntry> learners, bool hasRoster)
    {
        // Without a roster there is nothing to compare with, and only duplicates need a decision.
        var accounts = learners.FindAll(entry => entry.Member.IsUnverified && (hasRoster || entry.IsDuplicate));
        if (accounts.Count == 0) return [];
        var verified = new KnownMembers(learners.Where(entry => !entry.Member.IsUnverified));
        var claims = accounts.ConvertAll(account => Claim(account, verified));
        var claimsByEntry = claims.Where(claim => claim.Entry is not null).ToLookup(claim => claim.Entry!.Member.Id);
        return claims.ConvertAll(claim => IsContested(claim) ? claim with { IsMatch = false, IsLikely = false } : claim);

        // Typing somebody's number does not hold up her proof.
        bool IsContested(RosterClaim claim) => claim.Entry is { } entry
            && claimsByEntry[entry.Member.Id].Count(other => other.IsMatch || !claim.IsMatch) > 1;
    }

    private static RosterClaim Claim(MemberEntry account, KnownMembers verified)
    {
        var byNumber = verified.WithNumber(account.Member.StudentNumber);
        var byEmail = verified.WithProvedEmail(account.Email);
        if (account.IsNumberProvided && byNumber is [{ IsExpected: true } numbered]) return Proved(numbered);
        if (account.IsEmailConfirmed && byEmail is [{ IsExpected: true } addressed]) return Proved(addressed);

        var byName = verified.WithName(account.Name).FindAll(entry => NameLetters.AreSame(entry.Member.Name, account.Name));
        List<MemberEntry> signs = [.. byNumber, .. byEmail, .. byName];
        // After a typo the number points to the neighbour, and the name to the right entry.
        var best = signs
            .GroupBy(entry => entry.Member.Id)
            .OrderByDescending(same => same.Count())
            .ThenByDescending(same => byEmail.Contains(same.First()))
            .ThenByDescending(same => byName.Contains(same.First()))
            .FirstOrDefault();
        if (best is null) return new(account, null, IsMatch: false);

        var entry = best.First();
        bool pointsElsewhere = byNumber.Exists(other => other != entry) || (byEmail.Count > 0 && !byEmail.Contains(entry));
        bool fits = entry.IsExpected && !pointsElsewhere;
        return new(account, entry, IsMatch: false) { IsLikely = fits && (best.Count() >= 2 || byName.Count + byEmail.Count == 1) };

        RosterClaim Proved(MemberEntry own) => new(account, own, IsMatch: true) { IsLikely = true };
    }
}
