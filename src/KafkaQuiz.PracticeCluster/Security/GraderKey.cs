using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Security;

/// <summary>
/// The grader's identity on one machine. It is in no config and no metadata, so a learner can neither read nor revoke it, and it works on
/// a listener of any protocol. A client presents it as the software version of its first ApiVersions request. It is never saved.
/// </summary>
internal sealed class GraderKey
{
    public string Text { get; } = RandomNumberGenerator.GetHexString(32);

    public bool IsPresentedBy(IRequest? request) =>
        request is ApiVersionsRequest { ClientSoftwareVersion: { } presented }
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(presented), Encoding.UTF8.GetBytes(Text));
}
