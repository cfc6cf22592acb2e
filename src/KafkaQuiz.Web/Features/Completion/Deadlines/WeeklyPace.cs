using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>The study time that a learner needs to complete a class by its date.</summary>
/// <param name="Class">A class with a date to complete by, which has not passed.</param>
/// <param name="State">Where the learner stands on its plan.</param>
/// <param name="Remaining">The estimate for what is left of that plan.</param>
/// <param name="PerWeek">That time, spread over the weeks that are left.</param>
public sealed record WeeklyPace(Classroom Class, PaceState State, TimeSpan Remaining, TimeSpan PerWeek);
