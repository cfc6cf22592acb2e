using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes.Json;

/// <summary>A summary of an attempt.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Kind">The kind of attempt.</param>
/// <param name="Scope">Section (<c>4.3</c>) or chapter (<c>4</c>), or the id of a mock exam; empty for questions from across the course.</param>
/// <param name="Feedback">Whether feedback follows each answer or comes at the end.</param>
/// <param name="RetryOf">The attempt whose missed questions this one repeats.</param>
/// <param name="Questions">Number of questions.</param>
/// <param name="StartedAt">UTC.</param>
/// <param name="SubmittedAt">UTC; null while in progress.</param>
/// <param name="Points">Points earned, as an exact fraction; null while in progress and until results are released.</param>
/// <param name="MaxPoints">Maximum points, as an exact fraction.</param>
internal sealed record AttemptSummaryJson(
    Guid Id,
    [Values(typeof(AttemptKind))] string Kind,
    string Scope,
    [Values(typeof(FeedbackTiming))] string Feedback,
    Guid? RetryOf,
    int Questions,
    DateTimeOffset StartedAt,
    DateTimeOffset? SubmittedAt,
    string? Points,
    string MaxPoints)
{
    /// <summary>Whether <c>points</c> still lacks answers that are graded once an exam or quiz stops using their questions.</summary>
    public bool HasDeferredGrades { get; init; }

    public static AttemptSummaryJson Of(Attempt attempt) => new(
        attempt.Id, AttemptNames.Of(attempt.Kind), attempt.Scope, AttemptNames.Of(attempt.Feedback), attempt.RetryOf, attempt.ItemCount,
        attempt.StartedAt, attempt.SubmittedAt, attempt.Points, attempt.MaxPoints)
    {
        HasDeferredGrades = attempt.HasDeferredGrades,
    };
}

/// <summary>An attempt with its questions, current answers and any outcomes that have been released.</summary>
internal sealed record AttemptJson(AttemptSummaryJson Attempt, IReadOnlyList<ItemJson> Items)
{
    /// <summary>The change in mastery for each section. Returned when you get a submitted attempt; otherwise null.</summary>
    public IReadOnlyList<GainJson>? Gains { get; init; }

    /// <summary>Whether an essay is awaiting marking. Until it is marked, the learner sees no points or outcomes.</summary>
    public bool AwaitsMarking { get; init; }

    /// <summary>
    /// What the release shows: <c>score</c> (a submitted attempt has no items), <c>answers</c> (items have points but no outcome) or
    /// <c>keys</c>.
    /// </summary>
    [Values(typeof(ReleaseLevel))]
    public string ReleaseLevel { get; init; } = "keys";

    /// <param name="run">The attempt.</param>
    /// <param name="hold">Whether the answer to a question is left out as long as the learner may try again.</param>
    public static AttemptJson Of(RunAttempt run, bool hold = false) => new(
        run.IsHeldBack || run.Assigned?.AwaitsMarking == true
            ? AttemptSummaryJson.Of(run.Attempt) with { Points = null }
            : AttemptSummaryJson.Of(run.Attempt),
        run.HidesQuestions ? [] : [.. run.Items.Select(item => ItemJson.Of(run, item, hold))])
    {
        ReleaseLevel = ReleaseLevelTexts.Key(run.Level),
        AwaitsMarking = run.Assigned?.AwaitsMarking == true,
    };
}

/// <summary>How an attempt changed the mastery of a section.</summary>
/// <param name="Section">Its id.</param>
/// <param name="Before">Mastery without the attempt, 0 to 1, an exact fraction.</param>
/// <param name="After">Mastery with the attempt.</param>
/// <param name="Mastered">Whether the section became mastered with this attempt.</param>
internal sealed record GainJson(string Section, string Before, string After, bool Mastered)
{
    public static GainJson Of(SectionGain gain) => new(gain.After.Section.Id, gain.Before.Mastery.ToString(), gain.After.Mastery.ToString(), gain.IsNowMastered);
}

/// <summary>A question in an attempt.</summary>
/// <param name="Position">Starts at 1.</param>
/// <param name="Question">The question.</param>
/// <param name="Response">The current answer; empty if there is none.</param>
/// <param name="Sequence">The answer's sequence number; the next save must use a higher one.</param>
/// <param name="GivenAt">When the answer was given, UTC; null if there is none.</param>
/// <param name="Outcome">Null until it is released.</param>
internal sealed record ItemJson(
    int Position, QuestionJson Question, IReadOnlyDictionary<string, IReadOnlyList<string>> Response, int Sequence, DateTimeOffset? GivenAt, OutcomeJson? Outcome)
{
    /// <summary>With <c>hold=true</c>, hints about what is wrong with an incorrect answer that can be retried; otherwise null.</summary>
    public IReadOnlyList<NudgeJson>? Nudges { get; init; }

    /// <summary>The points earned; null until they are released.</summary>
    public decimal? Points { get; init; }

    public static ItemJson Of(RunAttempt run, RunItem item, bool hold)
    {
        bool isHeld = hold && run.MayTryAgain(item);
        var shown = hold ? item.Newest() : item;
        return new(
            item.Position, QuestionJson.Of(item.Variant), Fields(shown.Response), shown.Sequence, item.Log.FirstOrDefault(entry => entry.Sequence == shown.Sequence)?.GivenAt,
            run.MayShow(item) && !isHeld ? OutcomeJson.Of(shown) : null)
        {
            Nudges = isHeld ? NudgeJson.Of(shown) : null,
            Points = run.MayShowPoints(item) && !isHeld ? item.Points.ToDecimal() : null,
        };
    }

    public static IReadOnlyDictionary<string, IReadOnlyList<string>> Fields(Response response) =>
        response.Names.ToDictionary(name => name, name => response[name], StringComparer.Ordinal);
}

/// <summary>A hint about a mistake in an answer.</summary>
/// <param name="About">The parts of the answer that it refers to, in Markdown; empty for the whole answer.</param>
/// <param name="Text">Markdown.</param>
internal sealed record NudgeJson(IReadOnlyList<string> About, string Text)
{
    public static IReadOnlyList<NudgeJson> Of(RunItem item)
    {
        var judged = item.Judge();
        var nudges = Assessment.Grading.Nudges.Of(item.Variant, judged).Select(nudge => new NudgeJson([.. nudge.About.Select(part => part.Shown())], nudge.Text.Shown()));
        return judged.Problem is { } problem ? [new NudgeJson([], problem.Shown()), .. nudges] : [.. nudges];
    }
}
