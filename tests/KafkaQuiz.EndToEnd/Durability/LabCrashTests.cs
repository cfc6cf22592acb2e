using System.Text.Json;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Durability;

/// <summary>The server is killed right after a command that earns no points, so no grading has saved the cluster.</summary>
public sealed class LabCrashTests
{
    private const string Topics = "kafka-topics.sh --bootstrap-server localhost:9092";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_confirmed_command_survives_in_an_exam_and_the_log_of_private_practice_says_what_was_lost()
    {
        using var folder = new TemporaryFolder();
        int port = ServerProcess.FreePort();
        await using var first = await ServerProcess.StartAsync(folder.Path, Cancel, port);
        using var teacher = await AccountHolder.SignUpAsync(first.Address, Cancel, ClassSteps.Teacher);
        await teacher.BecomeAdministratorAsync(await first.AdministratorCodeAsync(Cancel), Cancel);
        var created = await teacher.SendAsync(HttpMethod.Post, "classes", new { name = "분산 시스템", timeZone = "Asia/Seoul" }, Cancel);
        using var learner = await AccountHolder.SignUpAsync(first.Address, Cancel, "examinee@example.com");
        await PostAsync(learner, $"join/{created.GetProperty("joinCode")}");
        string assignments = $"classes/{created.GetProperty("id")}/assignments";
        var exam = await PostAsync(teacher, assignments, new { what = "lab:six-partitions", practicalExam = true, minutes = 60 });
        await PostAsync(learner, $"{assignments}/{exam.GetProperty("id")}/start");
        string inExam = await OpenLabAsync(learner);
        string inPractice = await OpenLabAsync(teacher);

        await RunAsync(teacher, inPractice, $"{Topics} --create --topic scratch");
        await RunAsync(learner, inExam, $"{Topics} --create --topic scratch");
        await first.KillAsync();
        await using var second = await ServerProcess.StartAsync(folder.Path, Cancel, port);

        Assert.True(await HasTopicAsync(learner, inExam));
        bool isKept = await HasTopicAsync(teacher, inPractice);
        await RunAsync(teacher, inPractice, "pwd");
        var steps = (await teacher.SendAsync(HttpMethod.Get, inPractice + "/log", null, Cancel)).GetProperty("steps").EnumerateArray();
        var rollback = Assert.Single(steps, step => step.GetProperty("kind").GetString() == "rollback");
        Assert.Equal(isKept ? "" : "1", rollback.GetProperty("text").GetString());
    }

    private static Task<JsonElement> PostAsync(AccountHolder user, string path, object? body = null) =>
        user.SendAsync(HttpMethod.Post, path, body ?? new { }, Cancel);

    private static async Task<string> OpenLabAsync(AccountHolder user)
    {
        string session = $"lab-sessions/{(await PostAsync(user, "labs/six-partitions/sessions")).GetProperty("id")}";
        await user.SendAsync(HttpMethod.Put, session + "/practice", new { }, Cancel);
        return session;
    }

    private static async Task RunAsync(AccountHolder user, string session, string line)
    {
        await PostAsync(user, session + "/practice/terminal", new { line });
        await Patience.UntilAsync(
            async () => !(await user.SendAsync(HttpMethod.Get, session + "/practice/terminal", null, Cancel))
                .GetProperty("busy").GetBoolean(),
            "the prompt");
    }

    private static async Task<bool> HasTopicAsync(AccountHolder user, string session) =>
        $"{await user.SendAsync(HttpMethod.Get, session + "/practice", null, Cancel)}".Contains("scratch", StringComparison.Ordinal);
}
