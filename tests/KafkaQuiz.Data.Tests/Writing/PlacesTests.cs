using KafkaQuiz.Data.PostgreSql;
using Npgsql;

namespace KafkaQuiz.Data.Tests.Writing;

public sealed class PlacesTests
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(5);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Who_wants_all_places_waits_for_the_others_and_keeps_new_ones_out()
    {
        var places = new Places(3, Long);
        var one = await places.OneAsync(Token);
        var other = await places.OneAsync(Token);

        var all = places.AllAsync(Token);
        one.Dispose();
        Assert.False(all.IsCompleted);
        other.Dispose();
        var taken = await all;

        var late = places.OneAsync(Token);
        Assert.False(late.IsCompleted);
        taken.Dispose();
        (await late).Dispose();
    }

    [Fact]
    public async Task Who_comes_after_one_who_wants_all_places_does_not_go_past()
    {
        var places = new Places(2, Long);
        var (first, second) = (await places.OneAsync(Token), await places.OneAsync(Token));
        var third = places.OneAsync(Token);
        var all = places.AllAsync(Token);
        var late = places.OneAsync(Token);

        first.Dispose();
        second.Dispose();
        (await third).Dispose();
        using (await all) Assert.False(late.IsCompleted);
        (await late).Dispose();
    }

    [Fact]
    public async Task Two_who_want_all_places_get_them_one_after_the_other()
    {
        var places = new Places(3, Long);
        int inside = 0;

        async Task TakeAsync()
        {
            using var all = await places.AllAsync(Token);
            Assert.Equal(1, Interlocked.Increment(ref inside));
            await Task.Yield();
            Interlocked.Decrement(ref inside);
        }

        await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => TakeAsync()));
    }

    [Fact]
    public async Task Writes_behind_one_that_gave_up_take_the_free_places_without_waiting_for_a_running_write()
    {
        var places = new Places(2, Long);
        using var running = await places.OneAsync(Token);
        using var leaving = new CancellationTokenSource();
        var all = places.AllAsync(leaving.Token);
        var behind = places.OneAsync(Token);

        await leaving.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => all);
        using var taken = await behind.WaitAsync(Patience.Limit, Token);
    }

    [Fact]
    public async Task Who_gives_up_waiting_for_all_leaves_no_place_taken()
    {
        var places = new Places(2, TimeSpan.FromMilliseconds(1));
        using (await places.OneAsync(Token)) await Assert.ThrowsAsync<NpgsqlException>(() => places.AllAsync(Token));

        using var all = await places.AllAsync(Token);
    }
}
