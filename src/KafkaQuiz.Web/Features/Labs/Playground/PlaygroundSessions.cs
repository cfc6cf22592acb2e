using System.Globalization;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Course.OwnNotes;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>A user's playground.</summary>
/// <param name="Id">Its row among the lab sessions, and the key of its practice cluster.</param>
/// <param name="Scene">Null if it was started without one, or the course no longer has it.</param>
/// <param name="Prediction">The index of the scene's choice that the user predicted; null until then.</param>
public sealed record PlaygroundSession(Guid Id, PlaygroundScene? Scene, int? Prediction)
{
    /// <summary>The indexes of the scene's steps that the user has run.</summary>
    public IReadOnlyCollection<int> DoneSteps { get; init; } = [];

    /// <summary>The indexes of a level's steps for which a typed command has run on this cluster.</summary>
    public IReadOnlyCollection<int> TriedSteps { get; init; } = [];

    /// <summary>The index of the first step that is not done; null if all are.</summary>
    public int? NextStep => Enumerable.Range(0, Scene?.Steps.Count ?? 0).Except(DoneSteps).Cast<int?>().FirstOrDefault();

    /// <summary>The study note that prepared it for its examples; null in any other playground.</summary>
    public SectionNote? Note { get; init; }

    /// <summary>If that note is an instructor's, its text. <see cref="Note"/> then has only its examples.</summary>
    public PublishedNote? OwnNote { get; init; }
}

/// <summary>
/// Finds playgrounds. They are stored as lab sessions, so that their clusters sleep, move between nodes and expire like those of labs.
/// <see cref="LabSessions"/> never finds one, so nothing can grade it or connect it to another cluster.
/// </summary>
internal sealed class PlaygroundSessions(
    KafkaQuizDbContext database, IDurableWriter writer, CurrentCourse course, NoteCatalog notes, TimeProvider time)
{
    private const string PredictionAnswer = "prediction";

    public PlaygroundScene? FindScene(string? id) => course.Content.Scenes.FirstOrDefault(scene => scene.Id == id);

    /// <summary>A note that the user may read, if it has examples to run. Its id has a dot or a slash, unlike that of a scene.</summary>
    public async Task<SectionNote?> FindNoteAsync(Guid user, string? id, CancellationToken cancellationToken) =>
        FindSectionNote(id) ?? (await notes.FindAsync(user, id ?? "", cancellationToken))?.ToExamples();

    /// <summary>The user's rows. There are two after a guest with a playground signs in to an account with one.</summary>
    public IQueryable<LabSession> Query(Guid user) =>
        database.Set<LabSession>().Where(row => row.LearnerId == user && row.LabId == LabSession.PlaygroundId);

    /// <summary>The same without those in which a lab is recorded, which a new playground must not replace.</summary>
    public IQueryable<LabSession> QueryReplaceable(Guid user) => Query(user).Where(row => !row.LabHash.StartsWith(OwnLab.Prefix));

    public async Task<PlaygroundSession?> FindCurrentAsync(Guid user, CancellationToken cancellationToken) =>
        await ReadFirstAsync(QueryReplaceable(user).OrderByDescending(row => row.StartedAt), cancellationToken);

    public async Task<PlaygroundSession?> FindAsync(Guid user, Guid session, CancellationToken cancellationToken) =>
        await ReadFirstAsync(Query(user).Where(row => row.Id == session), cancellationToken);

    /// <returns>False if the user has no such playground, or its scene has no such choice.</returns>
    public async Task<bool> PredictAsync(Guid user, Guid session, int choice, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, session, cancellationToken) is not { Scene: { } scene } || choice < 0 || choice >= scene.Choices.Count)
            return false;

        await SaveAsync(user, session, PredictionAnswer, new(scene.Choices[choice].Text.En, choice, time.GetUtcNow()), cancellationToken);
        return true;
    }

    /// <summary>A level's last step finishes it. That is kept apart, because the next level replaces this playground.</summary>
    public async Task MarkStepDoneAsync(Guid user, PlaygroundSession playground, int step, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (playground with { DoneSteps = [.. playground.DoneSteps, step] } is { Scene: { Level: not null } level, NextStep: null })
            await writer.WriteAsync(state => FinishedLevels.StoreAsync(state, user, level.Id, now), cancellationToken);
        await SaveAsync(user, playground.Id, StepAnswer(step), new("done", null, now), cancellationToken);
    }

    public Task MarkStepTriedAsync(Guid user, Guid session, int step, CancellationToken cancellationToken) =>
        SaveAsync(user, session, TryAnswer(step), new("tried", null, time.GetUtcNow()), cancellationToken);

    private static string TryAnswer(int step) => string.Create(CultureInfo.InvariantCulture, $"try-{step}");

    private static string StepAnswer(int step) => string.Create(CultureInfo.InvariantCulture, $"step-{step}");

    /// <summary>Keeps the other answers, also one that another request saves at the same moment.</summary>
    private async Task SaveAsync(Guid user, Guid session, string name, AnswerSeen answer, CancellationToken cancellationToken)
    {
        var rows = Query(user).Where(row => row.Id == session);
        while (await rows.Select(row => row.Answers).SingleOrDefaultAsync(cancellationToken) is { } stored)
        {
            string answers = VerdictJson.Write(new Dictionary<string, AnswerSeen>(VerdictJson.ReadAnswers(stored)) { [name] = answer });
            int saved = await rows.Where(row => row.Answers == stored)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.Answers, answers), cancellationToken);
            if (saved > 0) return;
        }
    }

    private SectionNote? FindSectionNote(string? section) =>
        course.Content.Note(section ?? "") is { Ko.Commands.Count: > 0 } note ? note : null;

    private async Task<PlaygroundSession?> ReadFirstAsync(IQueryable<LabSession> rows, CancellationToken cancellationToken)
    {
        if (await rows.AsNoTracking().FirstOrDefaultAsync(cancellationToken) is not { } row) return null;
        var own = await notes.FindAsync(row.LearnerId, row.LabHash, cancellationToken);
        var scene = FindScene(row.LabHash);
        var answers = VerdictJson.ReadAnswers(row.Answers);
        var prediction = (int?)answers.GetValueOrDefault(PredictionAnswer)?.Number;

        // The scene's file may have been edited since.
        return new(row.Id, scene, prediction < scene?.Choices.Count ? prediction : null)
        {
            DoneSteps = [.. Enumerable.Range(0, scene?.Steps.Count ?? 0).Where(step => answers.ContainsKey(StepAnswer(step)))],
            TriedSteps = [.. Enumerable.Range(0, scene?.Steps.Count ?? 0).Where(step => answers.ContainsKey(TryAnswer(step)))],
            Note = FindSectionNote(row.LabHash) ?? own?.ToExamples(),
            OwnNote = own,
        };
    }
}
