using System.Text.RegularExpressions;
using KafkaQuiz.Console.Cluster;
using KafkaQuiz.Console.Features;
using KafkaQuiz.Console.Machine;
using KafkaQuiz.Console.Options.Argparse;

namespace KafkaQuiz.Console.Servers;

/// <summary>kafka-storage: formats log directories on the session's machine, which says what StorageTool.java says.</summary>
internal sealed partial class StorageTool : Tool
{
    public override string Name => "kafka-storage";

    public override async Task<int> RunAsync(ToolContext context, CancellationToken cancel)
    {
        try
        {
            return await RunAsync(context, ArgparseParser.Parse(Name, context.Arguments), cancel);
        }
        catch (ArgparseFault fault)
        {
            throw fault.Print(context, Name);
        }
        catch (TerseException e)
        {
            context.ErrorLine(e.Message);
            return 1;
        }
        catch (JavaException e)
        {
            context.Error.Write("Exception in thread \"main\" " + e.Trace());
            return 1;
        }
    }

    private async Task<int> RunAsync(ToolContext context, ArgparseResult arguments, CancellationToken cancel)
    {
        switch (arguments.Command)
        {
            case "random-uuid":
                context.Line(RandomId());
                return 0;
            case "version-mapping":
                FeatureLevels.PrintMapping(context, arguments.ValueOf("--release-version"));
                return 0;
            case "feature-dependencies":
                FeatureLevels.PrintDependencies(context, arguments.ValuesOf("--feature"));
                return 0;
        }
        var machine = context.RequireMachine(Name);
        if (arguments.Has("--add-scram"))
            throw RefuseScram(context.Session, arguments.ValuesOf("--add-scram"));
        var path = arguments.ValueOf("--config")!;
        var properties = context.Session.Files.Read(path) ?? throw new JavaException("java.nio.file.NoSuchFileException", path);
        var result = arguments.Command == "info" ? await machine.StorageInfoAsync(properties, cancel) : await machine.FormatAsync(properties, new MachineFormat(
            arguments.ValueOf("--cluster-id")!, arguments.Has("--ignore-formatted"), arguments.Has("--standalone"), arguments.Has("--no-initial-controllers"),
            arguments.ValueOf("--initial-controllers"), arguments.ValueOf("--release-version"), arguments.ValuesOf("--feature")), cancel);
        context.Out.Write(result.Out);
        context.Error.Write(result.Error);
        return result.ExitCode;
    }

    private static Shell.ShellFault RefuseScram(ConsoleSession session, IEnumerable<string> credentials)
    {
        string commands = string.Join('\n', credentials.Select(credential =>
        {
            string user = UserName().Match(credential) is { Success: true } name ? name.Groups["name"].Value : "NAME";
            return LoginAdvice.AddScram(session, user, credential.Split('=')[0]);
        }));
        return Shell.ShellFault.Refused(
            $"이 콘솔은 --add-scram을 지원하지 않습니다. 서버가 실행 중일 때 PASSWORD 자리에 비밀번호를 넣어 사용자를 추가하세요.\n{commands}",
            $"This console does not support --add-scram. Once the server runs, add the user, with the password for PASSWORD:\n{commands}");
    }

    [GeneratedRegex("""[\[,]\s*name="?(?<name>[^,"\]]+)""")]
    private static partial Regex UserName();

    /// <summary>Uuid.randomUuid: its text never begins with a dash, so that it can be an argument.</summary>
    private static string RandomId()
    {
        string id;
        do
            id = KafkaId.Text(Guid.NewGuid());
        while (id[0] == '-');
        return id;
    }
}
