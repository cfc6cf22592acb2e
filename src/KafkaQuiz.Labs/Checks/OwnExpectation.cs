using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// Puts <see cref="LabTask.Expects"/> in place of the generated sentences that do not help: those that withhold a value, and those about
/// alternatives, which mostly describe how different clusters are graded. The other parts of a check keep their more precise sentences.
/// </summary>
internal static class OwnExpectation
{
    /// <param name="task">The graded task.</param>
    /// <param name="marked">Its verdict with the marks of <see cref="Veil"/>.</param>
    /// <param name="veiled">The same as the learner may read it.</param>
    public static CheckVerdict Apply(LabTask task, CheckVerdict marked, CheckVerdict veiled)
    {
        if (task.Expects is not { } sentence) return veiled;
        var verdict = Apply(sentence, task.Check, marked, veiled);

        // Until the check holds, the author's sentence also sums up a check that withholds nothing.
        return verdict.Outcome == CheckOutcome.Holds ? verdict : verdict with { Expected = sentence };
    }

    private static CheckVerdict Apply(LocalizedText sentence, Check check, CheckVerdict marked, CheckVerdict veiled)
    {
        if (check is AnyOf) return ReplaceAll(sentence, veiled);
        bool isVague = veiled.Expected != marked.Expected.Select(Veil.Lifted) || check.Everything().Any(part => part is AnyOf);
        if (!isVague) return veiled;

        // A violated rule keeps no parts.
        var parts = veiled.Parts.Select((part, index) => Apply(sentence, check.Within[index], marked.Parts[index], part));
        return veiled with { Expected = sentence, Parts = veiled.Parts.Count == check.Within.Count ? [.. parts] : veiled.Parts };
    }

    private static CheckVerdict ReplaceAll(LocalizedText sentence, CheckVerdict verdict) =>
        verdict with { Expected = sentence, Parts = [.. verdict.Parts.Select(part => ReplaceAll(sentence, part))] };
}
