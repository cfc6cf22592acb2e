using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams.Parts;

/// <summary>The labs of a practical exam as an instructor gives them. Only their weights can be changed later.</summary>
/// <param name="Parts">In their order; an empty weight is 1.</param>
public sealed record ExamPartsForm(IReadOnlyList<(string Lab, string? Weight)> Parts)
{
    public const string Field = "parts";
    public const string LabField = "partLab";
    public const string WeightField = "partWeight";

    private const string LabPrefix = "lab:";
    private const int MaxWeight = 1000;

    /// <returns>Null unless the assignment has several parts.</returns>
    internal static ExamPartsForm? From(Assignment exam) => exam.HasSeveralParts()
        ? new([.. exam.GetParts().Select(part => (part.Lab, (string?)part.Weight.ToString(CultureInfo.InvariantCulture)))])
        : null;

    /// <summary>Makes one exam of the labs that were ticked together with a time limit. All other work stays as it is.</summary>
    internal static List<AssignmentForm> CombineLabs(List<AssignmentForm> ticked)
    {
        var labs = ticked.FindAll(form => form.What?.StartsWith(LabPrefix, StringComparison.Ordinal) == true);
        if (labs.Count < 2 || TypedNumber.Whole(labs[0].Minutes ?? "", "분") is null or <= 0) return ticked;

        var parts = new ExamPartsForm([.. labs.Select(form => (form.What![LabPrefix.Length..], (string?)null))]);
        return [.. ticked.Where(form => !labs.Contains(form)), labs[0] with { Parts = parts }];
    }

    /// <summary>Call it once the assignment has its time limit.</summary>
    internal static void Check(Assignment assignment, FormErrors errors)
    {
        if (assignment.HasSeveralParts() && !assignment.IsPracticalExam())
            errors.TryAdd("minutes", T("실습이 여러 개인 시험에는 제한 시간이 필요합니다.", "An exam of several labs needs a time limit."));
    }

    internal void Fill(Assignment exam, bool isNew, CourseContent content, FormErrors errors)
    {
        if (Parts.Count == 0 && !exam.HasSeveralParts()) return;
        if ((isNew ? FindErrorOfNew(exam, content) : FindChangeOfLabs(exam)) is { } error)
        {
            errors[Field] = error;
            return;
        }

        var stored = exam.GetParts();
        var parts = new List<ExamPart>();
        foreach (var (lab, typed) in Parts)
        {
            int weight = AssignmentForm.Whole(Field, typed ?? "", "", 1, MaxWeight, errors) ?? 1;
            parts.Add(new ExamPart(lab, weight) { ContentHash = stored.FirstOrDefault(part => part.Lab == lab)?.ContentHash ?? "" });
        }

        exam.SetParts(parts);
    }

    private string? FindErrorOfNew(Assignment exam, CourseContent content)
    {
        if (exam.Kind != AssignmentKind.Lab || Parts[0].Lab != exam.Scope)
            return T("첫 번째 실습은 what에 지정한 실습과 같아야 합니다.", "The first part must be the lab that what names.");
        if (Parts.Count > ExamParts.MaxCount)
            return T($"한 시험에는 실습을 {ExamParts.MaxCount}개까지 넣을 수 있습니다.", $"An exam can have up to {ExamParts.MaxCount} labs.");
        if (Parts.DistinctBy(part => part.Lab).Count() < Parts.Count)
            return T("같은 실습을 두 번 넣을 수 없습니다.", "An exam cannot have the same lab twice.");
        return Parts.Select(part => part.Lab).FirstOrDefault(lab => content.Lab(lab) is null) is { } unknown
            ? T($"실습을 찾을 수 없습니다: {unknown}", $"There is no such lab: {unknown}")
            : null;
    }

    private string? FindChangeOfLabs(Assignment exam) => Parts.Select(part => part.Lab).SequenceEqual(exam.GetLabs())
        ? null
        : T("시험을 만든 뒤에는 실습의 비중만 바꿀 수 있습니다. 새 과제를 만드세요.",
            "Only the weights of an exam's labs can be changed. Create a new assignment instead.");
}
