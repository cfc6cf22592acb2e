using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Completion.Recording;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Completion.Skills;

/// <summary>Prints the CPU time of the grid with 300 and with 3,000 learners. It asserts no duration.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class SkillGridMeasurement(ITestOutputHelper output)
{
    private const int Rounds = 41;
    private const int Rebuilds = 3;

    private static readonly string[] Labs =
    [
        "six-partitions", "same-key-same-partition", "idempotent-producer", "idle-consumer", "manual-commit", "reset-to-timestamp",
        "lose-a-leader", "rolling-restart", "retention-deletes", "least-privilege",
    ];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_grid_is_opened_for_three_hundred_and_three_thousand_learners()
    {
        Assert.SkipUnless(Environment.GetEnvironmentVariable("KAFKAQUIZ_MEASURE") == "1", "To measure, set KAFKAQUIZ_MEASURE=1.");
        await using var small = await ExamRoom.OpenAsync(site => site.Without<DueCompletionsTimer>());
        var created = await ExamRoom.CallAsync(small.Instructor, HttpMethod.Post, "/api/v1/classes", new { name = "Large", timeZone = "Asia/Seoul" });
        ExamRoom[] rooms = [small, small.InClass(created.GetProperty("id").GetGuid(), small.Instructor)];
        await FillAsync(rooms[0], 300);
        await FillAsync(rooms[1], 3000);
        var manager = await small.AddManagerAsync();
        await small.RecordDueAsync();

        await CompareAsync("departments", "", Rounds);
        await CompareAsync("one department's people", "?department=Team%200", Rounds);
        await CompareAsync("departments, after work that the worker has yet to see", "", Rounds, MarkOneAsync);
        await CompareAsync("departments, without any stored status", "", Rebuilds, _ => small.Site.DatabaseAsync(
            database => database.Set<MemberStatus>().ExecuteDeleteAsync(Token)));

        // The two take turns, so that a busy machine slows both alike. The first half only warms up.
        async Task CompareAsync(string name, string query, int rounds, Func<ExamRoom, Task>? prepare = null)
        {
            List<double>[] times = [[], []];
            for (int round = 0; round < 2 * rounds; round++)
            {
                foreach (var (index, room) in rooms.Index())
                {
                    if (prepare is not null) await prepare(room);
                    times[index].Add(await MeasureAsync(manager, room.GridPage() + query));
                }
            }

            double[] medians = [.. times.Select(own => own.Skip(rounds).Order().ElementAt(rounds / 2))];
            output.WriteLine($"{name}: {medians[0]:0.0} ms and {medians[1]:0.0} ms, {medians[1] / medians[0]:0.0} times");
        }
    }

    /// <returns>The CPU time of the whole process, in milliseconds.</returns>
    private static async Task<double> MeasureAsync(TestBrowser browser, string address)
    {
        var start = Environment.CpuUsage.TotalTime;
        await browser.Http.GetByteArrayAsync(new Uri(address, UriKind.Relative), Token);
        return (Environment.CpuUsage.TotalTime - start).TotalMilliseconds;
    }

    private static async Task MarkOneAsync(ExamRoom room)
    {
        var learner = await room.Site.DatabaseAsync(database => database.EnrolledLearners()
            .Where(member => member.ClassId == room.ClassId).OrderBy(member => member.Id).Select(member => member.UserId).FirstAsync(Token));
        await room.StoreAsync([new DueCompletion { Id = Guid.NewGuid(), LearnerId = learner }]);
    }

    /// <summary>Six departments. Two thirds of the people have passed every lab and completed, and the others have passed half.</summary>
    private static async Task FillAsync(ExamRoom room, int learners)
    {
        foreach (string lab in Labs) await room.AssignAsync(new { what = $"lab:{lab}" });
        await ExamRoom.CallAsync(room.Instructor, HttpMethod.Put, room.Address + "/completion/deadline", new { withinDays = 30 });
        var now = room.Site.Time.GetUtcNow();
        foreach (int[] numbers in Enumerable.Range(0, learners).Chunk(100))
        {
            var rows = new List<object>();
            foreach (int number in numbers)
            {
                var user = new User { Id = Guid.NewGuid(), DisplayName = $"Employee {number}", CreatedAt = now };
                bool hasCompleted = number / 6 % 3 > 0;
                rows.Add(user);
                rows.Add(new ClassMember
                {
                    Id = Guid.NewGuid(),
                    ClassId = room.ClassId,
                    UserId = user.Id,
                    Name = user.DisplayName,
                    Department = $"Team {number % 6}",
                    AddedAt = now,
                });
                foreach (var (index, lab) in Labs.Take(hasCompleted ? Labs.Length : Labs.Length / 2).Index())
                    rows.AddRange(SkillSteps.CreatePass(user.Id, lab, now, usedHints: (number + index) % 5 == 0));
                if (hasCompleted) rows.Add(SkillSteps.CreateCompletion(room, user.Id));
            }

            await room.StoreAsync(rows);
        }
    }
}
