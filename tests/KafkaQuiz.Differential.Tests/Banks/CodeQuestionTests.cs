using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Differential.Tests.Clusters;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>
/// Questions whose id starts with <c>code-</c> show Java code. All of it is compiled, and where a run is deterministic, it is run with Kafka's own
/// client and must end as the key says (<c>Java/CodeReading.java</c>).
/// </summary>
[Collection(nameof(CourseBanks))]
public sealed partial class CodeQuestionTests(ClusterPair clusters, KafkaTools tools)
{
    [NeedsKafka]
    public async Task The_code_of_a_question_compiles_and_does_what_its_key_says()
    {
        var variants = CourseBanks.Questions
            .Where(question => question.Id.Contains("/code-", StringComparison.Ordinal))
            .ToDictionary(question => question.Id, question => question.Vary(1));
        Assert.True(variants.Count >= 40, $"Only {variants.Count} questions read code.");
        var runs = Runs((id, name) => (int)((Value.Number)variants[id].Head.Values[name]).Amount).ToList();
        var requests = runs.Select(run => JsonSerializer.Serialize(run.Setup with { Method = MethodName(run.Id) }, JsonSerializerOptions.Web));

        var lines = await JavaProgram.RunAsync(WriteProgram(variants.Values), requests, await CourseBanks.ServersAsync(clusters));

        Assert.Equal(runs.Count, lines.Length);
        Assert.All(runs.Zip(lines), pair =>
        {
            var (run, line) = pair;
            string observed = run.Observe(JsonSerializer.Deserialize<CodeOutcome>(line, JsonSerializerOptions.Web)!);
            string key = KeyOf(variants[run.Id]);
            Assert.True(observed == (run.Expected ?? key), $"{run.Id}: the code gave '{observed}', expected is '{run.Expected ?? key}'.");
            Assert.Equal(run.Key ?? key, key);
        });
    }

