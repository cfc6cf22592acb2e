using KafkaQuiz.Content;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.CleanUp;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.CleanUp;

/// <summary>Lists what all of a learner's labs have left on a session's cluster, and removes the selected items.</summary>
internal sealed class CleanUpCluster(
    KafkaQuizDbContext database, LabSessions sessions, PastAttempts pastAttempts, ClusterHosts hosts, TimeProvider time)
{
    private static readonly LocalizedText NoOwnCluster = new(
        "정리할 Kafka가 연결되어 있지 않습니다. 실습 화면에서 내 Kafka를 먼저 연결하세요.",
        "Your own Kafka is not connected. Connect it on the lab's page first.");

    internal readonly union Result(CleanUpView, Refusal, Missing);

    /// <param name="learner">Whose labs they are.</param>
    /// <param name="sessionId">The session whose connection is used.</param>
    /// <param name="selected">Ids of items; empty to only list them. An id that is not in the list now is ignored.</param>
    /// <param name="cancellationToken">Of the request.</param>
    public async Task<Result> HandleAsync(
        Guid learner, Guid sessionId, IReadOnlyCollection<string?> selected, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return new Missing();
        if (run.Cluster is not OwnCluster cluster || await cluster.FindRouteAsync(hosts, cancellationToken) is not { } route)
            return new Refusal(NoOwnCluster);

        var (attempts, inProgress) = await pastAttempts.ListAsync(learner, cancellationToken);
        await using var cleaner = new ClusterCleaner(ClusterConnections.WithKnownBrokers(route.Target, run.Baseline), route.Policy);
        try
        {
            var found = await cleaner.FindAsync(attempts, cancellationToken);
            var chosen = found.Where(leftover => selected.Contains(GetId(leftover))).ToList();

            // Before the removal, so that it is not graded as the learner's work.
            await EndAsync([.. chosen.Select(leftover => leftover.Attempt.Session).Where(inProgress.Remove)], cancellationToken);
            var refused = (await cleaner.RemoveAsync(chosen, CancellationToken.None))
                .ToDictionary(refusal => GetId(refusal.Leftover), refusal => Explain(refusal.Error));

            var remaining = found.Select(leftover => Describe(leftover, inProgress, refused))
                .Where(item => item.Problem is not null || !selected.Contains(item.Id));
            return new CleanUpView([.. remaining], chosen.Count - refused.Count);
        }
        catch (NotGradableException exception)
        {
            return new Refusal(exception.Fault.Cause == NotGradableCause.NoRelay ? NoOwnCluster : exception.Fault.Message);
        }
    }

    private async Task EndAsync(List<Guid> unfinished, CancellationToken cancellationToken)
    {
        if (unfinished.Count == 0) return;
        var now = time.GetUtcNow();
        await database.Set<LabSession>().Where(session => unfinished.Contains(session.Id) && session.EndedAt == null).ExecuteUpdateAsync(
            set => set
                .SetProperty(session => session.EndedAt, now)
                .SetProperty(session => session.ProtectedPassword, (string?)null)
                .SetProperty(session => session.Revision, session => session.Revision + 1),
            cancellationToken);
        // A consumer that still ran in the page's terminal would keep its group and create its topic again.
        foreach (var session in unfinished) await hosts.RelayBenches.EndAsync(session);
    }

    private static string GetId(Leftover leftover) => leftover.Kind switch
    {
        LeftoverKind.Topic => $"topic:{leftover.Name}",
        LeftoverKind.Group => $"group:{leftover.Name}",
        _ => leftover.Broker is { } broker ? $"setting:{leftover.Name}:{broker}" : $"setting:{leftover.Name}",
    };

    private static CleanUpItem Describe(Leftover leftover, HashSet<Guid> inProgress, Dictionary<string, string> problems) => new(
        GetId(leftover),
        leftover.Kind,
        leftover.Name,
        leftover.Attempt.Lab.Definition.Title.Shown(),
        inProgress.Contains(leftover.Attempt.Session),
        leftover.Kind == LeftoverKind.Setting ? leftover.Broker : null,
        leftover.OriginalValue,
        problems.GetValueOrDefault(GetId(leftover)));

    private static string Explain(ErrorCode error) => error switch
    {
        ErrorCode.NonEmptyGroup => T("이 그룹의 컨슈머가 실행 중입니다. 먼저 종료하세요.", "A consumer of this group is running. Stop it first."),
        ErrorCode.TopicDeletionDisabled => T("브로커 설정이 delete.topic.enable=false입니다.", "The brokers have delete.topic.enable=false."),
        ErrorCode.TopicAuthorizationFailed or ErrorCode.GroupAuthorizationFailed or ErrorCode.ClusterAuthorizationFailed =>
            T("클러스터의 ACL이 허용하지 않습니다.", "The cluster's ACLs do not allow it."),
        _ => T($"브로커가 거부했습니다({error}). 잠시 후 다시 시도하세요.", $"The broker refused ({error}). Try again in a moment."),
    };
}
