using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>
/// Takes the pictures of a relayed cluster for one page. It keeps its connections for as long as the relay keeps its own.
/// </summary>
internal sealed class RelayPictures(RelayHub hub, TimeProvider time) : IAsyncDisposable
{
    private RelayConnection? _relay;
    private ClusterSurvey? _survey;

    /// <returns>Null if the cluster cannot be reached.</returns>
    public async Task<PracticePicture?> TakeAsync(LabRun run, RelayBench bench, CancellationToken cancellationToken)
    {
        var relay = hub.Find(run.Session.LearnerId);
        if (relay != _relay)
        {
            await DisposeAsync();
            _relay = relay;
            _survey = relay is null
                ? null
                : new ClusterSurvey(ClusterConnections.WithKnownBrokers(relay.Follow(run), run.Baseline), relay.Link.Policy, time);
        }

        var needs = EvidenceNeeds.Of(run.Lab);
        if (_survey is null || await _survey.ReadAsync(needs, cancellationToken) is not { } survey) return null;
        var drawing = bench.Pictures.DrawWithoutRecords(SurveySnapshot.From(survey, run.Baseline, needs.Topics));
        return new PracticePicture(drawing.Cluster, Servers: null, Named: [], Failed: null) { Drawing = drawing };
    }

    public ValueTask DisposeAsync() => _survey?.DisposeAsync() ?? default;
}
