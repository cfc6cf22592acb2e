using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Classes;
using static KafkaQuiz.Web.Tests.Features.Classes.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Classes;

public sealed class ClockStreamTests
{
    [Fact]
    public async Task A_quiz_page_is_pushed_extra_time_its_own_messages_and_the_closing()
    {
        await using var room = await OpenAsync();
        var (learner, classmate) = (await room.EnrolAsync(), await room.EnrolAsync());
        var exam = await room.AssignAsync(new { what = "quiz:4", minutes = 60, attempts = 1 });
        var attempt = await BeginAsync(learner, exam);
        using var stream = await ClockStream.OpenAsync(room.Site, learner.Browser, $"/attempts/{attempt}");
        using var other = await ClockStream.OpenAsync(room.Site, classmate.Browser, $"/attempts/{await BeginAsync(classmate, exam)}");
        var polled = await CallAsync(learner.Browser, HttpMethod.Get, $"/api/v1/attempts/{attempt}/time");
        Assert.Equal(polled.GetRawText(), stream.First.GetRawText());
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(classmate.Browser, HttpMethod.Get, $"/attempts/{attempt}/time/changes"));
        await ClockStream.CheckAsync(room.Site);

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/messages", new { members = new[] { learner.Member }, text = "3번 문제 정정" });
        Assert.Equal(["3번 문제 정정"], Messages((await stream.NextAsync(time => Messages(time).Count > 0))!.Value));

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/time", new { minutes = 5 });
        var extended = await other.NextAsync(time => End(time) != End(other.First));
        Assert.Equal(End(other.First).AddMinutes(5), End(extended!.Value));
        Assert.Empty(Messages(extended.Value));

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/close", new { });
        Assert.NotNull(await stream.NextAsync(IsOver));
    }

    [Fact]
    public async Task A_practical_exam_is_pushed_extra_time_messages_and_the_closing()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await room.AssignAsync(new { what = "lab:first-event", practicalExam = true, minutes = 10 });
        await CallAsync(learner.Browser, HttpMethod.Post, exam + "/start");
        using var stream = await ClockStream.OpenAsync(room.Site, learner.Browser, $"{exam["/api/v1".Length..]}/members/{learner.Member}");
        await ClockStream.CheckAsync(room.Site);

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/time", new { minutes = 5, why = "정전" });
        Assert.Equal(End(stream.First).AddMinutes(5), End((await stream.NextAsync(time => End(time) != End(stream.First)))!.Value));

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/messages", new { text = "5분 남았습니다" });
        Assert.NotNull(await stream.NextAsync(time => Messages(time).Count > 0));

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/close", new { });
        Assert.NotNull(await stream.NextAsync(IsOver));
    }

    [Fact]
    public async Task After_signing_out_a_stream_ends_instead_of_delivering_a_message()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await room.AssignAsync(new { what = "quiz:4", minutes = 60 });
        using var stream = await ClockStream.OpenAsync(room.Site, learner.Browser, $"/attempts/{await BeginAsync(learner, exam)}");

        await CallAsync(learner.Browser, HttpMethod.Post, "/api/v1/sign-out", new { });
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/messages", new { text = "로그아웃한 뒤의 메시지" });

        Assert.Null(await stream.NextAsync(_ => true));
    }

    [Fact]
    public async Task A_change_made_on_another_node_is_pushed_too()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await room.AssignAsync(new { what = "quiz:4", minutes = 60 });
        var attempt = await BeginAsync(learner, exam);
        using var stream = await ClockStream.OpenAsync(room.Site, learner.Browser, $"/attempts/{attempt}");
        await ClockStream.CheckAsync(room.Site);
        var later = End(stream.First).AddMinutes(7);

        // All that a node sees of another one is the rows that it writes.
        await room.Site.DatabaseAsync(async database =>
        {
            var assigned = await database.FindAsync<AssignedAttempt>([attempt], TestContext.Current.CancellationToken);
            assigned!.ClosesAt = later;
            return await database.SaveChangesAsync(TestContext.Current.CancellationToken);
        });

        Assert.NotNull(await stream.NextAsync(time => End(time) == later));
    }

    private static DateTimeOffset End(JsonElement time) => time.GetProperty("closesAt").GetDateTimeOffset();

    private static bool IsOver(JsonElement time) => End(time) <= time.GetProperty("now").GetDateTimeOffset();

    private static List<string?> Messages(JsonElement time) =>
        [.. time.GetProperty("messages").EnumerateArray().Select(message => message.GetProperty("text").GetString())];
}
