using System.Text.RegularExpressions;
using KafkaQuiz.Basics;
using KafkaQuiz.Practice.Security.Sasl;

namespace KafkaQuiz.Workbench.Security;

/// <summary>
/// Recognises a password that was set from the learner's own computer. The cluster got only its hash, so the words of a text are tried.
/// </summary>
public static partial class ScramPasswords
{
    /// <summary>Each try takes a few milliseconds.</summary>
    private const int MaxTries = 200;

    /// <summary>The words of a short text that are the present password of a user. The newest credentials are tried first.</summary>
    public static async Task<IReadOnlyList<string>> FindInAsync(LabEnvironment bench, string text)
    {
        if (await bench.ClusterAsync() is not { } cluster) return [];
        var (_, changes) = await bench.Machine.JournalAsync(entry => entry.Kind == JournalKind.PasswordSet);
        var newestFirst = changes.Reverse().Select(entry => (User: entry.Id!, Mechanism: ScramMechanisms.Of(entry.What!))).Distinct();
        var credentials = await bench.Machine.Machine.Loop.ReadAsync(() =>
            newestFirst.Select(set => (set.Mechanism, Credential: cluster.State.Scram.Find(set.User, set.Mechanism))).ToList());

        var words = Word().Matches(text).SelectMany(word => new[] { word.Value, word.Value.TrimEnd('.', ',', '?', '!', ':') }).Distinct();
        var tries = credentials.SelectMany(_ => words, (set, word) => (set.Mechanism, set.Credential, Word: word)).Take(MaxTries);
        return [.. tries.Where(one => one.Credential?.Accepts(one.Mechanism, one.Word) == true).Select(one => one.Word)];
    }

    /// <summary>Printable ASCII, without the quotes and brackets that a sentence puts around a word.</summary>
    [GeneratedRegex("""[!-~-["'`()]]{3,}""")]
    private static partial Regex Word();
}
