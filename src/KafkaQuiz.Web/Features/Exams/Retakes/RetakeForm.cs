using System.Globalization;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams.Retakes;

/// <summary>An exam's retakes as an instructor types them. What is null stays as it is.</summary>
/// <param name="AfterDays">The wait after a failed attempt; empty or 0 for no retakes.</param>
/// <param name="Below">The percentage below which an attempt has failed; empty or 0 for the default.</param>
public sealed record RetakeForm(string? AfterDays, string? Below)
{
    public const string DaysField = "retakeAfterDays";
    public const string BelowField = "retakeBelow";
    public const int DefaultBelow = 60;

    private const int MaxDays = 366;

    internal static RetakeForm Unchanged { get; } = new(null, null);

    internal static RetakeForm From(Assignment exam) => exam.RetakeAfterDays == 0
        ? new("", "")
        : new(exam.RetakeAfterDays.ToString(CultureInfo.InvariantCulture), exam.RetakeBelow.ToString(CultureInfo.InvariantCulture));

    /// <summary>Call it once the whole form has been written into the assignment.</summary>
    internal static void Check(Assignment assignment, FormErrors errors)
    {
        // A mistyped time limit is not a missing one.
        if (errors.Count > 0 || assignment.RetakeAfterDays == 0 || (assignment.IsExam() && assignment.HasAttempts())) return;
        errors[DaysField] = T(
            "재응시는 시험에만 설정할 수 있습니다. 제한 시간을 입력하거나 이 칸을 비우세요.",
            "Only an exam can have retakes. Set a time limit, or leave this empty.");
    }

    internal void Fill(Assignment exam, FormErrors errors)
    {
        bool hadRetakes = exam.RetakeAfterDays > 0;
        if (AfterDays is not null) exam.RetakeAfterDays = AssignmentForm.Whole(DaysField, AfterDays, "일", 0, MaxDays, errors) ?? 0;
        if (Below is not null) exam.RetakeBelow = AssignmentForm.Whole(BelowField, Below, "%", 0, 100, errors) ?? 0;
        if (exam.RetakeAfterDays == 0)
        {
            // To turn retakes off, clearing the days is enough.
            if (!hadRetakes && exam.RetakeBelow > 0)
                errors.TryAdd(DaysField, T("며칠 뒤에 재응시할 수 있는지 입력해 주세요.", "Enter after how many days a learner may retake it."));
            exam.RetakeBelow = 0;
            return;
        }

        if (exam.RetakeBelow == 0) exam.RetakeBelow = DefaultBelow;

        // A retake may ask a question again.
        if (exam.Kind is AssignmentKind.Quiz or AssignmentKind.ChapterQuiz) exam.ReleaseLevel = ReleaseLevel.Score;
    }
}
