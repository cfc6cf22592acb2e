using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>A lab's default scheme: it measures how much of a task's work is done. <see cref="LabScorer"/> turns that into points.</summary>
internal interface IWorkMeasure
{
    /// <summary>Called once per snapshot for every task, in marking order, after all states are known.</summary>
    /// <returns>Null for all points if the task is done, and none otherwise.</returns>
    Award? Measure(LabTask task, TaskVerdict verdict);

    /// <summary>The share of the whole lab's points to which an unfinished task limits the current score; null for no limit.</summary>
    decimal? FindCap(LabTask task) => null;
}
