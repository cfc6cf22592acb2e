using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Analysis;

/// <summary>A finished attempt, before anything is read of what it asked.</summary>
/// <param name="Id">The attempt.</param>
/// <param name="Learner">Whose it is: a user, or a member of a class.</param>
/// <param name="Scope">The chapter or section; empty where <paramref name="Assignment"/> tells what it was for.</param>
/// <param name="Assignment">What a composed quiz was begun for; its own id where that is not known any more.</param>
/// <param name="SubmittedAt">When it was submitted.</param>
/// <param name="IsComposed">Whether it was at a quiz that an instructor composed, beside others at quizzes of chapters.</param>
internal readonly record struct FinishedAttempt(Guid Id, Guid Learner, string Scope, Guid Assignment, DateTimeOffset SubmittedAt, bool IsComposed)
{
    /// <summary>What it has in common with the learner's other attempts at the same quiz or practice, and with no others. One of them counts.</summary>
    public (Guid Learner, string Scope, Guid Assignment) Work => (Learner, Scope, Assignment);
}

/// <summary>
/// Lists finished attempts, at every look anew: whose they are and whether they count may change. Of 50,000 attempts that takes a moment, because indexes have all that is asked. SQL that every
/// engine reads.
/// </summary>
internal static class FinishedAttempts
{
    // What the index "IX_Attempts_Finished" holds, word for word: else SQLite does not take it.
    private const string Finished = """FROM "Attempts" WHERE "SubmittedAt" IS NOT NULL AND "RetryOf" IS NULL""";

    private const string Ids = $"""SELECT "Id" {Finished}""";

    private const string OfCourse = $"""SELECT "Id", "LearnerId", "Scope", "SubmittedAt" {Finished} AND "Kind" BETWEEN @p1 AND @p2 AND "Scope" || '.' LIKE @p3""";

    // An attempt is handed in when it is submitted, at the same time. Who is no learner, or none any more, is one of few, and left out by the index "IX_ClassMembers_NotLearning".
    private static readonly string HandedIn =
        $"""
        FROM "AssignedAttempts" AS assigned
        WHERE assigned."AssignmentId" = @p1 AND assigned."HandedInAt" IS NOT NULL AND assigned."MemberId" NOT IN (
            SELECT member."Id" FROM "ClassMembers" AS member
            WHERE member."ClassId" = (SELECT "ClassId" FROM "Assignments" WHERE "Id" = @p1) AND {Enrolments.IsNoLearnerSql})
            AND assigned."MemberId" NOT IN ({UnapprovedMembers.InClassOfAssignment})
        """;

    private static readonly string OfAssignment =
        $"""
        SELECT assigned."AttemptId", assigned."MemberId", assigned."HandedInAt" {HandedIn}
            AND assigned."AttemptId" NOT IN (SELECT "AttemptId" FROM "AssignedAttempts" WHERE "AwaitsMarking")
        """;

    private static readonly string Composed =
        $"""
        SELECT attempt."Id", attempt."LearnerId", COALESCE(assigned."AssignmentId", attempt."Id"), attempt."SubmittedAt"
        {AnswerReads.Composed("@p1")}
        """;

    private static readonly string Unmarked = $"""SELECT COUNT(*) {HandedIn} AND assigned."AwaitsMarking" """;

    /// <summary>How many attempts at an assignment are left out because an essay is not marked yet.</summary>
    public static async ValueTask<int> CountUnmarkedAsync(IReadTransaction database, Guid assignment) =>
        (await database.QueryAsync(Unmarked, row => (int)row.GetInt64(0), assignment))[0];

    /// <summary>All that there are, also those that do not count.</summary>
    public static ValueTask<List<Guid>> IdsAsync(IReadTransaction database) => database.QueryAsync(Ids, row => row.GetGuid(0));

    /// <summary>Attempts of some kinds, without those that ask wrong answers again.</summary>
    public static ValueTask<List<FinishedAttempt>> OfCourseAsync(IReadTransaction database, AttemptKind first, AttemptKind last, int? chapter) => database.QueryAsync(
        OfCourse,
        row => new FinishedAttempt(row.GetGuid(0), row.GetGuid(1), row.GetString(2), Guid.Empty, row.GetInstant(3), false),
        (int)first, (int)last, AnswerReads.Scopes(chapter));

    /// <inheritdoc cref="AnswerReads.Composed"/>
    public static ValueTask<List<FinishedAttempt>> ComposedAsync(IReadTransaction database, DateTimeOffset now) => database.QueryAsync(
        Composed, row => new FinishedAttempt(row.GetGuid(0), row.GetGuid(1), "", row.GetGuid(2), row.GetInstant(3), true), now);

    /// <summary>Attempts of a class's learners at one assignment.</summary>
    public static ValueTask<List<FinishedAttempt>> OfAssignmentAsync(IReadTransaction database, Guid assignment) => database.QueryAsync(
        OfAssignment, row => new FinishedAttempt(row.GetGuid(0), row.GetGuid(1), "", Guid.Empty, row.GetInstant(2), false), assignment);

    /// <summary>Leaves of each learner the first attempt at each quiz or practice, in the order in which they were submitted.</summary>
    public static void KeepFirst(List<FinishedAttempt> finished)
    {
        Order(finished);
        KeepOneOfEach(finished);
    }

    /// <summary>Leaves of each learner the last attempt at each quiz or practice, in the order in which they were submitted.</summary>
    public static void KeepLast(List<FinishedAttempt> finished)
    {
        Order(finished);
        finished.Reverse();
        KeepOneOfEach(finished);
        finished.Reverse();
    }

    /// <summary>Puts them in the order in which they were submitted.</summary>
    public static void Order(List<FinishedAttempt> finished) =>
        finished.Sort((one, other) => one.SubmittedAt != other.SubmittedAt ? one.SubmittedAt.CompareTo(other.SubmittedAt) : one.Id.CompareTo(other.Id));

    private static void KeepOneOfEach(List<FinishedAttempt> finished)
    {
        var known = new HashSet<(Guid Learner, string Scope, Guid Assignment)>(finished.Count);
        finished.RemoveAll(attempt => !known.Add(attempt.Work));
    }
}
