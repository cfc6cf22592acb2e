using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Gives the copy of a class the order and the completion rule of its original, with the new assignments and dates.</summary>
internal sealed class CopyClassRule(KafkaQuizDbContext database) : IClassCopyListener
{
    public async Task CopyAsync(ClassCopy copy, CancellationToken cancellationToken)
    {
        var order = StoredWorkOrder.Read(copy.Copy.WorkOrder).Select(key => copy.AssignmentIds.GetValueOrDefault(key, key));
        copy.Copy.WorkOrder = StoredWorkOrder.Write(order);

        var stored = await database.Set<StoredClassRule>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.ClassId == copy.OriginalId, cancellationToken);
        if (stored is null || stored.Rule == StoredClassRule.None) return;

        var rule = CompletionJson.Read<ClassRule>(stored.Rule);
        var copied = rule.Assignments.Where(required => copy.AssignmentIds.ContainsKey(required.Of));
        rule = rule with
        {
            Assignments = [.. copied.Select(required => required with { Of = copy.AssignmentIds[required.Of] })],
            JudgedFrom = rule.JudgedFrom is { } day ? CopyClass.Shift(day, copy.Days, ReaderZone.Find(copy.Copy.TimeZone)!) : null,
        };
        database.Add(new StoredClassRule
        {
            ClassId = copy.Copy.Id,
            Rule = CompletionJson.Write(rule),
            ChangedAt = copy.Copy.CreatedAt,
            ChangedBy = copy.By,
        });
    }
}
