using System.Globalization;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Json;
using KafkaQuiz.Web.Platform.Languages;
using Microsoft.Extensions.Primitives;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;

/// <summary>The fields of the page on which a programming lab is written. The lab's YAML is the only place where they are kept.</summary>
internal sealed class ProgramForm(IFormCollection fields)
{
    /// <summary>The kind of program that reads nothing. The other kinds are named as their comparisons.</summary>
    public const string Producer = "producer";

    private const string StarterGroup = "my-app";
    private const int MaxPartitions = 12;

    /// <summary>The page offers this as an addition to prompt commits, because it can refuse a correct poll loop.</summary>
    public static ClientTrait StrictCommits { get; } = new(ClientTrait.Commits, ClientTrait.ManualCommits);

    public FormErrors Errors { get; } = [];

    public string this[string name] => SaveLab.Normalize(fields[name]).Trim();

    /// <summary>The form would replace variables with the values of one learner.</summary>
    public static bool CanEdit(Lab lab) => lab.Vars.Count == 0;

    /// <summary>The parts that an author can set free. A dead letter that is a copy of its input adds none.</summary>
    public static IEnumerable<string> ListParts(ProgramScript script)
    {
        var exercise = script.Exercise!;
        var inputs = exercise.Inputs.SelectMany(input => input.Cases).Select(entry => entry.Input.Value).ToHashSet();
        var parts = exercise.AllResults.Where(result => result.Topic != script.DeadLetters || !inputs.Contains(result.Value))
            .SelectMany(ResultComparer.ListParts).ToList();

        // A task such as "send ten messages" sets the whole value free, whatever fields the model's has.
        int firstField = parts.FindIndex(part => part.StartsWith(ResultComparer.Value, StringComparison.Ordinal));
        if (firstField >= 0) parts.Insert(firstField, ResultComparer.Value);
        return parts.Union(exercise.Varying).Union(exercise.Free);
    }

    /// <summary>What can be required of the clients: what is required already, and what the broker saw of the model.</summary>
    public static List<ClientTrait> ListTraits(ProgramScript script)
    {
        var exercise = script.Exercise!;

        // A recording does not test these two. The model's passing run does, before the lab is published.
        ClientTrait[] untested = [ClientTrait.StartsAtLatest, ClientTrait.KeepsReading];
        var traits = exercise.Observed.Concat(untested).Concat(exercise.Required).GroupBy(trait => trait.Name, (_, alike) => alike.Last())
            .Select(trait => trait == StrictCommits ? trait with { Value = ClientTrait.PromptCommits } : trait);
        return [.. traits.Where(trait => ExerciseOptions.FindObstacle(script, trait) is null)];
    }

    public static ProgramForm From(Lab lab, int revision)
    {
        var (definition, script) = (lab.Definition, lab.Program!);
        var values = new Dictionary<string, StringValues>
        {
            ["revision"] = $"{revision}",
            ["title"] = definition.Title.Shown(),
            ["section"] = definition.Section,
            ["page"] = definition.PageTemplate.Shown().Replace("{{", "{", StringComparison.Ordinal),
            ["input"] = script.Input.Name,
            ["inputPartitions"] = $"{script.Input.Partitions}",
            ["outputPartitions"] = $"{script.Output.Partitions}",
            ["deadLetters"] = script.DeadLetters,
            ["commits"] = script.Group is null ? "" : "on",
            ["rule"] = ProgramRuleCheck.ListRules(lab).Select(rule => Names.Kebab(rule)).ToArray(),
            ["teaches"] = NameTaughtRule(script),
            ["round"] = script.Rounds.Select(round => Names.Kebab(round)).ToArray(),
        };
        foreach (var (language, source) in script.Starters) values[$"starter-{language}"] = source;
        foreach (var task in lab.Tasks)
        {
            if (task.Check is ProgramRuleCheck check)
                values.TryAdd($"points-{Names.Kebab(check.Rule)}", task.Points.ToString(CultureInfo.InvariantCulture));
        }

        if (script.Exercise is { } exercise)
        {
            values["kind"] = exercise.HasInput ? Names.Kebab(exercise.Comparison) : Producer;
            values["samples"] = exercise.Samples;
            var outputs = exercise.MoreOutputs.Prepend(script.Output).Select(topic => topic.Name).ToList();
            values["outputs"] = outputs is [Exercise.NoOutput] ? "" : string.Join(", ", outputs);
            values["group"] = exercise.AcceptsAnyGroup ? "" : script.Group;
            values["client"] = exercise.Required.Select(trait => trait.Name).ToArray();
            values["strictCommits"] = exercise.Required.Contains(StrictCommits) ? "on" : "";
            values["anyStart"] = exercise.AcceptsAnyStart ? "on" : "";
            values["members"] = ListTraits(script).Find(trait => trait.Name == ClientTrait.Members)?.Value;
            values["compared"] = ListParts(script).Except(exercise.Free).ToArray();
        }

        return new(new FormCollection(values));
    }

