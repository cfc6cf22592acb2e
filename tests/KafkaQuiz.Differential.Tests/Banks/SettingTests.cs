using System.Text.RegularExpressions;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Notes;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>Settings that the banks name are Kafka's, and so are their defaults.</summary>
[Collection(nameof(CourseBanks))]
public sealed partial class SettingTests(ClusterPair clusters, KafkaTools tools)
{
    private const string MetaProperties = "meta.properties";

    [NeedsKafka]
    public async Task Settings_that_a_bank_calls_right_are_taken_by_a_client_or_a_node()
    {
        var asked = new List<(string Text, SettingsRequest Request)>();
        foreach (var question in CourseBanks.Questions.OfType<ConfigQuestion>())
        {
            var scope = CourseBanks.ScopeOf(question);
            foreach (var text in CourseBanks.RightTexts(question))
            {
                var lines = JavaProperties.Load(text);
                IEnumerable<Dictionary<string, string>> files = scope == "broker" ? KafkaSettings.NodesWith(lines) : [lines];
                asked.AddRange(files.Select(file => ($"{question.Id}, for a {scope}:\n{text}", new SettingsRequest(scope, file, Together: true))));
            }
        }
        var answers = await KafkaSettings.AskAsync(await CourseBanks.ServersAsync(clusters), [.. asked.Select(one => one.Request)]);
        // One kind of node that takes the lines is enough.
        var refused = asked.Zip(answers, (one, answer) => (one.Text, Fault: answer.Problem ?? answer.Unknown.Select(name => $"there is no {name}").FirstOrDefault()))
            .GroupBy(one => one.Text).Where(tries => tries.All(one => one.Fault is not null)).Select(tries => $"{tries.Key}\n{tries.First().Fault}").ToList();
        TestContext.Current.TestOutputHelper!.WriteLine($"{asked.DistinctBy(one => one.Text).Count()} answers were tried.");
        Assert.True(refused.Count == 0, string.Join("\n\n", refused));
    }

    [NeedsKafka]
    public async Task Every_setting_that_a_right_word_or_a_source_names_exists()
    {
        string[] scopes = ["producer", "consumer", "admin", "broker", "topic"];
        // A word may name a setting of anybody's; a source says whose it is.
        var words = CourseBanks.Questions.Where(question => question is ClozeQuestion or ShortTextQuestion)
            .SelectMany(question => RightWords(question.Vary(0)).Select(word => (question.Id, Name: word.Trim('`')))).Distinct().ToList();
        // A question about meta.properties may ask for one of its keys, which are not settings.
        var keys = await KeysOfMetaPropertiesAsync();
        words.RemoveAll(
            word => keys.Contains(word.Name) && CourseBanks.WordsOf(word.Id).Contains(MetaProperties, StringComparison.Ordinal));
        var asked = words.Where(word => SettingName().IsMatch(word.Name)).SelectMany(word => scopes.Select(scope => (Place: $"{word.Id}: {word.Name}", Scope: scope, word.Name)))
            .Concat(words.Where(word => word.Name.StartsWith("KAFKA_", StringComparison.Ordinal)).Select(word => (Place: $"{word.Id}: {word.Name}", Scope: "image", word.Name)))
            .Concat(CourseBanks.Questions.Select(question => (question.Id, Anchor: SettingAnchor().Match(question.Info.Source.ToString()))).Where(source => source.Anchor.Success)
                .Select(source => (Place: $"{source.Id}, its source: {source.Anchor.Value}", Scope: source.Anchor.Groups[1].Value, Name: source.Anchor.Groups[2].Value)))
            .ToList();
        var answers = await KafkaSettings.AskAsync(await CourseBanks.ServersAsync(clusters), [.. asked.Select(one => new SettingsRequest(one.Scope, new Dictionary<string, string> { [one.Name] = "" }))]);
        var unknown = asked.Zip(answers, (one, answer) => (one.Place, IsKnown: answer.Unknown.Count == 0)).GroupBy(one => one.Place).Where(tries => !tries.Any(one => one.IsKnown)).Select(tries => tries.Key);
        Assert.Empty(unknown);
    }

    [NeedsKafka]
    public async Task A_default_that_a_question_states_is_Kafkas()
    {
        var requests = StatedDefaults.All.Select(stated => new SettingsRequest(stated.Scope, new Dictionary<string, string> { [stated.Setting] = "" })).ToList();
        var answers = await KafkaSettings.AskAsync(await CourseBanks.ServersAsync(clusters), requests);
        Assert.All(StatedDefaults.All.Zip(answers), one => Assert.Equal(one.First.Value, one.Second.Defaults.GetValueOrDefault(one.First.Setting)));
        Assert.All(StatedDefaults.All, stated => Assert.True(Says(stated.Question, stated.Words, stated.Value), $"{stated.Question} does not say any more: {stated.Words}"));
    }

    /// <summary>The keys that Kafka writes when it formats a data folder.</summary>
    private async Task<HashSet<string>> KeysOfMetaPropertiesAsync()
    {
        const string Settings = "formatted.properties";
        var node = new SingleNode(tools.Folder);
        node.Write(Settings);
        await tools.SucceedAsync(["kafka-storage", "format", "--standalone", "-t", ToolSteps.ClusterId, "-c", Settings]);
        return [.. JavaProperties.Load(await File.ReadAllTextAsync(Path.Combine(node.Data, MetaProperties))).Keys];
    }

    private static bool Says(string id, string words, string value)
    {
        if (!words.StartsWith("[[", StringComparison.Ordinal))
            return CourseBanks.WordsOf(id).Contains(words, StringComparison.Ordinal);
        var cloze = (ClozeVariant)CourseBanks.Questions.Single(question => question.Id == id).Vary(0);
        return RightWord(cloze.Blanks.Single(blank => $"[[{blank.Name}]]" == words)) == value;
    }

    private static IEnumerable<string> RightWords(QuestionVariant variant) => variant switch
    {
        ClozeVariant cloze => cloze.Blanks.Select(RightWord),
        ShortTextVariant text => text.Matches.Answers,
        _ => throw new ArgumentException($"{variant.QuestionId} asks for no word."),
    };

    private static string RightWord(VariantBlank blank) => blank is MenuBlank menu ? menu.Options.Single(option => option.Correct).Text.En : blank.RightValue;

    [GeneratedRegex(@"^[a-z]+(\.[a-z]+)+$")]
    private static partial Regex SettingName();

    [GeneratedRegex("#(producer|consumer|admin|broker|topic)configs_(.+)$")]
    private static partial Regex SettingAnchor();
}
