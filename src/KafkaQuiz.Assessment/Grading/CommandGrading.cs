using KafkaQuiz.Assessment.Commands;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Grading;

/// <summary>Grades one Kafka command line by meaning, against the right line that it comes nearest to.</summary>
internal static class CommandGrading
{
    public static GradedResponse Grade(CommandVariant question, Response response)
    {
        string typed = response.Typed("text") ?? "";
        var line = CommandLine.Read(typed, out var problem);
        var given = CommandMeaning.Of(line ?? new CommandLine("", [], [], []));
        var (right, parts) = question.Answers
            .Select(answer => (Text: answer, Line: CommandLine.Read(answer, out _)))
            .Where(answer => answer.Line is not null)
            .Select(answer => (answer.Text, Parts: Compare(question, CommandMeaning.Of(answer.Line!), given)))
            .DefaultIfEmpty((question.Answers[0], []))
            .MaxBy(candidate => Verdicts.Share(candidate.Parts));
        return Judge(question, typed, line, given, parts, problem) with { RightText = right };
    }

    private static IReadOnlyList<PartVerdict> Compare(CommandVariant question, CommandMeaning key, CommandMeaning given)
    {
        var parts = CommandComparison.Compare(key, given, question.Optional, question.AnyValue);
        return GivenAddress.Check(parts, key, given, question.Ask);
    }

    private static GradedResponse Judge(
        CommandVariant question, string typed, CommandLine? line, CommandMeaning given, IReadOnlyList<PartVerdict> parts, LocalizedText? problem)
    {
        if (typed.Length == 0) return Verdicts.Unanswered(question, parts);
        if (line is null) return Verdicts.Invalid(question, problem!, parts);

        parts = WithFaults(parts, line);
        var mistake = question.Mistakes.FirstOrDefault(mistake => Fits(mistake.When, line, given));
        // Without a right line that can be read nothing can be right; the lint and the replay refuse such a question.
        var graded = Verdicts.Graded(question, parts.Count == 0 ? Fraction.Zero : Verdicts.All(parts), parts).WithMistake(mistake?.Why, mistake?.Credit ?? 0);
        return graded with { Problem = line.Hint };
    }

    // An option that the real tool would refuse is wrong whatever else is said about it.
    private static IReadOnlyList<PartVerdict> WithFaults(IReadOnlyList<PartVerdict> parts, CommandLine line)
    {
        if (line.Faults.Count == 0) return parts;
        var why = new Dictionary<string, LocalizedText>(StringComparer.Ordinal);
        foreach (var (word, fault) in line.Faults)
            why.TryAdd(OptionMeaning.Name(line.Tool, word), fault);
        return
        [
            .. parts.Select(part => why.Remove(part.Key, out var fault) ? part with { Right = false, Why = fault } : part),
            .. why.Select(rest => new PartVerdict(rest.Key, false, rest.Value) { Given = LocalizedText.Same(rest.Key) }),
        ];
    }

    private static bool Fits(CommandShape shape, CommandLine line, CommandMeaning given) =>
        (shape.Tool is null || CommandLine.ToolName(shape.Tool) == line.Tool)
        && shape.Has.All(option => Has(option, line, given))
        && !shape.Lacks.Any(option => Has(option, line, given))
        && shape.Values.All(option => given.HasValue(option.Key, option.Value) || line.Options.Contains((option.Key, option.Value)));

    private static bool Has(string option, CommandLine line, CommandMeaning given) => given.Has(option) || line.Options.Any(typed => typed.Name == option);
}
