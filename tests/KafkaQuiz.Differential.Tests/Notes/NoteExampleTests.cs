using KafkaQuiz.Content;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Clusters;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>The code examples of the notes, taken from the notes themselves, compile and do on a real Kafka what their text says.</summary>
[Collection(nameof(CourseBanks))]
public sealed class NoteExampleTests(ClusterPair clusters, KafkaTools tools)
{
    /// <summary>What a consumer example finds in its topic.</summary>
    private static readonly string[] Input = ["v0", "v1", "v2", "v3", "v4", "v5", ExamplePrograms.LastValue];

    private static readonly Dictionary<string, Expectation> Expectations = new()
    {
        ["send"] = new("seats") { Prints = ["offset 0"], Stores = ["booked"] },
        // Note 3.4 computes partition 0 of 3 for this key.
        ["keys"] = new("trucks") { Partitions = 3, Stores = ["Seoul", "Daejeon", "Busan"] },
        ["settings"] = new("buses") { Stores = [.. Enumerable.Range(0, 100).Select(stop => $"stop {stop}")] },
        ["wait"] = new("payments") { Prints = ["offset 0"], Stores = ["9900"] },
        ["consume"] = new("deliveries") { Group = "notifications", Prints = Input, Commits = Input.Length },
        ["seek"] = new("votes") { Group = "recount", Prints = Input[5..] },
        ["commit"] = new("tickets") { Group = "ticket-mailer", Prints = Input, Commits = Input.Length },
    };

    [Fact]
    public void Every_example_is_tested_and_has_the_same_code_in_Korean_and_English()
    {
        var examples = CourseNotes.Examples(Language.En).ToList();
        Assert.Equal(Expectations.Keys.Order(StringComparer.Ordinal), examples.Select(example => example.Name).Order(StringComparer.Ordinal));
        Assert.All(examples, example => Assert.Equal(["java", "python", "csharp"], example.Listings.Select(listing => listing.Language)));
        Assert.Equal(examples.SelectMany(example => example.Listings), CourseNotes.Examples(Language.Ko).SelectMany(example => example.Listings));
    }

    [NeedsKafka]
    public Task The_Java_examples_do_what_the_notes_say() => RunAllAsync("java");

    [NeedsKafka]
    public Task The_CSharp_examples_do_what_the_notes_say() => RunAllAsync("csharp");

    [NeedsKafka]
    public Task The_Python_examples_do_what_the_notes_say()
    {
        Assert.SkipUnless(ExamplePrograms.HasPython, "Debian's python3-confluent-kafka is not installed");
        return RunAllAsync("python");
    }

    private async Task RunAllAsync(string language)
    {
        string servers = await CourseBanks.ServersAsync(clusters);
        foreach (var example in CourseNotes.Examples(Language.En))
        {
            var expected = Expectations[example.Name];
            var topic = await TestTopic.CreateAsync(servers, [.. Enumerable.Range(1, expected.Partitions).Select(broker => new List<int> { broker })]);
            string code = example.Listings.Single(listing => listing.Language == language).Code;
            code = Substitute(code, "localhost:9092", servers);
            code = Substitute(code, expected.Topic, topic.Name);
            if (expected.Group is not null)
            {
                code = Substitute(code, expected.Group, topic.Name);
                await topic.WriteAsync(0, Input);
            }

            TestContext.Current.TestOutputHelper!.WriteLine($"Running the example '{example.Name}'.");
            string[] printed = await ExamplePrograms.RunAsync(language, code, tools.Folder);

            Assert.Equal(expected.Prints, printed);
            Assert.Equal(expected.Stores, topic.Read(0, expected.Stores.Length));
            Assert.Equal(expected.Commits, topic.Committed());
        }
    }

    /// <summary>Replaces a string literal that must be there: an example must never run against the address that it names.</summary>
    private static string Substitute(string code, string literal, string replacement)
    {
        Assert.Contains($"\"{literal}\"", code, StringComparison.Ordinal);
        return code.Replace($"\"{literal}\"", $"\"{replacement}\"", StringComparison.Ordinal);
    }

    /// <param name="Topic">The topic that the example names.</param>
    private sealed record Expectation(string Topic)
    {
        public int Partitions { get; init; } = 1;

        /// <summary>The group that a consumer example names; null for a producer.</summary>
        public string? Group { get; init; }

        public string[] Prints { get; init; } = [];

        /// <summary>The values that it writes to partition 0.</summary>
        public string[] Stores { get; init; } = [];

        public long? Commits { get; init; }
    }
}
