using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Labs.Verdicts.Rendering;

/// <summary>A recorded check lists its records by partition, which looks shuffled. Learners read them as the author typed them.</summary>
internal static class TypedOrder
{
    public static Check Apply(Check check, Lab lab)
    {
        if (check is not AllOf all) return check;
        var texts = all.Parts.OfType<RecordCount>().Select(part => (part.Value ?? part.Key)?.EqualTo).OfType<string>().ToList();
        if (texts.Count < all.Parts.Count) return all with { Parts = [.. all.Parts.Select(part => Apply(part, lab))] };

        var inputs = lab.Solution.OfType<ConsoleStep>().Select(step => step.Input ?? step.Run);
        string typed = string.Join('\n', inputs).Replace("\\n", "\n", StringComparison.Ordinal);
        var positions = texts.Select(text => FindWord(typed, text));
        return all with { Parts = [.. all.Parts.Zip(positions).OrderBy(pair => pair.Second).Select(pair => pair.First)] };
    }

    private static int FindWord(string text, string word) =>
        Regex.Match(text, $@"(?<!\w){Regex.Escape(word)}(?!\w)") is { Success: true } match ? match.Index : int.MaxValue;
}
