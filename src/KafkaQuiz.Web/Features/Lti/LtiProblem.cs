using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Lti;

/// <summary>Why something failed between this site and an LMS. It holds both languages, since an administrator reads it later.</summary>
/// <param name="Code">A short, stable error code.</param>
/// <param name="Ko">What happened and what to do, in Korean.</param>
/// <param name="En">The same in English.</param>
/// <param name="Detail">What was received or answered. Never a token, a name or an e-mail address.</param>
internal sealed record LtiProblem(string Code, string Ko, string En, string Detail = "")
{
    /// <summary>What to do, if only this site's administrator can do it. It is shown on the diagnostics page alone.</summary>
    public LocalizedText? Remedy { get; init; }

    /// <summary>For the person who ran into the problem.</summary>
    public string Message => Remedy is null
        ? T(Ko, En)
        : T($"{Ko} 문제가 계속되면 KafkaQuiz 관리자에게 알려 주세요.", $"{En} If the problem persists, contact the KafkaQuiz administrator.");

    /// <summary>For the administrator.</summary>
    public LocalizedText Diagnosis => Remedy is null ? new(Ko, En) : new($"{Ko} {Remedy.Ko}", $"{En} {Remedy.En}");
}
