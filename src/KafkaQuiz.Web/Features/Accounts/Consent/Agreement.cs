using System.Globalization;

namespace KafkaQuiz.Web.Features.Accounts.Consent;

/// <summary>What somebody said to <see cref="PrivacyNotice"/> when they signed up, joined a class, or were asked about a newer one.</summary>
/// <param name="Typed">Version of the notice that they read, as a form or a program sent it; null or empty where nothing was said.</param>
/// <param name="IsAsked">Whether a page asked. A program that says nothing goes on as it did before there was a notice, and its user is asked by a page later.</param>
public readonly record struct Agreement(string? Typed, bool IsAsked)
{
    /// <summary>Name of the field in forms.</summary>
    public const string Field = "consent";

    /// <summary>Claim that holds the version to which the user agreed last.</summary>
    internal const string Claim = "consent";

    /// <param name="fault">Why it is no agreement, and what to do; empty where it is one.</param>
    /// <returns>The version to which they agree; 0 where nothing was said and need not be; null where they must be asked again.</returns>
    internal int? Read(out string fault)
    {
        fault = "";
        if (Typed == PrivacyNotice.Current) return PrivacyNotice.Version;
        // A program that shows an earlier notice goes on working: that is what its user agreed to, and a page asks about the new one.
        if (!IsAsked && int.TryParse(Typed, NumberStyles.None, CultureInfo.InvariantCulture, out int earlier) && earlier < PrivacyNotice.Version) return earlier;
        if (!string.IsNullOrEmpty(Typed)) fault = T("그사이 안내가 바뀌었습니다. 새로 읽고 다시 동의해 주세요.", "The notice has changed. Please read it and agree again.");
        else if (IsAsked) fault = T("계속하려면 동의가 필요합니다.", "You need to agree to continue.");
        return fault.Length == 0 ? 0 : null;
    }
}
