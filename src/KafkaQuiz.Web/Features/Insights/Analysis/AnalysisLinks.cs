using KafkaQuiz.Content;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Pages;

namespace KafkaQuiz.Web.Features.Insights.Analysis;

/// <summary>Addresses of the pages of item analysis: of the whole server, or of an assignment of a class. Which answers are looked at stays the same from page to page.</summary>
internal static class AnalysisLinks
{
    public static string Course(AnswerSource source, AttemptRule rule) => "/analysis" + Query(source, rule);

    public static string Chapter(int number, AnswerSource source, AttemptRule rule) => $"/analysis/chapters/{number}" + Query(source, rule);

    public static string Of(Classroom classroom, AttemptRule rule) => $"{ClassPages.Address(classroom.Id)}/analysis" + Query(AnswerSource.Quizzes, rule);

    public static string RejectedAnswers(Assignment assignment) => $"/regrades/rejected/{assignment.ClassId}/{assignment.Id}";

    public static string Of(Assignment assignment, AttemptRule rule) => Path(assignment) + Query(AnswerSource.Quizzes, rule);

    /// <param name="questionId">Full id.</param>
    /// <param name="source">Which answers.</param>
    /// <param name="rule">Which attempt of each learner.</param>
    /// <param name="version">A version; null for the present one.</param>
    public static string Question(string questionId, AnswerSource source, AttemptRule rule, QuestionVersion? version = null) =>
        Path(questionId, null) + Query(source, rule, ("version", version?.Name));

    /// <summary>The question with the answers of one assignment; without a version the newest that was answered.</summary>
    public static string Question(Assignment assignment, string questionId, AttemptRule rule, string? contentHash = null) =>
        Path(questionId, assignment) + Query(AnswerSource.Quizzes, rule, ("version", contentHash is null ? null : QuestionVersion.NameOf(contentHash)));

    /// <summary>The question with the same answers, in one of its versions.</summary>
    public static string Question(QuestionAnswers answers, QuestionVersion version) => answers.Assignment is { } assignment
        ? Question(assignment, answers.QuestionId, answers.Rule, version.ContentHash)
        : Question(answers.QuestionId, answers.Source, answers.Rule, version.IsCurrent ? null : version);

    /// <summary>The question with other attempts of the same learners. They may not have been asked the version that is shown.</summary>
    public static string Question(QuestionAnswers answers, AttemptRule rule) => answers.Assignment is { } assignment
        ? Question(assignment, answers.QuestionId, rule)
        : Question(answers.QuestionId, answers.Source, rule);

    /// <summary>All answers to the present version of a question.</summary>
    public static string Answers(string questionId, AnswerSource source, AttemptRule rule) => Path(questionId, null) + "/answers" + Query(source, rule);

    /// <summary>All answers to a version of a question that an assignment asked.</summary>
    public static string Answers(Assignment assignment, string questionId, string contentHash, AttemptRule rule) =>
        Path(questionId, assignment) + "/answers" + Query(AnswerSource.Quizzes, rule, ("version", QuestionVersion.NameOf(contentHash)));

    /// <summary>The answers behind a figure of a question.</summary>
    public static string Answers(QuestionAnswers answers, string? option = null, string? value = null, int page = 1)
    {
        var version = answers.Version.IsCurrent && answers.Assignment is null ? null : answers.Version.Name;
        return Path(answers.QuestionId, answers.Assignment) + "/answers"
            + Query(answers.Source, answers.Rule, ("version", version), ("option", option), ("value", value), ("page", page == 1 ? null : $"{page}"));
    }

    /// <summary>A task of a lab that a class was assigned. The rule is for the way back to its quizzes.</summary>
    public static string OfTask(Assignment assignment, string lab, string task, AttemptRule rule) =>
        $"{ClassPages.Address(assignment.ClassId)}/assignments/{assignment.Id}/tasks/{task}"
        + Query(AnswerSource.Quizzes, rule, ("lab", lab == assignment.Scope ? null : lab));

    /// <summary>The pages above that of a question, with their names.</summary>
    public static IReadOnlyList<(string Text, string Href)> Above(QuestionAnswers answers, CourseContent content)
    {
        if (answers.Assignment is { } assignment) return [(AssignmentTexts.Title(assignment, content), Of(assignment, answers.Rule))];
        int chapter = AskedVersion.ChapterOf(answers.QuestionId);
        return [(T("문항 분석", "Item analysis"), Course(answers.Source, answers.Rule)), (T($"{chapter}장", $"Chapter {chapter}"), Chapter(chapter, answers.Source, answers.Rule))];
    }

    private static string Path(Assignment assignment) => $"{ClassPages.Address(assignment.ClassId)}/assignments/{assignment.Id}/analysis";

    private static string Path(string questionId, Assignment? assignment) => $"{(assignment is null ? "/analysis/questions" : Path(assignment))}/{questionId}";

    /// <summary>What is usual is left out.</summary>
    private static string Query(AnswerSource source, AttemptRule rule, params ReadOnlySpan<(string Name, string? Value)> more)
    {
        var parts = new List<string>();
        if (source != AnswerSource.Quizzes) parts.Add("from=" + source.Name());
        if (rule != AttemptRule.First) parts.Add("attempts=" + rule.Name());
        foreach (var (name, value) in more)
            if (value is not null) parts.Add($"{name}={Uri.EscapeDataString(value)}");
        return parts.Count == 0 ? "" : "?" + string.Join('&', parts);
    }
}
