using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Labs;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Completion;

/// <summary>The evidence that learners completed labs with, for rules that accept only some kinds.</summary>
internal sealed class CompletedLabs(KafkaQuizDbContext database)
{
    /// <summary>Every completion of some labs, by learner: whoever did a lab again on another cluster has other evidence. What a regrade found to be complete is one, too.</summary>
    public async Task<ILookup<Guid, CompletedLab>> AllAsync(IQueryable<Guid> learners, IReadOnlyList<string> ids, CancellationToken cancellationToken)
    {
        var labs = await (
            from evaluation in database.Set<LabEvaluation>()
            where (evaluation.Complete || database.Set<LabRegrading>().Any(again => again.EvaluationId == evaluation.Id && again.Complete))
                && ids.Contains(evaluation.Session!.LabId) && learners.Contains(evaluation.Session.LearnerId)
            select new { evaluation.Session!.LearnerId, evaluation.Session.LabId, evaluation.TakenAt, evaluation.VerifiedBy }).ToListAsync(cancellationToken);
        return labs.ToLookup(lab => lab.LearnerId, lab => new CompletedLab(lab.LabId, lab.VerifiedBy, lab.TakenAt));
    }
}
