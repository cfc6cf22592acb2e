using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;

/// <summary>What to do about a mistake that a test has listed.</summary>
/// <param name="Action">What to do about the mistake.</param>
/// <param name="Hint">The text of a hint, as Markdown. It may name the lab's variables in braces.</param>
/// <param name="HintEn">The hint in English, if <c>hint</c> is in Korean and the lab is in both languages.</param>
/// <param name="AtLeast">The lower bound of a <c>range</c>; omit it for none.</param>
/// <param name="AtMost">The upper bound of a <c>range</c>; omit it for none.</param>
internal sealed record MistakeResolution(
    [Values("add-check", "fine", "not-fine", "hint", "say", "range", "drop", "right", "wrong", "show")] string? Action,
    string? Hint,
    string? HintEn,
    long? AtLeast = null,
    long? AtMost = null);

/// <summary>Writes an author's decision about a mistake into the lab's YAML.</summary>
internal sealed class ResolveMistake(SaveLab save, TestLab tests, CurrentCourse course)
{
    public const int MaxHintLength = 2000;

    public static LabRefusal Outdated => new(
        [T("그사이 실습이나 테스트 결과가 바뀌었습니다. 최신 결과를 확인하세요.", "The lab or its test has changed in the meantime. Check the latest result.")],
        IsConflict: true);

    public async Task<LabRefusal?> HandleAsync(
        Guid user, InstructorLab lab, string mistakeId, MistakeResolution resolution, CancellationToken cancellationToken)
    {
        if (StoredTest.Find(lab) is not { Report: { } report } test) return Outdated;
        if (report.Mistakes.FirstOrDefault(listed => listed.Id == mistakeId) is not { } mistake) return Outdated;

        var saved = LabDraft.Read(lab.Yaml)!;
        bool? isRight = ReadAnswer(mistake, resolution.Action);
        var (changed, error) = isRight is null ? Apply(saved, mistake, resolution) : (Answer(saved, mistake, isRight.Value), null);
        if (error is not null) return new LabRefusal([error]);

        string yaml = LabWriter.Write(lab.Yaml, saved, changed);
        if (OwnLab.Read(yaml, lab.Id, course.Content) is { Lab: null } reading) return SaveLab.Invalid(reading);
        if (await save.SaveAsync(lab.Id, yaml, lab.Revision, cancellationToken) is { } refusal) return refusal;

        bool agreesWithGrading = isRight == (mistake.Outcome != MistakeOutcome.Caught);
        if (!agreesWithGrading) return await tests.StartAsync(user, lab.Id, yaml, publish: false, cancellationToken);

        // The grading has not changed, so the rest of the report still holds.
        var answered = isRight == true
            ? mistake with { Outcome = MistakeOutcome.Fine, Suggestion = null, MustFail = false }
            : mistake with { MustFail = true, Note = null };
        report = report with { Mistakes = [.. report.Mistakes.Select(listed => listed.Id == mistakeId ? answered : listed)] };
        await tests.StoreAsync(lab.Id, yaml, test with { YamlHash = StoredTest.Hash(yaml), Report = report }, cancellationToken);
        return null;
    }

    /// <returns>Whether the author calls the mistake right; null if the action is no answer that it can have.</returns>
    private static bool? ReadAnswer(Mistake mistake, string? action) => (action, mistake) switch
    {
        ("fine" or "right", { Outcome: MistakeOutcome.Passes or MistakeOutcome.Fine or MistakeOutcome.Untold }) => true,
        ("right", { Widenings: not null }) => true,
        ("add-check" or "wrong", { Suggestion: not null }) => false,
        ("wrong", { Outcome: not MistakeOutcome.Undecided, Step: not null }) => false,
        _ => null,
    };

