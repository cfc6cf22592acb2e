using KafkaQuiz.Assessment.Assignments;
using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Data.Classes;

/// <summary>What a class is to do until when, and what it counts for.</summary>
public sealed class Assignment
{
    /// <summary>Weights are stored in hundredths.</summary>
    public const int WeightUnit = 100;

    public const int AccessCodeMaxLength = 40;

    public Guid Id { get; set; }

    public Guid ClassId { get; set; }

    public AssignmentKind Kind { get; set; }

    /// <summary>The chapter (<c>4</c>) of its quiz, or the id of its first lab; empty for a quiz that an instructor composed.</summary>
    public string Scope { get; set; } = "";

    /// <summary>The instructor's own title; empty where the course's serves.</summary>
    public string Title { get; set; } = "";

    /// <summary>No attempt starts before; null for no opening time. For labs, see <see cref="CountingRule.CountsFrom"/>.</summary>
    public DateTimeOffset? OpensAt { get; set; }

    /// <summary>What is handed in later is late; null: nothing is.</summary>
    public DateTimeOffset? DueAt { get; set; }

    /// <summary>Nothing is taken from this moment on; never before <see cref="DueAt"/>; null: it stays open.</summary>
    public DateTimeOffset? ClosesAt { get; set; }

    /// <summary>Attempts that a learner has at a quiz; 0: as many as they like. A lab is graded as often as they like.</summary>
    public int Attempts { get; set; }

    public AttemptCounting Counting { get; set; }

    /// <summary>Share in the total, beside the weights of the other assignments, in hundredths (<see cref="WeightUnit"/>).</summary>
    public int Weight { get; set; }

    /// <summary>What late work still earns: <c>24:90 72:50</c> is 90 % up to 24 hours after the due time, 50 % up to 72, then nothing. Empty: all of it.</summary>
    public string LateCredit { get; set; } = "";

    public DateTimeOffset CreatedAt { get; set; }

    /// <summary>What a quiz asks that an instructor composed, as <see cref="QuizPlan"/> writes it; empty for all others.</summary>
    public string Questions { get; set; } = "";

    /// <summary>How long an attempt lasts at most, in minutes; 0: as long as the assignment is open.</summary>
    public int Minutes { get; set; }

    /// <summary>When learners are told what came of a quiz.</summary>
    public ResultRelease Release { get; set; }

    /// <summary>From when on they are, where it is not at once; null while nobody can say.</summary>
    public DateTimeOffset? ReleaseAt { get; set; }

    /// <summary>The time set for <see cref="ResultRelease.AtTime"/>. <see cref="ReleaseAt"/> is later while somebody still writes.</summary>
    public DateTimeOffset? ScheduledReleaseAt { get; set; }

    /// <summary>When an instructor chose "Release now", or results at once for an exam; null if nobody did.</summary>
    public DateTimeOffset? ReleaseRequestedAt { get; set; }

    /// <summary>When an instructor chose "Close now"; null if nobody did, or if the times were edited afterwards.</summary>
    public DateTimeOffset? ClosedEarlyAt { get; set; }

    /// <summary>The due time before "Close now", which a copy of the class inherits.</summary>
    public DateTimeOffset? PlannedDueAt { get; set; }

    /// <summary>The closing time before "Close now", which a copy of the class inherits.</summary>
    public DateTimeOffset? PlannedClosesAt { get; set; }

    /// <summary>What a learner must type to begin an attempt; empty for nothing.</summary>
    public string AccessCode { get; set; } = "";

    /// <summary>Only learners of this section get the assignment; empty for every section.</summary>
    public string AudienceGroup { get; set; } = "";

    /// <summary>Only learners of this team get the assignment; empty for every team.</summary>
    public string AudienceTeam { get; set; } = "";

    /// <summary>Kinds of evidence that do not count for a lab, a bit for each <see cref="LabEvidence"/>; 0: all do.</summary>
    public int RefusedEvidence { get; set; }

    /// <summary>The total never leaves it out, though the class drops the lowest results (<see cref="Classroom.DropLowest"/>).</summary>
    public bool AlwaysCounts { get; set; }

    /// <summary>Full marks of offline work, in hundredths of a point; 0, which all other work has: 100 points.</summary>
    public int MaxPoints { get; set; }

    /// <summary>The id of its category in <see cref="Classroom.GradeCategories"/>; 0 for none.</summary>
    public int Category { get; set; }

    /// <summary>Above 0 for extra credit: the hundredths of a point that full marks add to the total.</summary>
    public int Bonus { get; set; }

    /// <summary>Only the staff of the class knows of it yet (<see cref="PublishedAssignments"/>). Nobody has begun a draft, and nobody has a result of it.</summary>
    public bool IsDraft { get; set; }

    /// <summary>When it last stopped being a draft; null if it never was one.</summary>
    public DateTimeOffset? PublishedAt { get; set; }

