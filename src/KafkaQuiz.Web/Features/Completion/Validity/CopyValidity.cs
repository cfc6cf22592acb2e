using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Completion.Validity;

/// <summary>Gives the copy of a class the validity and renewal list of its original.</summary>
internal sealed class CopyValidity(KafkaQuizDbContext database) : IClassCopyListener
{
    public async Task CopyAsync(ClassCopy copy, CancellationToken cancellationToken)
    {
        if (await database.FindValidityAsync(copy.OriginalId, cancellationToken) is not { } validity) return;

        var renewal = CompletionJson.Read<ClassRule>(validity.Renewal);
        var exams = renewal.Assignments.Where(exam => copy.AssignmentIds.ContainsKey(exam.Of));
        renewal = renewal with { Assignments = [.. exams.Select(exam => exam with { Of = copy.AssignmentIds[exam.Of] })] };
        database.Add(new ClassValidity { ClassId = copy.Copy.Id, Months = validity.Months, Renewal = CompletionJson.Write(renewal) });
    }
}
