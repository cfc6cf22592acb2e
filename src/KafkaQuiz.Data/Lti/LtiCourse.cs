namespace KafkaQuiz.Data.Lti;

/// <summary>A course of an LMS (an LTI context) and the class that it is linked to. Several courses may share a class.</summary>
public sealed class LtiCourse
{
    /// <summary>The <see cref="GradeProblem"/> from a restore until the grades were compared with the LMS's, or the staff go on.</summary>
    public const string Restored = "Restored";

    public Guid Id { get; set; }

    public Guid RegistrationId { get; set; }

    public string DeploymentId { get; set; } = "";

    public string ContextId { get; set; } = "";

    public Guid ClassId { get; set; }

    /// <summary>The course's title in the LMS.</summary>
    public string Title { get; set; } = "";

    public DateTimeOffset CreatedAt { get; set; }

    /// <summary>The roster service (NRPS); null if no launch has offered it.</summary>
    public string? MembershipsUrl { get; set; }

    /// <summary>The grade columns (AGS); null if no launch has offered them.</summary>
    public string? LineItemsUrl { get; set; }

    /// <summary>The AGS scopes that the latest launch offered, separated by spaces.</summary>
    public string GradeScopes { get; set; } = "";

    /// <summary>Whether the roster is synchronised every night.</summary>
    public bool SyncsRoster { get; set; }

    public DateTimeOffset? RosterSyncedAt { get; set; }

    /// <summary>When the roster is to be read next.</summary>
    public DateTimeOffset? RosterDueAt { get; set; }

    /// <summary>Why the latest synchronisation failed; empty if it did not.</summary>
    public string RosterProblem { get; set; } = "";

    /// <summary>When the sender of grades next looks at the course.</summary>
    public DateTimeOffset? GradesDueAt { get; set; }

    /// <summary>Until when one node sends the course's grades.</summary>
    public DateTimeOffset? GradesLeasedUntil { get; set; }

    /// <summary>How many rounds in a row have failed for the whole course.</summary>
    public int GradeFailures { get; set; }

    /// <summary>Why the latest round failed; empty if it did not.</summary>
    public string GradeProblem { get; set; } = "";

    /// <summary>When the LMS's list of grade columns was last reconciled; null asks for it.</summary>
    public DateTimeOffset? ColumnsReadAt { get; set; }

    /// <summary>Only the content picker has been opened so far. Moodle names its roster service once a link is opened.</summary>
    public bool AwaitsLinkLaunch { get; set; }
}

/// <summary>A person in an LMS course and their entry in the class. The entry has no account until their first launch.</summary>
public sealed class LtiMember
{
    public Guid CourseId { get; set; }

    /// <summary>The platform's id of the person (<c>sub</c>).</summary>
    public string Subject { get; set; } = "";

    public Guid MemberId { get; set; }

    /// <summary>Whether the LMS has them as a learner. It refuses scores for anybody else.</summary>
    public bool IsLearner { get; set; }

    /// <summary>Since when the LMS no longer lists them as active; null while it does.</summary>
    public DateTimeOffset? DroppedAt { get; set; }
}

/// <summary>
/// An assignment from which another was copied, directly or over several terms. Links in a copied LMS course still name the original.
/// </summary>
public sealed class LtiAssignmentOrigin
{
    public Guid AssignmentId { get; set; }

    public Guid OriginalId { get; set; }
}
