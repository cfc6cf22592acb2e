using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol;
using Record = KafkaQuiz.Protocol.Record;

namespace KafkaQuiz.Labs.Tests.Collecting;

/// <summary>Hand-written records of <c>__consumer_offsets</c>. <c>LabsOnRealKafkaTests</c> covers real ones.</summary>
public sealed class CommitHistoryTests
{
    private const string Group = "settlement";
    private const string Topic = "payments";

    [Fact]
    public void Commits_of_members_are_not_from_outside()
    {
        Assert.False(Replay(ClassicGroup(leader: "a"), Commit(20), Commit(47), ClassicGroup(leader: null)));
        Assert.False(Replay(Member(isPresent: true), Commit(47), Member(isPresent: false)));
    }

    [Fact]
    public void A_commit_to_a_group_without_members_is_from_outside()
    {
        Assert.True(Replay(Commit(47)));
        Assert.True(Replay(ClassicGroup(leader: "a"), Commit(100), ClassicGroup(leader: null), Commit(47)));
        Assert.True(Replay(Member(isPresent: true), Commit(100), Member(isPresent: false), Commit(47)));
    }

    [Fact]
    public void A_later_commit_of_a_member_does_not_cover_for_a_reset() =>
        Assert.True(Replay(Commit(46), ClassicGroup(leader: "a"), Commit(47)));

    [Fact]
    public void A_reset_to_the_start_clears_earlier_resets() =>
        Assert.False(Replay(Commit(46), Commit(0), ClassicGroup(leader: "a"), Commit(47)));

    [Fact]
    public void Deleting_the_offset_clears_earlier_resets() =>
        Assert.False(Replay(Commit(46), Commit(46) with { Value = null }, ClassicGroup(leader: "a"), Commit(47)));

    [Fact]
    public void A_commit_with_a_leader_epoch_is_a_consumers_without_membership() => Assert.False(Replay(Commit(47, leaderEpoch: 0)));

    [Fact]
    public void Commits_of_other_groups_are_ignored() => Assert.Null(Replay(Commit(47, group: "another")));

    [Fact]
    public void After_a_gap_in_the_log_a_commit_is_judged_only_once_the_members_are_known()
    {
        Assert.Null(ReplayFrom(5, Commit(47), ClassicGroup(leader: null)));
        Assert.True(ReplayFrom(5, ClassicGroup(leader: null), Commit(47)));
    }

    [Fact]
    public void A_commit_with_metadata_is_a_consumers_without_membership() => Assert.False(Replay(Commit(47, metadata: "settled")));

    [Fact]
    public void A_reset_consumes_nothing_even_if_members_commit_the_same_offset_later()
    {
        Assert.Equal([], Consumed(Commit(120)));
        Assert.Equal([], Consumed(Commit(0)));
        Assert.Equal([], Consumed(Commit(120), ClassicGroup(leader: "a"), Commit(120)));
    }

    [Fact]
    public void Offsets_that_a_reset_skipped_are_not_consumed()
    {
        var (joined, left) = (ClassicGroup(leader: "a"), ClassicGroup(leader: null));
        Assert.Equal([new(0, 9), new(30, 39)], Consumed(joined, Commit(4), Commit(10), left, Commit(30), joined, Commit(40)));
    }

    [Fact]
    public void Consumed_offsets_survive_a_rewind_and_count_once()
    {
        var (joined, left) = (Member(isPresent: true), Member(isPresent: false));
        Assert.Equal([new(0, 29)], Consumed(joined, Commit(30), left, Commit(0)));
        Assert.Equal([new(0, 39)], Consumed(joined, Commit(30), left, Commit(10), joined, Commit(40)));
    }

    [Fact]
    public void After_a_gap_in_the_log_the_consumed_offsets_are_unknown() =>
        Assert.Null(Read(5, [ClassicGroup(leader: null), Commit(47)]).Consumed(Topic, 0));

    [Theory]
    [InlineData("console-consumer", -1, true)]
    [InlineData("console-consumer", 0, false)]
    [InlineData("kafkajs", -1, false)]
    public void Only_a_console_consumers_first_commit_without_an_epoch_may_be_its_start(string client, int epoch, bool mayBeStart)
    {
        Assert.All([ClassicGroup(leader: client + "-1"), Member(isPresent: true, client)], joined =>
        {
            var consumed = Assert.Single(Read(0, [joined, Commit(20, epoch), Commit(25, leaderEpoch: 0)]).All).Value;
            Assert.Equal([new(0, 24)], consumed.Ranges!);

            consumed.ResolveStart(wasEnd: true);
            Assert.Equal([new(mayBeStart ? 20 : 0, 24)], consumed.Ranges!);
        });
    }

    [Fact]
    public void A_deleted_commit_is_remembered_only_if_it_followed_reading()
    {
        var deletion = Commit(0) with { Value = null };
        Assert.Empty(Read(0, [Commit(20), deletion]).ListDeleted());
        Assert.Equal(20, Assert.Single(Read(0, [Commit(20, leaderEpoch: 0), deletion, Commit(0), deletion]).ListDeleted()).Offset);
    }

    private static IReadOnlyList<NumberRange> Consumed(params Record[] records) => Read(0, records).Consumed(Topic, 0)!;

    private static bool? Replay(params Record[] records) => ReplayFrom(0, records);

    private static bool? ReplayFrom(long offset, params Record[] records) => Read(offset, records).WasSetFromOutside(Topic, 0);

    private static CommitHistory Read(long offset, Record[] records)
    {
        byte[] bytes = new RecordBatchBuilder().Build([.. records]);
        RecordBatch.Stamp(bytes, offset, leaderEpoch: 0);
        var history = new CommitHistory(Group);
        history.Add(Assert.Single(RecordBatch.Split(bytes)));
        return history;
    }

    private static Record Commit(long offset, int leaderEpoch = -1, string group = Group, string metadata = "")
    {
        using var key = Key(1, group, Topic);
        key.WriteInt32(0);
        using var value = new MessageWriter();
        value.WriteInt16(3);
        value.WriteInt64(offset);
        value.WriteInt32(leaderEpoch);
        value.WriteString(metadata, compact: false);
        return new Record { Key = key.ToArray(), Value = value.ToArray() };
    }

    private static Record ClassicGroup(string? leader)
    {
        using var key = Key(2, Group);
        using var value = new MessageWriter();
        value.WriteInt16(3);
        value.WriteString("consumer", compact: false);
        value.WriteInt32(1);
        value.WriteNullableString(leader is null ? null : "range", compact: false);
        value.WriteNullableString(leader, compact: false);
        value.WriteInt64(0);
        value.WriteInt32(leader is null ? 0 : 1);
        if (leader is not null) value.WriteString(leader, compact: false);
        return new Record { Key = key.ToArray(), Value = value.ToArray() };
    }

    private static Record Member(bool isPresent, string client = "client")
    {
        using var key = Key(5, Group, "member-1");
        var tombstone = new Record { Key = key.ToArray() };
        using var value = new MessageWriter();
        value.WriteInt16(0);
        value.WriteNullableString(null, compact: true);
        value.WriteNullableString(null, compact: true);
        value.WriteString(client, compact: true);
        return isPresent ? tombstone with { Value = value.ToArray() } : tombstone;
    }

    private static MessageWriter Key(short type, params string[] names)
    {
        var key = new MessageWriter();
        key.WriteInt16(type);
        foreach (string name in names)
            key.WriteString(name, compact: false);
        return key;
    }
}
