using System.Globalization;
using KafkaQuiz.Practice;
using Spectre.Console;
using static KafkaQuiz.Content.EnglishText;

namespace KafkaQuiz.Cli.Cluster;

/// <summary>For people; the bootstrap servers stand alone on the first line of standard output.</summary>
internal sealed class TextShellOutput(Speech say) : ShellOutput
{
    private readonly IAnsiConsole _console = PlainConsole.Make();

    public override void Ready(PracticeCluster cluster, PracticeClusterOptions options, string? clientConfig, TimeSpan took)
    {
        Console.WriteLine(cluster.BootstrapServers);
        string milliseconds = took.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture);
        Console.WriteLine(say.Of(
            $"브로커 {options.Brokers}개가 {milliseconds} ms 만에 준비되었습니다. 데이터는 메모리에만 있으며 종료하면 사라집니다.",
            $"{Plural(options.Brokers, "broker")}, ready in {milliseconds} ms. Data is kept in memory only and is lost on exit."));
        if (clientConfig is not null)
            Console.WriteLine(say.Of($"SASL과 ACL이 켜져 있습니다. 슈퍼 유저의 접속 설정(비밀번호 포함, 종료할 때 삭제): {clientConfig} (예: kafka-topics.sh --command-config)", $"SASL and ACLs are on. A super user's client config, including the password, is in this file until exit: {clientConfig} (use it with kafka-topics.sh --command-config)"));
        Console.WriteLine(StandardInput.IsTerminal
            ? say.Of("명령: status, stop 2, start 2, advance 1h, … (help로 모두 보기). 종료: quit 또는 Ctrl+C.", "Commands: status, stop 2, start 2, advance 1h, … (help lists all). To exit: quit or Ctrl+C.")
            : say.Of("표준 입력으로 명령을 받습니다 (help). 종료: quit, SIGINT, SIGTERM.", "Reads commands from standard input (help). To exit: quit, SIGINT, SIGTERM."));
        Prompt();
    }

    public override void Reply(string line, ShellReply reply)
    {
        if (reply.Status is { } status)
            StatusView.Write(say, status, _console);
        else if (reply.Text.Length > 0)
            (reply.IsOk ? Console.Out : Console.Error).WriteLine(reply.Text);
    }

    public override void Prompt()
    {
        if (StandardInput.IsTerminal && !Console.IsOutputRedirected)
            Console.Write("kafka> ");
    }

    public override void Ended() => Console.WriteLine(say.Of("클러스터를 종료했습니다.", "The cluster has shut down."));
}
