using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Data.Labs;

/// <summary>Who asked for an evaluation.</summary>
public enum LabEvaluationBy
{
    /// <summary>The learner pressed the button or called the API.</summary>
    Learner = 0,

    /// <summary>The server graded without being asked, and the state of a task or the evidence had changed.</summary>
    Watch = 1,

    /// <summary>The learner's own machine, which the server cannot reach, sent the evidence: graded here, but nobody saw that it is true.</summary>
    SelfReported = 2,
}

/// <summary>
/// One grading with all that it was made from. Unless it <see cref="IsInterim"/>, it never changes and is deleted only with its learner.
/// </summary>
public sealed class LabEvaluation
{
    public Guid Id { get; set; }

    public Guid SessionId { get; set; }

    /// <summary>When the evidence was taken; or when the cluster changed, if a deadline passed before the server graded it.</summary>
    public DateTimeOffset TakenAt { get; set; }

    public LabEvaluationBy By { get; set; }

    /// <summary>Content hash of the lab that it was graded by.</summary>
    public string LabHash { get; set; } = "";

    /// <summary>False where nothing could be judged; such an evaluation counts as no attempt.</summary>
    public bool Graded { get; set; }

    /// <summary>Points in hundredths, of <see cref="MaxPoints"/>.</summary>
    public int Points { get; set; }

    /// <summary>Points in hundredths.</summary>
    public int MaxPoints { get; set; }

    public bool Complete { get; set; }

    /// <summary>The share of the points, in millionths, to which lost data limits the attempt; null if nothing is lost.</summary>
    public int? LossCap { get; set; }

    /// <summary>
    /// It has newer evidence than the evaluation before it, but the same states and points. While it is the session's
    /// <see cref="NewestEvaluation"/>, the next such one may replace it.
    /// </summary>
    public bool IsInterim { get; set; }

    /// <summary>How it was verified. The session's cluster of today may be another one.</summary>
    public LabEvidence VerifiedBy { get; set; }

    /// <summary>Evidence (JSON).</summary>
    public string Evidence { get; set; } = "";

    /// <summary>The baseline that it was graded against (JSON), or null.</summary>
    public string? Baseline { get; set; }

    /// <summary>What grading remembered before it (JSON).</summary>
    public string MemoryBefore { get; set; } = "";

    /// <summary>The verdict (JSON).</summary>
    public string Verdict { get; set; } = "";

    public LabSession? Session { get; set; }
}
