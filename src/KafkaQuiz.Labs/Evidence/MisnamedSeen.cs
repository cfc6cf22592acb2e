namespace KafkaQuiz.Labs.Evidence;

/// <summary>Work on topics that a learner has created under nearly the right names.</summary>
/// <param name="Names">The name that the learner used, by the name in the lab.</param>
/// <param name="Evidence">What the lab's checks need if they look at those topics.</param>
internal sealed record MisnamedSeen(IReadOnlyDictionary<string, string> Names, ClusterEvidence Evidence);
