namespace KafkaQuiz.Assessment.Drawing;

/// <summary>
/// Draws the parts of one exam so that every learner gets the same mix. Questions of equal section, level and points form a group.
/// How many come from each group does not depend on the seed; only the choice within a group does.
/// </summary>
/// <param name="seed">The attempt's.</param>
/// <param name="lastAsked">When the learner was last asked a question, by its id; null for nobody in particular.</param>
public sealed class FixedMixDraw(ulong seed, IReadOnlyDictionary<string, DateTimeOffset>? lastAsked)
{
    private readonly Dictionary<Group, int> takenByGroup = [];
    private readonly Dictionary<string, int> takenBySection = new(StringComparer.Ordinal);
    private readonly Dictionary<Level, int> takenByLevel = [];

    /// <summary>Draws the next part, preferring the groups, sections and levels that the exam has used least so far.</summary>
    /// <param name="questions">Those that may be asked, without the ones already drawn.</param>
    /// <param name="count">How many; all are taken if there are fewer.</param>
    public IReadOnlyList<Question> Take(IEnumerable<Question> questions, int count)
    {
        var groups = SeededOrder.Shuffle(questions, seed, question => question.Id)
            .OrderBy(question => lastAsked?.GetValueOrDefault(question.Id))
            .GroupBy(question => new Group(question.Section, question.Level, question.Points))
            .ToDictionary(group => group.Key, group => new Queue<Question>(group));

        var drawn = new List<Question>();
        while (drawn.Count < count && groups.Count > 0)
        {
            var group = groups.Keys.MinBy(Rank);
            drawn.Add(groups[group].Dequeue());
            if (groups[group].Count == 0) groups.Remove(group);
            takenByGroup[group] = takenByGroup.GetValueOrDefault(group) + 1;
            takenBySection[group.Section] = takenBySection.GetValueOrDefault(group.Section) + 1;
            takenByLevel[group.Level] = takenByLevel.GetValueOrDefault(group.Level) + 1;
        }

        return drawn;
    }

    // Ties go by a hash of the section, so that a short exam does not ask only the first sections of every chapter.
    private (int, int, int, ulong, Level, decimal) Rank(Group group) => (
        takenByGroup.GetValueOrDefault(group),
        takenBySection.GetValueOrDefault(group.Section),
        takenByLevel.GetValueOrDefault(group.Level),
        SeededOrder.Key(seed: 0, group.Section),
        group.Level,
        group.Points);

    private readonly record struct Group(string Section, Level Level, decimal Points);
}
