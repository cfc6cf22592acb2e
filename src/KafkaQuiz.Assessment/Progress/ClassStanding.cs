using System.Globalization;
using System.Text.Json.Serialization;
using KafkaQuiz.Assessment.Totals;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>What one part of a class's rule looks at.</summary>
public enum RequirementKind
{
    /// <summary>The quiz of a chapter.</summary>
    Chapter,

    /// <summary>A lab.</summary>
    Lab,

    /// <summary>An assignment of the class.</summary>
    Assignment,

    /// <summary>The total of the class.</summary>
    Total,

    /// <summary>The day from which the class can be completed.</summary>
    Day,

    /// <summary>A passing final letter grade. It is listed only for a learner whose finalised letter does not pass.</summary>
    Letter,

    /// <summary>A note that the learner marks as read.</summary>
    Note,
}

/// <summary>One thing that a class asks for, and how a learner stands with it.</summary>
/// <param name="Kind">What it looks at.</param>
/// <param name="Of">Number of the chapter, id of the lab, note or assignment, or the failing letter; else empty.</param>
/// <param name="Least">The result that is asked for, 0 to 100; null where there is no result.</param>
/// <param name="Result">The learner's, rounded by <see cref="GradeRounding"/>; null where there is none.</param>
/// <param name="MetAt">Since when it is met; null while it is not. A grade, which can change, counts from when it was looked at.</param>
public sealed record Requirement(RequirementKind Kind, string Of, decimal? Least, decimal? Result, DateTimeOffset? MetAt)
{
    /// <summary>What a completed lab rests on.</summary>
    public LabEvidence? Evidence { get; init; }

    /// <summary>The title of an instructor's own note, which a completion keeps after the note is gone; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Title { get; init; }

    /// <summary>For a chapter: the assignment that has to meet it; null if any quiz of the chapter does.</summary>
    public Guid? AssignmentId { get; init; }

    /// <summary>How it was met; null if that was not looked up or not recorded.</summary>
    public Supervision? Supervision { get; init; }

    /// <summary>The attempt that met it, from 1; null for a total or a grade that the staff entered.</summary>
    public int? Attempt { get; init; }

    /// <summary>Whether it is one of <see cref="ClassWork.RequiredExams"/>, which any score above 0 meets.</summary>
    public bool IsRequiredExam { get; init; }

    /// <summary>For a chapter: the other assignments that could meet it in place of <see cref="AssignmentId"/>; null for none.</summary>
    internal IReadOnlyList<Guid>? Alternatives { get; init; }

    /// <summary>Whether it is met.</summary>
    public bool IsMet => MetAt is not null;
}

/// <summary>What a learner did, as far as a class can ask for it.</summary>
/// <param name="Quizzes">Submitted chapter quizzes, at least the best of each chapter.</param>
/// <param name="Labs">Completed labs; one may be there several times, with other evidence.</param>
/// <param name="Assignments">Results of the assignments that count for the learner, 0 to 100, by id; null where there is none yet.</param>
/// <param name="Total">Of the class, 0 to 100; null where nothing counts.</param>
public sealed record ClassWork(
    IReadOnlyCollection<QuizResult> Quizzes, IReadOnlyCollection<CompletedLab> Labs, IReadOnlyDictionary<string, decimal?> Assignments, decimal? Total)
{
    /// <summary>A chapter that is listed here is judged by these results, and not by <see cref="Quizzes"/>.</summary>
    public IReadOnlyCollection<AssignedQuizResult> AssignedQuizzes { get; init; } = [];

    /// <summary>The exams that the learner must take besides what the rule names, with their released results, 0 to 100.</summary>
    public IReadOnlyCollection<(Guid Id, decimal? Result)> RequiredExams { get; init; } = [];

    /// <summary>For those of them that have retakes, the result below which they count as failed.</summary>
    internal IReadOnlyDictionary<Guid, int>? ExamPassMarks { get; init; }

    /// <summary>When the learner marked a note as read, by its id.</summary>
    internal IReadOnlyDictionary<string, DateTimeOffset>? ReadNotes { get; init; }

    /// <summary>The titles of the instructors' own notes that the rule names, by id.</summary>
    internal IReadOnlyDictionary<string, string>? NoteTitles { get; init; }

    /// <summary>The learner's finalised letter grade if it does not pass; otherwise null.</summary>
    public string? FailingLetter { get; init; }

    /// <summary>Whether there is no total because the learner is excused from all that would count towards it.</summary>
    internal bool IsExcusedFromTotal { get; init; }
}

/// <summary>A learner's result in an assigned quiz of a chapter.</summary>
/// <param name="Chapter">The chapter's number.</param>
/// <param name="IsExam">An exam takes precedence over homework on the same chapter.</param>
/// <param name="Result">0 to 100; null while there is none, or it is withheld.</param>
/// <param name="At">When it was handed in or entered.</param>
public sealed record AssignedQuizResult(string Chapter, Guid AssignmentId, bool IsExam, decimal? Result, DateTimeOffset At);

/// <summary>How a learner stands with all that a class asks for.</summary>
/// <param name="Requirements">In the order of the rule.</param>
public sealed record ClassStanding(IReadOnlyList<Requirement> Requirements)
{
    /// <summary>The lowest score that is shown as more than 0. An absence or a blank submission does not reach it.</summary>
    private const decimal AnyScore = 0.01m;

