namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

/// <summary>A user's two-factor authentication status.</summary>
/// <param name="Key">
/// The shared secret in groups of four characters, for manual entry; null once two-factor authentication is enabled.
/// </param>
/// <param name="Link">The shared secret as an <c>otpauth:</c> URI, for the QR code.</param>
/// <param name="CodesLeft">The number of unused recovery codes.</param>
public sealed record AuthenticatorState(bool IsOn, string? Key, string? Link, int CodesLeft);
