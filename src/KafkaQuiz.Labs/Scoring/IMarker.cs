using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>Reads one kind of marking scheme against a snapshot. It is asked only about tasks that are not done.</summary>
internal interface IMarker
{
    /// <returns>Null if the scheme says nothing, so that the task keeps the points that it has.</returns>
    Award? Mark(LabTask task, TaskVerdict verdict);
}
