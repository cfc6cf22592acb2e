using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Durability;

public sealed class LabShutdownTests
{
    [Fact]
    public async Task A_server_that_cannot_save_a_lab_at_shutdown_exits_with_5()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var folder = new TemporaryFolder();
        await using var server = await ServerProcess.StartAsync(folder.Path, cancel);
        using var learner = await AccountHolder.SignUpAsync(server.Address, cancel);
        var session = await learner.SendAsync(HttpMethod.Post, "labs/six-partitions/sessions", new { }, cancel);
        await learner.SendAsync(HttpMethod.Put, $"lab-sessions/{session.GetProperty("id").GetString()}/practice", new { }, cancel);

        // A file in place of the folder makes every save fail, even for root.
        string practice = Path.Combine(folder.Path, "practice");
        Directory.Move(practice, practice + "-moved");
        await File.WriteAllTextAsync(practice, "", cancel);

        Assert.Equal(5, await server.StopAsync(cancel));
    }
}
