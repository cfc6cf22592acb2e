using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Web.Features.Completion.Validity;

/// <summary>What a learner has to do again to renew their completion, and the exams among it.</summary>
public sealed record OwnRenewal(IReadOnlyList<Requirement> Requirements, IReadOnlyList<Assignment> Exams);
