using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Labs;

/// <summary>What the editor of a programming lab writes. A whole class types at once, so it goes through <see cref="IDurableWriter"/>.</summary>
public static class ProgramWrites
{
    /// <summary>Stores a draft if its revision is the one after the stored draft's, or there is no stored draft.</summary>
    /// <returns>False if it is not.</returns>
    public static async ValueTask<bool> SaveDraftAsync(IWriteTransaction database, ProgramDraft draft) =>
        await database.ExecuteAsync(
            """
            INSERT INTO "ProgramDrafts" ("SessionId", "Source", "Revision", "SavedAt") VALUES (@p1, @p2, @p3, @p4)
            ON CONFLICT ("SessionId") DO UPDATE SET "Source" = @p2, "Revision" = @p3, "SavedAt" = @p4
            WHERE "ProgramDrafts"."Revision" = @p3 - 1
            """,
            draft.SessionId, draft.Source, draft.Revision, draft.SavedAt) == 1;

    /// <summary>Stores the source of a run that has just been prepared.</summary>
    public static ValueTask<int> AddSourceAsync(IWriteTransaction database, ProgramSource source) => database.ExecuteAsync(
        """INSERT INTO "ProgramSources" ("Id", "SessionId", "Source", "StartedAt") VALUES (@p1, @p2, @p3, @p4)""",
        source.Id, source.SessionId, source.Source, source.StartedAt);

    /// <summary>Records that later evaluations do not belong to the sources which the session ran until <paramref name="startedBy"/>.</summary>
    public static ValueTask<int> SupersedeSourcesAsync(
        IWriteTransaction database, Guid session, DateTimeOffset startedBy, DateTimeOffset now) => database.ExecuteAsync(
        """UPDATE "ProgramSources" SET "SupersededAt" = @p1 WHERE "SessionId" = @p2 AND "StartedAt" <= @p3 AND "SupersededAt" IS NULL""",
        now, session, startedBy);
}
