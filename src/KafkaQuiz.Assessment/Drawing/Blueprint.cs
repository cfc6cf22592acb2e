using KafkaQuiz.Content.Courses;

namespace KafkaQuiz.Assessment.Drawing;

/// <summary>
/// What a quiz is made of: how many questions, which sections with which weight, and the mix of levels it aims at. A draw
/// <list type="number">
/// <item>gives every section its share of the questions by weight (largest remainders; a bank that is too small gives the rest to the others);</item>
/// <item>then picks, section by section in turns, a question that the learner has not met, else one met longest ago; of equals the one whose kind and
/// level are rarest so far, measured against the mix;</item>
/// <item>then shuffles, so that neighbours come from different sections.</item>
/// </list>
/// No question comes twice. The same questions, history and seed give the same draw, whatever their order in the files.
/// </summary>
/// <param name="Count">Questions wanted, 1 or more; fewer are drawn only where there are fewer.</param>
/// <param name="Sections">Weight of each section, above 0.</param>
public sealed record Blueprint(int Count, IReadOnlyDictionary<string, decimal> Sections)
{
    /// <summary>Share of each level that a draw aims at. Default: recall 20 %, understand 30 %, apply 30 %, analyse 20 %.</summary>
    public IReadOnlyDictionary<Level, decimal> Levels { get; init; } = new Dictionary<Level, decimal>
    {
        [Level.Recall] = 0.2m,
        [Level.Understand] = 0.3m,
        [Level.Apply] = 0.3m,
        [Level.Analyse] = 0.2m,
    };

    /// <summary>The share of the points that passes the quiz.</summary>
    internal decimal PassMark { get; private init; } = 0.7m;

    /// <summary>The quiz of a chapter: as long as the course's rule says, every section with the same weight.</summary>
    public static Blueprint OfChapter(CompletionRule rule, Chapter chapter) =>
        new(rule.ChapterQuizLength, chapter.Sections.ToDictionary(section => section.Id, _ => 1m, StringComparer.Ordinal))
        {
            PassMark = rule.ChapterPass,
        };

    /// <summary>The quiz of a required or optional chapter.</summary>
    public static Blueprint ForChapter(CourseContent content, Chapter chapter) =>
        OfChapter(content.Course.Completion with { ChapterQuizLength = GetLength(content, chapter) }, chapter);

    /// <summary>The most questions in a chapter's quiz. An optional chapter has few, so a third is kept back for the retake.</summary>
    public static int GetLength(CourseContent content, Chapter chapter)
    {
        int usual = content.Course.Completion.ChapterQuizLength;
        if (!chapter.IsOptional) return usual;
        int questions = chapter.Sections.SelectMany(section => content.Bank(section.Id)).Count(question => !question.Info.IsAdvanced);
        return Math.Clamp(questions - (questions / 3), 1, usual);
    }

    /// <summary>Draws from <paramref name="questions"/>; those of other sections are left out.</summary>
    /// <param name="questions">Those that may be asked.</param>
    /// <param name="seed">The attempt's.</param>
    /// <param name="lastAsked">When the learner was last asked a question, by its id; null for nobody in particular.</param>
    public IReadOnlyList<Question> Draw(IEnumerable<Question> questions, ulong seed, IReadOnlyDictionary<string, DateTimeOffset>? lastAsked = null)
    {
        var banks = GroupBySection(questions, seed, lastAsked);
        var left = Allocate(banks.ToDictionary(bank => bank.Key, bank => bank.Value.Count, StringComparer.Ordinal), seed);

        var drawn = new List<Question>();
        var crowd = new Crowd(Levels);
        string[] turns = [.. SeededOrder.Shuffle(left.Keys, seed, section => section)];
        while (left.Values.Any(count => count > 0))
        {
            foreach (string section in turns.Where(section => left[section] > 0))
            {
                var next = TakeBest(banks[section], crowd);
                drawn.Add(next);
                crowd.Add(next);
                left[section]--;
            }
        }

        return [.. SeededOrder.Shuffle(drawn, seed, question => "place of " + question.Id)];
    }

