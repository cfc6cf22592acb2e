using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>Exchanges the code of a pasted line for the program, set up for the learner's own Kafka or for a practice cluster.</summary>
internal sealed class DownloadRelay(
    RelayCodes codes, LabCredentials credentials, LabSessions sessions, IDatabaseReader reader, Settings settings, TimeProvider time)
{
    /// <returns>Null if the code is unknown or has expired.</returns>
    public async Task<string?> HandleAsync(string code, HttpRequest request, CancellationToken cancellationToken)
    {
        if (await credentials.RedeemCodeAsync(code, cancellationToken) is var (tunnel, password))
        {
            string tunnelUrl = PublicAddress.Of(settings, request, TunnelEndpoint.PathOf(tunnel.Session));
            return RelayProgram.Create(tunnelUrl, password, LanguageOf(tunnel.IsEnglish), RelayPurpose.PracticeCluster);
        }

        if (await codes.RedeemAsync(code, cancellationToken) is not { } relay) return null;
        var state = await reader.ReadLatestAsync(read => RelayReads.FindStateAsync(read, relay.LearnerId), cancellationToken);
        if (state is null) return null;

        var run = state.Session is { } session ? await sessions.OpenAsync(session, cancellationToken) : null;
        var purpose = run is not null && LabPorts.FindTarget(run.Lab) is not null ? RelayPurpose.LabPorts : RelayPurpose.OwnCluster;
        string token = RelayToken.Create(relay.LearnerId, time.GetUtcNow(), state).Format();
        return RelayProgram.Create(PublicAddress.Of(settings, request, RelayScript.Path), token, LanguageOf(relay.IsEnglish), purpose);
    }

    private static string LanguageOf(bool isEnglish) => isEnglish ? Language.English : Language.Korean;
}
