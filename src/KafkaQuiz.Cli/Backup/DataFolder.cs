using System.CommandLine;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;

namespace KafkaQuiz.Cli.Backup;

/// <summary>The server's data folder: <c>--data</c>, else <c>KAFKAQUIZ_DATA</c>, else <c>data</c> in the checkout, and without one in the current folder.</summary>
internal static class DataFolder
{
    public static Option<string?> Option(Speech say) => new("--data")
    {
        Description = say.Of("서버의 데이터 폴더(KAFKAQUIZ_DATA)", "The server's data folder (KAFKAQUIZ_DATA)"),
    };

    /// <summary>The database of a server with that data folder and that <c>--database</c>, else <c>KAFKAQUIZ_DATABASE</c>.</summary>
    public static IDatabaseEngine Engine(string? named, string? server) =>
        ServerDatabase.Open(server ?? Environment.GetEnvironmentVariable(ServerDatabase.Variable), Folder(named));

    /// <summary>The same for a command: where the text names no server, or nothing is there that has to be, it says so.</summary>
    /// <param name="say">The reader's language.</param>
    /// <param name="named"><c>--data</c>.</param>
    /// <param name="server"><c>--database</c>.</param>
    /// <param name="isThere">Whether a file must be there already.</param>
    /// <returns>Null where the command has to end.</returns>
    public static IDatabaseEngine? Open(Speech say, string? named, string? server, bool isThere)
    {
        try
        {
            var engine = Engine(named, server);
            if (named is null && ServerDatabase.FileOf(engine) is { } chosen && !File.Exists(chosen)) MentionProfile(say);
            MovedDatabase.ThrowIfMoved(engine);
            if (!isThere || ServerDatabase.FileOf(engine) is not { } file || File.Exists(file)) return engine;
            Console.Error.WriteLine(say.Of($"데이터베이스가 없습니다: {file}. --data로 폴더를 지정하세요.", $"There is no database at {file}. Set the folder with --data."));
        }
        catch (Exception fault) when (fault is FormatException or MovedDatabaseException)
        {
            Console.Error.WriteLine(fault.Message);
        }

        return null;
    }

    public static Option<string?> ServerOption(Speech say) => new("--database")
    {
        Description = say.Of("서버가 쓰는 PostgreSQL(KAFKAQUIZ_DATABASE)", "The server's PostgreSQL database (KAFKAQUIZ_DATABASE)"),
    };

    public static string Database(string? named) => Path.Combine(Folder(named), "kafkaquiz.db");

    public static string Backups(string? named) => Path.Combine(Folder(named), "backups");

    public static string Folder(string? named)
    {
        if (named is { Length: > 0 }) return Path.GetFullPath(named);
        if (Environment.GetEnvironmentVariable("KAFKAQUIZ_DATA") is { Length: > 0 } variable) return Path.GetFullPath(variable);
        return Path.Combine(ContentRoot.Checkout() ?? Directory.GetCurrentDirectory(), "data");
    }

    /// <summary>Somebody who only knows the launcher does not expect the other commands to use another folder.</summary>
    private static void MentionProfile(Speech say)
    {
        if (ProfileFolder.Find() is not { } profile || !File.Exists(Database(profile))) return;
        Console.Error.WriteLine(say.Of(
            $"이 명령은 {Folder(null)} 폴더를 씁니다. kafkaquiz start의 데이터를 쓰려면 다음 옵션을 붙이세요: --data \"{profile}\"",
            $"This command uses {Folder(null)}. For the data of kafkaquiz start, add --data \"{profile}\""));
    }
}
