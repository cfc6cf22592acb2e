using System.Text.RegularExpressions;
using KafkaQuiz.Basics;
using KafkaQuiz.Content;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Clusters;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>The names, defaults and rules of settings in the prose of the notes are Kafka's.</summary>
[Collection(nameof(CourseBanks))]
public sealed partial class NoteSettingTests(ClusterPair clusters)
{
    private static readonly string[] Scopes = ["producer", "consumer", "broker", "topic"];

    [Fact]
    public void The_Korean_notes_name_the_same_settings_and_defaults_as_the_English_ones()
    {
        Assert.All(CourseNotes.Sections, section => Assert.Equal(NamesIn(section, Language.En), NamesIn(section, Language.Ko)));
        Assert.All(NoteSettings.Defaults, stated =>
        {
            var korean = NumbersIn(CourseNotes.TextOf(stated.Section, Language.Ko));
            Assert.Subset(korean, NumbersIn(stated.Words));
        });
    }

    [NeedsKafka]
    public async Task Every_setting_that_a_note_names_exists()
    {
        var names = CourseNotes.Sections.SelectMany(section => NamesIn(section, Language.En)).Distinct()
            .ToDictionary(name => name, _ => "");

        var answers = await AskAsync(Scopes.Select(scope => new SettingsRequest(scope, names)));

        var unknown = names.Keys.Where(name => answers.All(answer => answer.Unknown.Contains(name)));
        Assert.Equal(NoteSettings.OtherNames, unknown.Order(StringComparer.Ordinal));
    }

    [NeedsKafka]
    public async Task A_default_that_a_note_states_is_Kafkas()
    {
        var answers = await AskAsync(NoteSettings.Defaults.Select(stated => Request(stated.Scope, stated.Setting + "=", together: false)));

        Assert.All(NoteSettings.Defaults.Zip(answers), pair =>
        {
            var (stated, answer) = pair;
            CourseNotes.AssertSays(stated.Section, stated.Words);
            Assert.Equal(stated.Value, answer.Defaults.GetValueOrDefault(stated.Setting));
        });
    }

    [NeedsKafka]
    public async Task Kafka_accepts_and_refuses_settings_as_the_notes_say()
    {
        var answers = await AskAsync(NoteSettings.Rules.Select(rule => Request(rule.Scope, rule.Lines, together: true)));

        Assert.All(NoteSettings.Rules.Zip(answers), pair =>
        {
            var (rule, answer) = pair;
            CourseNotes.AssertSays(rule.Section, rule.Words);
            bool isAsStated = rule.Problem is null
                ? answer.Problem is null
                : answer.Problem?.Contains(rule.Problem, StringComparison.Ordinal) == true;
            Assert.True(isAsStated, $"Note {rule.Section}, {rule.Lines}: {answer.Problem ?? "accepted"}");
        });
    }

    private static SettingsRequest Request(string scope, string text, bool together)
    {
        var lines = JavaProperties.Load(text);
        return scope == "node" ? new("broker", KafkaSettings.NodesWith(lines).First(), together) : new(scope, lines, together);
    }

    private static List<string> NamesIn(string section, Language language) =>
    [
        .. SettingName().Matches(CourseNotes.TextOf(section, language))
            .Select(match => match.Groups["name"].Value)
            .Where(name => !name.EndsWith(".properties", StringComparison.Ordinal))
            .Distinct()
            .Order(StringComparer.Ordinal),
    ];

    private static HashSet<string> NumbersIn(string text) => [.. Number().Matches(text).Select(match => match.Value)];

    private async Task<IReadOnlyList<SettingsAnswer>> AskAsync(IEnumerable<SettingsRequest> requests) =>
        await KafkaSettings.AskAsync(await CourseBanks.ServersAsync(clusters), [.. requests]);

    [GeneratedRegex(@"`(?<name>[a-z]+(\.[a-z]+)+)[`=]")]
    private static partial Regex SettingName();

    [GeneratedRegex(@"\d+")]
    private static partial Regex Number();
}
