using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>What all assignments of a class weigh together, so that a learner can be told what one of them makes of the total.</summary>
internal sealed class ClassWeights(IDatabaseReader reader)
{
    /// <returns>In hundredths, as each of them.</returns>
    public async Task<int> SumAsync(Guid classId, CancellationToken cancellationToken)
    {
        var weights = await reader.ReadAsync(state => ClassLookups.PublishedWeightsAsync(state, classId), cancellationToken);
        return weights.Sum();
    }
}
