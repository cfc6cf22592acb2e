using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Practice;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Labs.WorkLogs;

/// <summary>One page of a work log, as one reader may see it.</summary>
/// <param name="Run">The session.</param>
/// <param name="Total">The number of steps that the reader may see.</param>
/// <param name="Page">From 1.</param>
/// <param name="Steps">Those of the page.</param>
/// <param name="KeySteps">The first steps of the whole log that helped, did harm or changed a verdict.</param>
public sealed record WorkLogView(LabRun Run, int Total, int Page, IReadOnlyList<WorkStep> Steps, IReadOnlyList<WorkStep> KeySteps)
{
    public const int PageSize = 100;

    public int Pages => Math.Max(1, ((Total - 1) / PageSize) + 1);

    /// <summary>The step whose picture is shown; null in an empty log.</summary>
    public WorkStep? Selected { get; init; }

    /// <summary>The cluster after <see cref="Selected"/>; null if it is unknown or withheld.</summary>
    public ClusterSnapshot? Picture { get; init; }

    /// <summary>The grading that counts, or else the pass, or else the last one; null if there is none or it is withheld.</summary>
    public LabVerdict? Verdict { get; init; }

    /// <inheritdoc cref="LogScope.Given"/>
    public decimal? Given { get; init; }

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<StepComment> Comments { get; init; } = [];

    /// <summary>False for a session from before there were logs, or in which nothing has happened.</summary>
    public bool IsLogged { get; init; }

    public bool UsedHints { get; init; }

    public bool UsedOfferedCommands { get; init; }

    /// <summary>The lab is still open, so what could give an answer away is left out for its learner.</summary>
    public bool IsVeiled { get; init; }
}

/// <summary>What the staff wrote about a step.</summary>
/// <param name="Step">The step's number.</param>
/// <param name="At">UTC.</param>
/// <param name="By">The author's name; empty if that account was deleted.</param>
/// <param name="Text">Plain text.</param>
public sealed record StepComment(int Step, DateTimeOffset At, string By, string Text)
{
    internal Guid ById { get; init; }
}

/// <summary>Which part of a log is asked for.</summary>
/// <param name="Step">The step to select; by default the first harmful one, or else the last.</param>
/// <param name="Page">From 1; by default the page of <paramref name="Step"/> if one is named, or else the first.</param>
internal readonly record struct LogPosition(int? Step, int? Page);

/// <summary>What a reader may see of a log.</summary>
internal sealed record LogScope
{
    /// <summary>Later steps are private practice; null for no limit.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>For the staff: their class, whose comments alone they see. Null for the learner.</summary>
    public Guid? ClassId { get; init; }

    /// <summary>The evaluation that counts; it may be of another session.</summary>
    public Guid? Counted { get; init; }

    /// <summary>The grade by which the staff replaced the assignment's calculated one, from 0 to 100; null for none.</summary>
    public decimal? Given { get; init; }

    /// <inheritdoc cref="WorkLogView.IsVeiled"/>
    public bool IsVeiled { get; init; }

    public static decimal? FindGiven(AssignmentStanding standing) =>
        standing.Excused ? null : standing.Given * 100m / AssignmentStanding.Whole;
}
