using KafkaQuiz.Web.Platform.Messages;
using static KafkaQuiz.Web.Features.Labs.Exams.ExamEndpoints;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>Reads when a practical exam ends, and what the staff of the class writes.</summary>
internal sealed class ReadExamTime(LabExams exams, OwnMessages messages, TimeProvider time)
{
    /// <returns>Null unless the session is the learner's, and part of an exam.</returns>
    public async Task<PracticalExamTimeJson?> HandleAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        if (await exams.FindAsync(learner, session, cancellationToken) is not { } exam) return null;
        var unread = await messages.AtLabAsync(learner, exam.LabId, cancellationToken) ?? [];
        return new PracticalExamTimeJson(time.GetUtcNow(), exam.EndsAt, exam.HandedInAt, unread)
        {
            EndReason = exam.HandedInAt is null ? AttemptEndTexts.ExplainIfUnusual(exam.End) : null,
            Parts = [.. exam.Parts.Select(entry => new ExamSessionJson(entry.Part.Lab, entry.Part.Weight, entry.Session))],
        };
    }
}
