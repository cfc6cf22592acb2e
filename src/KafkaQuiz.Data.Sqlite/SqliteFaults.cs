using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>Tells what keeps a database from being written from faults of the program.</summary>
public static class SqliteFaults
{
    // Of the system, as .NET hands them on: no space, quota reached, and Windows' "disk full".
    private static readonly int[] NoRoom = [28, 122, unchecked((int)0x80070070)];

    /// <returns>Null where the exception, or what it wraps, is of another kind.</returns>
    public static StorageFault? Of(Exception? fault) => fault switch
    {
        null => null,
        SqliteException { SqliteErrorCode: raw.SQLITE_BUSY or raw.SQLITE_LOCKED } => StorageFault.Busy,
        SqliteException { SqliteErrorCode: raw.SQLITE_FULL } => StorageFault.Full,
        // A quota that is reached is an error of writing to SQLite; so is a full disk where it shares memory through a file.
        SqliteException { SqliteExtendedErrorCode: raw.SQLITE_IOERR_WRITE or raw.SQLITE_IOERR_SHMSIZE } => StorageFault.Full,
        IOException when NoRoom.Contains(fault.HResult) => StorageFault.Full,
        _ => Of(fault.InnerException),
    };

    /// <summary>Whether the exception, or what it wraps, says that the file is damaged or no database.</summary>
    public static bool IsCorrupt(Exception fault) =>
        fault.GetBaseException() is SqliteException { SqliteErrorCode: raw.SQLITE_NOTADB or raw.SQLITE_CORRUPT };

    /// <summary>Whether a row was refused because another has its key, or a value that may be there only once.</summary>
    public static bool IsDuplicate(Exception fault) =>
        fault.GetBaseException() is SqliteException { SqliteExtendedErrorCode: raw.SQLITE_CONSTRAINT_UNIQUE or raw.SQLITE_CONSTRAINT_PRIMARYKEY };
}