    /// <summary>How much of an attempt a release shows to its learner; null for everything.</summary>
    public ReleaseLevel? ReleaseLevel { get; set; }

    /// <summary>The start of the first attempt, if that attempt was erased. Regrades need to know it; it is never shown.</summary>
    public DateTimeOffset? ErasedAttemptStartedAt { get; set; }

    /// <summary>While a learner's attempt runs, the site serves their account nothing else. It needs a time limit.</summary>
    public bool IsClosedBook { get; set; }

    /// <summary>The address ranges from which learners may take it, separated by commas; empty for anywhere.</summary>
    public string AllowedNetworks { get; set; } = "";

    /// <summary>The sittings after the first, which has the assignment's own times, as JSON; empty for none.</summary>
    public string Sittings { get; set; } = "";

    /// <summary>The staff exempted this exam from <see cref="Classroom.NeedsExams"/>.</summary>
    public bool IsOptionalExam { get; set; }

    /// <summary>
    /// The course content that it keeps since its first start: the hash of a lab version or of a <see cref="QuestionSet"/>. Empty before
    /// that, and if it uses only an instructor's own content.
    /// </summary>
    public string ContentHash { get; set; } = "";

    /// <summary>The hash of newer content that the staff chose not to switch to; empty for none.</summary>
    public string DeclinedContentHash { get; set; } = "";

    /// <summary>False if a release that kept no content created it, until the staff have acknowledged what the upgrade changed.</summary>
    public bool IsUpgradeAcknowledged { get; set; } = true;

    /// <summary>The labs of a practical exam that has several, as <see cref="ExamParts"/> writes them; otherwise empty.</summary>
    public string Parts { get; set; } = "";

    /// <summary>How many days after a failed exam its learner may take it again; 0 for no such retakes.</summary>
    public int RetakeAfterDays { get; set; }

    /// <summary>The percentage below which a result allows that retake.</summary>
    public int RetakeBelow { get; set; }

    /// <summary>A copy of the company rules that new sessions of its labs get, as JSON; empty for none.</summary>
    public string CompanyRules { get; set; } = "";

    /// <summary>The points out of which people type its grades.</summary>
    public decimal FullMarks => MaxPoints == 0 ? 100 : MaxPoints / 100m;

    /// <summary>Whether learners may not know yet what came of it. Whoever teaches always may.</summary>
    public bool HoldsResults(DateTimeOffset now) => Release.Holds(ReleaseAt, now);

    /// <summary>The release time as the instructor typed it. Rows from before it had a column hold it in <see cref="ReleaseAt"/>.</summary>
    public DateTimeOffset? TypedReleaseAt => Release == ResultRelease.AtTime ? ScheduledReleaseAt ?? ReleaseAt : null;

    /// <summary>Whether a lab's grading counts that rests on this.</summary>
    public bool Accepts(LabEvidence evidence) => (RefusedEvidence & (1 << (int)evidence)) == 0;
}

/// <summary>What is to be done.</summary>
public enum AssignmentKind
{
    /// <summary>The quiz of a chapter.</summary>
    ChapterQuiz,

    /// <summary>A lab: the best evaluation that <see cref="CountingRule"/> accepts counts.</summary>
    Lab,

    /// <summary>A quiz of questions that an instructor chose: <see cref="Assignment.Questions"/>.</summary>
    Quiz,

    /// <summary>Work that is done elsewhere, such as a paper exam, attendance or a presentation: nothing is begun or handed in here, and people give the grades.</summary>
    Offline,
}

/// <summary>The names of kinds in the API and in events.</summary>
public static class AssignmentKindNames
{
    public static string Name(this AssignmentKind kind) => kind switch
    {
        AssignmentKind.Lab => "lab",
        AssignmentKind.Quiz => "quiz",
        AssignmentKind.Offline => "offline",
        _ => "chapter-quiz",
    };
}

/// <summary>When learners are told what came of an assignment: points, right answers, reasons.</summary>
public enum ResultRelease
{
    /// <summary>As soon as they hand in.</summary>
    AtOnce,

    /// <summary>When it has closed for everybody, extensions included.</summary>
    WhenClosed,

    /// <summary>At a time that the instructor sets.</summary>
    AtTime,

    /// <summary>When the instructor says so.</summary>
    ByHand,
}

/// <summary><see cref="ReleaseRule"/> for stored settings; <see cref="WithheldAssignments"/> says the same in queries.</summary>
public static class ResultReleases
{
    /// <param name="release">When results are told.</param>
    /// <param name="at"><see cref="Assignment.ReleaseAt"/>.</param>
    /// <param name="now">The server's time.</param>
    public static bool Holds(this ResultRelease release, DateTimeOffset? at, DateTimeOffset now) =>
        ReleaseRule.IsWithheld(release != ResultRelease.AtOnce, at, now);
}

/// <summary>Which of several attempts make the result.</summary>
public enum AttemptCounting
{
    Best,

    Last,

    /// <summary>The mean of all that were handed in.</summary>
    Mean,
}
