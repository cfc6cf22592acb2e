using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>Why a learner has to wait for the staff before they can open an assignment.</summary>
internal enum AdmissionHold
{
    None,

    /// <summary>The class has a roster, and the account is not matched to it yet.</summary>
    Unapproved,

    /// <summary>The account joined a class without a roster after the exam had opened.</summary>
    JoinedLate,
}

/// <summary>
/// Anybody with the class code can make an account, read an exam or a company's own content, and delete the account again. This rule
/// says who waits for the staff first. It does not depend on the roster entry that an account claims, and so reveals nothing of it.
/// </summary>
/// <param name="HasRoster">Whether the staff have listed any learner of the class.</param>
/// <param name="FirstJoinedAt">When the class got its first learner.</param>
internal readonly record struct AdmissionRule(bool HasRoster, DateTimeOffset? FirstJoinedAt)
{
    private static readonly string Select =
        $"""
        SELECT CASE WHEN EXISTS ({RosterRule.Select("@p1")}) THEN 1 ELSE 0 END,
            (SELECT "AddedAt" FROM "ClassMembers" WHERE "ClassId" = @p1 AND "Role" = 0 ORDER BY "AddedAt" LIMIT 1)
        """;

    public static AdmissionRule From(IEnumerable<ClassMember> members)
    {
        var learners = members.Where(member => member.Role == ClassRole.Learner).ToList();
        return new(learners.Exists(RosterRule.IsEntry), learners.Min(learner => (DateTimeOffset?)learner.AddedAt));
    }

    public static async ValueTask<AdmissionRule> ReadAsync(IReadTransaction database, Guid classId) =>
        (await database.QueryAsync(Select, row => new AdmissionRule(row.GetInt32(0) == 1, row.GetInstantOrNull(1)), classId))[0];

    /// <summary>The hold on a member who has not started. Most members need no query.</summary>
    public static async ValueTask<AdmissionHold> FindHoldAsync(
        ContextReader reader, Assignment work, ClassMember member, AssignmentStanding? standing, DateTimeOffset now,
        CancellationToken cancellationToken)
    {
        if (!IsExposed(work, member, standing, now)) return AdmissionHold.None;
        var rule = await reader.ReadAsync(state => ReadAsync(state, member.ClassId), cancellationToken);
        return rule.GetHold(work, member, standing, now);
    }

    /// <summary>The hold on a member who has not started.</summary>
    public AdmissionHold GetHold(Assignment work, ClassMember member, AssignmentStanding? standing, DateTimeOffset now)
    {
        if (!IsExposed(work, member, standing, now)) return AdmissionHold.None;
        if (HasRoster) return AdmissionHold.Unapproved;
        return member.AddedAt > FindCutOff(work) ? AdmissionHold.JoinedLate : AdmissionHold.None;
    }

    /// <summary>The time after which joining is late for an exam.</summary>
    /// <returns>Null for other work, and if the class had no learner when the exam opened: then everybody joins later.</returns>
    public DateTimeOffset? FindCutOff(Assignment work)
    {
        var opening = AssignmentTimes.Later(work.PublishedAt ?? work.CreatedAt, work.OpensAt);
        return IsSat(work) && FirstJoinedAt <= opening ? opening : null;
    }

    private static bool IsSat(Assignment work) => work.IsExam() || work.Sittings.Length > 0;

    private static bool IsExposed(Assignment work, ClassMember member, AssignmentStanding? standing, DateTimeOffset now)
    {
        if (member is not { IsUnverified: true, Role: ClassRole.Learner }) return false;
        if (!IsSat(work)) return work.HasOwnContent();
        if (standing?.SittingId is not null || standing.HasSat()) return false;
        if (AssignmentTimes.Of(work, standing).IsOver(now)) return work.GetSittings().Exists(sitting => sitting.EndsAt > now);

        // A proctor who admits them has decided that the first sitting is theirs.
        return standing is not { IsAdmitted: true };
    }
}
