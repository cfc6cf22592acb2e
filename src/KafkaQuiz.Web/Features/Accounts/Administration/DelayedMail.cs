namespace KafkaQuiz.Web.Features.Accounts.Administration;

/// <summary>Emails that could not be sent yet and will be retried.</summary>
/// <param name="Count">How many.</param>
/// <param name="Reason">The mail server response that is delaying the most emails.</param>
/// <param name="NextTryAt">When the next retry is due.</param>
public sealed record DelayedMail(int Count, string Reason, DateTimeOffset NextTryAt);