    /// <summary>Makes the checks agree with an answer, and keeps the answer for later tests.</summary>
    private static LabDraft Answer(LabDraft lab, Mistake mistake, bool isRight)
    {
        var widenings = isRight ? mistake.Widenings ?? [] : [];
        var parts = widenings.SelectMany(widening => widening.Parts, (widening, index) => (Index: index, widening.Check));
        foreach (var (index, check) in parts.OrderByDescending(part => part.Index))
            lab = lab.WithTask(mistake.Task, task => task.WithPart(index, check));

        if (!isRight && mistake.Suggestion is { } suggestion) lab = lab.WithTask(mistake.Task, suggestion.AddTo);
        return lab.WithFine(mistake.Id, isRight).WithMustFail(mistake.Id, !isRight && mistake.Step is not null);
    }

    /// <summary>The author has then decided, so the range is not listed again even if the text does not have it.</summary>
    private static LabDraft AllowRange(LabDraft lab, string taskId, int part, Amount range)
    {
        var check = lab.FindTask(taskId)!.Parts[part].With(range);
        return lab.WithTask(taskId, task => task.WithPart(part, check)).WithFine(new UntoldValue(range.Phrase).IdIn(taskId, check), true);
    }

    /// <returns>The changed lab, or why it cannot be changed.</returns>
    private static (LabDraft Lab, string? Error) Apply(LabDraft lab, Mistake mistake, MistakeResolution resolution)
    {
        (LabDraft, string?) Change(Func<DraftTask, DraftTask> change) => (lab.WithTask(mistake.Task, change), null);
        string ToTemplate(string? typed) => lab.ToTemplate(SaveLab.Normalize(typed).Trim());

        switch (resolution.Action)
        {
            case "show" when mistake.Requirement is not null:
                return Change(task => task with { ShowsRequirements = true });
            case "not-fine" when mistake.Outcome is MistakeOutcome.Passes or MistakeOutcome.Fine or MistakeOutcome.Untold:
                return (lab.WithFine(mistake.Id, isFine: false), null);
            case "hint" when mistake.Outcome == MistakeOutcome.Caught:
                if (string.IsNullOrWhiteSpace(resolution.Hint)) return (lab, T("힌트를 입력하세요.", "Enter a hint."));
                var (hint, english) = (ToTemplate(resolution.Hint), ToTemplate(resolution.HintEn));
                var text = new LocalizedText(hint, english.Length == 0 ? hint : english);
                return Change(task => task.WithHint(mistake.HintCondition?.Check, text));
            case "say" when mistake.Requirement?.Statement is { } statement:
                return Change(task => task.WithParagraph(statement));
            case "range" when mistake.Requirement is { Allowed: not null } requirement:
                var (min, max) = (resolution.AtLeast, resolution.AtMost);
                if ((min ?? max) is null || min < 0 || max < (min ?? 0))
                {
                    return (lab, T(
                        "범위는 0 이상의 정수로 입력하세요. 최솟값이 최댓값보다 클 수 없습니다.",
                        "Enter whole numbers from 0, with the minimum not above the maximum."));
                }

                return (AllowRange(lab, mistake.Task, requirement.Part, Amount.Between(min, max)), null);
            case "drop" when mistake.Requirement is { CanBeDropped: true } requirement:
                return Change(task => task.WithPart(requirement.Part, null));
            case var _ when mistake.Requirement is not null:
                return (lab, T(
                    "알려 주지 않은 값에는 `show`, `say`, `range`(숫자일 때), `drop`(다른 검사가 있을 때), `fine`을 쓸 수 있습니다.",
                    "An untold value takes `show`, `say`, `range` (a number), `drop` (if a check is left) or `fine`."));
            default:
                return (lab, T(
                    "통과하는 실수에는 `add-check`(제안된 검사가 있을 때), `fine`, `not-fine`을, 잡아낸 실수에는 `hint`, `wrong`, `right`(검사를 넓힐 수 있을 때)를 쓸 수 있습니다.",
                    "A mistake that passes takes `add-check` (if one is suggested), `fine` or `not-fine`. "
                    + "One that is caught takes `hint`, `wrong`, or `right` (if its checks can be widened)."));
        }
    }
}
