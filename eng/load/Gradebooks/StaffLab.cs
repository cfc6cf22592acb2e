using KafkaQuiz.Data;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Load.Exams;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>A lab that every learner solved at the last of five evaluations but got no points for, which a regrade corrects.</summary>
internal sealed class StaffLab(SiteBrowser instructor, StaffClass classroom)
{
    /// <summary>One of those that <see cref="GradebookClass"/> assigns.</summary>
    public const string Id = "six-partitions";

    private const int EvaluationsPerLearner = 5;

    public async Task AddEvaluationsAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var sessionId = await SolveAsync(cancellationToken);
        var session = await database.Set<LabSession>().SingleAsync(row => row.Id == sessionId, cancellationToken);
        var evaluations = database.Set<LabEvaluation>().Where(row => row.SessionId == sessionId).OrderBy(row => row.TakenAt);
        var unsolved = await evaluations.FirstAsync(cancellationToken);
        var solved = await evaluations.FirstAsync(row => row.Complete, cancellationToken);
        foreach (var account in classroom.Accounts.Values)
        {
            var own = database.AddCopy(session, copy => (copy.Id, copy.LearnerId) = (Guid.CreateVersion7(), account));
            foreach (var seen in Enumerable.Repeat(unsolved, EvaluationsPerLearner - 1).Append(solved))
            {
                database.AddCopy(unsolved, copy =>
                {
                    (copy.Id, copy.SessionId) = (Guid.CreateVersion7(), own.Id);
                    (copy.Evidence, copy.TakenAt) = (seen.Evidence, seen.TakenAt);
                });
            }
        }

        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();
    }

    /// <returns>A session that was evaluated before and after its solution.</returns>
    private async Task<Guid> SolveAsync(CancellationToken cancellationToken)
    {
        var started = await instructor.CallAsync(HttpMethod.Post, $"labs/{Id}/sessions", new { }, cancellationToken);
        var sessionId = started.GetProperty("id").GetGuid();
        string session = $"lab-sessions/{sessionId}";
        await instructor.CallAsync(HttpMethod.Put, $"{session}/practice", new { }, cancellationToken);
        await IsCompleteAsync();

        string topic = started.GetProperty("vars").GetProperty("topic").GetString()!;
        string line = $"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {topic} --partitions 6 --replication-factor 3";
        await instructor.CallAsync(HttpMethod.Post, $"{session}/practice/terminal", new { line }, cancellationToken);
        for (int tries = 0; tries < 60; tries++)
        {
            if (await IsCompleteAsync()) return sessionId;
            await Task.Delay(500, cancellationToken);
        }

        throw new InvalidOperationException($"The lab {Id} is no longer solved by: {line}");

        async Task<bool> IsCompleteAsync()
        {
            var verdict = await instructor.CallAsync(HttpMethod.Post, $"{session}/evaluations", new { }, cancellationToken);
            return verdict.GetProperty("complete").GetBoolean();
        }
    }
}
