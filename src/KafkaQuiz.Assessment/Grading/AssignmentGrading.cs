using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Grading;

/// <summary>Grades owners of partitions and brokers of replicas.</summary>
internal static class AssignmentGrading
{
    public static GradedResponse Grade(AssignmentVariant question, Response response)
    {
        var given = question.Items.ToDictionary(item => item, item => response["owner." + item], StringComparer.Ordinal);
        var answer = Nearest(question, given);
        PartVerdict[] parts =
        [
            .. question.Items.Select(item => new PartVerdict(item, Same(question, answer[item], given[item]), null)
            {
                Given = given[item].Count == 0 ? null : LocalizedText.Same(string.Join(", ", given[item])),
                Expected = LocalizedText.Same(string.Join(", ", answer[item])),
            }),
        ];
        if (given.Values.All(owners => owners.Count == 0)) return Verdicts.Unanswered(question, parts);
        if (given.Values.SelectMany(owners => owners).Any(owner => !question.Owners.Contains(owner)))
            return Verdicts.Invalid(question, Verdicts.StalePage, parts);
        if (given.Values.Any(owners => owners.Count > question.Each))
            return Verdicts.Invalid(question, AtMost(question.Each), parts);

        var fraction = question is { Scoring: AssignmentScoring.PerCell, Rule: AssignmentRule.Exact } ? Verdicts.Share(parts) : Verdicts.All(parts);
        var mistake = question.Mistakes.FirstOrDefault(mistake => mistake.When.All(row => given.TryGetValue(row.Key, out var owners) && Same(question, row.Value, owners)));
        return Verdicts.Graded(question, fraction, parts).WithMistake(mistake?.Why, mistake?.Credit ?? 0);
    }

    // The first replica leads; the others follow in any order.
    private static bool Same(AssignmentVariant question, IReadOnlyList<string> right, IReadOnlyList<string> given) =>
        question.Of == AssignmentOf.Replicas
            ? right.Count == given.Count && right.Take(1).SequenceEqual(given.Take(1)) && right.Order(StringComparer.Ordinal).SequenceEqual(given.Order(StringComparer.Ordinal))
            : right.SequenceEqual(given);

    // Of many right answers the one that is told: what was given where that is right; for partitions the one that moves the fewest of them.
    private static IReadOnlyDictionary<string, IReadOnlyList<string>> Nearest(AssignmentVariant question, Dictionary<string, IReadOnlyList<string>> given)
    {
        if (!question.HasManyAnswers) return question.Answer;
        if (IsBalanced(question, given) && (question.Rule != AssignmentRule.Sticky || Kept(question, given) == Kept(question, question.Answer))) return given;
        if (question.Rule != AssignmentRule.Balanced || question.Each != 1 || given.Values.All(owners => owners.Count == 0)) return question.Answer;

        var loads = given.Values.Where(owners => owners.Count > 0).CountBy(owners => owners[0], StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
        int each = question.Items.Count / question.Owners.Count, more = question.Items.Count % question.Owners.Count;
        // Who has most keeps one more where the rows do not come out even.
        var free = question.Owners.OrderByDescending(owner => loads.GetValueOrDefault(owner)).Select((owner, at) => (owner, Rows: each + (at < more ? 1 : 0)))
            .ToDictionary(share => share.owner, share => share.Rows, StringComparer.Ordinal);
        var kept = question.Items.Where(item => given[item].Count > 0 && free.GetValueOrDefault(given[item][0]) > 0 && free[given[item][0]]-- > 0).ToHashSet(StringComparer.Ordinal);
        return question.Items.ToDictionary(
            item => item,
            item => (IReadOnlyList<string>)[kept.Contains(item) ? given[item][0] : Next()],
            StringComparer.Ordinal);

        string Next()
        {
            string owner = question.Owners.First(owner => free[owner] > 0);
            free[owner]--;
            return owner;
        }
    }

    private static bool IsBalanced(AssignmentVariant question, Dictionary<string, IReadOnlyList<string>> given)
    {
        bool full = given.Values.All(owners => owners.Count == question.Each && owners.Distinct().Count() == owners.Count);
        return full
            && Spread(question, given.Values.SelectMany(owners => owners)) <= 1
            && (question.Of == AssignmentOf.Partitions || Spread(question, given.Values.Select(owners => owners[0])) <= 1);
    }

    private static int Kept(AssignmentVariant question, IReadOnlyDictionary<string, IReadOnlyList<string>> owners) =>
        question.Items.Count(item => owners[item].Contains(question.Owned[item]));

    /// <summary>Most owned less least owned, over every owner that there is.</summary>
    private static int Spread(AssignmentVariant question, IEnumerable<string> owned)
    {
        var loads = owned.CountBy(owner => owner, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
        int[] all = [.. question.Owners.Select(owner => loads.GetValueOrDefault(owner))];
        return all.Max() - all.Min();
    }

    private static LocalizedText AtMost(int each) => new($"한 줄에 {each}개까지만 골라 주세요.", $"Choose at most {each} for each row.");
}
