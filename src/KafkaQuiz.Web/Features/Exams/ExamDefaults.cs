using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams;

/// <summary>
/// What follows from being an exam (<see cref="ExamRules.IsExam"/>), for every setting that the instructor left open. It applies when an
/// assignment is created as an exam, becomes one or is copied, so editing a stored exam changes only what the edit says.
/// </summary>
/// <param name="stored">The assignment before the edit; an empty one if it is new.</param>
/// <param name="hasShownResults">Whether learners have results that they can see. Their attempts and questions then stay.</param>
internal sealed class ExamDefaults(Assignment stored, bool hasShownResults)
{
    private readonly bool _wasExam = AppliesTo(stored);
    private readonly ResultRelease _oldRelease = stored.Release;
    private readonly QuizPlan _oldPlan = QuizPlan.Read(stored.Questions);

    /// <summary>A quiz that is only limited to a room's network gets them too, because certificates count it as an exam.</summary>
    private static bool AppliesTo(Assignment assignment) => assignment.IsExam() || assignment.AllowedNetworks.Length > 0;

    /// <summary>The earliest release at which nobody can still sit it.</summary>
    public static ResultRelease GetSafeRelease(Assignment assignment) =>
        assignment.ClosesAt is null ? ResultRelease.ByHand : ResultRelease.WhenClosed;

    /// <summary>Whether an exam shows results at once because its instructor said so. Earlier versions did that unasked.</summary>
    public static bool IsImmediateByChoice(Assignment exam) => exam is { Release: ResultRelease.AtOnce, ReleaseRequestedAt: not null };

    /// <summary>A copy inherits choices, but neither the unsafe default of an earlier version nor the versions of its labs.</summary>
    public static void ApplyToCopy(Assignment copy)
    {
        copy.SetParts([.. copy.GetParts().Select(part => part with { ContentHash = "" })]);
        if (AppliesTo(copy) && copy.Release == ResultRelease.AtOnce && !IsImmediateByChoice(copy)) copy.Release = GetSafeRelease(copy);
    }

    /// <summary>Whether the edit makes it an exam and leaves its release open.</summary>
    public bool ChoosesRelease(Assignment edited, AssignmentForm form) =>
        !_wasExam && AppliesTo(edited) && string.IsNullOrEmpty(form.Release);

    /// <summary>Completes an assignment into which the whole form has been written.</summary>
    public void Apply(Assignment edited, AssignmentForm form, DateTimeOffset now)
    {
        if (!AppliesTo(edited)) return;

        // Learners who each take it in their own time must hear that they failed, and such an exam releases no keys.
        if (ChoosesRelease(edited, form) && edited is { RetakeAfterDays: > 0, ClosesAt: null })
            (edited.Release, edited.ReleaseRequestedAt) = (ResultRelease.AtOnce, now);
        else if (ChoosesRelease(edited, form) && edited.Release == ResultRelease.AtOnce)
            (edited.Release, edited.ReleaseRequestedAt) = (GetSafeRelease(edited), null);
        else if (edited.Release == ResultRelease.AtOnce && (!_wasExam || _oldRelease != ResultRelease.AtOnce))
            edited.ReleaseRequestedAt = now;

        // With unlimited attempts, a learner could read the questions in one and answer them in the next.
        bool isFreshExam = !_wasExam && !hasShownResults;
        if (isFreshExam && form.Attempts is null && edited is { Attempts: 0, Kind: not AssignmentKind.Lab }) edited.Attempts = 1;

        if (edited.Kind != AssignmentKind.Quiz) return;
        var plan = QuizPlan.Read(edited.Questions);
        bool hasNewDraws = form.Questions is not null && !_oldPlan.DrawsFromCourse();
        if (form.Questions?.ExamPool is null && plan.DrawsFromCourse() && (isFreshExam || hasNewDraws || _oldPlan.ExamPool))
        {
            plan = plan with { ExamPool = true };
            edited.Questions = plan.Write();
        }

        // All classes share the pool.
        if (plan.ExamPool && !_oldPlan.ExamPool && string.IsNullOrEmpty(form.ReleaseLevel)) edited.ReleaseLevel = ReleaseLevel.Score;
    }
}
