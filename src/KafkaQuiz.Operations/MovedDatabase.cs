using KafkaQuiz.Data.Engines;

namespace KafkaQuiz.Operations;

/// <summary>
/// Marks a SQLite file whose content was moved elsewhere. Without the mark, a server or a backup that lacks <c>KAFKAQUIZ_DATABASE</c> would
/// use the stale file without a word. The mark is a file beside the database, which itself stays as it is.
/// </summary>
public static class MovedDatabase
{
    /// <summary>Marks the source of a move that has ended, and clears the mark of its target.</summary>
    public static void Record(IDatabaseEngine from, IDatabaseEngine to)
    {
        if (MarkOf(to) is { } obsolete) File.Delete(obsolete);
        if (MarkOf(from) is { } mark) File.WriteAllText(mark, to.Place + "\n");
    }

    /// <exception cref="MovedDatabaseException">The database has the mark.</exception>
    public static void ThrowIfMoved(IDatabaseEngine engine)
    {
        if (MarkOf(engine) is { } mark && File.Exists(mark)) throw new MovedDatabaseException(engine.Place, File.ReadAllText(mark).Trim(), mark);
    }

    private static string? MarkOf(IDatabaseEngine engine) => ServerDatabase.FileOf(engine) is { } file ? file + ".moved" : null;
}

/// <summary>The database was moved, so its file is out of date.</summary>
public sealed class MovedDatabaseException(string file, string target, string mark) : Exception(
    $"{file}: 다른 곳으로 옮긴 데이터베이스입니다({target}). {ServerDatabase.Variable}, --database 또는 --data로 새 위치를 지정하세요. "
    + $"옮기기 전 상태를 그대로 쓰려면 {mark} 파일을 지우세요. / "
    + $"this database was moved to {target}. Specify that location with {ServerDatabase.Variable}, --database or --data. "
    + $"To use the state from before the move, delete {mark}.");
