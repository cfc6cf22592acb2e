using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Statistics.Items;

namespace KafkaQuiz.Web.Features.Insights.Analysis;

/// <summary>The answers to one version of a question, each with what was shown to whom gave it.</summary>
/// <param name="QuestionId">Full id.</param>
/// <param name="Source">Which answers.</param>
/// <param name="Question">The question as its author wrote it; null for a version that the banks no longer have.</param>
/// <param name="Versions">All versions that were answered, and the present one; the newest first.</param>
/// <param name="Marks">What the answers earned; null where there is none.</param>
/// <param name="Given">In the order of <paramref name="Marks"/>.</param>
public sealed record QuestionAnswers(
    string QuestionId, AnswerSource Source, Question? Question, QuestionVersion Version, IReadOnlyList<QuestionVersion> Versions, ItemAnswers? Marks,
    IReadOnlyList<ShownAnswer> Given)
{
    /// <summary>The assignment of a class whose answers alone these are; null for those of the whole server.</summary>
    public Assignment? Assignment { get; init; }

    /// <summary>Which attempt of each learner they come from.</summary>
    public AttemptRule Rule { get; init; }
}

/// <summary>A version of a question.</summary>
/// <param name="IsCurrent">Whether the banks have it now.</param>
/// <param name="Item">Its figures, or null without answers.</param>
/// <param name="First">When the first attempt with it was submitted; null without answers.</param>
/// <param name="Last">When the last one was.</param>
public sealed record QuestionVersion(string ContentHash, bool IsCurrent, ItemStatistics? Item, DateTimeOffset? First, DateTimeOffset? Last)
{
    /// <summary>Enough of the hash to tell versions apart.</summary>
    public string Name => NameOf(ContentHash);

    internal static string NameOf(string contentHash) => contentHash[..8];
}

/// <summary>An answer with what it answers. It says nothing of who gave it.</summary>
/// <param name="Attempt">As in <see cref="ItemAnswers.Attempts"/>.</param>
/// <param name="Variant">What was shown, with its answer.</param>
/// <param name="Response">What was answered; empty where nothing was.</param>
/// <param name="Mark">Share of the points, 0 to 1.</param>
/// <param name="Total">Share of the points of the whole attempt, 0 to 1.</param>
/// <param name="SubmittedAt">When the attempt was submitted.</param>
public sealed record ShownAnswer(int Attempt, QuestionVariant Variant, Response Response, double Mark, double Total, DateTimeOffset SubmittedAt);
