using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Course;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>A user's playground.</summary>
/// <param name="Id">Its row among the lab sessions, and the key of its practice cluster.</param>
/// <param name="Scene">Null if it was started without one, or the course no longer has it.</param>
/// <param name="Prediction">The index of the scene's choice that the user predicted; null until then.</param>
public sealed record PlaygroundSession(Guid Id, PlaygroundScene? Scene, int? Prediction);

/// <summary>
/// Finds playgrounds. They are stored as lab sessions, so that their clusters sleep, move between nodes and expire like those of labs.
/// <see cref="LabSessions"/> never finds one, so nothing can grade it or connect it to another cluster.
/// </summary>
internal sealed class PlaygroundSessions(KafkaQuizDbContext database, CurrentCourse course, TimeProvider time)
{
    private const string PredictionAnswer = "prediction";

    public PlaygroundScene? FindScene(string? id) => course.Content.Scenes.FirstOrDefault(scene => scene.Id == id);

    /// <summary>The user's rows. There are two after a guest with a playground signs in to an account with one.</summary>
    public IQueryable<LabSession> Query(Guid user) =>
        database.Set<LabSession>().Where(row => row.LearnerId == user && row.LabId == LabSession.PlaygroundId);

    public async Task<PlaygroundSession?> FindCurrentAsync(Guid user, CancellationToken cancellationToken) =>
        Read(await Query(user).AsNoTracking().OrderByDescending(row => row.StartedAt).FirstOrDefaultAsync(cancellationToken));

    public async Task<PlaygroundSession?> FindAsync(Guid user, Guid session, CancellationToken cancellationToken) =>
        Read(await Query(user).AsNoTracking().SingleOrDefaultAsync(row => row.Id == session, cancellationToken));

    /// <returns>False if the user has no such playground, or its scene has no such choice.</returns>
    public async Task<bool> PredictAsync(Guid user, Guid session, int choice, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, session, cancellationToken) is not { Scene: { } scene } || choice < 0 || choice >= scene.Choices.Count)
            return false;

        var answer = new AnswerSeen(scene.Choices[choice].Text.En, choice, time.GetUtcNow());
        string answers = VerdictJson.Write(new Dictionary<string, AnswerSeen> { [PredictionAnswer] = answer });
        await Query(user).Where(row => row.Id == session)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Answers, answers), cancellationToken);
        return true;
    }

    private PlaygroundSession? Read(LabSession? row)
    {
        if (row is null) return null;
        var scene = FindScene(row.LabHash);
        var prediction = (int?)VerdictJson.ReadAnswers(row.Answers).GetValueOrDefault(PredictionAnswer)?.Number;

        // The scene's file may have been edited since.
        return new(row.Id, scene, prediction < scene?.Choices.Count ? prediction : null);
    }
}
