using System.Text.Json;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Durability;

/// <summary>The exam of eng/load, small: what it measures for hundreds of learners holds for eight.</summary>
public sealed class ExamTests
{
    [Fact]
    public async Task An_exam_goes_on_when_the_server_is_killed_in_its_middle_and_nobody_loses_an_answer_or_signs_in_again()
    {
        // It ends with another code than 0 where a learner noticed anything.
        var written = await Commands.In(Repository.Root, "dotnet", Repository.LoadDll, "--scenario", "live", "--learners", "8", "--seconds", "12", "--kill", "--json")
            .RunAsync(TestContext.Current.CancellationToken);

        var exam = JsonSerializer.Deserialize<JsonElement>(written[written.IndexOf('{', StringComparison.Ordinal)..(written.LastIndexOf('}') + 1)]);
        Assert.Equal((160, 0, 1), (exam.GetProperty("acknowledged").GetInt32(), exam.GetProperty("lost").GetInt32(), exam.GetProperty("kills").GetInt32()));
        // The instructor's open page showed each of them.
        Assert.Equal(160, exam.GetProperty("latencies").GetProperty("live").GetProperty("count").GetInt32());
    }

    [Fact]
    public async Task A_hall_comes_from_its_LMS_through_the_waiting_room_of_a_cold_server_and_loses_no_answer()
    {
        string[] options = ["--scenario", "hall", "--learners", "4", "--seconds", "6", "--lms", "--cold", "--opens-in", "0", "--json"];
        var written = await Commands.In(Repository.Root, "dotnet", [Repository.LoadDll, .. options])
            .RunAsync(TestContext.Current.CancellationToken);

        var exam = JsonSerializer.Deserialize<JsonElement>(written[written.IndexOf('{', StringComparison.Ordinal)..(written.LastIndexOf('}') + 1)]);
        Assert.Equal((80, 0), (exam.GetProperty("acknowledged").GetInt32(), exam.GetProperty("lost").GetInt32()));
        Assert.True(exam.GetProperty("peakMegabytes").GetDouble() > 0);
    }
}
