using System.CommandLine;

namespace KafkaQuiz.Cli.Server;

/// <summary>
/// <c>serve</c>: the web application, as <c>./run</c> starts it in a checkout, with the same options and variables. An installed package brings its course along;
/// one in the current folder or above it goes first.
/// </summary>
internal static class ServeCommand
{
    public static Command Make(Speech say)
    {
        var command = new Command("serve", say.Of(
            "웹 서버를 시작합니다. 데이터는 현재 폴더의 data에 둡니다. 설정: serve --help",
            "Starts the web server, with its data in ./data. Settings: serve --help"))
        {
            TreatUnmatchedTokensAsErrors = false,
        };
        command.SetAction((parsed, _) => RunAsync(say, parsed.UnmatchedTokens, here: false));
        return command;
    }

    /// <param name="options">Of the server; a <c>--</c> among them, which other tools want there, means nothing.</param>
    /// <param name="here">Whether the server may run in this process: the parser of the other commands, once it runs, ends whatever does not stop within two seconds.</param>
    /// <returns>Its exit code.</returns>
    public static async Task<int> RunAsync(Speech say, IReadOnlyList<string> options, bool here)
    {
        var root = ContentRoot.Find();
        if (ServerProgram.Find(root) is not { } program)
        {
            Console.Error.WriteLine(say.Of("웹 애플리케이션이 아직 빌드되지 않았습니다. ./run을 한 번 실행하세요.", "The web application is not built yet: run ./run once."));
            return 2;
        }

        if (root is not null && string.IsNullOrEmpty(Environment.GetEnvironmentVariable(ServerProgram.Content))) Environment.SetEnvironmentVariable(ServerProgram.Content, root);
        string[] arguments = [.. options.Where(option => option != "--")];
        return here && ServerProgram.IsInstalled ? ServerProgram.Run(arguments) : await ServerProgram.BecomeAsync(program, arguments);
    }
}
