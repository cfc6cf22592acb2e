using System.Net;

namespace KafkaQuiz.Console.Shell;

/// <summary>What to say when a command fails on a practice machine because it names a host or folder of a tutorial's containers.</summary>
internal static class ContainerAdvice
{
    private const string ImageFolder = "/opt/kafka";

    /// <returns>A line; null if the arguments name neither.</returns>
    public static string? Find(ConsoleSession session, List<string> arguments)
    {
        if (session.Machine is not { } machine)
            return null;
        var hosts = FindBootstrapHosts(arguments);
        if (hosts.Count > 0 && !hosts.Any(host => machine.IsHere(host) || IPAddress.TryParse(host, out _)))
        {
            string option = $"--bootstrap-server {session.Cluster.BootstrapServers}";
            return session.Text(
                $"{hosts[0]}: 연습 클러스터에 없는 호스트입니다. 주소를 이렇게 바꾸세요: {option}\n",
                $"{hosts[0]}: the practice cluster has no such host. Use {option}\n");
        }

        if (arguments.Any(word => word.StartsWith(ImageFolder, StringComparison.Ordinal)) && !session.Files.IsFolder(ImageFolder))
        {
            return session.Text(
                $"여기에는 {ImageFolder} 폴더가 없습니다. Kafka 도구는 어느 폴더에서나 실행되고, 설정 파일은 이렇게 찾습니다: ls ~/config\n",
                $"There is no {ImageFolder} here. Kafka's tools run from any folder. For the settings files, use ls ~/config\n");
        }

        return null;
    }

    private static List<string> FindBootstrapHosts(List<string> arguments)
    {
        var words = arguments.SelectMany(word => word.Split('=', 2));
        string servers = words.SkipWhile(word => word != "--bootstrap-server").ElementAtOrDefault(1) ?? "";
        var addresses = servers.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return [.. addresses.Select(address => HostPort.ReadAsKafka(address)?.Host).OfType<string>()];
    }
}
