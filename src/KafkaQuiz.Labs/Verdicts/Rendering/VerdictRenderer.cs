using System.Runtime.CompilerServices;
using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Verdicts.Rendering;

/// <summary>
/// Writes the sentences of a task's verdict for its learner. Every rule for what a learner may read is applied here, before the verdict
/// leaves the grader, so no page, API response or export can show more.
/// </summary>
internal sealed class VerdictRenderer
{
    private static readonly LocalizedText notYetShown = new("앞 단계를 완료하면 표시됩니다.", "Shown once the earlier tasks are done.");

    private static readonly LocalizedText withheldValue = new(
        "질문의 답이 드러날 수 있는 값은 표시하지 않습니다.", "A value is not shown, because it could give away the answer to a question.");

    private static readonly ConditionalWeakTable<Lab, TaskStatement[]> statementsByLab = [];

    private readonly LabTask _task;
    private readonly TaskState _state;
    private readonly TemplateReader _learner;
    private readonly AskedValues? _asked;

    private VerdictRenderer(LabTask task, TaskState state, TemplateReader learner, AskedValues? asked) =>
        (_task, _state, _learner, _asked) = (task, state, learner, asked);

    /// <summary>Where a check stands in its task.</summary>
    private enum Position
    {
        Root,
        Part,

        /// <summary>Anywhere within an <c>any</c>.</summary>
        Alternative,

        /// <summary>Within a check whose own expectation is shown as the grader wrote it.</summary>
        PartOfPreciseCheck,
    }

    /// <param name="lab">The graded lab.</param>
    /// <param name="verdicts">In the order of its tasks, not yet rendered.</param>
    /// <param name="scene">The graded cluster.</param>
    public static IReadOnlyList<TaskVerdict> Render(Lab lab, IReadOnlyList<TaskVerdict> verdicts, Scene scene)
    {
        var statements = statementsByLab.GetValue(lab, static lab => [.. lab.Tasks.Select(task => new TaskStatement(lab, task))]);
        var askedFacts = statements.Where((_, index) => verdicts[index].State != TaskState.Done)
            .SelectMany(statement => statement.AskedFacts)
            .ToHashSet(StringComparer.Ordinal);
        var asked = AskedValues.Find(lab, verdicts, scene);
        var untoldAnswers = lab.Tasks.Index()
            .Where(task => verdicts[task.Index].DoneAt is null)
            .SelectMany(task => AskedValues.ListTextAnswers(task.Item.Check).Where(answer => !statements[task.Index].States(answer)))
            .ToList();
        return [.. verdicts.Select((verdict, index) => RenderTask(lab.Tasks[index], statements[index], verdict))];

        TaskVerdict RenderTask(LabTask task, TaskStatement statement, TaskVerdict verdict)
        {
            // In any lab, "Which topic is it?" may be followed by a task that is about that topic.
            if (verdict.State == TaskState.Waiting && untoldAnswers.Count > 0
                && AskedValues.ListSubjects(EvidenceNeeds.Of(task.Check.Everything())).Intersect(untoldAnswers).Any())
                return verdict with { Check = HideAll(verdict.Check) };

            var learner = new TemplateReader(MaySee) { Tasks = lab.Tasks, MaskNames = asked is null ? null : asked.MaskNames };
            var renderer = new VerdictRenderer(task, verdict.State, learner, asked);
            return verdict with { Check = renderer.Render(task.Check, verdict.Check, Position.Root).Verdict };

            bool MaySee(SlotKind kind, string key) => kind switch
            {
                SlotKind.Fact => !askedFacts.Contains(key),
                SlotKind.ToolName => true,
                _ when verdict.State == TaskState.Done => true,
                SlotKind.Amount => task.ShowsNumbers || statement.States(key),
                SlotKind.Wanted => statement.States(key),
                _ => false,
            };
        }
    }

    private (CheckVerdict Verdict, bool IsWithheld) Render(Check check, CheckVerdict template, Position position)
    {
        // In an instructor's lab, even the subject of a later task may answer a question.
        if (_asked is not null && _state == TaskState.Waiting) return (HideAll(template), true);

        return (IsListed(check) ? WithRequiredValues() : this).RenderSentences(check, template, position);
    }

    private bool IsListed(Check check) => TaskRequirements.IsListed(_task, check)
        && TaskRequirements.ListParts(check).All(TaskRequirements.ListParts(_task.Check).Contains);

    private VerdictRenderer WithRequiredValues()
    {
        var told = _learner with { MaySee = (kind, key) => TaskRequirements.IsRequiredValue(kind) || _learner.MaySee(kind, key) };
        return new(_task, _state, told, _asked);
    }

    private (CheckVerdict Verdict, bool IsWithheld) RenderSentences(Check check, CheckVerdict template, Position position)
    {
        var (expected, partPosition) = RenderExpected(check, template, position);
        var parts = check.Within.Zip(template.Parts, (part, partTemplate) => Render(part, partTemplate, partPosition)).ToList();

        // A broken invariant has no parts either: it keeps only their joined observation.
        bool isWithheld = parts.Count > 0 ? parts.Exists(part => part.IsWithheld) : GivesAnswerAway(check, template);
        LocalizedText observed;
        if (parts.Count > 0 && template.QuotedParts is { } quoted)
            observed = Words.Join(quoted.Select(index => parts[index].Verdict.Observed));
        else
            observed = isWithheld ? withheldValue : _learner.Render(template.Report);

        var verdict = template with
        {
            // Once a task is done, it shows the values that it wanted, and those are now the cluster's.
            Expected = isWithheld && _state == TaskState.Done ? withheldValue : expected,
            Observed = observed,
            Parts = parts.Count == 0 ? [] : [.. parts.Select(part => part.Verdict)],
        };
        return (verdict, isWithheld);
    }

    /// <summary>
    /// <see cref="LabTask.Expects"/> sums up a task until its check holds. It also stands for the generated sentences that do not help:
    /// those that hide a value, and those about alternatives, which mostly describe how different clusters are graded.
    /// </summary>
    private (LocalizedText Sentence, Position OfParts) RenderExpected(Check check, CheckVerdict template, Position position)
    {
        if (_task.Expects is not { } authored || position == Position.PartOfPreciseCheck)
            return (_learner.Render(template.Expectation), Position.PartOfPreciseCheck);
        if (position == Position.Alternative || check is AnyOf) return (_learner.Render(authored), Position.Alternative);

        if (_learner.HidesValue(template.Expectation) || check.Everything().Any(part => part is AnyOf))
            return (_learner.Render(authored), Position.Part);

        bool sumsUp = position == Position.Root && template.Outcome != CheckOutcome.Holds;
        return (_learner.Render(sumsUp ? authored : template.Expectation), Position.PartOfPreciseCheck);
    }

    /// <summary>The whole sentence is then withheld: a "?" in a list of numbers would show the answer by what is missing.</summary>
    private bool GivesAnswerAway(Check check, CheckVerdict template) =>
        _asked is not null && template.Fault is null && _asked.AreRevealedBy(check, template.Report, _learner);

    private static CheckVerdict HideAll(CheckVerdict template) =>
        template with { Expected = notYetShown, Observed = notYetShown, Parts = [.. template.Parts.Select(HideAll)] };
}
