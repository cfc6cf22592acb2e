namespace KafkaQuiz.Web.Features.Accounts.Sessions;

/// <summary>A request feature: what <see cref="RestrictedAttempt.FindCandidatesAsync"/> found when the cookie was checked.</summary>
internal sealed record SessionExams(Guid User, RestrictedAttempt[] Candidates);
