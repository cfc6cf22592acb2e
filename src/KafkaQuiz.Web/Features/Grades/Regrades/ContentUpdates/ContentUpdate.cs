using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;

/// <summary>How the course differs from what the learners of an assignment get, or got.</summary>
/// <param name="NewerHash">Identifies today's content; null if the assignment has it.</param>
/// <param name="Changes">The questions or tasks that differ. A lab may also differ only in its page or setup.</param>
public sealed record ContentUpdate(Assignment Assignment, string? NewerHash, IReadOnlyList<ContentChange> Changes)
{
    /// <summary>It was started under a release that kept no content, and those learners got another version than later ones do.</summary>
    public bool WasChangedByUpgrade { get; init; }

    public bool NeedsDecision => WasChangedByUpgrade || (NewerHash is not null && NewerHash != Assignment.DeclinedContentHash);
}

/// <summary>A question or task that differs.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Before">Its text in the assignment (Markdown); null if it is new.</param>
/// <param name="After">Its text in the course (Markdown); null if it was removed.</param>
public sealed record ContentChange(string Id, LocalizedText? Before, LocalizedText? After);