    /// <summary>Also known where the rule leaves nothing to ask of the learner, so that it is not among the requirements.</summary>
    internal string? FailingLetter { get; init; }

    /// <summary>What is still open.</summary>
    public IEnumerable<Requirement> Missing => Requirements.Where(one => !one.IsMet);

    /// <summary>When the last part was met; null while one is open. That a day came completes nothing by itself.</summary>
    public DateTimeOffset? CompletedAt =>
        Requirements.Any(one => one.Kind != RequirementKind.Day) && Requirements.All(one => one.IsMet) ? Requirements.Max(one => one.MetAt) : null;

    /// <summary>Judges what a learner did by a rule.</summary>
    /// <param name="work">What was done.</param>
    /// <param name="now">When it is judged.</param>
    public static ClassStanding Of(ClassRule rule, ClassWork work, DateTimeOffset now)
    {
        List<Requirement> asked =
        [
            .. rule.Chapters.Select(chapter => AssignedChapter(chapter, work.AssignedQuizzes) ?? Chapter(chapter, work.Quizzes)),
            .. rule.Labs.Select(lab => Lab(lab, work.Labs.Where(done => rule.Evidence.Contains(done.Evidence)))),
            .. rule.Notes.Select(note => Note(note, work)),
            // One that was deleted, or that the learner is excused from, is not there.
            .. rule.Assignments.Where(assignment => work.Assignments.ContainsKey(assignment.Of))
                .Select(assignment => Grade(RequirementKind.Assignment, assignment.Of, assignment.Least, work.Assignments[assignment.Of], now)),
        ];
        if (rule.LeastTotal is { } least && !work.IsExcusedFromTotal) asked.Add(Grade(RequirementKind.Total, "", least, work.Total, now));
        // A rule that asks for nothing completes nobody, and an exam must not change that.
        if (asked.Count > 0) AddRequiredExams(asked, work, now);
        if (asked.Count > 0 && work.FailingLetter is { } letter) asked.Add(CompletionDecision.RequirePassingLetter(letter));
        if (rule.JudgedFrom is { } day) asked.Add(new(RequirementKind.Day, "", null, null, now >= day ? day : null));
        return new(asked) { FailingLetter = work.FailingLetter };
    }

    private static void AddRequiredExams(List<Requirement> asked, ClassWork work, DateTimeOffset now)
    {
        foreach (var (exam, result) in work.RequiredExams)
        {
            string id = exam.ToString();
            bool hasOwnMinimum = asked.Exists(requirement => requirement.Of == id || requirement.AssignmentId == exam);
            if (hasOwnMinimum) continue;
            asked.Add(work.ExamPassMarks?.GetValueOrDefault(exam) is > 0 and int passMark
                ? Grade(RequirementKind.Assignment, id, passMark, result, now)
                : Grade(RequirementKind.Assignment, id, AnyScore, result, now) with { IsRequiredExam = true });
        }
    }

    private static Requirement? AssignedChapter(LeastResult asked, IEnumerable<AssignedQuizResult> assigned)
    {
        var quizzes = assigned.Where(quiz => quiz.Chapter == asked.Of).ToList();
        if (quizzes.MaxBy(quiz => (quiz.IsExam, quiz.Result)) is not { } best) return null;
        var others = quizzes.FindAll(quiz => quiz.IsExam == best.IsExam && quiz.AssignmentId != best.AssignmentId);
        return Grade(RequirementKind.Chapter, asked.Of, asked.Least, best.Result, best.At) with
        {
            AssignmentId = best.AssignmentId,
            Alternatives = others.Count == 0 ? null : others.ConvertAll(quiz => quiz.AssignmentId),
        };
    }

    private static Requirement Chapter(LeastResult asked, IEnumerable<QuizResult> quizzes)
    {
        var taken = quizzes.Where(quiz => quiz.Chapter.ToString(CultureInfo.InvariantCulture) == asked.Of).ToList();
        return new(
            RequirementKind.Chapter, asked.Of, asked.Least, taken.Count == 0 ? null : taken.Max(Percent),
            taken.Where(quiz => Reaches(Percent(quiz), asked.Least)).Min(quiz => (DateTimeOffset?)quiz.SubmittedAt));

        static decimal Percent(QuizResult quiz) => GradeRounding.ToPercent(quiz.Share);
    }

    private static Requirement Lab(string lab, IEnumerable<CompletedLab> done)
    {
        var first = done.Where(one => one.Id == lab).MinBy(one => one.At);
        return new(RequirementKind.Lab, lab, null, null, first?.At) { Evidence = first?.Evidence };
    }

    private static Requirement Note(string note, ClassWork work)
    {
        DateTimeOffset? readAt = work.ReadNotes is { } read && read.TryGetValue(note, out var at) ? at : null;
        return new(RequirementKind.Note, note, null, null, readAt) { Title = work.NoteTitles?.GetValueOrDefault(note) };
    }

    private static Requirement Grade(RequirementKind kind, string of, decimal least, decimal? result, DateTimeOffset now)
    {
        decimal? shown = result is { } value ? GradeRounding.Round(value) : null;
        return new(kind, of, least, shown, Reaches(shown, least) ? now : null);
    }

    // A minimum may have four decimals. It is rounded too, so that a result that equals it exactly still reaches it.
    private static bool Reaches(decimal? shown, decimal minimum) => shown >= GradeRounding.Round(minimum);
}
