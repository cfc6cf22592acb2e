using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Observations;

/// <summary>Lists the failed requirements of a task. It uses the evaluators' own sentences, so it works for every kind of check.</summary>
internal sealed class TaskObserver(Lab lab, Scene scene)
{
    /// <summary>A shorter value could be an ordinary word of a sentence.</summary>
    private const int MinNameLength = 4;

    /// <returns>Null if the check holds, or a part of it could not be seen.</returns>
    public Observation? Observe(LabTask task, TaskMemory? memory)
    {
        bool wasWorkSeen = TaskWork.WasSeen(task, memory);
        var failed = ListUnmet(task.Check).Where(part => !wasWorkSeen || part.Check.NeedsAnswer()).ToList();
        if (failed.Count == 0 || failed.Exists(part => part.Verdict.Outcome == CheckOutcome.NotGradable)) return null;

        var findings = failed.Select(part =>
            CreateFinding(task, DescribeExpected(part.Check, part.Verdict), DescribeObserved(part.Check, part.Verdict)));
        return new(task.Id, [.. findings.DistinctBy(finding => finding.Key)]);
    }

    /// <summary>Of a broken invariant, only the sentence of its first violation is remembered.</summary>
    public Observation Observe(LabTask task, Violation violation) =>
        new(task.Id, [CreateFinding(task, CheckGrading.Evaluate(task.Check, scene).Expected, violation.Observed)]);

    /// <summary>The parts are evaluated one by one, because a combined verdict does not say which of several answers is wrong.</summary>
    private IEnumerable<(Check Check, CheckVerdict Verdict)> ListUnmet(Check check)
    {
        if (check is AllOf all) return all.Parts.SelectMany(ListUnmet);

        var verdict = CheckGrading.Evaluate(check, scene);
        if (verdict.Outcome == CheckOutcome.Holds) return [];
        if (check is not AnyOf any || verdict.Outcome == CheckOutcome.NotGradable) return [(check, verdict)];
        return any.Parts.SelectMany(ListUnmet).Where(part => part.Verdict.Outcome == CheckOutcome.Fails);
    }

    /// <summary>An answer's finding includes the key, so accepting it does nothing for a learner whose question had another.</summary>
    private LocalizedText DescribeExpected(Check check, CheckVerdict verdict)
    {
        if (check is not (AnswerText or AnswerNumber or AnswerFact)) return verdict.Expected;

        var expected = ExpectedValues.Describe(lab, check)[0];
        if (check is not AnswerFact question || !FactReading.TryRead(question.Fact, scene, expected, out var fact, out _)) return expected;
        string value = fact.Number?.ToString(CultureInfo.InvariantCulture) ?? string.Join(", ", fact.Texts);
        return expected.Select(text => $"{text} ({value})");
    }

    private LocalizedText DescribeObserved(Check check, CheckVerdict verdict) =>
        check is RecordCount count && WrittenRecords.Describe(count, scene) is { } written
            ? Words.Join(verdict.Observed, written)
            : verdict.Observed;

    private Finding CreateFinding(LabTask task, LocalizedText expected, LocalizedText observed)
    {
        var reader = TemplateReader.Author with { Tasks = lab.Tasks };
        expected = reader.Render(expected).Select(ReplaceNames);
        observed = reader.Render(observed).Select(ReplaceNames);

        // Korean particles depend on the name before them, so only the English sentences are equal between learners.
        return new(Observation.Hash($"{task.Id}\n{expected.En}\n{observed.En}"), expected, observed);
    }

    /// <summary>Drawn numbers stay: 3 instead of 4 is not the same result as 3 instead of 12.</summary>
    private string ReplaceNames(string sentence)
    {
        var names = lab.Vars
            .Where(variable => variable.Value.Length >= MinNameLength && variable.Value.Any(char.IsLetter))
            .OrderByDescending(variable => variable.Value.Length)
            .ThenBy(variable => variable.Key, StringComparer.Ordinal);
        foreach (var (variable, value) in names)
        {
            if (!sentence.Contains(value, StringComparison.Ordinal)) continue;
            sentence = Regex.Replace(sentence, $"(?<![A-Za-z0-9{{]){Regex.Escape(value)}(?![A-Za-z0-9])", _ => $"{{{variable}}}");
        }
        return sentence;
    }
}
