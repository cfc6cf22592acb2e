namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>
/// Earlier versions merged two accounts by entering the results of one as manual grades, and left its work with the removed entry.
/// This finds such merges and plans a second merge that completes each.
/// </summary>
internal sealed class EarlierMerges(KafkaQuizDbContext database, MemberRecords records, TimeProvider time)
{
    public async Task<List<RosterEdit>> PlanAsync(Guid classId, CancellationToken cancellationToken)
    {
        var accounts = database.Set<ClassMember>().Where(member => member.ClassId == classId && member.UserId != null);
        var merges = await database.Set<RosterChange>().AsNoTracking()
            .Where(change => change.ClassId == classId && change.Kind == RosterChangeKind.Merge && change.UndoneAt == null)
            .Where(change => accounts.Any(member => member.Id == change.OtherId))
            .OrderByDescending(change => change.Sequence)
            .ToListAsync(cancellationToken);

        var plans = new List<RosterEdit>();
        foreach (var merge in merges.DistinctBy(change => change.OtherId))
        {
            if (RosterChanges.ReadSnapshot(merge) is not { Moved: null } earlier) continue;
            var kept = await records.ReadAsync(classId, merge.MemberId, cancellationToken);
            var other = await records.ReadAsync(classId, merge.OtherId, cancellationToken);
            if (kept is not { IsEnrolled: true, UserId: not null } || other is not { IsEnrolled: false }) continue;
            var plan = Plan(earlier, kept, other);
            if (plan.TakenOver.Count + plan.Combined.Count > 0) plans.Add(plan);
        }

        return plans;
    }

    private RosterEdit Plan(RosterEdit earlier, MemberRecord kept, MemberRecord other)
    {
        // The grades that the merge entered, unless the staff have changed them since.
        var entered = other.Work.Keys.Where(IsEnteredByMerge).ToHashSet();
        var decisions = kept.Decisions.ToDictionary(
            decision => decision.Key, decision => entered.Contains(decision.Key) ? decision.Value with { Given = null } : decision.Value);
        var plan = RosterEdits.Merge(kept with { Decisions = decisions }, other, id => entered.Contains(id), time.GetUtcNow());
        return plan with { Before = [kept, other] };

        bool IsEnteredByMerge(Guid assignment)
        {
            int? given = earlier.After[0].DecisionOn(assignment).Given;
            return given != earlier.Before[0].DecisionOn(assignment).Given && given == kept.DecisionOn(assignment).Given;
        }
    }
}
