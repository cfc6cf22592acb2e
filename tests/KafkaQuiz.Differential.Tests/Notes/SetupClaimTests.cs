using System.Net;
using System.Net.Sockets;
using System.Text;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about the programs around Kafka: the Docker client and its plugin, curl and iostat.</summary>
[Collection(nameof(OwnContainers))]
public sealed class SetupClaimTests
{
    /// <summary>Stands in for the download of Compose: Docker takes any program that describes itself like this for a plugin.</summary>
    private const string Plugin = """
        #!/bin/sh
        echo '{"SchemaVersion": "0.1.0", "Vendor": "the downloaded plugin"}'
        """;

    [NeedsKafka]
    public async Task Docker_tells_a_daemon_that_is_not_running_from_a_socket_without_permission()
    {
        CourseNotes.AssertSays("6.1", "`Is the docker daemon running?` or `failed to connect to the docker API`");
        CourseNotes.AssertSays("8.1", "`Cannot connect to the Docker daemon` or `failed to connect to the docker API`");
        CourseNotes.AssertSays("6.1", "`permission denied … docker.sock`");
        await using var docker = await DockerProject.CreateAsync();
        const string List = """docker --host "unix://$PWD/docker.sock" ps""";

        Assert.Matches(
            @"Cannot connect to the Docker daemon.*Is the docker daemon running\?|failed to connect to the docker API",
            await docker.FailAsync(List));

        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(Path.Combine(docker.Folder, "docker.sock")));
        // File permissions do not hold for root.
        string asUser = Environment.IsPrivilegedProcess ? "setpriv --reuid=65534" : "";
        Assert.Matches(@"permission denied .*docker\.sock", await docker.FailAsync($"chmod 000 docker.sock; {asUser} {List}"));
    }

    [NeedsKafka]
    public async Task The_commands_of_the_note_install_a_plugin_that_Docker_finds_only_while_it_is_executable()
    {
        CourseNotes.AssertSays("8.1", "put it in `.docker/cli-plugins` in your home folder");
        CourseNotes.AssertSays("8.1", "`unknown command: docker compose` or `'compose' is not a docker command`");
        await using var docker = await DockerProject.CreateAsync();
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        string install = CourseNotes.Block("8.1", "bash", "cli-plugins")
            .Replace("/usr/local/lib/docker", ".docker", StringComparison.Ordinal)
            .Replace("https://github.com", $"http://{server.LocalEndpoint}", StringComparison.Ordinal)
            .Replace("sudo ", "", StringComparison.Ordinal);
        const string Compose = "unset DOCKER_CONFIG; HOME=$PWD docker compose";

        await Task.WhenAll(AnswerAsync(server, HttpStatusCode.OK, Plugin), docker.SucceedAsync(install));

        Assert.Contains("the downloaded plugin", await docker.SucceedAsync(Compose), StringComparison.Ordinal);
        Assert.Matches(
            "unknown command: docker compose|'compose' is not a docker command",
            await docker.FailAsync($"chmod -x .docker/cli-plugins/docker-compose; {Compose}"));
    }

    [NeedsKafka]
    public async Task Curl_saves_an_error_page_unless_it_has_the_option_f()
    {
        CourseNotes.AssertSays("8.1", "With `-f`, `curl` fails if the URL does not exist. Without it, an error page is saved");
        await using var docker = await DockerProject.CreateAsync();
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        string fetch = CourseNotes.Block("8.2", "bash", "curl")
            .Replace("http://localhost:5080", $"http://{server.LocalEndpoint}", StringComparison.Ordinal);
        const string Page = "<!DOCTYPE html>";

        await Task.WhenAll(AnswerAsync(server, HttpStatusCode.NotFound, Page), docker.FailAsync(fetch));

        var withoutOption = docker.SucceedAsync(fetch.Replace("-fL", "-sL", StringComparison.Ordinal));
        await AnswerAsync(server, HttpStatusCode.NotFound, Page);
        Assert.Equal(Page, await withoutOption);
    }

    [NeedsKafka]
    public async Task A_program_for_another_processor_gives_an_exec_format_error()
    {
        CourseNotes.AssertSays("8.1", "| `Exec format error` | the file is for another processor");
        await using var docker = await DockerProject.CreateAsync();

        // Byte 18 of an ELF file names the processor. 75 is the VAX, for which no emulator is registered.
        string printed = await docker.FailAsync("""cp /bin/sh other; printf '\113' | dd of=other bs=1 seek=18 conv=notrunc; ./other""");

        Assert.Matches("Exec format error|cannot execute binary file", printed);
    }

    [NeedsKafka]
    public async Task Iostat_has_the_columns_that_the_note_explains()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && (await Shell.RunAsync("command -v iostat")).Code == 0, "Needs iostat of Linux");

        string printed = await Shell.RunAsync("iostat -x").SucceedAsync();

        Assert.All(["w/s", "wkB/s", "w_await", "aqu-sz"], column =>
        {
            CourseNotes.AssertSays("9.1", $"`{column}`");
            Assert.Contains($" {column} ", printed, StringComparison.Ordinal);
        });
    }

    /// <summary>Answers one HTTP request.</summary>
    private static async Task AnswerAsync(TcpListener server, HttpStatusCode status, string body)
    {
        using var limit = new CancellationTokenSource(Patience.Limit);
        using var client = await server.AcceptTcpClientAsync(limit.Token);
        using var request = new StreamReader(client.GetStream());
        while (!string.IsNullOrEmpty(await request.ReadLineAsync(limit.Token)))
        {
            // Closing with unread headers would reset the connection.
        }
        string response = $"HTTP/1.1 {(int)status} {status}\r\nContent-Length: {body.Length}\r\n\r\n{body}";
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(response), limit.Token);
    }
}
