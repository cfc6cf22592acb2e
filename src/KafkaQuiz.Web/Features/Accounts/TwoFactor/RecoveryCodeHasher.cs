using System.Security.Cryptography;
using System.Text;

namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

/// <summary>The slow, salted hash that is stored for a recovery code.</summary>
internal sealed class RecoveryCodeHasher
{
    private const int HashBytes = 20;

    /// <summary>A stored hash does not record this number, so another default would invalidate every stored code.</summary>
    public int Iterations { get; init; } = 100_000;

    /// <summary>The user's id is the salt. The result is hexadecimal, because Identity joins the codes with semicolons.</summary>
    public string Hash(Guid user, string code) => Convert.ToHexString(Rfc2898DeriveBytes.Pbkdf2(
        Encoding.UTF8.GetBytes(code.Trim().ToUpperInvariant()), user.ToByteArray(), Iterations, HashAlgorithmName.SHA512, HashBytes));
}
