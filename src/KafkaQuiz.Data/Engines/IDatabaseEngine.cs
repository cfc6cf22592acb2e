using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Engines;

/// <summary>
/// One database on one of the engines that KafkaQuiz runs on. Everything that differs between engines stands behind this interface; whoever
/// uses the database sees no other difference.
/// </summary>
public interface IDatabaseEngine
{
    /// <summary>Where the database is, in words for people: a file, or a host and a name; never a password.</summary>
    string Place { get; }

    /// <summary>Whether a write transaction makes all other writes wait.</summary>
    bool HasSingleWriter => false;

    /// <summary>Points a context at the database.</summary>
    DbContextOptionsBuilder Use(DbContextOptionsBuilder options);

    /// <summary>The writer of small durable writes; one for a process. It is disposed of asynchronously.</summary>
    IDurableWriter CreateWriter();

    /// <summary>The reader of what every request needs; one for a process.</summary>
    IDatabaseReader CreateReader();

    /// <summary>Closes pooled connections that keep a database file open, so that the file can be deleted.</summary>
    void ReleaseFiles()
    {
    }

    /// <summary>Makes the tables of an empty database, and sees whether another has those of this version: quicker than <see cref="MigrateAsync"/>, and without a context.</summary>
    /// <returns>False where <see cref="MigrateAsync"/> has to do it; nothing was changed then.</returns>
    Task<bool> TryPrepareAsync(CancellationToken cancellationToken) => Task.FromResult(false);

    /// <summary>Brings the tables to this program's version, one process at a time; what was there before can be had back if that fails.</summary>
    /// <param name="database">A context of this engine.</param>
    /// <param name="cancellationToken">Ends the waiting for another process.</param>
    /// <exception cref="UnknownSchemaException">A newer version of KafkaQuiz made the database.</exception>
    Task MigrateAsync(KafkaQuizDbContext database, CancellationToken cancellationToken);

    /// <returns>What keeps the database from answering, or null where the exception, or what it wraps, is of another kind.</returns>
    StorageFault? FaultOf(Exception? fault);

    /// <summary>Whether a row was refused because another has its key, or a value that may be there only once.</summary>
    bool IsDuplicate(Exception fault);

    /// <returns>Why a start failed and what to do, in one line in Korean and English; null for a fault that is not the database's.</returns>
    string? Explain(Exception fault);
}
