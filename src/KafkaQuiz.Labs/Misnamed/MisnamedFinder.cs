using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Collecting;

namespace KafkaQuiz.Labs.Misnamed;

/// <summary>
/// Looks for near misses of a lab's topics and groups in the journal of a practice cluster, which takes no request. On a learner's own
/// cluster, the grader reads no topics or groups but the lab's.
/// </summary>
internal static class MisnamedFinder
{
    /// <returns>The names that the learner used, by the name in the lab: for what is missing, and for what exists too. Null for none.</returns>
    public static async Task<(Dictionary<string, string>? StandIns, Dictionary<string, string>? Lookalikes)> FindAsync(
        Collection look, ClusterEvidence evidence)
    {
        if (look.Links.Target.Journal is not { } journal || look.Needs.Lab is not { } lab || !RenamedLab.IsPossible(lab)) return default;

        var (_, events) = await journal(entry => entry is { Kind: JournalKind.Topic, What: "created" or "deleted" } or { Group: not null })
            .WaitAsync(look.Cancel);
        var topics = SimilarNames.MatchTopics(lab, ListExisting(events.Where(entry => entry.Group is null), entry => entry.Topic));
        var groups = SimilarNames.MatchGroups(lab, ListExisting(events, entry => entry.Group));
        var names = topics.Concat(groups).ToList();
        if (names.Count == 0) return default;

        var missing = SimilarNames.ListMissing(lab, look.Baseline, evidence);
        return (Select(isMissing: true), Select(isMissing: false));

        Dictionary<string, string>? Select(bool isMissing) =>
            names.Where(name => missing.Contains(name.Key) == isMissing).ToDictionary() is { Count: > 0 } some ? some : null;
    }

    /// <summary>The most recently used comes last.</summary>
    private static IEnumerable<string> ListExisting(IEnumerable<JournalEvent> events, Func<JournalEvent, string?> getName) =>
        from entry in events
        where getName(entry) is not null
        group entry by getName(entry)! into history
        let last = history.MaxBy(entry => entry.Last)
        where last.What != "deleted"
        orderby last.Last
        select history.Key;
}
