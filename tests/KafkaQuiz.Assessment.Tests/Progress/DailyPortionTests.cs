using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Assessment.Tests.Replay;
using KafkaQuiz.Content;

namespace KafkaQuiz.Assessment.Tests.Progress;

public sealed class DailyPortionTests
{
    private static CourseContent Course => BankReplayTests.Course;

    [Fact]
    public void The_remaining_steps_are_those_that_a_learner_without_mistakes_is_recommended()
    {
        var required = Course.Course.Completion.RequiredLabs;
        foreach (var goal in Course.Course.Goals)
        {
            var fresh = CourseProgress.Of(Course, [], [], []) with { ChosenGoal = goal };
            var taken = new SimulatedLearner(Course, goal, 1, 1).Run().Steps
                .Where(step => step.Kind != NextKind.DoLab || required.Contains(step.Scope));

            var steps = RemainingStep.From(CourseWalk.List(Course, fresh, []));

            Assert.Equal(taken.Select(step => step.Scope), steps.Select(step => step.Step.Scope));
            Assert.Equal(
                fresh.Chapters.Sum(chapter => StudyMinutes.ToPass(Course, chapter)) + required.Sum(lab => Course.Lab(lab)!.Minutes),
                steps.Sum(step => step.Minutes));
        }
    }

    [Theory]
    [InlineData(15)]
    [InlineData(22)]
    [InlineData(60)]
    public void Todays_portion_grows_with_the_daily_time_whether_or_not_the_date_needs_it(int days)
    {
        var steps = RemainingStep.From(CourseWalk.List(Course, CourseProgress.Of(Course, [], [], []), []));

        Assert.True(SumToday(30) < SumToday(60) && SumToday(60) < SumToday(75) && SumToday(75) < SumToday(120));

        double SumToday(int minutesPerDay) => DailyPortion.From(steps, days, minutesPerDay, 0).Today.Sum(step => step.Minutes);
    }

    [Theory]
    [InlineData(10, 5, 40, 0, 2, 0, 40)] // Just enough time.
    [InlineData(10, 5, 60, 0, 3, 0, 40)] // More than enough: the learner's time decides.
    [InlineData(10, 5, 75, 0, 4, 0, 40)]
    [InlineData(2, 5, 75, 0, 2, 0, 8)]
    [InlineData(9, 5, 60, 20, 2, 0, 40)] // A finished step is not replaced.
    [InlineData(7, 5, 60, 60, 0, 0, 35)]
    [InlineData(4, 5, 60, 120, 0, 0, 20)] // Working ahead shortens the other days.
    [InlineData(10, 2, 60, 0, 3, 4, 100)] // Too little time.
    [InlineData(10, 1, 60, 90, 0, 10, 290)]
    [InlineData(10, 100, 5, 0, 1, 0, 2)] // Little time still gives something to do.
    [InlineData(10, 101, 10, 2, 1, 0, 2)] // A stray answer does not finish the day.
    [InlineData(0, 1, 60, 30, 0, 0, 30)]
    public void Steps_of_twenty_minutes_are_spread_over_the_days(
        int count, int days, int minutesPerDay, int spent, int today, int leftOut, double needed)
    {
        var step = new RemainingStep(new(NextKind.PractiseSection, "1.1", LocalizedText.Same("")), 1, 20);

        var portion = DailyPortion.From([.. Enumerable.Repeat(step, count)], days, minutesPerDay, spent);

        Assert.Equal((today, leftOut, needed), (portion.Today.Count, portion.LeftOut.Count, portion.MinutesNeeded));
    }
}
