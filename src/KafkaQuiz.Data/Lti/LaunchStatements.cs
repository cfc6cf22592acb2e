using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Lti;

/// <summary>The statements that every launch needs. They bypass EF Core, because a whole class launches its exam together.</summary>
public static class LaunchStatements
{
    public static readonly Rows<LtiRegistration> Registrations = new("LtiRegistrations");
    public static readonly Rows<LtiCourse> Courses = new("LtiCourses");
    public static readonly Rows<LtiMember> Members = new("LtiMembers");
    public static readonly Rows<LtiLaunch> Launches = new("LtiLaunches");
    public static readonly Rows<LtiNonce> Nonces = new("LtiNonces");

    public static async ValueTask<LtiRegistration?> FindRegistrationAsync(IReadTransaction database, Guid id) =>
        (await Registrations.ReadAsync(database, """WHERE "Id" = @p1""", id)).SingleOrDefault();

    public static ValueTask<List<string>> DeploymentsAsync(IReadTransaction database, Guid registration) => database.QueryAsync(
        """SELECT "DeploymentId" FROM "LtiDeployments" WHERE "RegistrationId" = @p1""", row => row.GetString(0), registration);

    /// <summary>An LMS course and its class. Both are null until an instructor links them.</summary>
    public static async ValueTask<(LtiCourse? Course, Classroom? Class)> FindCourseAsync(
        IReadTransaction database, Guid registration, string deployment, string context)
    {
        const string OfContext = """WHERE "RegistrationId" = @p1 AND "DeploymentId" = @p2 AND "ContextId" = @p3""";
        const string OfCourse = $"""WHERE "Id" = (SELECT "ClassId" FROM "LtiCourses" {OfContext})""";
        var (courses, classes) = await database.BatchAsync(
            () => Courses.ReadAsync(database, OfContext, registration, deployment, context),
            () => ClassRows.Classes.ReadAsync(database, OfCourse, registration, deployment, context));
        return (courses.SingleOrDefault(), classes.SingleOrDefault());
    }

    /// <summary>The user's entry in the course's class, even a removed one, and the link of the LMS user. Either may be null.</summary>
    public static async ValueTask<(ClassMember? Member, LtiMember? Link)> FindMemberAsync(
        IReadTransaction database, LtiCourse course, Guid user, string subject)
    {
        var (members, links) = await database.BatchAsync(
            () => ClassRows.Members.ReadAsync(database, """WHERE "ClassId" = @p1 AND "UserId" = @p2""", course.ClassId, user),
            () => Members.ReadAsync(database, """WHERE "CourseId" = @p1 AND "Subject" = @p2""", course.Id, subject));
        return (members.SingleOrDefault(), links.SingleOrDefault());
    }

    /// <returns>The assignment of the class that has this id or was copied from it; null if there is none.</returns>
    public static async ValueTask<Assignment?> FindAssignmentAsync(IReadTransaction database, Guid classId, Guid linkedId)
    {
        const string LinkedOrCopied =
            """
            AS assignment WHERE "ClassId" = @p1 AND ("Id" = @p2
                OR (SELECT 1 FROM "LtiAssignmentOrigins" WHERE "AssignmentId" = assignment."Id" AND "OriginalId" = @p2) IS NOT NULL)
            """;
        return (await ClassRows.Assignments.ReadAsync(database, LinkedOrCopied, classId, linkedId)).SingleOrDefault();
    }

    /// <returns>Null if the launch has expired or is finished.</returns>
    public static async ValueTask<LtiLaunch?> FindAsync(IReadTransaction database, Guid id, DateTimeOffset now) =>
        (await Launches.ReadAsync(database, """WHERE "Id" = @p1""", id)).SingleOrDefault(launch => launch.ExpiresAt > now);

    /// <summary>
    /// Adds a launch, and cancels those that another person left unfinished in the same browser. Otherwise the browser's history would
    /// lead this person into them.
    /// </summary>
    public static async ValueTask<bool> AddAsync(IWriteTransaction database, LtiLaunch launch)
    {
        await database.QueueAsync("""DELETE FROM "LtiLaunches" WHERE "Browser" = @p1 AND "Person" <> @p2""", launch.Browser, launch.Person);
        return await Launches.InsertAsync(database, launch);
    }

    public static ValueTask<int> FinishAsync(IWriteTransaction database, Guid id) =>
        database.ExecuteLastAsync("""DELETE FROM "LtiLaunches" WHERE "Id" = @p1""", id);

    public static ValueTask<int> ReleaseNonceAsync(IWriteTransaction database, string value) =>
        database.ExecuteAsync("""DELETE FROM "LtiNonces" WHERE "Value" = @p1""", value);
}
