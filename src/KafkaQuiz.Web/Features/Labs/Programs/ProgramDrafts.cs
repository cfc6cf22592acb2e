using System.Text;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The program in the editor of a programming lab's page.</summary>
/// <param name="Source">The <c>app.js</c> of the Node.js starter, as the learner has changed it; at most 30,000 characters.</param>
/// <param name="Revision">The stored revision, or the one that a save replaces; 0 before the first save.</param>
internal sealed record DraftJson(string Source, int Revision);

/// <summary>Reads and saves the program in the editor of a programming lab's page.</summary>
internal sealed class ProgramDrafts(KafkaQuizDbContext database, IDurableWriter writer, Settings settings, TimeProvider time)
{
    public const string FileName = "app.js";
    public const string Language = "node";

    public bool HasStarter(Lab lab) => StarterProject.Exists(settings.Content, lab.Definition, Language);

    /// <summary>The files of the lab's Node.js starter; null if it has none.</summary>
    public Dictionary<string, string>? ReadStarter(Lab lab) => StarterProject
        .Read(settings.Content, lab, Language, StarterProject.DefaultServers)
        ?.ToDictionary(file => file.Key, file => Encoding.UTF8.GetString(file.Value).ReplaceLineEndings("\n"));

    /// <returns>Null if nothing has been saved.</returns>
    public Task<DraftJson?> FindAsync(Guid session, CancellationToken cancellationToken) => database.Set<ProgramDraft>()
        .Where(draft => draft.SessionId == session)
        .Select(draft => new DraftJson(draft.Source, draft.Revision))
        .SingleOrDefaultAsync(cancellationToken);

    /// <summary>The saved draft; else, outside an exam, the one from before the lab was restarted; else the starter's program.</summary>
    public async Task<DraftJson> ReadAsync(LabRun run, CancellationToken cancellationToken)
    {
        var session = run.Session;
        if (await FindAsync(session.Id, cancellationToken) is { } saved) return saved;

        string? earlier = null;
        if (run.Exam is null)
        {
            var sessions = database.Set<LabSession>().Where(own => own.LearnerId == session.LearnerId && own.LabId == session.LabId);
            earlier = await database.Set<ProgramDraft>()
                .Where(draft => sessions.Any(own => own.Id == draft.SessionId))
                .OrderByDescending(draft => draft.SavedAt)
                .Select(draft => draft.Source)
                .FirstOrDefaultAsync(cancellationToken);
        }

        return new(earlier ?? ReadStarter(run.Lab)?.GetValueOrDefault(FileName) ?? "", Revision: 0);
    }

    /// <summary>PostgreSQL cannot store a NUL character.</summary>
    public static bool CanStore(DraftJson draft) =>
        draft is { Source.Length: <= ProgramDraft.MaxLength, Revision: >= 0 and < int.MaxValue }
        && !draft.Source.Contains('\0', StringComparison.Ordinal);

    /// <returns>The stored draft, or null if another window has saved a different one since that revision.</returns>
    public async Task<DraftJson?> SaveAsync(Guid session, DraftJson changed, CancellationToken cancellationToken)
    {
        var draft = new ProgramDraft
        {
            SessionId = session,
            Source = changed.Source,
            Revision = changed.Revision + 1,
            SavedAt = time.GetUtcNow(),
        };
        if (await writer.WriteAsync(state => ProgramWrites.SaveDraftAsync(state, draft), cancellationToken))
            return new(draft.Source, draft.Revision);

        // A request whose response was lost is sent again.
        var stored = await FindAsync(session, cancellationToken);
        return stored?.Source == changed.Source ? stored : null;
    }
}
