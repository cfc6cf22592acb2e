using KafkaQuiz.Content.MockExams;

namespace KafkaQuiz.Assessment.Drawing;

/// <summary>Draws a mock exam by the weights of its areas (docs/reference/progress.md#mock-exams).</summary>
/// <param name="exam">Which exam.</param>
internal sealed class MockExamDraw(CourseContent content, MockExam exam)
{
    /// <summary>How many questions two mock exams in a row may share.</summary>
    public const int MaxRepeats = MockExam.Length / 5;

    /// <summary>Ids of the questions that may not be asked now.</summary>
    public IReadOnlySet<string> Withheld { get; init; } = new HashSet<string>();

    /// <summary>Ids of the questions of the learner's previous mock exam.</summary>
    public IReadOnlySet<string> Previous { get; init; } = new HashSet<string>();

    /// <summary>When the learner was last asked each question, in any attempt.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> LastAsked { get; init; } = new Dictionary<string, DateTimeOffset>();

    /// <summary>How many questions each area gets. Those that are left after rounding down go to the largest remainders.</summary>
    public static int[] Apportion(MockExam exam)
    {
        int total = exam.Areas.Sum(area => area.Weight);
        int[] counts = [.. exam.Areas.Select(area => area.Weight * MockExam.Length / total)];
        int left = MockExam.Length - counts.Sum();
        foreach (var (index, _) in exam.Areas.Index().OrderByDescending(area => area.Item.Weight * MockExam.Length % total).Take(left))
            counts[index]++;
        return counts;
    }

    /// <returns>In a random order. Fewer than <see cref="MockExam.Length"/> only if all areas together have no more.</returns>
    public List<Question> Draw(ulong seed)
    {
        var ranked = exam.Areas.Select(area => Rank(area, seed)).ToList();
        var byWeight = ranked.Zip(Apportion(exam)).SelectMany(area => area.First.Take(area.Second)).ToList();
        var excessRepeats = Shuffle(byWeight.Where(IsRepeat), seed).Skip(MaxRepeats);
        var drawn = byWeight.Except(excessRepeats).ToList();

        // What a small area cannot supply comes from the others, again by their weights.
        var spare = ranked
            .SelectMany((questions, area) => questions.Except(drawn).Select((question, place) => (Question: question, Place: place, Area: area)))
            .OrderBy(candidate => IsRepeat(candidate.Question))
            .ThenBy(candidate => (candidate.Place + 1.0) / exam.Areas[candidate.Area].Weight)
            .Select(candidate => candidate.Question);

        // With the seed that chose them, the questions of large sections would gather at the beginning.
        return [.. Shuffle(drawn.Concat(spare).Take(MockExam.Length), ~seed)];
    }

    /// <summary>Commands, configurations and assignments take too long, and nobody would mark an essay.</summary>
    private static bool IsSuitable(Question question) =>
        question.Kind is not (QuestionKind.Command or QuestionKind.Config or QuestionKind.Assignment or QuestionKind.Essay);

    private static IEnumerable<Question> Shuffle(IEnumerable<Question> questions, ulong seed) =>
        SeededOrder.Shuffle(questions, seed, question => question.Id);

    private bool IsRepeat(Question question) => Previous.Contains(question.Id);

    /// <summary>An area's questions, the best first. Its sections take turns, so that a small one is asked as often as a large one.</summary>
    private List<Question> Rank(MockExamArea area, ulong seed)
    {
        var pool = area.Sections.SelectMany(content.Bank).Where(question => IsSuitable(question) && !Withheld.Contains(question.Id));
        return
        [
            .. Shuffle(pool, seed)
                .OrderBy(question => LastAsked.GetValueOrDefault(question.Id))
                .GroupBy(question => (question.Section, IsRepeat(question)))
                .SelectMany(section => section.Index())
                .OrderBy(turn => (IsRepeat(turn.Item), turn.Index, LastAsked.GetValueOrDefault(turn.Item.Id)))
                .ThenBy(turn => SeededOrder.Key(seed, turn.Item.Section))
                .Select(turn => turn.Item),
        ];
    }
}
