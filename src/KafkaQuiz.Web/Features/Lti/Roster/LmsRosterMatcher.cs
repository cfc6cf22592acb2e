using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Lti.Roster;

/// <summary>Decides which member of a class a person of an LMS roster is. A match gives nobody access to an account.</summary>
internal sealed class LmsRosterMatcher
{
    private readonly KnownMembers _known;
    private readonly Dictionary<string, Guid> _launched;
    private readonly Dictionary<string, Guid> _linked;
    private readonly Dictionary<Guid, string> _numbers;

    /// <summary>Members who are somebody in this LMS already.</summary>
    private readonly HashSet<Guid> _taken;

    /// <param name="entries">The members of the class.</param>
    /// <param name="links">Their links to all courses of this LMS.</param>
    /// <param name="launched">The members whose accounts have signed in from this LMS, by subject.</param>
    public LmsRosterMatcher(IReadOnlyList<MemberEntry> entries, IEnumerable<LtiMember> links, Dictionary<string, Guid> launched)
    {
        // An unverified member's number is only what they typed.
        _known = new KnownMembers(entries.Where(entry => entry.Member is { Role: ClassRole.Learner, IsUnverified: false }));
        _launched = launched;
        _linked = links.DistinctBy(link => link.Subject).ToDictionary(link => link.Subject, link => link.MemberId);
        _numbers = entries.ToDictionary(entry => entry.Member.Id, entry => entry.Member.StudentNumber);
        _taken = [.. _linked.Values, .. launched.Values];
    }

    /// <returns>The member's id; null for somebody who is new to the class.</returns>
    public Guid? Find(RosterPerson person)
    {
        if (_launched.TryGetValue(person.Subject, out var launched)) return launched;
        Guid? linked = _linked.TryGetValue(person.Subject, out var id) ? id : null;

        // An instructor may have moved the person's identity to another entry, by a split or by undoing a merge.
        if (linked is not null && !KnownMembers.NumbersDiffer(_numbers[id], person.StudentNumber) && _numbers[id].Length > 0) return linked;
        if (FindByIdentity(person) is not { } match) return linked;
        _taken.Add(match);
        return match;
    }

    /// <summary>The one free member with the person's student number, or with both their name and a trusted e-mail address.</summary>
    private Guid? FindByIdentity(RosterPerson person)
    {
        bool IsFree(MemberEntry entry) => !_taken.Contains(entry.Member.Id);
        var byNumber = _known.WithNumber(person.StudentNumber)
            .FindAll(entry => IsFree(entry) && !NameLetters.Differ(entry.Name, person.Name));
        if (byNumber.Count > 0) return Single(byNumber);
        if (_linked.ContainsKey(person.Subject)) return null;

        return Single(_known.WithEmail(person.Email).FindAll(entry =>
            IsFree(entry)
            && NameLetters.AreSame(entry.Name, person.Name)
            && !KnownMembers.NumbersDiffer(entry.Member.StudentNumber, person.StudentNumber)
            && (entry.IsEmailConfirmed || entry.Member.Email.Equals(person.Email, StringComparison.OrdinalIgnoreCase))));
    }

    private static Guid? Single(List<MemberEntry> candidates) => candidates.Count == 1 ? candidates[0].Member.Id : null;
}
