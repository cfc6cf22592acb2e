using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Editing;

/// <summary>Everything that the editor's page shows.</summary>
/// <param name="Name">The question's id within it.</param>
/// <param name="Yaml">The question as it is being edited.</param>
/// <param name="Title">Its title as it is being edited.</param>
/// <param name="Revision">The stored revision that the editing began from.</param>
public sealed record EditorState(OpenBank Bank, string Name, string Yaml, string Title, int Revision)
{
    /// <summary>The question as it is stored; null for a new one.</summary>
    public BankQuestion? Stored { get; init; }

    /// <summary>Null in the YAML view.</summary>
    public EditorForm? Form { get; init; }

    /// <summary>By the path of a field; the empty path for what concerns the form as a whole.</summary>
    public FormErrors Errors { get; init; } = [];

    /// <summary>What was typed into fields that could not be read, by path.</summary>
    public IReadOnlyDictionary<string, string> Unread { get; init; } = new Dictionary<string, string>();

    /// <summary>Errors and advice of the validator.</summary>
    public IReadOnlyList<QuestionProblem> Problems { get; init; } = [];

    /// <summary>Draws the variant of the preview.</summary>
    public int Seed { get; init; }

    /// <summary>The variant with the answer that is being tried; null while the question has errors.</summary>
    public RunItem? Preview { get; init; }

    /// <summary>Whether the preview also shows how that answer is graded.</summary>
    public bool IsTried { get; init; }

    public bool HasConflict { get; init; }

    /// <summary>Whether the page shows what was just sent, and not what is stored.</summary>
    public bool IsPosted { get; init; }

    /// <summary>Whether an image was just added, which the browser's copy of unsaved work does not know yet.</summary>
    public bool HasNewImage { get; init; }

    /// <summary>Whether the page follows a save.</summary>
    public bool IsSaved { get; init; }

    /// <summary>The user's classes whose learners may have answered an earlier version.</summary>
    public IReadOnlyList<Classroom> AskedIn { get; init; } = [];

    public string Address => Bank.QuestionAddress(Name);

    /// <summary>What is said of a problem. A fix that is written as YAML does not help in the form, so the form leaves it out.</summary>
    internal string Describe(QuestionProblem problem)
    {
        if (FindEmptyField(problem) is not null) return Language.T("내용을 입력하세요.", "This field is required.");
        bool isYamlFix = problem.Fault.Fix?.En.Contains('`', StringComparison.Ordinal) == true;
        return Form is not null && isYamlFix ? problem.Fault.Message.Shown() : problem.Text.Shown();
    }

    /// <summary>The path of the field at which a problem is shown; null if it has none, and in the YAML view.</summary>
    internal string? FindField(QuestionProblem problem) => FindEmptyField(problem) ?? Form?.FindField(problem.Path);

    /// <summary>Where a problem is: the label of its field, or its line in the YAML view.</summary>
    internal string Locate(QuestionProblem problem)
    {
        if (Form is null) return Language.T($"{problem.Fault.Place.Line}번째 줄", $"Line {problem.Fault.Place.Line}");
        string? path = FindField(problem);
        return Form.Inputs.Concat(Form.Main).FirstOrDefault(input => input.Path == path)?.Label ?? problem.Path;
    }

    /// <summary>A problem and where it is, as plain text.</summary>
    internal string Summarize(QuestionProblem problem)
    {
        string message = Describe(problem).Replace("`", "", StringComparison.Ordinal);
        return Locate(problem) is { Length: > 0 } location ? $"{location}: {message}" : message;
    }

    // The validator reports a missing key at the map that lacks it, and quotes its name. In the form that key is an empty field.
    private string? FindEmptyField(QuestionProblem problem)
    {
        if (problem.Fault.Code != "missing-key" || problem.Fault.Message.En.Split('\'') is not [_, var key, _]) return null;
        return Form?.FindField(problem.Path.Length == 0 ? key : $"{problem.Path}.{key}");
    }
}
