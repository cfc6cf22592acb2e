using System.CommandLine;

namespace KafkaQuiz.Cli.Server;

/// <summary>
/// <c>serve</c>: the web application, as <c>./run</c> starts it in a checkout, with the same options and variables. An installed package brings its course along;
/// one in the current folder or above it goes first.
/// </summary>
internal static class ServeCommand
{
    public static Command Make(Speech say) => Make(say, ServerCommandLine.Serve, say.Of(
        "웹 서버를 시작합니다. 데이터는 현재 폴더의 data에 둡니다. 설정: serve --help",
        "Starts the web server, with its data in ./data. Settings: serve --help"));

    /// <summary><c>start</c>: the same server behind its launcher.</summary>
    public static Command MakeStart(Speech say) => Make(say, ServerCommandLine.Start, say.Of(
        "사이트를 시작하고 브라우저로 엽니다. 데이터는 사용자 폴더에 둡니다. 강의실에서는 start --classroom",
        "Starts the site with its data in your profile, and opens the browser. For a room: start --classroom"));

    /// <returns>The server's exit code.</returns>
    public static async Task<int> RunAsync(Speech say, ServerCommandLine line)
    {
        if (line.EnvironmentFile is { } file && !EnvironmentFile.TryApply(say, file)) return 2;
        var root = ContentRoot.Find();
        if (ServerProgram.Find(root) is not { } program)
        {
            Console.Error.WriteLine(say.Of("웹 애플리케이션이 아직 빌드되지 않았습니다. ./run을 한 번 실행하세요.", "The web application is not built yet: run ./run once."));
            return 2;
        }

        if (root is not null && string.IsNullOrEmpty(Environment.GetEnvironmentVariable(ServerProgram.Content))) Environment.SetEnvironmentVariable(ServerProgram.Content, root);
        string[] arguments = [.. line.Arguments];
        return ServerProgram.IsInstalled ? ServerProgram.Run(arguments) : await ServerProgram.BecomeAsync(program, arguments);
    }

    private static Command Make(Speech say, string name, string description)
    {
        var command = new Command(name, description) { TreatUnmatchedTokensAsErrors = false };
        command.SetAction((parsed, _) => RunAsync(say, ServerCommandLine.Parse([name, .. parsed.UnmatchedTokens])!));
        return command;
    }
}