    public bool Has(string name, string value) => fields[name].Contains(value);

    /// <summary>The changed lab. It must not be saved if there are <see cref="Errors"/> afterwards.</summary>
    public LabDraft Apply(LabDraft draft, Lab lab)
    {
        draft = draft with
        {
            Title = WithText(draft.Title!, Require("title")),
            Page = WithText(draft.Page!, Require("page").Replace("{", "{{", StringComparison.Ordinal)),
            Section = this["section"],
            Starters = StarterProject.Languages.Keys.Where(language => this[$"starter-{language}"].Length > 0)
                .ToDictionary(language => language, language => this[$"starter-{language}"] + "\n"),
        };
        if (lab.Program is not { Exercise: { } exercise } script) return draft;

        // The page offers these only once there are results.
        if (exercise.IsRecorded)
        {
            var required = ReadRequiredTraits(script);
            bool defersInput = Has("anyStart", "on") || required.Contains(ClientTrait.StartsAtLatest);
            exercise = exercise with { Required = required, AcceptsAnyStart = defersInput };
            draft = WithTasks(draft, hasClientRule: exercise.Required.Count > 0);
            List<string> free = [.. ListParts(script).Where(part => !Has("compared", part))];
            bool isUnchanged = free.ToHashSet().SetEquals(exercise.Free);
            script = script with { Teaches = ReadTaughtRules(script) };
            script = script with { Rounds = ReadRounds(script.Rounds), Exercise = isUnchanged ? exercise : exercise with { Free = free } };
        }

        var changed = ReadContract(script);
        return Errors.Count > 0 ? draft : ExerciseTree.WithScript(draft, HasSameData(script, changed) ? changed : WithoutResults(changed));
    }

    public static ProgramScript WithoutResults(ProgramScript script)
    {
        // What was free only because it varied is compared again. Partitions are compared only at the author's request.
        var exercise = script.Exercise!;
        var free = exercise.Free.Where(part => part == ResultComparer.Partition || !exercise.Varying.Contains(part));
        return script with { Exercise = exercise with { Inputs = [], Varying = [], Observed = [], Free = [.. free] } };
    }

    /// <summary>Whether results that were recorded for one hold for the other.</summary>
    public static bool HasSameData(ProgramScript first, ProgramScript second) =>
        first.Exercise?.Samples.Trim() == second.Exercise?.Samples.Trim()
        && first.Exercise?.Comparison == second.Exercise?.Comparison
        && (first.Input, first.DeadLetters) == (second.Input, second.DeadLetters)
        && first.WrittenTopics.SequenceEqual(second.WrittenTopics);

    /// <summary>Of a text in two languages, the form shows and changes the reader's.</summary>
    private static Content.LocalizedText WithText(Content.LocalizedText old, string text)
    {
        if (old.Shown().Trim() == text) return old;
        return old.IsSame ? Content.LocalizedText.Same(text) : new(T(text, old.Ko), T(old.En, text));
    }

    private static string NameTaughtRule(ProgramScript script) => script.Teaches is [var first, ..] ? Names.Kebab(first.Rule) : "";

    /// <summary>The YAML may name several rules, and what the starter keeps of them. They stay until the choice in the form is changed.</summary>
    private IReadOnlyList<TaughtRule> ReadTaughtRules(ProgramScript script) =>
        !fields.ContainsKey("teaches") || this["teaches"] == NameTaughtRule(script)
            ? script.Teaches
            : [.. ExerciseTree.Asks.Keys.Where(rule => Has("teaches", Names.Kebab(rule))).Select(rule => new TaughtRule(rule))];

