namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>
/// Computes merges, swaps and splits, and their undo. Pure. A merge brings one person's work together. In a swap or split the work stays
/// with its account, and the identity and the staff's other decisions move (<see cref="MemberRecord.KeepsDecisionOn"/>).
/// </summary>
internal static class RosterEdits
{
    /// <summary>Makes one member of two. The other is deleted, or removed from the class if it has an account.</summary>
    /// <param name="kept">The member that stays.</param>
    /// <param name="other">The same person.</param>
    /// <param name="prefersOther">For an assignment, whose result counts if only one can; null to report that as a conflict.</param>
    /// <param name="now">The server's time.</param>
    public static RosterEdit Merge(MemberRecord kept, MemberRecord other, Func<Guid, bool?> prefersOther, DateTimeOffset now)
    {
        bool otherHasAccount = other.UserId is not null;
        var decisions = new Dictionary<Guid, StaffDecision>(kept.Decisions);
        var setAside = new Dictionary<Guid, StaffDecision>();
        List<Guid> conflicts = [];
        List<Guid> takenOver = [];
        List<Guid> combined = [];
        foreach (var assignment in other.Decisions.Keys.Union(other.Work.Keys))
        {
            var own = kept.DecisionOn(assignment);
            var incoming = other.DecisionOn(assignment);
            int? ownResult = own.Given ?? (otherHasAccount ? kept.Work.GetValueOrDefault(assignment) : null);
            int? otherResult = incoming.Given ?? other.Work.GetValueOrDefault(assignment);
            bool? takesOther = prefersOther(assignment);

            // A second account must not gain anybody a second sitting, so the work of one side goes with the removed entry.
            if (otherHasAccount && ExceedAttempts(kept, other, assignment))
            {
                if (takesOther is null && (ownResult is null || ownResult != otherResult)) conflicts.Add(assignment);
                if (takesOther == true) takenOver.Add(assignment);
                (decisions[assignment], setAside[assignment]) = takesOther == true ? (incoming, own) : (own, incoming);
                continue;
            }

            if (other.Work.ContainsKey(assignment)) (kept.Work.ContainsKey(assignment) ? combined : takenOver).Add(assignment);
            decisions[assignment] = own.CombinedWith(incoming);

            // A make-up for an entry that only seemed absent must not give a second sitting, or make the first one too early to count.
            bool hasOwnWork = kept.Work.ContainsKey(assignment);
            if (hasOwnWork != other.Work.ContainsKey(assignment))
                decisions[assignment] = decisions[assignment] with { MakeUp = hasOwnWork ? own.MakeUp : incoming.MakeUp };

            // Earned results never conflict: the assignment's rule for several attempts decides between them.
            if (decisions[assignment].Given is null || ownResult is null || otherResult is null || ownResult == otherResult) continue;
            if (takesOther is null) conflicts.Add(assignment);
            decisions[assignment] = decisions[assignment] with { Given = takesOther == true ? incoming.Given : own.Given };
        }

        List<MemberItem> itemsSetAside =
        [
            .. from assignment in setAside.Keys
               from item in (takenOver.Contains(assignment) ? kept : other).Items
               where item.Assignment == assignment
               select item,
        ];
        bool takesIdentity = !other.Identity.IsUnverified && (kept.Identity.IsUnverified || (kept.UserId is not null && !otherHasAccount));
        var merged = kept with
        {
            Identity = takesIdentity ? other.Identity.FilledFrom(kept.Identity) : kept.Identity.FilledFrom(other.Identity),
            Decisions = decisions,
            Items = [.. kept.Items.Concat(other.Items).Except(itemsSetAside)],
        };
        var rest = other with
        {
            Exists = otherHasAccount,
            RemovedAt = other.RemovedAt ?? now,
            Identity = RosterIdentity.Unknown with { Number = other.Identity.Number },
            Decisions = setAside,
            Items = itemsSetAside,
        };
        return new([kept, other], [merged, rest], takesIdentity) { Conflicts = conflicts, TakenOver = takenOver, Combined = combined };
    }

    /// <summary>Gives each of two members the identity of the other.</summary>
    public static RosterEdit Swap(MemberRecord first, MemberRecord second)
    {
        var conflicts = new HashSet<Guid>();
        MemberRecord[] after = [Receive(first, second, conflicts), Receive(second, first, conflicts)];
        return new([first, second], after, MovesIdentity: true) { Conflicts = [.. conflicts] };
    }

    /// <summary>Moves a member's identity to a new entry without an account. The account stays in the class, unverified.</summary>
    public static RosterEdit Split(MemberRecord member, Guid newId) =>
        Swap(member, new MemberRecord(newId, null, RosterIdentity.Unknown, [], []) { Exists = false, AddedAt = member.AddedAt });

