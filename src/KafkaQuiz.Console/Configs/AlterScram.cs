using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Console.Cluster;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Console.Configs;

/// <summary><c>--alter</c> of a user's SCRAM credentials. The client salts the password, so it never reaches the broker.</summary>
internal static partial class AlterScram
{
    private const string Sha256 = "SCRAM-SHA-256";
    private const int MinIterations = 4096;
    private const int MaxIterations = 16384;

    public static bool IsMechanism(string key) => key is Sha256 or "SCRAM-SHA-512";

    public static async Task RunAsync(
        ClusterClient client, string user, Dictionary<string, string> added, List<string> deleted, CancellationToken cancel)
    {
        var request = new AlterUserScramCredentialsRequest
        {
            Deletions = deleted.ConvertAll(mechanism =>
                new AlterUserScramCredentialsRequest.ScramCredentialDeletion { Name = user, Mechanism = CodeOf(mechanism) }),
            Upsertions = [.. added.Select(credential => CreateUpsertion(user, credential.Key, credential.Value))],
        };
        var response = await client.AskAsync(request, "alterUserScramCredentials", cancel);
        if (response.Results.Find(result => result.ErrorCode != ErrorCode.None) is { } failed)
            throw JavaException.Execution(KafkaErrors.Exception(failed.ErrorCode, failed.ErrorMessage));
    }

    private static sbyte CodeOf(string mechanism) => mechanism == Sha256 ? (sbyte)1 : (sbyte)2;

    private static AlterUserScramCredentialsRequest.ScramCredentialUpsertion CreateUpsertion(string user, string mechanism, string text)
    {
        var match = Credential().Match(text);
        if (!match.Success)
            throw JavaException.IllegalArgument($"Invalid credential property {mechanism.Replace('-', '_')}={text}");

        string given = match.Groups["iterations"].Value;
        int iterations = MinIterations;
        if (match.Groups["iterations"].Success && given != "-1"
            && !int.TryParse(given, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out iterations))
            throw JavaException.IllegalArgument($"For input string: \"{given}\"");
        if (iterations < MinIterations)
            throw JavaException.IllegalArgument(
                $"Iterations {iterations} is less than the minimum {MinIterations} required for {mechanism}");

        string password = match.Groups["password"].Value;
        if (password.Length == 0)
            throw JavaException.Execution(JavaException.Kafka("UnacceptableCredentialException", "Password must not be empty"));

        // The broker refuses more than the maximum, so computing them would only burn the server's processor.
        var (hash, size) = mechanism == Sha256 ? (HashAlgorithmName.SHA256, 32) : (HashAlgorithmName.SHA512, 64);
        byte[] salt = RandomNumberGenerator.GetBytes(24);
        byte[] salted = Rfc2898DeriveBytes.Pbkdf2(Encoding.UTF8.GetBytes(password), salt, Math.Min(iterations, MaxIterations), hash, size);
        return new() { Name = user, Mechanism = CodeOf(mechanism), Iterations = iterations, Salt = salt, SaltedPassword = salted };
    }

    [GeneratedRegex(@"\A(?:iterations=(?<iterations>-?[0-9]*),)?password=(?<password>.*)\z")]
    private static partial Regex Credential();
}
