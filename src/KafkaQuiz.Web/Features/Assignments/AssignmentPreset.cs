using KafkaQuiz.Web.Features.Exams;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Practice, Homework or Exam: values for the fields of a new assignment's form. The choice itself is not stored.</summary>
/// <param name="Key">Its value in the form.</param>
/// <param name="Attempts">Empty for no limit.</param>
/// <param name="Weight">In the total.</param>
internal sealed record AssignmentPreset(string Key, string Attempts, string Weight)
{
    public const string Field = "preset";

    /// <summary>Names the preset that the fields were filled from. It differs from the choice only if no script ran.</summary>
    public const string AppliedField = "appliedPreset";

    public const string ExamMinutes = "60";
    public const int ChapterExamQuestions = 10;

    public static readonly AssignmentPreset Practice = new("practice", Attempts: "", Weight: "0");
    public static readonly AssignmentPreset Homework = new("homework", Attempts: "3", Weight: "1");
    public static readonly AssignmentPreset Exam = new("exam", Attempts: "1", Weight: "1");
    public static readonly AssignmentPreset[] All = [Practice, Homework, Exam];

    public static AssignmentPreset? Find(string? key) => Array.Find(All, preset => preset.Key == key);

    /// <summary>Does what js/assignment-preset.js does, for a browser without it. A field that the instructor changed stays.</summary>
    public static IFormCollection Apply(IFormCollection form)
    {
        if (Find(form[Field]) is not { } chosen || Find(form[AppliedField]) is not { } applied) return form;
        var before = applied.GetFields();
        var fields = form.ToDictionary(field => field.Key, field => field.Value, StringComparer.OrdinalIgnoreCase);
        foreach (var (name, value) in chosen.GetFields())
        {
            if (ShownFields.Text(form[name]) == before[name]) fields[name] = value;
        }

        return new FormCollection(fields);
    }

    /// <summary>Anybody can practise a chapter's quiz, so an exam on a chapter draws from the exam pool instead.</summary>
    public static AssignmentForm ToChapterExam(AssignmentForm form)
    {
        if (form.What?.Split(':') is not ["quiz", var chapter]) return form;
        return form with
        {
            What = AssignmentForm.Composed,
            Title = string.IsNullOrWhiteSpace(form.Title) ? T($"{chapter}장 시험", $"Chapter {chapter} exam") : form.Title,
            Questions = QuizPlanForm.Of(new QuizPlan { Parts = [new(chapter, ChapterExamQuestions)] }),
        };
    }

    /// <summary>The values by field name. That of a checkbox is 1 or empty. <see cref="ExamDefaults"/> does the rest.</summary>
    public Dictionary<string, string> GetFields()
    {
        bool isExam = this == Exam;
        return new()
        {
            ["attempts"] = Attempts,
            ["weight"] = Weight,
            ["minutes"] = isExam ? ExamMinutes : "",
            ["releaseLevel"] = isExam ? "score" : "",
            ["closedBook"] = isExam ? "1" : "",
        };
    }
}
