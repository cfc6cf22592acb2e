using System.Security.Cryptography;
using System.Text;

namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

/// <summary>The slow, salted hash that is stored for a recovery code.</summary>
internal sealed class RecoveryCodeHasher
{
    private const int HashBytes = 20;

    /// <summary>Identity's codes are two groups of this many characters, joined by a hyphen.</summary>
    private const int GroupLength = 5;

    /// <summary>A stored hash does not record this number, so another default would invalidate every stored code.</summary>
    public int Iterations { get; init; } = 100_000;

    /// <summary>The user's id is the salt. The result is hexadecimal, because Identity joins the codes with semicolons.</summary>
    public string Hash(Guid user, string code) => Convert.ToHexString(Rfc2898DeriveBytes.Pbkdf2(
        Encoding.UTF8.GetBytes(code.Trim().ToUpperInvariant()), user.ToByteArray(), Iterations, HashAlgorithmName.SHA512, HashBytes));

    /// <summary>The stored hash of a code that was typed with any dash, or with none; null if there is no such code.</summary>
    public string? Find(Guid user, string typed, IReadOnlyCollection<string> stored)
    {
        // The length check also keeps a stolen hash from passing for a code below.
        string letters = string.Concat(typed.Where(char.IsLetterOrDigit));
        if (letters.Length != 2 * GroupLength) return null;

        string hash = Hash(user, letters.Insert(GroupLength, "-"));
        if (stored.Contains(hash)) return hash;

        // Up to format 27, signing in with one code hashed the others a second time.
        string rehashed = Hash(user, hash);
        return stored.Contains(rehashed) ? rehashed : null;
    }
}
