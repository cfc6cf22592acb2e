using KafkaQuiz.Labs.CleanUp;

namespace KafkaQuiz.Web.Features.Labs.CleanUp;

/// <summary>What labs have left on the learner's own cluster.</summary>
/// <param name="Items">What is still there, the newest attempt first.</param>
/// <param name="Removed">How many items this request has removed or restored.</param>
public sealed record CleanUpView(IReadOnlyList<CleanUpItem> Items, int Removed);

/// <summary>A topic, a consumer group or a changed broker setting.</summary>
/// <param name="Id">Selects it for removal.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Name">Of the topic or group, or the setting's key.</param>
/// <param name="LabTitle">The lab that made it.</param>
/// <param name="InProgress">Whether that attempt is unfinished. Removing the item then ends the attempt; its score stays.</param>
/// <param name="Broker">The broker that has the setting; null for a cluster-wide default, a topic or a group.</param>
/// <param name="OriginalValue">The value that a setting is restored to; null if it is deleted.</param>
/// <param name="Problem">Why this request could not remove it, or null.</param>
public sealed record CleanUpItem(
    string Id, LeftoverKind Kind, string Name, string LabTitle, bool InProgress, int? Broker, string? OriginalValue, string? Problem);
