using System.Globalization;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;
using static KafkaQuiz.Workbench.Tests.TrialSettings;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>
/// Replays the attempts in <c>tests/trials/labs/scored.yaml</c>, and compares their scores with those that a language model gave them
/// beforehand. <c>docs/contributing/measurements.md</c> has the command.
/// </summary>
[Collection(typeof(Programs.RealTimePrograms))]
public sealed class LabScoreTrial(ITestOutputHelper output)
{
    private const int FullMarks = 100;
    private const int Tolerance = 10;
    private const int AllowedMisses = 8;
    private const int DefaultJobs = 6;

    /// <param name="Lab">Its id.</param>
    /// <param name="Name">Of the attempt.</param>
    /// <param name="Deserves">In percent.</param>
    /// <param name="Cause">Of an incident; null for another lab.</param>
    /// <param name="Keys">Those of a <c>right</c> or <c>wrong</c> attempt in a lab's file.</param>
    private sealed record Attempt(string Lab, string Name, int Deserves, string? Cause, JsonNode Keys)
    {
        public bool ShouldPass => Deserves == FullMarks;

        /// <summary>No attempt of the lab itself has such a name.</summary>
        public string NameInLab => "trial-" + Name;
    }

    private sealed record Outcome(Attempt Attempt, decimal Score, bool HasPassed)
    {
        public decimal Error => Score - Attempt.Deserves;

        public bool IsMisjudged => HasPassed != Attempt.ShouldPass;
    }

    [Fact]
    public void Forty_attempts_fit_their_labs_and_cover_all_kinds_of_lab()
    {
        var labs = ReadAttempts().ConvertAll(attempt => AddToLab(attempt).For(1));

        Assert.Equal(40, labs.Count);
        Assert.Equal(3, labs.DistinctBy(lab => lab.Definition.Kind).Count());
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public async Task Attempts_score_about_what_they_were_given_beforehand()
    {
        int seeds = ReadNumber("KAFKAQUIZ_TRIAL_SEEDS", 0);
        Assert.SkipWhen(seeds == 0, "A trial that takes a minute or two for each seed: set KAFKAQUIZ_TRIAL_SEEDS=1");
        var attempts = ReadAttempts()
            .FindAll(attempt => IsChosen("KAFKAQUIZ_TRIAL_LAB", attempt.Lab) && IsChosen("KAFKAQUIZ_TRIAL_ATTEMPT", attempt.Name));

        for (int seed = 1; seed <= seeds; seed++)
        {
            var outcomes = await ReplayAsync(attempts, seed);
            int tooLow = outcomes.Count(outcome => outcome.Error < -Tolerance);
            int tooHigh = outcomes.Count(outcome => outcome.Error > Tolerance);
            int misjudged = outcomes.Count(outcome => outcome.IsMisjudged);
            output.WriteLine($"{"lab",-22}{"attempt",-34}{"teacher",8}{"grader",8}{"error",7}");
            foreach (var outcome in outcomes) output.WriteLine(Describe(outcome));
            output.WriteLine(
                $"Seed {seed}: {outcomes.Length - tooLow - tooHigh} of {outcomes.Length} within {Tolerance} points, "
                + $"{tooLow} too low, {tooHigh} too high, {misjudged} wrongly passed or failed.");

            Assert.Equal(0, misjudged);
            Assert.InRange(tooLow + tooHigh, 0, AllowedMisses);
        }
    }

    private static string Describe(Outcome outcome)
    {
        string remark = outcome switch
        {
            { IsMisjudged: true } => outcome.HasPassed ? "  wrongly passed" : "  wrongly failed",
            { Error: > Tolerance } => "  too high",
            { Error: < -Tolerance } => "  too low",
            _ => "",
        };
        var (lab, name, deserves, _, _) = outcome.Attempt;
        return FormattableString.Invariant($"{lab,-22}{name,-34}{deserves,8}{outcome.Score,8:0.#}{outcome.Error,7:+0.#;-0.#;0}{remark}");
    }

    private static async Task<Outcome[]> ReplayAsync(List<Attempt> attempts, int seed)
    {
        var outcomes = new Outcome[attempts.Count];
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = ReadNumber("KAFKAQUIZ_TRIAL_JOBS", DefaultJobs),
            CancellationToken = TestContext.Current.CancellationToken,
        };
        await Parallel.ForAsync(0, attempts.Count, options, async (index, cancel) =>
        {
            var attempt = attempts[index];
            var replay = new LabReplay(new PracticeReplayHost());
            var verdict = GetVerdict(await replay.RunAsync(AddToLab(attempt), (ulong)seed, name => name == attempt.NameInLab, cancel));
            outcomes[index] = new Outcome(attempt, AttemptScore.From(verdict)!.Percent, verdict.IsComplete);
        });
        return outcomes;
    }

    private static LabVerdict GetVerdict(ReplayResult result)
    {
        var (broken, verdict) = result.Right is [var right] ? (right.Broken, right.Verdict) : (result.Wrong[0].Broken, result.Wrong[0].Verdict);
        Assert.True(broken is null && verdict is { IsGraded: true }, $"{result.Lab}: {broken ?? verdict?.Fault?.Message.En}");
        return verdict!;
    }

    private static LabDefinition AddToLab(Attempt attempt)
    {
        var shipped = ShippedCourse.Loaded.Content!.Lab(attempt.Lab)!;
        var lab = JsonNode.Parse(shipped.Canonical)!;
        var owner = attempt.Cause is null ? lab : lab["causes"]!.AsArray().Single(cause => (string?)cause!["cause"] == attempt.Cause)!;

        var keys = attempt.Keys.DeepClone();
        keys["name"] = attempt.NameInLab;

        // Without a range, the replay of an incident ends as soon as it cannot pass.
        if (!attempt.ShouldPass) keys["score"] = new JsonArray(0, FullMarks - 1);
        owner[attempt.ShouldPass ? "right" : "wrong"]!.AsArray().Add(keys);
        return LabArchive.Read(lab.ToJsonString(), shipped.PageTemplate);
    }

    private static List<Attempt> ReadAttempts()
    {
        using var file = File.OpenText(Path.Combine(Repository.Root, "tests", "trials", "labs", "scored.yaml"));
        var yaml = new YamlStream();
        yaml.Load(file);
        return
        [
            .. ToJson(yaml.Documents[0].RootNode).AsArray().OfType<JsonObject>().Select(row =>
                new Attempt((string)row["lab"]!, (string)row["name"]!, (int)row["deserves"]!, (string?)row["cause"], row["attempt"]!)),
        ];
    }

    private static JsonNode ToJson(YamlNode node) => node switch
    {
        YamlSequenceNode list => new JsonArray([.. list.Select(ToJson)]),
        YamlMappingNode map => new JsonObject(map.Select(entry => KeyValuePair.Create($"{entry.Key}", (JsonNode?)ToJson(entry.Value)))),
        YamlScalarNode { Style: ScalarStyle.Plain, Value: "true" or "false" } truth => JsonValue.Create(truth.Value == "true"),
        YamlScalarNode { Style: ScalarStyle.Plain } plain when int.TryParse(plain.Value, CultureInfo.InvariantCulture, out int number) =>
            JsonValue.Create(number),
        _ => JsonValue.Create($"{node}"),
    };
}
