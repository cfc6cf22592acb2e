using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Lti;

/// <summary>Lets a value be used once, on whichever node it arrives.</summary>
internal sealed class Nonces(IDurableWriter writer)
{
    /// <returns>False if it has been used.</returns>
    public Task<bool> UseAsync(string value, DateTimeOffset expiresAt, CancellationToken cancellationToken)
    {
        var nonce = new LtiNonce { Value = value, ExpiresAt = expiresAt };
        return writer.WriteReadCommittedAsync(database => LaunchStatements.Nonces.InsertAsync(database, nonce), cancellationToken);
    }

    /// <summary>Takes a use back that had no effect.</summary>
    public Task ReleaseAsync(string value, CancellationToken cancellationToken) =>
        writer.WriteReadCommittedAsync(database => LaunchStatements.ReleaseNonceAsync(database, value), cancellationToken);
}
