using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>The SQLite library that this process loaded: the one that KafkaQuiz brings, unless the machine's owner put another in its place.</summary>
public static class NativeSqlite
{
    /// <summary>
    /// Why this process must not write a database, or null. Until 3.51.3 two connections that wrote and checkpointed at the same moment could
    /// damage it; 3.50.7 and 3.44.6 have the mend too (https://sqlite.org/wal.html#walresetbug).
    /// </summary>
    public static string? Fault { get; } = FaultOf(Version());

    private static string Version()
    {
        Batteries_V2.Init();
        return raw.sqlite3_libversion().utf8_to_string();
    }

    internal static string? FaultOf(string version)
    {
        var number = System.Version.Parse(version);
        bool mended = number >= new System.Version(3, 51, 3)
            || (number.Minor == 50 && number.Build >= 7)
            || (number.Minor == 44 && number.Build >= 6);
        return mended ? null
            : $"SQLite {version}에는 데이터베이스를 손상시킬 수 있는 버그가 있어 시작하지 않습니다. KafkaQuiz를 다시 빌드하거나 SQLite를 3.51.3 이상으로 바꾸세요. / "
                + $"SQLite {version} has a bug that can corrupt the database, so nothing was started. Rebuild KafkaQuiz, or use SQLite 3.51.3 or later.";
    }

    /// <exception cref="UnsoundSqliteException">The library has the bug.</exception>
    internal static void Ensure()
    {
        if (Fault is { } fault) throw new UnsoundSqliteException(fault);
    }
}

/// <summary>The SQLite library can damage the database.</summary>
public sealed class UnsoundSqliteException(string message) : Exception(message);