    private Dictionary<string, List<Candidate>> GroupBySection(
        IEnumerable<Question> questions, ulong seed, IReadOnlyDictionary<string, DateTimeOffset>? lastAsked)
    {
        var banks = new Dictionary<string, List<Candidate>>(StringComparer.Ordinal);
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var question in questions)
        {
            if (!Sections.ContainsKey(question.Section) || !ids.Add(question.Id)) continue;
            if (!banks.TryGetValue(question.Section, out var bank)) banks[question.Section] = bank = [];
            long lastAskedTicks = lastAsked?.GetValueOrDefault(question.Id).UtcTicks ?? 0;
            bank.Add(new Candidate(question, question.Kind, question.Level, lastAskedTicks, SeededOrder.Key(seed, question.Id)));
        }

        return banks;
    }

    /// <summary>A quiz takes few of a bank's questions, so looking for each costs less than sorting the bank.</summary>
    private static Question TakeBest(List<Candidate> bank, Crowd crowd)
    {
        int best = 0;
        for (int at = 1; at < bank.Count; at++)
        {
            if (ComesBefore(bank[at], bank[best], crowd)) best = at;
        }

        var question = bank[best].Question;
        bank.RemoveAt(best);
        return question;
    }

    private static bool ComesBefore(Candidate one, Candidate other, Crowd crowd)
    {
        if (one.LastAskedTicks != other.LastAskedTicks) return one.LastAskedTicks < other.LastAskedTicks;
        long crowding = crowd.Around(one.Kind, one.Level) - crowd.Around(other.Kind, other.Level);
        if (crowding != 0) return crowding < 0;
        if (one.SeededKey != other.SeededKey) return one.SeededKey < other.SeededKey;
        return string.CompareOrdinal(one.Question.Id, other.Question.Id) < 0;
    }

    /// <summary>How many questions each section gives: by weight with the largest remainders, never more than it has.</summary>
    private Dictionary<string, int> Allocate(Dictionary<string, int> available, ulong seed)
    {
        var given = available.Keys.ToDictionary(section => section, _ => 0, StringComparer.Ordinal);
        int open = Math.Min(Count, available.Values.Sum());
        while (open > 0)
        {
            string[] hungry = [.. given.Keys.Where(section => given[section] < available[section])];
            decimal weights = hungry.Sum(section => Sections[section]);
            var quotas = hungry.Select(section => (section, Quota: open * Sections[section] / weights)).ToList();
            int before = open;
            foreach (var (section, quota) in quotas)
            {
                int whole = Math.Min((int)quota, available[section] - given[section]);
                given[section] += whole;
                open -= whole;
            }

            if (open < before) continue;
            foreach (var (section, _) in quotas.OrderByDescending(quota => quota.Quota).ThenBy(quota => SeededOrder.Key(seed, quota.section)).Take(open))
            {
                given[section]++;
                open--;
            }
        }

        return given;
    }

    private readonly record struct Candidate(
        Question Question, QuestionKind Kind, Level Level, long LastAskedTicks, ulong SeededKey);

    /// <summary>How many of each kind and level were drawn so far. Whole numbers, so that equals are equal.</summary>
    private sealed class Crowd
    {
        private const long Unit = 60_000_000;
        private readonly int[] ofKind = new int[Enum.GetValues<QuestionKind>().Length];
        private readonly int[] ofLevel = new int[Enum.GetValues<Level>().Length];
        private readonly long[] costOfLevel;

        // A level that the mix wants in a tenth of the draw crowds like a kind; one that it wants more often, less.
        public Crowd(IReadOnlyDictionary<Level, decimal> levels) => costOfLevel =
            [.. Enum.GetValues<Level>().Select(level => (long)(Unit / (10 * (levels.TryGetValue(level, out decimal share) && share > 0 ? share : 0.01m))))];

        public void Add(Question question)
        {
            ofKind[(int)question.Kind]++;
            ofLevel[(int)question.Level]++;
        }

        /// <summary>How crowded a question's kind and level are.</summary>
        public long Around(QuestionKind kind, Level level) => (ofKind[(int)kind] * Unit) + (ofLevel[(int)level] * costOfLevel[(int)level]);
    }
}
