using Microsoft.Data.Sqlite;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>Files inside a backup. Their table is no part of the schema, and a restore leaves it out of the database.</summary>
public sealed class BackupAttachments : IDisposable
{
    internal const string Table = "__Attachments";

    private const int PieceSize = 1 << 20;

    private readonly SqliteConnection _backup;
    private readonly byte[] _buffer = new byte[PieceSize];

    private BackupAttachments(SqliteConnection backup) => _backup = backup;

    /// <summary>Opens a backup that is still being written. It is synced and checked afterwards, so it needs no journal.</summary>
    public static BackupAttachments Create(string file)
    {
        var backup = SqliteBackup.Open(file, SqliteOpenMode.ReadWrite);
        try
        {
            backup.Run(
                $"""
                PRAGMA journal_mode = OFF;
                PRAGMA synchronous = OFF;
                DROP TABLE IF EXISTS "{Table}";
                CREATE TABLE "{Table}" ("Name" TEXT NOT NULL, "Number" INTEGER NOT NULL, "Bytes" BLOB NOT NULL, PRIMARY KEY ("Name", "Number"))
                """);
            return new BackupAttachments(backup);
        }
        catch
        {
            backup.Dispose();
            throw;
        }
    }

    public static BackupAttachments OpenRead(string file) => new(SqliteBackup.Open(file, SqliteOpenMode.ReadOnly));

    /// <summary>Whether the backup has a table, which depends on the version that made its database.</summary>
    public bool HasTable(string name) => _backup.Value("SELECT 1 FROM sqlite_schema WHERE name = @p1", name) is not null;

    public IReadOnlyList<string> ListNames() => HasTable(Table) ? _backup.Names($"""SELECT DISTINCT "Name" FROM "{Table}" """) : [];

    /// <summary>The XML of the backup's Data Protection keys, with which some of its files are encrypted.</summary>
    public IReadOnlyList<string> ListProtectionKeys() => _backup.Names("""SELECT "Xml" FROM "DataProtectionKeys" WHERE "Xml" <> '' """);

    public HashSet<Guid> ListGuests() => [.. _backup.Names("""SELECT "Id" FROM "Users" WHERE "IsGuest" """).Select(Guid.Parse)];

    public void Add(string name, Stream content)
    {
        for (int number = 0, length = PieceSize; length == PieceSize; number++)
        {
            length = content.ReadAtLeast(_buffer, PieceSize, throwOnEndOfStream: false);
            AddPiece(name, number, _buffer[..length]);
        }
    }

    /// <summary>The pieces of a file are numbered from 0, and may be added in any order.</summary>
    public void AddPiece(string name, int number, byte[] bytes) =>
        _backup.Run($"""INSERT INTO "{Table}" VALUES (@p1, @p2, @p3)""", name, number, bytes);

    public void CopyTo(string name, Stream target)
    {
        const string Piece = $"""SELECT "Bytes" FROM "{Table}" WHERE "Name" = @p1 AND "Number" = @p2""";
        for (int number = 0; _backup.Value(Piece, name, number) is byte[] bytes; number++) target.Write(bytes);
    }

    public void Dispose() => _backup.Dispose();
}
