using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Labs.Clusters;

/// <summary>The learner presses Prepare. After a reset the lab is graded at once, so that its verdict no longer says "reset".</summary>
internal sealed class RequestPreparation(PrepareCluster prepare, LabSessions sessions, LabGrading grading)
{
    /// <returns>Null if the learner has no such session.</returns>
    public async Task<PrepareCluster.Result?> HandleAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        var result = await prepare.HandleAsync(learner, sessionId, cancellationToken);
        if (result is { WasReset: true } && await sessions.FindAsync(learner, sessionId, cancellationToken) is { } run)
            await grading.LookAsync(run, LabEvaluationBy.Learner, null, cancellationToken);
        return result;
    }
}
