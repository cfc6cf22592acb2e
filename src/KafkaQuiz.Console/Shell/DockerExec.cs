namespace KafkaQuiz.Console.Shell;

/// <summary>
/// <c>docker exec -it broker kafka-topics …</c> and <c>docker compose exec broker …</c> as readers of the course type them: there is
/// no Docker here, the command inside is run. <c>kubectl exec POD --</c>, <c>sudo</c>, <c>nohup</c> and <c>winpty</c> are passed over
/// likewise, and <see cref="RunClass"/> becomes its tool.
/// </summary>
internal static class DockerExec
{
    private const int MaxPrefixes = 16;

    private static readonly HashSet<string> WithValue =
    [
        "-u", "--user", "-w", "--workdir", "-e", "--env", "--index",
        "-f", "--file", "-p", "--project-name", "--project-directory", "--profile", "--env-file",
    ];

    /// <summary>The command inside all such prefixes.</summary>
    public static List<string> Strip(List<string> words)
    {
        for (int prefixes = 0; prefixes <= MaxPrefixes; prefixes++)
        {
            if (words is ["sudo" or "nohup" or "winpty", _, ..])
                words = words[1..];
            else if (words is ["docker" or "docker-compose" or "podman", ..])
                words = StripDocker(words);
            else if (FindPodCommand(words) is { } start && start < words.Count)
                words = words[start..];
            else if (words is [var shell, var script, ..] && Subshell.IsShell(shell) && IsKafkaScript(script))
                words = words[1..];
            else if (words.Count > 0 && IsRunClass(words[0]))
                words = RunClass.ToTool(words);
            else
                return words;
        }

        throw Subshell.NestedTooDeeply();
    }

    /// <summary>Where the command of <c>kubectl exec … --</c> or <c>kubectl run … --</c> begins; null in any other line.</summary>
    public static int? FindPodCommand(IReadOnlyList<string> words)
    {
        var own = words.TakeWhile(word => word != "--").ToList();
        bool runsInPod = own is ["kubectl" or "oc", ..] && own.Exists(word => word is "exec" or "run");
        return runsInPod && own.Count < words.Count ? own.Count + 1 : null;
    }

    private static bool IsRunClass(string word) => ToolTable.NameOf(word) == RunClass.Name;

    private static bool IsKafkaScript(string word) => ToolTable.FindEntry(word) is not null || IsRunClass(word);

    private static List<string> StripDocker(List<string> words)
    {
        int at = SkipOptions(words, words is [_, "compose" or "container", ..] ? 2 : 1);

        // The computer and its containers share one file system here, so only the container's name has to go.
        if (words.Skip(at).ToList() is ["cp", var source, var target])
            return ["cp", WithoutContainer(source), WithoutContainer(target)];
        if (words.ElementAtOrDefault(at) != "exec")
        {
            throw ShellFault.Refused(
                "이 콘솔에는 Docker가 없습니다. docker exec 뒤의 명령만 실행할 수 있습니다. 내 Kafka의 컨테이너는 내 컴퓨터의 터미널에서 다루세요.",
                "There is no Docker in this console; only the command after docker exec is run. "
                    + "Start and stop the containers of your own Kafka in a terminal on your computer.");
        }

        int container = SkipOptions(words, at + 1);
        PastedCharacters.RequireHyphens(words.Take(container + 1));
        return container + 1 < words.Count
            ? words[(container + 1)..]
            : throw ShellFault.Syntax("docker exec 뒤에 컨테이너 이름과 명령을 쓰세요.", "docker exec needs a container name and a command.");
    }

    private static string WithoutContainer(string path) => path[(path.IndexOf(':', StringComparison.Ordinal) + 1)..];

    private static int SkipOptions(List<string> words, int at)
    {
        while (at < words.Count && words[at].StartsWith('-'))
            at += WithValue.Contains(words[at]) ? 2 : 1;
        return at;
    }
}