    private ProgramScript ReadContract(ProgramScript script)
    {
        bool readsInput = this["kind"] != Producer;
        string samples = readsInput ? Require("samples") + "\n" : "";
        if (SampleInput.FindError(samples) is { } error) Errors["samples"] = error.Shown().Replace("`", "", StringComparison.Ordinal);
        else if (Enumerable.Range(0, SampleInput.InputCount).Any(input => ExerciseYaml.AreTooLong(SampleInput.Generate(samples, input))))
            Errors["samples"] = T("자리 표시자를 채우면 입력이 너무 길어집니다.", "The input gets too long once the placeholders are filled in.");

        var outputs = ReadOutputs(script);
        string group = this["group"].Length > 0 ? this["group"] : StarterGroup;
        return script with
        {
            Input = readsInput ? new(Require("input"), ReadPartitions("inputPartitions")) : new("no-input", 1),
            Output = outputs[0],
            DeadLetters = this["deadLetters"].Length > 0 ? this["deadLetters"] : null,
            Group = readsInput && Has("commits", "on") ? group : null,
            Exercise = script.Exercise! with
            {
                Comparison = Enum.GetValues<ResultComparison>()
                    .FirstOrDefault(kind => Has("kind", Names.Kebab(kind)), ResultComparison.All),
                Samples = samples,
                MoreOutputs = outputs[1..],
                AcceptsAnyGroup = this["group"].Length == 0,
            },
        };
    }

    /// <summary>The YAML may give each output its own number of partitions. They stay until the number in the form is changed.</summary>
    private List<ProgramTopic> ReadOutputs(ProgramScript script)
    {
        int partitions = ReadPartitions("outputPartitions");
        var kept = partitions == script.Output.Partitions ? script.Exercise!.MoreOutputs : [];
        var names = this["outputs"].Split([',', ' '], StringSplitOptions.RemoveEmptyEntries).DefaultIfEmpty(Exercise.NoOutput);
        return [.. names.Select(name => kept.FirstOrDefault(topic => topic.Name == name) ?? new ProgramTopic(name, partitions))];
    }

    private IReadOnlyList<ProgramRound> ReadRounds(IReadOnlyList<ProgramRound> current)
    {
        var ticked = Enum.GetValues<ProgramRound>()
            .Where(round => round == ProgramRound.Plain || Has("round", Names.Kebab(round))).ToHashSet();

        // Without its failure, such a rule would pass every program.
        if (Has("rule", Names.Kebab(ProgramRule.CommittedInput))) ticked.Add(ProgramRound.AbortedOrders);
        if (Has("rule", Names.Kebab(ProgramRule.SafeCommits))) ticked.Add(ProgramRound.StallWrite);
        return ticked.SetEquals(current) ? current : [.. ticked.OrderBy(ProgramScript.IsExtra).ThenBy(round => round)];
    }

    private List<ClientTrait> ReadRequiredTraits(ProgramScript script)
    {
        var traits = ListTraits(script);
        var ticked = traits.FindAll(trait => Has("client", trait.Name))
            .ConvertAll(trait => trait.Name == ClientTrait.Commits && Has("strictCommits", "on") ? StrictCommits : trait);
        if (traits.Find(trait => trait.CountMembers() > 0) is not { } members || this["members"] == members.Value) return ticked;

        // To change the number is to require it, also without a tick.
        return [members with { Value = $"{ReadCount("members", ClientTrait.MaxMembers)}" }, .. ticked.Except([members])];
    }

    private LabDraft WithTasks(LabDraft draft, bool hasClientRule)
    {
        foreach (var rule in ExerciseTree.Asks.Keys)
        {
            string name = Names.Kebab(rule);
            bool isChosen = rule == ProgramRule.Clients ? hasClientRule : rule == ProgramRule.SameResults || Has("rule", name);
            if (!isChosen)
                draft = ExerciseTree.WithTask(draft, rule, points: null);
            else if (decimal.TryParse(this[$"points-{name}"], CultureInfo.InvariantCulture, out decimal points)
                && points is >= 0.5m and <= 20)
                draft = ExerciseTree.WithTask(draft, rule, points);
            else
                Errors["rule"] = T("배점은 0.5~20 사이의 숫자로 입력하세요.", "Enter points between 0.5 and 20.");
        }

        return draft;
    }

    private int ReadPartitions(string name) => ReadCount(name, MaxPartitions);

    private int ReadCount(string name, int max)
    {
        if (int.TryParse(this[name], CultureInfo.InvariantCulture, out int count) && count >= 1 && count <= max) return count;
        Errors[name] = T($"1~{max} 사이의 정수를 입력하세요.", $"Enter a whole number from 1 to {max}.");
        return 1;
    }

    private string Require(string name)
    {
        if (this[name].Length == 0) Errors[name] = T("이 항목을 입력하세요.", "Fill in this field.");
        return this[name];
    }
}
