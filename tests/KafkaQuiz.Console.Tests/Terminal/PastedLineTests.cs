using KafkaQuiz.Console.Terminal;

namespace KafkaQuiz.Console.Tests.Terminal;

/// <summary>Commands that were copied from tutorials with their prompts and line continuations.</summary>
public sealed class PastedLineTests
{
    private const string Version = "4.3.1\n";

    [Theory]
    [InlineData("$> ")]
    [InlineData("$>")]
    [InlineData("$ ")]
    [InlineData("  %> ")]
    [InlineData("❯ ")]
    [InlineData("> ")]
    [InlineData(">")]
    [InlineData(">./")]
    [InlineData("> docker exec -it kafka ")]
    [InlineData("➜ ")]
    [InlineData("➜  ")]
    [InlineData("➜  ~ ")]
    [InlineData("➜  kafka  bin/")]
    [InlineData("➜ kafka_2.13-4.3.1 bin/")]
    [InlineData("➜  kafka git:(trunk) ✗ ")]
    [InlineData("➜  docker docker exec kafka ")]
    [InlineData("➜  docker exec kafka ")]
    [InlineData("@amy ➜ /workspaces/kafka (main) $ ")]
    [InlineData("[user@host ~]$ ")]
    [InlineData("[root@ip-10-0-0-1 kafka]#")]
    [InlineData("(base) user@host:~/kafka$ ")]
    [InlineData("user@MacBook-Pro kafka_2.13-4.3.1 % ")]
    [InlineData("bash-5.1# ")]
    [InlineData("3f2a9c1b:/opt/kafka/bin$ ")]
    [InlineData("PS> ")]
    [InlineData("PS /home/user> ")]
    [InlineData(@"PS C:\Program Files\kafka> .\bin\windows\")]
    [InlineData(@"C:\kafka>")]
    [InlineData(@"C:\>")]
    [InlineData(@"D:\바탕 화면\kafka_2.13-4.3.1> bin\windows\")]
    public async Task A_copied_prompt_is_skipped(string prompt) =>
        Assert.Equal(Version, await PasteAsync(prompt + "kafka-topics --version"));

    [Theory]
    [InlineData("kafka-topics.bat ^\n  --version")]
    [InlineData("C:\\kafka>bin\\windows\\kafka-topics.bat ^ \r\nMore? --list ^\r\nMore? --version\r\n")]
    [InlineData("kafka-topics.bat `\n  --list `\n  --version")]
    [InlineData("PS C:\\kafka> .\\bin\\windows\\kafka-topics.bat `\n>> --version")]
    [InlineData("docker exec -it kafka ^\n  kafka-topics.sh ^\n  --version")]
    [InlineData("kubectl exec -it kafka-0 -- \\\n  kafka-topics.sh --version")]
    [InlineData("$> $KAFKA_HOME/bin/kafka-topics.sh \\\n> --version")]
    public async Task A_continued_command_runs_as_one(string lines) => Assert.Equal(Version, await PasteAsync(lines));

    [Theory]
    [InlineData("echo a ^\necho b", "a ^\nb\n")]
    [InlineData("kafka-topics --version | grep ^\necho b", Version + "b\n")]
    [InlineData("kafka-topics --version --config a=^\necho b", Version + "b\n")]
    [InlineData("echo `\necho a\n`", "a\n")]
    [InlineData("echo a \\\n> f\ncat f", "a\n")]
    [InlineData("C:\\kafka\\bin\\windows\\kafka-topics.bat --version>f; cat f", Version)]
    [InlineData("echo a > f\n> f\ncat f", "")]
    [InlineData(">kafka-notes.txt echo a\ncat kafka-notes.txt", "a\n")]
    [InlineData("> f kafka-topics --version\n>>f echo a\ncat f", Version + "a\n")]
    [InlineData("➜ echo a\n➜  kafka echo b\n> echo c", "a\nb\nc\n")]
    [InlineData("cat <<EOF\n$> a ^\nEOF", "$> a ^\n")]
    public async Task What_only_looks_like_them_keeps_its_meaning(string lines, string output) =>
        Assert.Equal(output, await PasteAsync(lines));

    private static async Task<string> PasteAsync(string lines)
    {
        var session = new ConsoleSession(ConsoleCluster.Any("127.0.0.1:1")) { Language = ConsoleLanguage.English };
        await using var terminal = new ConsoleTerminal(session);
        terminal.Enter(lines);
        await terminal.WhenIdle.WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
        Assert.False(terminal.IsContinuing);
        return string.Concat(terminal.Transcript.From(0)
            .Where(chunk => chunk.Kind is ConsoleChunkKind.Output or ConsoleChunkKind.Error)
            .Select(chunk => chunk.Text));
    }
}
