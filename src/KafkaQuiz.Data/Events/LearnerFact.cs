using System.Text.Json.Serialization;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;

namespace KafkaQuiz.Data.Events;

/// <summary>The types of events. What a type tells may grow; whatever else changes makes a new version of it.</summary>
public static class FactTypes
{
    public const string AttemptSubmitted = "attempt.submitted.v1";
    public const string ChapterPassed = "chapter.passed.v1";
    public const string LabPassed = "lab.passed.v1";
    public const string CourseCompleted = "course.completed.v1";
    public const string GradeChanged = "grade.changed.v1";
    public const string LearnerMerged = "learner.merged.v1";
    public const string ResultUpdated = "result.updated.v1";

    /// <summary>Stays inside the server: it wakes the sender of grades to an LMS.</summary>
    public const string LtiResultChanged = "lti.result-changed.v1";

    /// <summary>What learners did: the types that the main topic carries. <see cref="ResultUpdated"/> is a stream of its own.</summary>
    public static IReadOnlyList<string> Activity { get; } =
        [AttemptSubmitted, ChapterPassed, LabPassed, CourseCompleted, GradeChanged, LearnerMerged];
}

/// <summary>
/// What an event tells. Other systems read its JSON, which the schemas in src/KafkaQuiz.Web/wwwroot/schemas/events describe. It names nobody, repeats no answer, and holds
/// no text that a person wrote.
/// </summary>
/// <param name="Type">One of <see cref="FactTypes"/>.</param>
public closed record LearnerFact([property: JsonIgnore] string Type);

/// <summary>An attempt was submitted.</summary>
/// <param name="Attempt">Its id.</param>
/// <param name="Kind">As the API names it: <c>chapter-quiz</c>.</param>
/// <param name="Scope">Chapter (<c>4</c>) or section (<c>4.3</c>).</param>
/// <param name="Title">Of the chapter or section.</param>
/// <param name="StartedAt">UTC.</param>
/// <param name="Score">Null where the learner is not told it yet.</param>
/// <param name="Assignment">Null for the learner's own.</param>
public sealed record AttemptSubmitted(
    Guid Attempt, string Kind, string Scope, FactTitle Title, DateTimeOffset StartedAt, FactScore? Score, FactAssignment? Assignment) : LearnerFact(FactTypes.AttemptSubmitted);

/// <summary>A quiz passed its chapter for the first time.</summary>
/// <param name="Chapter">Its number.</param>
/// <param name="Title">Of the chapter.</param>
/// <param name="Attempt">The quiz.</param>
/// <param name="Score">Of the quiz.</param>
public sealed record ChapterPassed(int Chapter, FactTitle Title, Guid Attempt, FactScore Score) : LearnerFact(FactTypes.ChapterPassed);

/// <summary>A lab was completed for the first time.</summary>
/// <param name="Lab">Its id.</param>
/// <param name="Title">Of the lab.</param>
/// <param name="Evaluation">The grading that it rests on.</param>
/// <param name="Evidence">Whose cluster that looked at.</param>
public sealed record LabPassed(string Lab, FactTitle Title, Guid Evaluation, LabEvidence Evidence) : LearnerFact(FactTypes.LabPassed);

/// <summary>The course was completed.</summary>
/// <param name="Completion">Id of what was recorded.</param>
/// <param name="Title">Of the course.</param>
/// <param name="CourseVersion">Version of the content by whose rule it was judged, hex.</param>
public sealed record CourseCompleted(Guid Completion, FactTitle Title, string CourseVersion) : LearnerFact(FactTypes.CourseCompleted);

/// <summary>What was told of a result before holds no longer.</summary>
/// <param name="Reason">Why.</param>
/// <param name="Kind">What was graded: <c>chapter-quiz</c>, <c>lab</c>, ….</param>
/// <param name="Scope">Chapter, section, or id of the lab.</param>
/// <param name="Title">Of what was graded.</param>
/// <param name="Share">Share of the points in force now, 0 to 1; null where there is none.</param>
/// <param name="Excused">The assignment does not count for this learner.</param>
/// <param name="Attempt">The attempt whose points changed; null where it is the result of an assignment as a whole.</param>
/// <param name="Assignment">Null for the learner's own.</param>
public sealed record GradeChanged(
    GradeChangeReason Reason, string Kind, string Scope, FactTitle Title, decimal? Share, bool Excused, Guid? Attempt, FactAssignment? Assignment) : LearnerFact(FactTypes.GradeChanged);

/// <summary>A learner's result for an assignment as the gradebook has it now, whatever changed it. The newest event is in force.</summary>
/// <param name="Assignment">The assignment and its class.</param>
/// <param name="Kind">The assignment's kind, as the API names it.</param>
/// <param name="Scope">The chapter or the lab's id; empty for other kinds.</param>
/// <param name="Title">The course's title for it.</param>
/// <param name="Share">The result from 0 to 1, late credit included; null if there is none.</param>
/// <param name="Excused">The assignment does not count for this learner.</param>
public sealed record ResultUpdated(FactAssignment Assignment, string Kind, string Scope, FactTitle Title, decimal? Share, bool Excused)
    : LearnerFact(FactTypes.ResultUpdated);

/// <summary>Why a result changed.</summary>
public enum GradeChangeReason
{
    /// <summary>A person decided so.</summary>
    Decision,

    /// <summary>The work was graded again.</summary>
    Regrade,

    /// <summary>It was held back until now.</summary>
    Release,
}

/// <summary>A guest signed in to an account: what was told of the guest is the account's.</summary>
/// <param name="Guest">The learner's id until then.</param>
public sealed record LearnerMerged(Guid Guest) : LearnerFact(FactTypes.LearnerMerged);

/// <summary>A title of the course's.</summary>
/// <param name="Ko">Korean.</param>
/// <param name="En">English.</param>
public sealed record FactTitle(string Ko, string En)
{
    public static FactTitle Of(LocalizedText title) => new(title.Ko, title.En);
}

/// <summary>Points, rounded to six digits after the point.</summary>
/// <param name="Points">Earned.</param>
/// <param name="MaxPoints">To be had.</param>
/// <param name="Share">Earned of those to be had, 0 to 1.</param>
public sealed record FactScore(decimal Points, decimal MaxPoints, decimal Share)
{
    /// <summary>Of exact fractions.</summary>
    public static FactScore Of(Fraction points, Fraction maxPoints) => new(Rounded(points), Rounded(maxPoints), Rounded(points / maxPoints));

    private static decimal Rounded(Fraction value) => decimal.Round(value.ToDecimal(), 6);
}

/// <summary>An assignment of a class.</summary>
/// <param name="Class">Id of the class.</param>
/// <param name="Id">Of the assignment.</param>
public sealed record FactAssignment(Guid Class, Guid Id);
