using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Load.Exams;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>The LMS of a <see cref="StaffClass"/>. It serves the roster, and offers no grade service.</summary>
internal sealed class StaffLms : IAsyncDisposable
{
    private readonly StaffClass classroom;
    private readonly JsonServer server;

    public StaffLms(StaffClass classroom)
    {
        this.classroom = classroom;
        string[] roles = ["http://purl.imsglobal.org/vocab/lis/v2/membership#Learner"];
        var members = classroom.Members.Select(member => new { user_id = member, roles });
        server = new JsonServer(path => path == "/token" ? new { access_token = "load" } : new { members });
    }

    public Guid CourseId { get; } = Guid.NewGuid();

    /// <summary>Links the class to a course, with a record of a sent score for each of its results.</summary>
    public async Task LinkAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var (registration, course) = LoadLms.AddCourse(database, server.Origin, classroom.Id, CourseId);
        course.MembershipsUrl = server.Origin + "/members";
        var accounts = await database.EnrolledLearners().AsNoTracking()
            .Where(member => member.ClassId == classroom.Id && member.UserId != null)
            .ToListAsync(cancellationToken);
        database.AddRange(accounts.Select(member => new IdentityUserLogin<Guid>
        {
            LoginProvider = registration.LoginProvider,
            ProviderKey = member.Id.ToString(),
            UserId = member.UserId!.Value,
        }));
        database.AddRange(classroom.Assignments.Select(id => new LtiLineItem { Id = id, CourseId = CourseId, AssignmentId = id }));
        await database.SaveChangesAsync(cancellationToken);

        foreach (var column in classroom.Assignments)
        {
            await database.Database.ExecuteSqlAsync(
                $"""
                INSERT INTO "LtiScores" ("LineItemId", "MemberId", "State", "Value", "SentValue", "Failures", "Problem", "Detail")
                SELECT "AssignmentId", "MemberId", {(int)LtiScoreState.Sent}, '500000', '500000', 0, 0, ''
                FROM "AssignmentStandings" WHERE "AssignmentId" = {column}
                """,
                cancellationToken);
        }
    }

    public ValueTask DisposeAsync() => server.DisposeAsync();
}
