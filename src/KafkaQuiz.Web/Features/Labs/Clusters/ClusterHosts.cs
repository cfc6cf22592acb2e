using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Clusters;

/// <summary>This node's services through which an <see cref="ISessionCluster"/> is reached.</summary>
internal sealed record ClusterHosts(
    EgressPolicy Policy, ClusterSecret Secret, PracticeBenches PracticeBenches, RelayHub Relays, RelayBenches RelayBenches);

/// <summary>Where a cluster is, and the policy under which connections to it are opened.</summary>
internal sealed record ClusterRoute(ClusterTarget Target, EgressPolicy Policy);
