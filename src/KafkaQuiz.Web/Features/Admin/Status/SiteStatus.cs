using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Admin.Status;

/// <summary>How much of a resource is in use.</summary>
/// <param name="Used">The amount in use.</param>
/// <param name="Limit">The most that there is, or that is allowed.</param>
public sealed record ResourceUse(long Used, long Limit)
{
    internal bool IsKnown => Limit > 0;

    internal long Free => Limit - Used;

    internal decimal Share => Limit == 0 ? 0 : (decimal)Used / Limit;
}

/// <summary>An exam that learners are sitting, or a timed one that opens within a week.</summary>
/// <param name="ClassId">Id of its class.</param>
/// <param name="ClassName">Name of its class.</param>
/// <param name="Title">Title of the assignment.</param>
/// <param name="Learners">How many are sitting it now; for a coming exam, how many are enrolled in the class.</param>
/// <param name="At">When the last running attempt ends; for a coming exam, when it opens.</param>
public sealed record ExamActivity(Guid ClassId, string ClassName, string Title, int Learners, DateTimeOffset At);

/// <summary>The state of the site. Disk, memory, labs, jobs and backups are those of the node that answers.</summary>
public sealed record SiteStatus
{
    /// <summary>The version of KafkaQuiz.</summary>
    public required string Version { get; init; }

    /// <summary>The address of each live node, starting with the one that answers; empty for a node that has none.</summary>
    public required IReadOnlyList<string> Nodes { get; init; }

    /// <summary>Bytes on the disk of the data folder; both 0 if the system does not report them.</summary>
    public required ResourceUse Disk { get; init; }

    /// <summary>Bytes of the heap, if it has a limit. Otherwise, or if they run out first, those of the machine or container.</summary>
    public required ResourceUse Memory { get; init; }

    /// <summary>Running practice clusters.</summary>
    public required ResourceUse Labs { get; init; }

    /// <summary>Whether new labs are refused because the node is full.</summary>
    public bool RefusesLabs { get; init; }

    /// <summary>Whether labs have reached their share of the limit of open files within the last hour.</summary>
    public bool IsShortOfFiles { get; init; }

    /// <summary>The exams that learners are sitting.</summary>
    public required IReadOnlyList<ExamActivity> RunningExams { get; init; }

    /// <summary>The sittings of timed exams that open within a week.</summary>
    public required IReadOnlyList<ExamActivity> ComingExams { get; init; }

    /// <summary>Background jobs whose last run failed.</summary>
    public required IReadOnlyList<JobFailure> FailingJobs { get; init; }

    /// <summary>The messages of the health checks that do not pass.</summary>
    public required IReadOnlyList<string> FailingChecks { get; init; }

    /// <summary>E-mails that could not be sent yet and will be retried.</summary>
    public required int DelayedMails { get; init; }

    /// <summary>E-mails that were given up within the last day.</summary>
    public required int FailedMails { get; init; }

    /// <summary>When the newest daily backup was taken; null if there is none.</summary>
    public required DateTimeOffset? LastBackupAt { get; init; }

    /// <summary>Whether the server stopped in the middle of a daily backup, and has not completed one since.</summary>
    internal bool WasBackupInterrupted { get; init; }

    /// <summary>What needs action and what to do, in the request's language.</summary>
    public IReadOnlyList<string> Problems { get; init; } = [];

    /// <summary>Whether memory is a reason for <see cref="RefusesLabs"/>.</summary>
    internal bool IsLabMemoryFull { get; init; }

    /// <summary>A laptop is off between classes, so an old backup is no failure there. A failed one is among the jobs.</summary>
    internal bool RunsOnLaptop { get; init; }
}
