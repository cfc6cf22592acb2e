using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Programs.Exercises;

namespace KafkaQuiz.Labs.Tests.Programs;

public sealed class CommitDiagnosisTests
{
    [Theory]
    [InlineData(4, null, RunEnding.NoProgress, "instead of the next offset")]
    [InlineData(null, "other", RunEnding.NoProgress, "uses the group 'other'")]
    [InlineData(null, null, RunEnding.NoProgress, "or not at all")]
    [InlineData(5, null, RunEnding.Completed, "on a timer")]
    [InlineData(4, null, RunEnding.Exited, "on a timer")]
    public void A_wrong_offset_or_group_is_not_blamed_on_a_timer(int? committed, string? wrongGroup, RunEnding ending, string cause)
    {
        List<RunEvent> events =
        [
            new(RunEventKind.Sent, RunActor.Lab) { Orders = [1], Records = [new(1, "", InputKind.NoResult, Partition: 0, Offset: 4)] },
            new(RunEventKind.Fetched) { Orders = [1], Partition = 0, Offset = 4 },
        ];
        if (committed is not null) events.Add(new(RunEventKind.Committed) { Partition = 0, Offset = committed });
        var outcome = new ExerciseOutcome
        {
            Clients = [new(ClientTrait.Commits, ClientTrait.TimerCommits)],
            WrongName = wrongGroup is null ? null : ExerciseNotices.WrongGroup(wrongGroup, "my-app"),
        };
        var run = new ProgramRun(RunState.Finished) { Ending = ending, Events = events, Exercise = outcome, HasGroup = true };

        var violation = ClientRule.FindViolation(new RunHistory(run), [new(ClientTrait.Commits, ClientTrait.PromptCommits)]);

        Assert.Contains(cause, violation!.Example.Cause.En, StringComparison.Ordinal);
    }
}
