using KafkaQuiz.Assessment.Drawing;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Which questions an attempt at a composed quiz asks. Pure: the same content, plan, history and seed give the same questions.</summary>
internal static class ComposedQuiz
{
    /// <summary>The size of the random part of an instructor's bank that a blueprint chooses from.</summary>
    private const int MaxCandidates = QuizPlan.MostQuestions * 5;

    /// <summary>The picked questions and those that are drawn, shuffled unless the plan fixes their order. Fewer than planned only where too few are available.</summary>
    /// <param name="content">Where they come from.</param>
    /// <param name="plan">What is asked.</param>
    /// <param name="seed">The attempt's.</param>
    /// <param name="lastAsked">When the learner was last asked a question, by its id; null for nobody in particular.</param>
    /// <param name="points">Receives the points that the plan sets, by question id.</param>
    /// <param name="reserved">What other exams need; null for nothing. It does not affect the picked questions.</param>
    public static IReadOnlyList<Question> Draw(
        CourseContent content,
        QuizPlan plan,
        ulong seed,
        IReadOnlyDictionary<string, DateTimeOffset>? lastAsked = null,
        Dictionary<string, decimal>? points = null,
        ReservedQuestions? reserved = null)
    {
        reserved ??= ReservedQuestions.None;
        var drawn = plan.Picked.Select(id => content.Question(id)).OfType<Question>().ToDictionary(question => question.Id, StringComparer.Ordinal);

        // Each question belongs to an entry of the plan: its own id if it was picked, else the scope that it was drawn from.
        var entryOf = drawn.Keys.ToDictionary(id => id, StringComparer.Ordinal);

        var fixedMix = plan.ExamPool ? new FixedMixDraw(seed, lastAsked) : null;

        // What a section gives comes before what its whole chapter does, which then finds the others.
        foreach (var part in plan.Parts.OrderByDescending(part => part.Scope.Contains('.', StringComparison.Ordinal)))
        {
            int missing = part.Count;
            if (fixedMix is not null)
            {
                var examOnly = content.ExamQuestions.Where(question => part.Covers(question.Id) && MayDraw(question));
                missing -= Add(part.Scope, fixedMix.Take(examOnly, missing));
            }

            if (missing > 0) missing -= DrawPart(part.Scope, missing, id => !reserved.Ids.Contains(id));
            if (missing > 0) DrawPart(part.Scope, missing, reserved.MayFillUpWith);
        }

        foreach (var (id, entry) in entryOf)
        {
            if (plan.Points.TryGetValue(entry, out decimal set)) points?.Add(id, set);
        }

        var shuffled = SeededOrder.Shuffle(drawn.Values, seed, question => "place of " + question.Id);
        if (!plan.FixedOrder) return [.. shuffled];
        List<string> entries = [.. plan.Picked, .. plan.Parts.Select(part => part.Scope)];
        return [.. shuffled.OrderBy(question => entries.IndexOf(entryOf[question.Id]))];

        bool MayDraw(Question question) => Fits(question, plan) && !drawn.ContainsKey(question.Id);

        // Returns how many questions it found.
        int DrawPart(string scope, int count, Func<string, bool> isAvailable)
        {
            bool IsOpen(Question question) => MayDraw(question) && isAvailable(question.Id);
            var pool = content.FindOwnBank(scope) is { } bank
                ? BankSample.Take(bank, seed, MaxCandidates, IsOpen)
                : [.. Pool(content, scope).Where(IsOpen)];
            if (pool.Count == 0) return 0;
            if (fixedMix is not null && !OwnQuestion.IsOwn(scope)) return Add(scope, fixedMix.Take(pool, count));
            var sections = pool.Select(question => question.Section).Distinct().ToDictionary(id => id, _ => 1m, StringComparer.Ordinal);
            return Add(scope, new Blueprint(count, sections).Draw(pool, seed, lastAsked));
        }

        int Add(string scope, IReadOnlyList<Question> found)
        {
            foreach (var question in found)
            {
                drawn.Add(question.Id, question);
                entryOf.Add(question.Id, scope);
            }

            return found.Count;
        }
    }

    /// <summary>The questions of a section (<c>4.3</c>) or a chapter (<c>4</c>), or of an instructor's bank.</summary>
    public static IEnumerable<Question> Pool(CourseContent content, string scope) => OwnQuestion.IsOwn(scope) ? content.Bank(scope) : content.Full.Course.Sections
        .Where(section => section.Id == scope || section.Id.StartsWith(scope + ".", StringComparison.Ordinal)).SelectMany(section => content.Bank(section.Id));

    /// <summary>The name of a level in plans and in the API.</summary>
    public static string Name(Level level) => level.ToString().ToLowerInvariant();

    /// <summary>Whether the plan draws questions of this level and kind.</summary>
    public static bool Fits(Question question, QuizPlan plan) =>
        (plan.Levels.Count == 0 || plan.Levels.Contains(Name(question.Level))) && (plan.Kinds.Count == 0 || plan.Kinds.Contains(question.Kind.Name()));
}
