using System.IO.Compression;
using System.Text.Json;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes.Grades;
using KafkaQuiz.Web.Features.Classes.Rosters;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Tests.Features.Classes.Identity;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes.Exams;

/// <summary>Opens data from before time was stored by cause. The expected values are those that its server reported.</summary>
public sealed class ExamUpgradeTests
{
    /// <summary>For each exam and learner: the result, the time limit, and when it opens, is due and closes.</summary>
    private static readonly string[] Reported =
    [
        "Practical,100,30,,10:00,12:00",
        "Practical,,45,16:00,17:15,17:15",
        "Practical,,35,13:00,15:05,15:05",
        "Practical,0,30,16:00,17:00,17:00",
        "Quiz,80,30,,10:00,12:00",
        "Quiz,,45,,11:15,12:15",
        "Quiz,,35,13:00,15:05,15:05",
        "Quiz,0,30,16:00,17:00,17:00",
    ];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_upgrade_changes_no_time_grade_or_certificate()
    {
        TestSite.SkipOnServer();
        await using var site = new TestSite();
        string packed = Path.Combine(AppContext.BaseDirectory, "format-18-exams.db.gz");
        await using (var source = new GZipStream(File.OpenRead(packed), CompressionMode.Decompress))
        await using (var target = File.Create(Path.Combine(site.Data, "kafkaquiz.db")))
        {
            await source.CopyToAsync(target, Token);
        }

        await using var scope = site.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<RecordClassCompletions>().RunAsync(Token);

        var records = await site.DatabaseAsync(database => (
            from standing in database.Set<AssignmentStanding>()
            join exam in database.Set<Assignment>() on standing.AssignmentId equals exam.Id
            join member in database.Set<ClassMember>() on standing.MemberId equals member.Id
            orderby exam.Title, member.StudentNumber
            select new { Exam = exam, Standing = standing }).ToListAsync(Token));
        Assert.Equal(Reported, records.Select(record => Describe(record.Exam, record.Standing)));

        var classroom = await site.DatabaseAsync(database => database.Set<Classroom>().SingleAsync(Token));
        var grades = await scope.ServiceProvider.GetRequiredService<Gradebook>().ReadClassAsync(classroom, Token);
        Assert.Equal((int?[])[900_000, null, null, 0], grades.Rows.Select(row => row.Total));

        Assert.Equal(1, await site.DatabaseAsync(database => database.Set<CompletedCourse>().CountAsync(Token)));
        var certificate = await ExamRoom.CallAsync(site.Browser(), HttpMethod.Get, "/api/v1/certificates/2027-ZF84S-FA228");
        Assert.Equal("2027-01-02", certificate.Text("completedOn"));
        Assert.Null(certificate.Text("revokedOn"));
        Assert.True(certificate.GetProperty("inExam").GetBoolean());
    }

    [Fact]
    public void The_snapshot_of_an_older_roster_change_still_equals_the_row_that_it_was_taken_from()
    {
        const string Snapshot =
            """
            {"given":null,"excused":false,"comment":"","dueAt":"2027-03-02T11:00:00+00:00","closesAt":null,
            "moreAttempts":1,"moreMinutes":20,"ownMinutes":15}
            """;
        var dueAt = new DateTimeOffset(2027, 3, 2, 11, 0, 0, TimeSpan.Zero);
        var row = new AssignmentStanding { DueAt = dueAt, MoreAttempts = 1, MoreMinutes = 20, OwnMinutes = 15 };

        Assert.Equal(StaffDecision.FromStanding(row), JsonSerializer.Deserialize<StaffDecision>(Snapshot, JsonSerializerOptions.Web));
    }

    private static string Describe(Assignment exam, AssignmentStanding standing)
    {
        var times = AssignmentTimes.Of(exam, standing);
        string dates = $"{times.OpensAt:HH:mm},{times.DueAt:HH:mm},{times.ClosesAt:HH:mm}";
        return $"{exam.Title},{standing.InForce / 10_000m},{times.Limit?.TotalMinutes},{dates}";
    }
}
