using KafkaQuiz.Data.Accounts;

namespace KafkaQuiz.Data.Labs;

/// <summary>
/// One learner doing one lab: from its start, with variables drawn from <see cref="Seed"/>, until it is restarted. It pins the version of the lab that the learner was shown.
/// </summary>
public sealed class LabSession
{
    /// <summary>
    /// The <see cref="LabId"/> of a playground, which no lab can have. Such a row only owns a practice cluster, and is never graded or
    /// counted as work. Its <see cref="LabHash"/> holds the id of its scene, its note or the lab that is recorded in it, or is empty.
    /// </summary>
    public const string PlaygroundId = "_playground";

    public Guid Id { get; set; }

    public Guid LearnerId { get; set; }

    /// <summary>The lab's id.</summary>
    public string LabId { get; set; } = "";

    /// <summary>Content hash of the lab as started; the text itself is the <see cref="LabVersion"/> of that hash.</summary>
    public string LabHash { get; set; } = "";

    /// <summary>The learner's variables are drawn from it.</summary>
    public long Seed { get; set; }

    public DateTimeOffset StartedAt { get; set; }

    /// <summary>
    /// Whether a class of the learner had assigned the lab when the session started, so that its page said from the first command on that
    /// the staff can see the terminal. Any other session began as private practice.
    /// </summary>
    public bool StartedAsAssigned { get; set; }

    /// <summary>When the learner began afresh; null while this is the session in use.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>It has ended only to make way for another session of its lab. It keeps its cluster, and can be resumed.</summary>
    public bool IsSetAside { get; set; }

    /// <summary>The practical exam in which this work was done; null for any other. It stays when the session is moved or copied.</summary>
    public Guid? ExamId { get; set; }

    /// <summary>Once a retake has taken its id, the last moment whose grading counts for that exam; otherwise null.</summary>
    public DateTimeOffset? CountsUntil { get; set; }

    /// <summary>What <see cref="Servers"/> says of a practice cluster, whose addresses are the web node's to know.</summary>
    public const string PracticeServers = "practice";

    /// <summary>
    /// What <see cref="Servers"/> says of a cluster behind the learner's <see cref="LabRelay"/>, which knows its addresses.
    /// </summary>
    public const string RelayServers = "relay";

    /// <summary>
    /// Bootstrap servers as named, comma-separated; <see cref="PracticeServers"/>; <see cref="RelayServers"/>; null before a cluster is
    /// connected.
    /// </summary>
    public string? Servers { get; set; }

    public bool Tls { get; set; }

    /// <summary>PEM of a CA to trust; a certificate is no secret.</summary>
    public string? CaCertificate { get; set; }

    /// <summary><c>PLAIN</c>, <c>SCRAM-SHA-256</c>, <c>SCRAM-SHA-512</c>, or null.</summary>
    public string? SaslMechanism { get; set; }

    public string? SaslUser { get; set; }

    /// <summary>The SASL password, encrypted with the Data Protection keys; removed when the cluster is disconnected; a restart hands it to the new session.</summary>
    public string? ProtectedPassword { get; set; }

    /// <summary>When the learner had the setup run on the cluster; null while they did not.</summary>
    public DateTimeOffset? PreparedAt { get; set; }

    /// <summary>Evidence of the start (JSON): what was there before does not count. Null before a cluster is connected.</summary>
    public string? Baseline { get; set; }

    /// <summary>What the learner wrote down (JSON, by id of the answer); empty while nothing.</summary>
    public string Answers { get; set; } = "";

    /// <summary>What grading remembers from one look to the next (JSON).</summary>
    public string Memory { get; set; } = "";

    /// <summary>
    /// The keys of the findings that the staff have accepted for this session, sorted and separated by spaces. They are copied from the
    /// regrades in force, so that grading needs no further read.
    /// </summary>
    public string AcceptedFindings { get; set; } = "";

    /// <summary>The <see cref="Classes.Assignment.CompanyRules"/> that it began with. Every grading and regrade applies these.</summary>
    public string CompanyRules { get; set; } = "";

    /// <summary>Raised with every change of cluster, baseline, answers or memory: two nodes that grade at once do not overwrite each other.</summary>
    public int Revision { get; set; }

    /// <summary>Web node that looks at the cluster for open pages, and until when it holds that duty.</summary>
    public string? Watcher { get; set; }

    public DateTimeOffset? WatchedUntil { get; set; }

    public User? Learner { get; set; }

    /// <summary>Whether it was its learner's attempt at this exam before a retake.</summary>
    public bool IsEarlierAttemptAt(Guid exam) => ExamId == exam && CountsUntil is not null;
}
