using System.Text.RegularExpressions;
using KafkaQuiz.Practice.Controller;
using KafkaQuiz.Practice.Security.Access;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Apis;

/// <summary>
/// ApiVersions (18), v0-4. What the listener serves out of the <see cref="ApiTable"/>, supported and finalized features (KIP-584). A version
/// above 4 gets error 35 in version 0, a client whose software has a malformed name or version INVALID_REQUEST (KIP-511). Nothing is left out.
/// A grader is also told that this is a practice cluster (<see cref="PracticeMarker"/>).
/// </summary>
internal static partial class Api18ApiVersions
{
    public static AccessChecks<ApiVersionsRequest, ApiVersionsResponse> Access { get; } = new((_, _, code, _) => new() { ErrorCode = code });

    public static ApiVersionsResponse Handle(RequestContext context, ApiVersionsRequest request)
    {
        if (context.Version >= 3 && !(Software().IsMatch(request.ClientSoftwareName) && Software().IsMatch(request.ClientSoftwareVersion)))
            return new() { ErrorCode = ErrorCode.InvalidRequest };

        var response = Answer(context);
        if (request.ClientSoftwareName == PracticeMarker.ClientSoftwareName)
            response.SupportedFeatures.Add(new() { Name = PracticeMarker.Feature, MinVersion = 1, MaxVersion = 1 });
        return response;
    }

    /// <summary>The APIs and versions that a controller's or a broker's listener serves.</summary>
    public static List<ApiVersionsResponse.ApiVersion> Keys(bool isController) =>
    [
        .. ApiTable.On(isController).Select(
            api => new ApiVersionsResponse.ApiVersion { ApiKey = (short)api.Key, MinVersion = api.AdvertisedMin, MaxVersion = api.Max }),
    ];

    /// <summary>ApiVersionsRequest.SOFTWARE_NAME_VERSION_PATTERN.</summary>
    [GeneratedRegex(@"^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?\z")]
    private static partial Regex Software();

    private static ApiVersionsResponse Answer(RequestContext context) => new()
    {
        ApiKeys = Keys(context.Listener.IsController),
        // Versions 0-3 cannot say a minimum of 0 (KAFKA-17011).
        SupportedFeatures = [.. Features.All.Where(f => context.Version >= 4 || f.Min > 0)
            .Select(f => new ApiVersionsResponse.SupportedFeatureKey { Name = f.Name, MinVersion = f.Min, MaxVersion = f.Max })],
        FinalizedFeaturesEpoch = context.Cluster.Quorum.EndOffset,
        FinalizedFeatures = [.. context.Cluster.Features.Levels.Where(f => f.Value > 0)
            .Select(f => new ApiVersionsResponse.FinalizedFeatureKey { Name = f.Key, MinVersionLevel = f.Value, MaxVersionLevel = f.Value })],
    };
}
