namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>Whom a row of a file names.</summary>
/// <param name="Entry">The member; null if the class has none that fits.</param>
/// <param name="Note">What the staff should know about the match; may be empty.</param>
/// <param name="IsSure">False where the staff has to decide.</param>
internal sealed record MemberMatch(MemberEntry? Entry, string Note = "", bool IsSure = true)
{
    public static MemberMatch Doubtful(MemberEntry? entry, string why) => new(entry, why, IsSure: false);
}

/// <summary>
/// Finds the member whom a person of a roster updates, for the preview and the import alike. An address never joins two student numbers,
/// and what a learner typed matches nothing. Use one instance for one roster, in the order of its rows.
/// </summary>
internal sealed class RosterMatcher(IEnumerable<MemberEntry> entries)
{
    private readonly KnownMembers _known = new(entries);
    private readonly HashSet<Guid> _matched = [];

    /// <summary>Makes a person who was just added known to later rows.</summary>
    public void Add(MemberEntry entry)
    {
        _known.Add(entry);
        _matched.Add(entry.Member.Id);
    }

    public MemberMatch Match(RosterEntry person)
    {
        var match = ByNumber(person) ?? ByEmail(person) ?? ByProvidedNumber(person) ?? ByName(person) ?? NewPerson(person);
        if (match.Entry is { } entry) _matched.Add(entry.Member.Id);
        return match;
    }

    private MemberMatch? ByNumber(RosterEntry person)
    {
        var candidates = _known.WithNumber(person.StudentNumber).FindAll(entry => !entry.Member.IsUnverified);
        var found = candidates.Find(entry => NameLetters.AreSame(entry.Name, person.Name))
            ?? candidates.Find(entry => entry.Member.StudentNumber.Equals(person.StudentNumber?.Trim(), StringComparison.OrdinalIgnoreCase))
            ?? candidates.Find(entry => !NameLetters.Differ(entry.Member.Name, person.Name));
        return found is null ? null : Checked(found, person);
    }

    private MemberMatch? ByEmail(RosterEntry person)
    {
        var candidates = _known.WithProvedEmail(person.Email)
            .FindAll(entry => !KnownMembers.NumbersDiffer(entry.Member.StudentNumber, person.StudentNumber));
        var found = candidates.Find(entry => NameLetters.AreSame(entry.Name, person.Name))
            ?? candidates.Find(entry => !NameLetters.Differ(entry.Member.Name, person.Name));
        // Another name under a shared address is another person if an earlier row of the roster was that member.
        if (found is null && candidates is [var only] && !_matched.Contains(only.Member.Id)) found = only;
        return found is null ? null : Checked(found, person);
    }

    private MemberMatch? ByProvidedNumber(RosterEntry person)
    {
        if (Claimants(person).FindAll(entry => entry.IsNumberProvided) is not [var only]) return null;
        return new(only, T(
            $"기관 계정의 학번이 같은 계정({only.Email})을 이 사람으로 승인합니다.",
            $"The account that has this number from single sign-on ({only.Email}) is approved as this person."));
    }

    /// <summary>For a row that has nothing but a name, so that importing it again adds nobody.</summary>
    private MemberMatch? ByName(RosterEntry person)
    {
        if (!string.IsNullOrWhiteSpace(person.StudentNumber) || !string.IsNullOrWhiteSpace(person.Email)) return null;
        var found = _known.WithName(person.Name).Find(entry => entry.Member.Name.Length > 0 && !_matched.Contains(entry.Member.Id));
        return found is null ? null : MemberMatch.Doubtful(found, "");
    }

    private MemberMatch NewPerson(RosterEntry person)
    {
        if (AddressHolder(person, except: null) is { } holder) return MemberMatch.Doubtful(null, SharedAddress(holder));
        if (_known.WithNumber(person.StudentNumber).Find(entry => !entry.Member.IsUnverified) is { } similar)
        {
            return MemberMatch.Doubtful(null, T(
                $"학번이 거의 같은 사람이 명단에 있습니다({similar.Name}, {similar.Member.StudentNumber}). 다른 사람이면 선택하세요.",
                $"{similar.Name} has nearly the same number ({similar.Member.StudentNumber}). Tick the row if this is somebody else."));
        }

        if (string.IsNullOrWhiteSpace(person.StudentNumber) && _known.WithName(person.Name).Exists(entry => entry.Member.Name.Length > 0))
        {
            return MemberMatch.Doubtful(null, T(
                "같은 이름이 명단에 이미 있습니다. 다른 사람이면 선택하세요.", "The roster already has this name. Tick the row if this is somebody else."));
        }

        if (Claimants(person).Count == 0) return new(Entry: null);
        return new(null, T(
            "이 학번을 입력하고 참여한 계정이 있습니다. 가져온 뒤 초대하거나, 본인인지 확인하고 ‘오늘’에서 승인하세요.",
            "An account joined with this number. After the import, invite this person, or check who it is and approve it on Today."));
    }

    private MemberMatch Checked(MemberEntry found, RosterEntry person)
    {
        if (NameLetters.Differ(found.Member.Name, person.Name))
        {
            return MemberMatch.Doubtful(found, T(
                $"명단에 있는 이름은 {found.Name}입니다. 같은 사람일 때만 선택하세요.",
                $"The name on the roster is {found.Name}. Tick the row only if this is the same person."));
        }

        bool hasAddress = string.Equals(found.Member.Email, person.Email, StringComparison.OrdinalIgnoreCase);
        return !hasAddress && AddressHolder(person, found) is { } holder ? MemberMatch.Doubtful(found, SharedAddress(holder)) : new(found);
    }

    private List<MemberEntry> Claimants(RosterEntry person) =>
        _known.WithNumber(person.StudentNumber).FindAll(entry => entry.Member.IsUnverified && entry.Member.IsEnrolled());

    private MemberEntry? AddressHolder(RosterEntry person, MemberEntry? except) =>
        _known.WithProvedEmail(person.Email).Find(entry => !entry.Member.IsUnverified && entry.Member.Id != except?.Member.Id);

    private static string SharedAddress(MemberEntry holder) => T(
        $"이메일이 같은 다른 사람이 명단에 있습니다({holder.Name}, {holder.Member.StudentNumber}). 선택하면 두 사람 모두 명단에 남습니다.",
        $"{holder.Name} ({holder.Member.StudentNumber}) has the same e-mail address. If you tick the row, both stay on the roster.");
}
