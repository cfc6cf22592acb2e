using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Data.Classes;

/// <summary>Who belongs to a class, and whose work counts in it. The one rule, for objects, LINQ and SQL.</summary>
public static class Enrolments
{
    /// <summary><see cref="IsEnrolled"/> in a statement that calls the table <c>member</c>.</summary>
    internal const string IsEnrolledSql = """member."RemovedAt" IS NULL""";

    /// <summary><see cref="IsEnrolledLearner"/> in a statement that calls the table <c>member</c>.</summary>
    internal const string IsLearnerSql = $"""member."Role" = 0 AND {IsEnrolledSql}""";

    /// <summary>Enrolled, and not as a learner, in a statement that calls the table <c>member</c>.</summary>
    internal const string IsStaffSql = $"""member."Role" <> 0 AND {IsEnrolledSql}""";

    /// <summary>The opposite of <see cref="IsLearnerSql"/>, worded as the filter of the index that holds these few rows.</summary>
    internal const string IsNoLearnerSql = """(member."Role" <> 0 OR member."RemovedAt" IS NOT NULL)""";

    /// <summary>Whether a member belongs to the class, in any role.</summary>
    public static bool IsEnrolled(this ClassMember member) => IsInForce(member.RemovedAt);

    /// <summary>The same for a copy of a member's row.</summary>
    public static bool IsInForce(DateTimeOffset? removedAt) => removedAt is null;

    /// <summary>Whether a member has a row in the gradebook, and their work is marked, regraded and analysed.</summary>
    public static bool IsEnrolledLearner(this ClassMember member) => member.Role == ClassRole.Learner && member.IsEnrolled();

    /// <summary>The same without those whose personal data was erased, about whom nothing can be decided any more.</summary>
    public static bool IsNamedLearner(this ClassMember member) => member.IsEnrolledLearner() && member.ErasedAt is null;

    /// <summary>The members of all classes for whom <see cref="IsEnrolled"/> holds.</summary>
    public static IQueryable<ClassMember> EnrolledMembers(this KafkaQuizDbContext database) => database.Set<ClassMember>().Enrolled();

    /// <summary>The enrolled members of all classes who do not await approval. Only they get a class's own content.</summary>
    public static IQueryable<ClassMember> ApprovedMembers(this KafkaQuizDbContext database)
    {
        var roster = RosterRule.Entries(database.Set<ClassMember>());
        return database.EnrolledMembers().Where(member =>
            member.Role != ClassRole.Learner || !member.IsUnverified || !roster.Any(entry => entry.ClassId == member.ClassId));
    }

    /// <summary>Those of some members for whom <see cref="IsEnrolled"/> holds.</summary>
    public static IQueryable<ClassMember> Enrolled(this IQueryable<ClassMember> members) =>
        members.Where(member => member.RemovedAt == null);

    /// <summary>The members of all classes for whom <see cref="IsEnrolledLearner"/> holds.</summary>
    public static IQueryable<ClassMember> EnrolledLearners(this KafkaQuizDbContext database) =>
        database.EnrolledMembers().Where(member => member.Role == ClassRole.Learner);

    /// <summary>
    /// Whom the completion reports cover: the enrolled learners, and those who completed their class and were removed since. A training
    /// record outlasts the employment, so they stay until their data is erased.
    /// </summary>
    public static IQueryable<ClassMember> ReportedLearners(this KafkaQuizDbContext database)
    {
        var completions = database.Set<CompletedCourse>();
        return database.Set<ClassMember>()
            .Where(member => member.Role == ClassRole.Learner)
            .Where(member => member.RemovedAt == null || (member.ErasedAt == null && (member.HadCompleted
                || completions.Any(completed => completed.ClassId == member.ClassId && completed.LearnerId == member.UserId))));
    }
}
