using System.Net.Sockets;
using KafkaQuiz.Data.Writing;
using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>Tells what keeps a database server from answering from faults of the program.</summary>
public static class PostgreSqlFaults
{
    private const string IdleInTransactionTimeout = "25P03";

    /// <returns>Null where the exception, or what it wraps, is of another kind.</returns>
    public static StorageFault? Of(Exception? fault) => fault switch
    {
        null => null,
        PostgresException { SqlState: PostgresErrorCodes.DiskFull } => StorageFault.Full,
        PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable or PostgresErrorCodes.QueryCanceled } => StorageFault.Busy,
        PostgresException answer when IsConflict(answer) => StorageFault.Busy,
        // Also a server that starts, stops, or has no connection left.
        PostgresException { IsTransient: true } or PostgresException { SqlState: PostgresErrorCodes.AdminShutdown or PostgresErrorCodes.CrashShutdown or PostgresErrorCodes.CannotConnectNow } => StorageFault.Unreachable,
        PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } => StorageFault.Unreachable,
        PostgresException { SqlState: IdleInTransactionTimeout } => StorageFault.Unreachable,
        // How PgBouncer reports that it has no server, or that a client waited too long for one.
        PostgresException { SqlState: PostgresErrorCodes.ProtocolViolation, InvariantSeverity: not "ERROR" } => StorageFault.Unreachable,
        PostgresException => null,
        NpgsqlException { InnerException: PostgresException inner } => Of(inner),
        NpgsqlException => StorageFault.Unreachable,
        _ => Of(fault.InnerException),
    };

    /// <summary>Whether the transaction got in another's way and would pass if it began again.</summary>
    internal static bool IsConflict(Exception fault) => fault.GetBaseException() is PostgresException
    {
        SqlState: PostgresErrorCodes.SerializationFailure or PostgresErrorCodes.DeadlockDetected,
    };

    /// <summary>Whether a row was refused because another has its key, or a value that may be there only once.</summary>
    public static bool IsDuplicate(Exception fault) => fault.GetBaseException() is PostgresException { SqlState: PostgresErrorCodes.UniqueViolation };

    /// <returns>Why a start failed and what to do, in one line; null for a fault that is not the server's.</returns>
    internal static string? Explain(Exception fault, string place) => fault switch
    {
        PostgresException { SqlState: PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification } =>
            $"{place}: 데이터베이스 서버가 사용자 이름이나 비밀번호를 받아들이지 않습니다. KAFKAQUIZ_DATABASE를 확인하세요. / the database server refuses the user name or password. Check KAFKAQUIZ_DATABASE.",
        PostgresException { SqlState: PostgresErrorCodes.InvalidCatalogName } =>
            $"{place}: 이 이름의 데이터베이스가 없습니다. 서버에서 만든 뒤(createdb) 다시 시작하세요. / there is no database of that name. Create it on the server (createdb) and start again.",
        PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege } denied =>
            $"{place}: 테이블을 만들 권한이 없습니다. 데이터베이스의 소유자로 접속하세요. / the user may not create tables. Connect as the owner of the database. ({denied.MessageText})",
        PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } =>
            $"{place}: 읽기 전용(스탠바이) 서버입니다. 프라이머리를 지정하거나 모든 호스트를 쉼표로 나열하세요. / "
            + "the server is a read-only standby. Specify the primary, or list all hosts, separated by commas.",
        // Whatever else the server or a pooler refuses, its own words name the cause.
        PostgresException refused =>
            $"{place}: 데이터베이스 서버가 요청을 거부했습니다. / the database server refused. ({refused.SqlState}: {refused.MessageText})",
        NpgsqlException when place.Contains(',', StringComparison.Ordinal) && Of(fault) == StorageFault.Unreachable =>
            $"{place}: 쓰기가 가능한 서버가 없습니다. 프라이머리가 실행 중인지 확인하세요. / "
            + $"none of the hosts accepts writes. Check that the primary is running. ({fault.GetBaseException().Message})",
        NpgsqlException { InnerException: SocketException or IOException or TimeoutException } or NpgsqlException when Of(fault) == StorageFault.Unreachable =>
            $"{place}: 데이터베이스 서버에 연결하지 못했습니다. 서버가 실행 중인지, 주소와 포트가 맞는지 확인하세요. / the database server does not answer. Check that it runs, and its address and port. ({fault.Message})",
        { InnerException: { } inner } => Explain(inner, place),
        _ => null,
    };
}
