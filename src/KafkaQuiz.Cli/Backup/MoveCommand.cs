using System.CommandLine;
using System.Data.Common;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;

namespace KafkaQuiz.Cli.Backup;

/// <summary><c>kafkaquiz move --to …</c>: takes everything from a server on SQLite to PostgreSQL, or back, and compares every row.</summary>
internal static class MoveCommand
{
    public static Command Make(Speech say)
    {
        var to = new Option<string>("--to")
        {
            Required = true,
            Description = say.Of("이전 대상: PostgreSQL 서버(Host=…;Database=…;Username=…), 또는 SQLite를 둘 데이터 폴더", "Destination: a PostgreSQL server (Host=…;Database=…;Username=…), or a data folder for SQLite"),
        };
        var data = DataFolder.Option(say);
        var server = DataFolder.ServerOption(say);
        var replace = new Option<bool>("--replace") { Description = say.Of("이전 대상에 있는 기존 계정과 기록을 삭제합니다", "Delete existing accounts and work at the destination") };
        var command = new Command("move", say.Of("데이터베이스 전체를 이전합니다. 먼저 서버를 중지하세요", "Moves the whole database; stop the server first")) { to, data, server, replace };
        command.SetAction((parsed, cancel) => RunAsync(say, parsed.GetValue(to)!, parsed.GetValue(data), parsed.GetValue(server), parsed.GetValue(replace), cancel));
        return command;
    }

    private static async Task<int> RunAsync(Speech say, string target, string? data, string? server, bool replace, CancellationToken cancellationToken)
    {
        IDatabaseEngine from, to;
        try
        {
            from = DataFolder.Engine(data, server);
            MovedDatabase.ThrowIfMoved(from);
            to = ServerDatabase.LooksLikeServer(target)
                ? ServerDatabase.Open(target, "")
                : ServerDatabase.Open(null, OwnerOnly.CreateFolder(target).FullName);
        }
        catch (Exception fault) when (fault is FormatException or MovedDatabaseException or IOException or UnauthorizedAccessException)
        {
            return Fail(fault.Message);
        }

        if (from.Place == to.Place) return Fail(say.Of($"원본과 대상이 같습니다: {to.Place}", $"Source and destination are the same: {to.Place}"));
        if (ServerDatabase.FileOf(from) is { } database && !File.Exists(database))
            return Fail(say.Of($"데이터베이스가 없습니다: {database}. --data로 폴더를 지정하세요.", $"There is no database at {database}. Set the folder with --data."));
        try
        {
            await DatabaseMove.RunAsync(from, to, replace, new TableLines(Console.Out), cancellationToken);
            MovedDatabase.Record(from, to);
            // A server on SQLite keeps practice clusters in files.
            if (ServerDatabase.FileOf(from) is null && ServerDatabase.FileOf(to) is { } file) await PracticeFiles.WriteAsync(from, Path.GetDirectoryName(file)!, cancellationToken);
        }
        catch (TargetInUseException)
        {
            return Fail(say.Of(
                $"{to.Place}에 이미 계정이 있습니다. 지우고 옮기려면 --replace를 붙이세요. 아무것도 바꾸지 않았습니다.",
                $"{to.Place} already has accounts. Add --replace to delete them. Nothing was changed."));
        }
        catch (InvalidDataException fault)
        {
            return Fail(say.Of($"이전한 데이터가 원본과 달라 취소했습니다: {fault.Message}", $"The copy differs from the source, so nothing was changed: {fault.Message}"));
        }
        catch (Exception fault) when ((to.Explain(fault) ?? from.Explain(fault)) is { } why)
        {
            return Fail(why);
        }
        catch (Exception fault) when (fault.GetBaseException() is DbException or IOException or UnauthorizedAccessException)
        {
            return Fail(say.Of($"이전에 실패했습니다. 원본은 그대로입니다: {fault.GetBaseException().Message}", $"The move failed; the source is unchanged: {fault.GetBaseException().Message}"));
        }

        Console.WriteLine(say.Of($"이전을 완료하고 모든 행을 검증했습니다: {from.Place} → {to.Place}", $"Moved the database and verified every row: {from.Place} → {to.Place}"));
        if (ServerDatabase.FileOf(to) is null) Console.WriteLine(say.Of($"이제 {ServerDatabase.Variable}에 이 데이터베이스를 지정하고 서버를 시작하세요.", $"Now set {ServerDatabase.Variable} to this database and start the server."));
        return 0;
    }

    private static int Fail(string message)
    {
        Console.Error.WriteLine(message);
        return 1;
    }
}
