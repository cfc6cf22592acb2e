using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Admin.Demo.Simulation;

/// <summary>
/// The lesson that is under way when the demo starts. A few learners are in the lab. The others take a quiz and then go on to the lab
/// one by one, for about an hour. Minutes are counted from the start of the demo.
/// </summary>
internal sealed class TodaysLesson(Timeline timeline, SimulatedClass classroom, AssignmentForm quiz, AssignmentForm lab)
{
    public const int QuestionCount = 12;

    private const int LabMinutes = 8;
    private const int QuizStart = -9;
    private const string TooFewPartitions = "--create --partitions 3 --replication-factor 3";

    private readonly Random _random = new(3);

    public void Schedule(IReadOnlyList<SimulatedUser> learners)
    {
        // The demo's user takes over from here.
        var own = new SimulatedLab(classroom, learners[0], lab);
        timeline.Add(Minute(-3), own.StartAsync);
        timeline.Add(Minute(-1), step => own.RunTopicsToolAsync(step, TooFewPartitions));

        ScheduleHelpRequest(learners[1]);
        timeline.AddHeartbeat(new AnsweringRoom(classroom, [.. learners.Skip(1)]).FollowAsync);
        int[] earlyStarts = [-7, -5, -2];
        foreach (var (learner, start) in learners.Skip(2).Zip(earlyStarts)) ScheduleLab(learner, start);
        foreach (var (index, learner) in learners.Skip(2 + earlyStarts.Length).Index())
        {
            double end = ScheduleQuiz(learner, getsStuck: index % 6 == 3);
            ScheduleLab(learner, Math.Max(end, index * 5) + 1);
        }
    }

    private DateTimeOffset Minute(double minute) => timeline.Start.AddMinutes(minute);

    private SimulatedLab OpenLab(SimulatedUser learner, double start)
    {
        var session = new SimulatedLab(classroom, learner, lab);
        timeline.Add(Minute(start), session.StartAsync);
        timeline.AddHeartbeat(session.KeepPageOpenAsync);
        return session;
    }

    private void ScheduleLab(SimulatedUser learner, double start)
    {
        var session = OpenLab(learner, start);
        timeline.Add(Minute(start + 3), step => session.RunTopicsToolAsync(step, TooFewPartitions));
        timeline.Add(Minute(start + 5.5), step => session.RunTopicsToolAsync(step, "--describe"));
        timeline.Add(Minute(start + LabMinutes), step => session.RunTopicsToolAsync(step, "--alter --partitions 6"));
        timeline.Add(Minute(start + LabMinutes + 1), session.LeaveAsync);
    }

    private void ScheduleHelpRequest(SimulatedUser learner)
    {
        string question = T(
            "복제 계수를 1로 만들었는데 --alter로는 바뀌지 않습니다. 어떻게 3으로 바꾸나요?",
            "I created the topic with replication factor 1, and --alter will not change it. How do I get to 3?");
        var session = OpenLab(learner, start: -14);
        timeline.Add(Minute(-12), step => session.RunTopicsToolAsync(step, "--create --partitions 6 --replication-factor 1"));
        timeline.Add(Minute(-5), step => session.RunTopicsToolAsync(step, "--alter --partitions 6 --replication-factor 3"));
        timeline.Add(Minute(-2), step => session.AskForHelpAsync(step, "three-replicas", question));
    }

    /// <returns>The minute at which the learner submits.</returns>
    private double ScheduleQuiz(SimulatedUser learner, bool getsStuck)
    {
        var attempt = new SimulatedQuiz(classroom, learner, quiz, _random.Next());
        double minutesPerQuestion = 0.6 + (1.2 * _random.NextDouble());
        double minute = QuizStart;
        timeline.Add(Minute(minute), attempt.StartAsync);
        for (int question = 1; question <= QuestionCount; question++)
        {
            minute += getsStuck && question == 3 ? 15 : minutesPerQuestion;
            timeline.Add(Minute(minute), step => attempt.AnswerAsync(step, count: 1));
        }

        minute += 0.5;
        timeline.Add(Minute(minute), attempt.SubmitAsync);
        return minute;
    }
}