    /// <param name="given">The value of a question's parameter.</param>
    private static IEnumerable<CodeRun> Runs(Func<string, string, int> given)
    {
        yield return new("3.1/code-try-with-resources", new(), Stored, "A1 A2 A3", "All three of the records that were sent");
        // The records after the flush race with the close, and a busy machine may store them too.
        yield return new("3.1/code-close-without-waiting", new(), outcome => Text(outcome.Stored.Count(value => value == "in")));
        yield return new("3.1/code-catch-around-send", new(), LogAndStored, "sent; ", "sent in the log, and no record");
        yield return new("3.4/code-partition-by-counter", new() { Partitions = 3 }, Stored);
        yield return new("3.5/code-acks-zero-and-get", new() { Acks = "0", Lingers = false }, LogAndStored, "offset -1; ", "It logs offset -1.");
        // A producer that lingers stands for the slow broker.
        yield return new("3.5/code-own-retry-loop", new(), outcome => Text(outcome.Stored.Count));
        yield return new("3.6/code-counting-callbacks", new(), outcome => outcome.Log.Single());
        yield return new(
            "3.6/code-flush-then-delete", new(), LogAndStored, "deleted; one two",
            "Two of the lines are stored, and the file is deleted anyway.");
        yield return new("4.1/code-poll-to-peek", new() { Records = 8, PerPoll = 2 }, Processed);
        yield return new("4.1/code-catch-outside-the-loop", new() { Records = 8, PerPoll = 4, FailsAt = 1 }, Processed);
        yield return new(
            "4.4/code-poll-to-stay-alive", new() { Records = 6, PerPoll = 2, Slow = true }, ProcessedAndCommitted,
            "0 1; 6", "Their offsets are committed without their being processed.");
        yield return new("4.5/code-seek-without-break", new() { Records = 4, FailsAt = 1 }, Processed);
        yield return new("4.6/code-commit-in-finally", new() { Records = 10, FailsAt = 4 }, Committed);
        yield return new(
            "4.6/code-close-commits-too", new() { Records = 6, FailsAt = 2, AutoCommit = true }, ProcessedAndCommitted, "0 1; 6", "None of them");

        string id = "4.1/code-one-record-a-poll";
        yield return new(id, new() { Records = given(id, "total"), PerPoll = given(id, "batch") }, outcome => Text(outcome.Processed.Count));
        id = "4.5/code-commit-the-record-offset";
        yield return new(id, new() { Records = given(id, "last") + 1 }, Committed);
        id = "4.5/code-seek-to-the-end";
        yield return new(
            id, new() { Records = given(id, "end"), Committed = given(id, "committed") },
            outcome => Text(outcome.Stored.Count - outcome.Committed - outcome.Processed.Count));
        id = "4.6/code-commit-first";
        yield return new(
            id, new() { Records = 200, PerPoll = given(id, "batch"), KilledAfter = given(id, "done") },
            outcome => Text(outcome.Committed - outcome.Processed.Count));
        id = "4.6/code-commit-after-each-poll";
        yield return new(
            id, new() { Records = 200, PerPoll = given(id, "batch"), KilledAfter = given(id, "done") },
            outcome => Text(outcome.Processed.Count - outcome.Committed));
        id = "4.6/code-commit-every-nth";
        yield return new(id, new() { Records = 200, PerPoll = given(id, "batch"), KilledAfter = given(id, "done") }, Committed);
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Stored(CodeOutcome outcome) => string.Join(' ', outcome.Stored);

    private static string Processed(CodeOutcome outcome) => string.Join(' ', outcome.Processed);

    private static string Committed(CodeOutcome outcome) => Text(outcome.Committed);

    private static string LogAndStored(CodeOutcome outcome) => $"{string.Join(' ', outcome.Log)}; {Stored(outcome)}";

    private static string ProcessedAndCommitted(CodeOutcome outcome) => $"{Processed(outcome)}; {Committed(outcome)}";

    private static string KeyOf(QuestionVariant variant) => variant is SingleChoiceVariant choices
        ? choices.Choices.Single(choice => choice.Correct).Text.En.Replace("`", "", StringComparison.Ordinal)
        : Text((int)((NumericVariant)variant).Answer);

    private static string MethodName(string id) => "question" + string.Concat(id.Where(char.IsAsciiLetterOrDigit));

    /// <returns>The path of the program, without <c>.java</c>.</returns>
    private string WriteProgram(IEnumerable<QuestionVariant> variants)
    {
        var methods = new StringBuilder();
        foreach (var variant in variants)
        {
            string code = JavaBlock().Match(variant.Ask.En).Groups[1].Value;
            Assert.NotEmpty(code);
            Assert.Contains(code, variant.Ask.Ko, StringComparison.Ordinal);
            string body = TopicName().Replace(code, "topic");
            methods.Append(CultureInfo.InvariantCulture, $"void {MethodName(variant.QuestionId)}() throws Exception {{\n{body}\n}}\n");
        }

        string template = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Java", "CodeReading.java"));
        string program = Path.Combine(tools.Folder, "CodeReading");
        File.WriteAllText(program + ".java", template.Replace("// SNIPPETS", methods.ToString(), StringComparison.Ordinal));
        return program;
    }

    [GeneratedRegex("```java\n(.*?)\n```", RegexOptions.Singleline)]
    private static partial Regex JavaBlock();

    [GeneratedRegex(@"(?<=(ProducerRecord<>|TopicPartition)\(\s*)""[a-z-]+""")]
    private static partial Regex TopicName();

    /// <param name="Id">The question.</param>
    /// <param name="Setup">The situation that it describes.</param>
    /// <param name="Observe">What it asks about, read from the outcome.</param>
    /// <param name="Expected">What must be observed; null where that is the key itself.</param>
    /// <param name="Key">The English text of the right choice, which says <paramref name="Expected"/> in words.</param>
    private sealed record CodeRun(string Id, CodeSetup Setup, Func<CodeOutcome, string> Observe, string? Expected = null, string? Key = null);

    private sealed record CodeSetup
    {
        public string Method { get; init; } = "";

        public int Partitions { get; init; } = 1;

        public string Acks { get; init; } = "all";

        public bool Lingers { get; init; } = true;

        /// <summary>Records in partition 0 at the start.</summary>
        public int Records { get; init; }

        /// <summary>The committed offset at the start; 0 for none.</summary>
        public int Committed { get; init; }

        public int PerPoll { get; init; } = 500;

        public bool AutoCommit { get; init; }

        /// <summary>The offset at which <c>process()</c> throws, once.</summary>
        public int FailsAt { get; init; } = -1;

        /// <summary>After how many processed records the snippet is ended.</summary>
        public int KilledAfter { get; init; } = -1;

        /// <summary>Whether <c>process()</c> takes until the consumer has polled everything.</summary>
        public bool Slow { get; init; }
    }

    private sealed record CodeOutcome(IReadOnlyList<int> Processed, int Committed, IReadOnlyList<string> Stored, IReadOnlyList<string> Log);
}
