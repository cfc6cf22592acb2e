using System.Reflection;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Checks.Kinds;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Tests.Checks;

/// <summary>Every kind of check is declared, and behaves as it declares. The kinds are found by reflection.</summary>
public sealed class CheckKindContractTests
{
    private const string OwnLabId = "own-0123456789abcdef";
    private const int UnstatedNumber = 739;
    private const string UnstatedText = "unstated-739";

    private static readonly Type[] types =
        [.. typeof(Check).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(Check)) && !type.IsAbstract)];

    private static readonly CheckExample[] examples = [.. CheckExamples.All, .. ListIncidentExamples()];

    public static TheoryData<string> Kinds => [.. types.Select(type => type.Name)];

    public static TheoryData<string> KindsWithRequiredValues =>
        [.. types.Where(type => ListConditions(type).Any()).Select(type => type.Name)];

    public static TheoryData<string> KindsThatObserveAFact => [.. examples
        .Where(example => FindObservedFact(example.Check) is not null)
        .Select(example => example.Check.GetType().Name)
        .Distinct()];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_kind_is_declared_and_its_verdict_is_stored_as_plain_sentences(string name)
    {
        var kind = CheckKinds.For(ListExamples(name).First().Check);
        Assert.Equal(name, kind.CheckType.Name);
        if (kind.FactInSlot is { } fact) Assert.Contains(fact, Fact.Names);

        Assert.All(ListExamples(name), example =>
        {
            kind.AddNeeds(example.Check, new EvidenceNeeds());
            var verdict = Grade(example);
            string json = VerdictJson.Write(verdict);

            Assert.Equal(example.Outcome, verdict.Tasks[0].Check.Outcome);
            Assert.DoesNotMatch("[\uE000-\uE007]", ReadAll(verdict.Tasks[0].Check));
            Assert.Equal(json, VerdictJson.Write(VerdictJson.ReadVerdict(json)));
        });
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_subject_is_something_that_the_check_reads_and_a_check_of_the_journal_is_no_goal(string name) =>
        Assert.All(ListExamples(name).Select(example => example.Check), check =>
        {
            var (kind, needs) = (CheckKinds.For(check), new EvidenceNeeds());
            kind.AddNeeds(check, needs);
            string?[] read =
                [.. needs.Topics, .. needs.Configs.Keys, .. check.Answers, Read<string>(check, "Group"), Read<string>(check, "Key")];

            Assert.All(kind.ListSubjects(check), subject => Assert.Contains(subject.Name, read));
            Assert.Equal(kind.GetRole(check) != CheckRole.Condition, TaskGoals.IsGoal(check, TestLab.Task("work", check)));
            if (check is JournalCheck) Assert.Equal(CheckRole.Condition, kind.GetRole(check));
        });

    [Theory]
    [MemberData(nameof(KindsWithRequiredValues))]
    public void A_required_value_that_the_task_does_not_state_is_hidden_while_the_task_is_open(string name)
    {
        var cases =
            from example in ListExamples(name)
            from property in ListConditions(example.Check.GetType())
            from isSecret in new[] { false, true }
            where isSecret || property.Name != nameof(TopicConfig.Range) // A learner cannot work out the bounds of a free choice.
            select Grade(example with { Check = Require(example.Check, property, isSecret) }).Tasks[0];
        var open = cases.Where(task => task.State != TaskState.Done).ToList();

        Assert.NotEmpty(open);
        Assert.All(open, task => Assert.DoesNotContain($"{UnstatedNumber}", ReadAll(task.Check), StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(KindsThatObserveAFact))]
    public void A_declared_fact_is_withheld_while_a_task_asks_for_it(string name) => Assert.Contains(ListExamples(name), example =>
    {
        var question = new AnswerFact("question", FindObservedFact(example.Check)!, Tolerance.Exact);
        string shown = Grade(example).Tasks[0].Check.Observed.En;
        string hidden = Grade(example, TestLab.Task("ask", question)).Tasks[0].Check.Observed.En;
        return hidden != shown && (hidden.Contains("not shown", StringComparison.Ordinal) || !hidden.Any(char.IsDigit));
    });

    private static List<CheckExample> ListExamples(string kind)
    {
        var found = examples.Where(example => example.Check.GetType().Name == kind).ToList();
        Assert.NotEmpty(found);
        return found;
    }

    private static IEnumerable<CheckExample> ListIncidentExamples()
    {
        var healthy = new IncidentSeen([], TimeSpan.Zero, 0, TimeSpan.Zero, [], new Dictionary<string, IReadOnlyList<string>>(), false);
        var scene = new Scene(TestEvidence.Empty with { Incident = new(TestEvidence.Empty.Cluster.Source, healthy) }, null);
        yield return new(new RecoveryCheck(TimeSpan.FromMinutes(10)), scene, CheckOutcome.Fails);
        yield return new(new NoDamageCheck(), scene, CheckOutcome.Holds);
        yield return new(new DiagnosisCheck("hot-key", new IncidentEvidence(["7"], null)), scene, CheckOutcome.Fails);
    }

    private static IEnumerable<PropertyInfo> ListConditions(Type type) => type.GetProperties()
        .Where(property => property.PropertyType == typeof(NumberCondition) || property.PropertyType == typeof(TextCondition));

    private static Check Require(Check check, PropertyInfo property, bool isSecret)
    {
        var copy = check with { };
        object condition = property.PropertyType == typeof(NumberCondition)
            ? new NumberCondition(EqualTo: UnstatedNumber) { IsSecret = isSecret }
            : new TextCondition(EqualTo: UnstatedText) { IsSecret = isSecret };
        property.SetValue(copy, condition);
        return copy;
    }

    /// <summary>The question about the check's own subject that its kind declares that it answers; null if there is none.</summary>
    private static Fact? FindObservedFact(Check check) => Fact.Names
        .Select(name => new Fact(name)
        {
            Topic = Read<string>(check, "Topic") ?? "",
            Group = Read<string>(check, "Group") ?? "",
            Key = Read<string>(check, "Key") ?? "",
            Partition = Read<int?>(check, "Partition") ?? 0,
            Broker = Read<int?>(check, "Broker") ?? 1,
        })
        .FirstOrDefault(fact => CheckKinds.For(check).FactInSlot == fact.Name || CheckKinds.For(check).States(check, fact));

    private static T? Read<T>(Check check, string property) =>
        check.GetType().GetProperty(property)?.GetValue(check) is T value ? value : default;

    private static LabVerdict Grade(CheckExample example, params LabTask[] others)
    {
        var lab = TestLab.Of(0, [TestLab.Task("work", example.Check), .. others]);
        lab = lab with
        {
            Definition = lab.Definition with { Id = OwnLabId },
            Answers = [new LabAnswer("question", AnswerKind.Text, LocalizedText.Same("?"), null, [])],
        };
        var memory = LabMemory.Empty with { Marks = example.Scene.Marks, EarlyTopics = example.Scene.EarlyTopics };
        return LabGrader.Grade(lab, example.Scene.Baseline, memory, example.Scene.Now).Verdict;
    }

    private static string ReadAll(CheckVerdict verdict) =>
        $"{verdict.Expected.Ko} {verdict.Expected.En} {verdict.Observed.Ko} {verdict.Observed.En} {verdict.Fault?.Detail} "
        + string.Concat(verdict.Parts.Select(ReadAll));
}
