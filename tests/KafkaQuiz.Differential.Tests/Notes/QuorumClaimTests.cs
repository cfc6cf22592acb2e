namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about the majority of the controllers. Each test has a quorum of its own.</summary>
[Collection(nameof(OwnClusters))]
public sealed class QuorumClaimTests(KafkaTools tools) : IAsyncDisposable
{
    private readonly Controllers _controllers = new(tools);

    public ValueTask DisposeAsync() => _controllers.DisposeAsync();

    [NeedsKafka]
    public Task Two_controllers_need_both() => AssertMajorityAsync(voters: 2, majority: 2);

    [NeedsKafka]
    public Task Four_controllers_need_three() => AssertMajorityAsync(voters: 4, majority: 3);

    [NeedsKafka]
    public async Task Standby_controllers_have_the_metadata_in_memory_before_one_of_them_takes_over()
    {
        CourseNotes.AssertSays("2.2", "Standby controllers read the metadata all the time and keep it in memory.");
        int[] all = [1, 2, 3];
        await _controllers.StartAsync(all, voters: 3);
        int active = await _controllers.ChangeAsync(all);
        int[] standbys = [.. all.Where(id => id != active)];

        foreach (int id in standbys)
            await _controllers.KnowsLatestChangeAsync(id);

        await _controllers.StopAsync(active);
        await _controllers.ChangeAsync(standbys);
    }

    [NeedsKafka]
    public async Task Of_five_split_controllers_only_three_that_are_in_step_decide_unless_the_others_have_another_list()
    {
        CourseNotes.AssertSays("5.6", "| 5 | 3 | 2 |");
        int[] few = [1, 2], many = [3, 4, 5];
        await _controllers.StartAsync(few, voters: 5);
        await _controllers.StartAsync(many, voters: 5);
        await _controllers.ChangeAsync(many);
        await _controllers.AssertRefuseAsync(few);

        // Halfway through an edit of the list from three voters to five, each side has a majority of its own list.
        await _controllers.StopAsync(few);
        await _controllers.StartAsync(few, voters: 3);
        await _controllers.ChangeAsync(few);

        // Four of the five still run, but two of them do not have the changes of the active controller.
        await AssertNeedsAllAsync(many);
    }

    private async Task AssertMajorityAsync(int voters, int majority)
    {
        CourseNotes.AssertSays("5.6", $"| {voters} | {majority} | {voters - majority} |");
        int[] running = [.. Enumerable.Range(1, majority)];
        await _controllers.StartAsync(running, voters);
        await AssertNeedsAllAsync(running);
    }

    /// <summary>A follower stops, so that the refusal is not merely that of an election in progress.</summary>
    private async Task AssertNeedsAllAsync(int[] side)
    {
        int active = await _controllers.ChangeAsync(side);
        int follower = side.First(id => id != active);
        await _controllers.StopAsync(follower);
        await _controllers.AssertRefuseAsync([.. side.Where(id => id != follower)]);
    }
}