    /// <summary>Reverses an edit. What the staff decided since then follows the work or the identity for which it was meant.</summary>
    /// <param name="edit">As it was stored.</param>
    /// <param name="current">Both members as they are now, in the edit's order.</param>
    /// <param name="isMerge">Whether the edit was a merge; otherwise identities are exchanged again, with later corrections.</param>
    /// <param name="ownEntries">The history entries that the edit itself wrote.</param>
    /// <returns>Both members as they are to be.</returns>
    public static MemberRecord[] Undo(RosterEdit edit, MemberRecord[] current, bool isMerge, IReadOnlySet<Guid> ownEntries)
    {
        MemberRecord[] restored =
        [
            .. edit.Before.Select((before, side) => before with
            {
                Identity = isMerge ? before.Identity : current[1 - side].Identity,
                RemovedAt = isMerge && side == 1 ? before.RemovedAt : current[side].RemovedAt,
                LeaveRequestedAt = current[side].Exists ? current[side].LeaveRequestedAt : before.LeaveRequestedAt,
                Decisions = new(before.Decisions),
                Items = [],
            }),
        ];
        var formerSide = edit.Before
            .SelectMany((before, side) => before.Items.Select(item => (item.Id, side)))
            .ToDictionary();

        for (int side = 0; side < current.Length; side++)
        {
            var member = current[side];
            int partner = edit.MovesIdentity ? 1 - side : side;
            foreach (var assignment in member.Decisions.Keys.Union(edit.After[side].Decisions.Keys))
            {
                var decision = member.DecisionOn(assignment);
                if (decision == edit.After[side].DecisionOn(assignment)) continue;
                restored[SideFor(assignment)].Decisions[assignment] = decision;
            }

            foreach (var item in member.Items)
            {
                // The edit's own entries repeat the other person's grade and comment.
                int target = item.Kind == MemberItemKind.Message ? side : SideFor(item.Assignment);
                if (ownEntries.Contains(item.Id) && !IsTakenOver(item.Assignment)) target = partner;
                restored[formerSide.GetValueOrDefault(item.Id, target)].Items.Add(item);
            }

            int SideFor(Guid? assignment)
            {
                if (IsTakenOver(assignment)) return 1 - side;
                return member.KeepsDecisionOn(assignment) ? side : partner;
            }

            bool IsTakenOver(Guid? assignment) => assignment is { } id && edit.TakenOver.Contains(id);
        }

        // The entry that a split created is deleted again, so the account takes whatever was decided for either of them since.
        if (!restored[1].Exists)
        {
            foreach (var (assignment, decision) in restored[1].Decisions)
                restored[0].Decisions[assignment] = restored[0].DecisionOn(assignment).CombinedWith(decision);
            restored[0].Items.AddRange(restored[1].Items);
            restored[1].Items.Clear();
        }

        return restored;
    }

    private static bool ExceedAttempts(MemberRecord first, MemberRecord second, Guid assignment)
    {
        if (!first.Attempts.TryGetValue(assignment, out var own) || !second.Attempts.TryGetValue(assignment, out var more)) return false;
        int extra = own.IsFixed ? 0 : Math.Max(first.DecisionOn(assignment).MoreAttempts, second.DecisionOn(assignment).MoreAttempts);
        return own.Begun + more.Begun > own.Allowed + extra;
    }

    private static MemberRecord Receive(MemberRecord member, MemberRecord giver, HashSet<Guid> conflicts)
    {
        var decisions = member.Decisions.Where(decision => member.KeepsDecisionOn(decision.Key)).ToDictionary();
        foreach (var (assignment, incoming) in giver.Decisions.Where(decision => !giver.KeepsDecisionOn(decision.Key)))
        {
            var own = decisions.GetValueOrDefault(assignment, StaffDecision.None);
            if (own.ConflictsWith(incoming)) conflicts.Add(assignment);
            decisions[assignment] = own.CombinedWith(member.KeepsDecisionOn(assignment) ? incoming with { MakeUp = null } : incoming);
        }

        return member with
        {
            Exists = true,
            Identity = giver.Identity,
            Decisions = decisions,
            Items = [.. member.Items.Where(item => Stays(member, item)), .. giver.Items.Where(item => !Stays(giver, item))],
        };

        // Messages are sent to whoever is at work.
        static bool Stays(MemberRecord owner, MemberItem item) =>
            (item.Kind == MemberItemKind.Message && owner.UserId is not null) || owner.KeepsDecisionOn(item.Assignment);
    }
}
