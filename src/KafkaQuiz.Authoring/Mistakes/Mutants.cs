using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>A lab's solution with one slip in it.</summary>
/// <param name="Id">Stays the same until the changed step itself is edited, so that a lab can list it under <c>fine</c>.</param>
/// <param name="Description">The slip in plain words.</param>
/// <param name="StepIndex">Of the changed step, from 0.</param>
/// <param name="StepText">That step as the author wrote it, abbreviated.</param>
/// <param name="Steps">As many as the solution has; null where one is skipped.</param>
internal sealed record Mutant(string Id, LocalizedText Description, int StepIndex, string StepText, IReadOnlyList<LabStep?> Steps)
{
    /// <summary>The slip is to skip the step.</summary>
    public bool IsSkip { get; init; }

    /// <summary>It does the work on the right topic and group, but in another way, which an author may accept.</summary>
    public bool IsNearMiss { get; init; }

    /// <inheritdoc cref="Mutation{T}.Subject"/>
    public string? Subject { get; init; }
}

/// <summary>Derives the mutants of a lab's solution.</summary>
internal static partial class Mutants
{
    private const int MaxStepText = 160;

    /// <summary>The steps take turns, so that a test that is cut short has still tried each of them.</summary>
    public static IEnumerable<Mutant> For(Lab lab)
    {
        var written = LabDraft.Of(lab.Definition).Solution;
        var uses = new Dictionary<string, int>(StringComparer.Ordinal);
        var mutants = new List<(int Turn, Mutant Mutant)>();
        foreach (var (index, step) in lab.Solution.Index())
        {
            var source = written[index];
            string hash = source.Digest[..4];
            string text = DescribeStep(lab, step, source);
            var changes = StepMutations.For(step, lab).Where(change => change.Result != step && !DropsLogin(lab, change.Name));
            foreach (var (turn, change) in changes.Index())
            {
                string id = $"{NotInId().Replace(change.Name, "-")}-{hash}";
                int use = uses[id] = uses.GetValueOrDefault(id) + 1;
                LabStep?[] steps = [.. lab.Solution];
                steps[index] = change.Result;
                var mutant = new Mutant(use == 1 ? id : $"{id}-{use}", WithRunNumber(change.Description, lab, index), index, text, steps);
                bool isSkip = change.Name == StepMutations.SkipName;
                mutants.Add((turn, mutant with { IsSkip = isSkip, IsNearMiss = IsNear(change.Name), Subject = change.Subject }));
            }
        }

        return mutants.OrderBy(entry => entry.Turn).Select(entry => entry.Mutant);
    }

    public static string Abbreviate(string command)
    {
        string text = Filler().Replace(command, " ").Trim();
        if (text.Length <= MaxStepText) return text;
        return text[..(char.IsLowSurrogate(text[MaxStepText]) ? MaxStepText - 1 : MaxStepText)] + "…";
    }

    /// <summary>A step of the solution as its author would recognise it.</summary>
    public static string DescribeStep(Lab lab, int index) =>
        DescribeStep(lab, lab.Solution[index], LabDraft.Of(lab.Definition).Solution[index]);

    /// <summary>An instructor's page lists slips below their command, where those of a repeated command would look the same.</summary>
    private static LocalizedText WithRunNumber(LocalizedText slip, Lab lab, int index)
    {
        if (!OwnLab.IsOwn(lab.Definition.Id) || lab.Solution[index] is not ConsoleStep command) return slip;

        bool IsSame(LabStep step) => step is ConsoleStep other && other.Run == command.Run;
        var (run, runs) = (lab.Solution.Take(index + 1).Count(IsSame), lab.Solution.Count(IsSame));
        return runs == 1 ? slip : new($"{slip.Ko}(이 명령의 {run}번째 실행)", $"{slip.En} (run {run} of this command)");
    }

    /// <summary>A tool that does not log in waits a minute for its timeout, which would leave every such mutant undecided.</summary>
    private static bool DropsLogin(Lab lab, string mutation) => lab.Users.Count > 0
        && mutation is "without-command-config" or "without-producer.config" or "without-consumer.config" or "without-security.protocol";

    private static bool IsNear(string mutation) =>
        mutation is not (StepMutations.SkipName or "skip-command" or "other-topic" or "other-group" or "other-entity-name" or "other-to");

    private static string DescribeStep(Lab lab, LabStep step, WrittenStep source)
    {
        if (step is ConsoleStep console) return Abbreviate(console.Run);
        if (step is WaitFor) return "wait";

        string subject = step switch
        {
            CreateTopic create => create.Topic,
            DeleteTopic delete => delete.Topic,
            Produce produce => produce.Topic,
            Consume consume => $"{consume.Topic}, {consume.Group}",
            Copy copy => $"{copy.From} → {copy.To}",
            CommitOffset commit => commit.Group,
            WriteFile file => file.Path,
            Answer answer => InLanguagesOf(lab, lab.Answers.First(question => question.Id == answer.Id).Ask)
                .Replace("`", "", StringComparison.Ordinal),
            BrokerStep { Fact: { } fact } => fact.Name,
            _ => source.Arguments,
        };
        return Abbreviate($"{source.Kind}: {subject}");
    }

    /// <summary>A proposed question has both languages, even if the author writes in one.</summary>
    private static string InLanguagesOf(Lab lab, LocalizedText text)
    {
        if (!text.IsSame && lab.Tasks.Any(task => !task.Ask.IsSame)) return $"{text.Ko} / {text.En}";
        return lab.Tasks.Any(task => LabSyntax.IsKorean(task.Ask.Ko)) ? text.Ko : text.En;
    }

    [GeneratedRegex(@"(?:\s|\\\n|--bootstrap-server[ =]\S+)+")]
    private static partial Regex Filler();

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NotInId();
}
