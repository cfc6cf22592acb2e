using System.Net;
using System.Net.Sockets;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about Docker Compose. The services only wait, because none of these claims needs a broker.</summary>
[Collection(nameof(OwnContainers))]
public sealed class ComposeClaimTests
{
    private const string OfProject = "--quiet --filter label=com.docker.compose.project=$NAME";
    private const string Idle = $"""
            image: {DockerProject.Image}
            command: [ sh, -c, "echo waiting; exec sleep 900" ]
            stop_signal: SIGKILL
        """;

    [NeedsKafka]
    public async Task Services_find_each_other_by_name_and_stop_down_and_down_v_remove_more_and_more()
    {
        CourseNotes.AssertSays("8.1", "Services share a network and find each other by name.");
        CourseNotes.AssertSays("8.5", "| `stop` | kept | kept | kept | | `down` | removed | removed | kept |");
        await using var docker = await DockerProject.CreateAsync();
        docker.Write("compose.yaml", Services("kafka-1", "kafka-2"));
        await docker.SucceedAsync("docker compose up -d");
        await docker.UntilAsync("docker compose exec -T kafka-1 getent hosts kafka-2");

        await docker.SucceedAsync("docker compose stop");
        Assert.Equal((2, 1, 1), await CountAsync(docker));
        string remains = await docker.SucceedAsync(CourseNotes.Block("8.5", "bash", "docker compose ps"));
        Assert.Matches($"(?s)kafka-1 .*Exited.*{docker.Name}_data", remains);

        await docker.SucceedAsync("docker compose down");
        Assert.Equal((0, 0, 1), await CountAsync(docker));

        await docker.SucceedAsync("docker compose down -v; docker image inspect $IMAGE");
        Assert.Equal((0, 0, 0), await CountAsync(docker));
    }

    [NeedsKafka]
    public async Task A_service_that_left_the_file_is_removed_only_as_an_orphan()
    {
        CourseNotes.AssertSays("8.5", "Nodes that were removed from it need `--remove-orphans`.");
        await using var docker = await DockerProject.CreateAsync();
        docker.Write("compose.yaml", Services("kafka-1", "kafka-2"));
        await docker.SucceedAsync("docker compose up -d");
        docker.Write("compose.yaml", Services("kafka-1"));

        // Some engines report an error for the network, which the orphan still uses.
        await docker.RunAsync("docker compose down");
        Assert.Equal(1, (await CountAsync(docker)).Containers);

        await docker.SucceedAsync("docker compose down --remove-orphans");
        Assert.Equal(0, (await CountAsync(docker)).Containers);
    }

    [NeedsKafka]
    public async Task Up_waits_for_health_checks_only_when_asked_and_leaves_unchanged_services_alone()
    {
        CourseNotes.AssertSays("8.3", "With `-d` alone it does not wait.");
        CourseNotes.AssertSays("8.3", "If nothing has changed, running it again leaves the nodes alone.");
        await using var docker = await DockerProject.CreateAsync();
        docker.Write("compose.yaml", $$"""
            services:
              kafka-1:
            {{Idle}}
                # Podman reports a container's network in a way that Compose takes for a change.
                network_mode: none
                healthcheck: { test: [ CMD, test, -f, /tmp/ready ], interval: 1s, start_period: 10m }
            """);
        await docker.SucceedAsync("docker compose up -d");
        string container = await docker.SucceedAsync("docker compose ps --quiet");
        string health = "docker inspect --format '{{.State.Health.Status}}' " + container;
        Assert.NotEqual("healthy", await docker.SucceedAsync(health));

        var waiting = docker.SucceedAsync($"{CourseNotes.Block("8.3", "bash", "--wait")}\n{health}");
        await docker.SucceedAsync($"docker exec {container} touch /tmp/ready");
        // Podman runs health checks by itself only under systemd.
        await docker.RunAsync($"podman healthcheck run {container}");

        Assert.Matches("(?m)^healthy$", await waiting);
        Assert.Equal(container, await docker.SucceedAsync("docker compose ps --quiet"));
    }

    [NeedsKafka]
    public async Task A_killed_service_shows_exit_code_137_and_no_error_in_its_log()
    {
        CourseNotes.AssertSays("8.3", "`Exited (137)`, no error in the log");
        await using var docker = await DockerProject.CreateAsync();
        docker.Write("compose.yaml", Services("kafka-1"));
        await docker.SucceedAsync("docker compose up -d");
        await docker.UntilAsync("docker compose logs kafka-1 | grep waiting");

        // The kernel uses the same signal when memory runs out.
        await docker.SucceedAsync("docker compose kill --signal SIGKILL");

        await docker.UntilAsync("docker compose ps -a | grep -F 'Exited (137)'");
        Assert.Equal("waiting", await docker.SucceedAsync("docker compose logs --no-log-prefix kafka-1"));
    }

    [NeedsKafka]
    public async Task The_service_of_the_note_publishes_on_loopback_only_and_does_not_start_if_its_port_is_taken()
    {
        CourseNotes.AssertSays("8.3", "`port is already allocated` or `address already in use`");
        await using var docker = await DockerProject.CreateAsync();
        string service = CourseNotes.Block("8.2", "yaml", "kafka-3") + "volumes: { data-3: {} }\n";
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();

        docker.Write("compose.yaml", service.Replace("127.0.0.1:9096:", $"{other.LocalEndpoint}:", StringComparison.Ordinal));
        Assert.Matches("port is already allocated|address already in use", await docker.FailAsync("docker compose up -d"));

        docker.Write("compose.yaml", service.Replace("127.0.0.1:9096:", "127.0.0.1::", StringComparison.Ordinal));
        await docker.SucceedAsync("docker compose up -d");
        Assert.StartsWith("127.0.0.1:", await docker.SucceedAsync("docker compose port kafka-3 9096"), StringComparison.Ordinal);
    }

    [NeedsKafka]
    public async Task Config_refuses_a_file_that_is_indented_with_tabs()
    {
        CourseNotes.AssertSays("8.2", "Indent with spaces, not with tabs.");
        await using var docker = await DockerProject.CreateAsync();
        docker.Write("compose.yaml", Services("kafka-1"));
        await docker.SucceedAsync("docker compose config");

        docker.Write("compose.yaml", Services("kafka-1").Replace("  ", "\t", StringComparison.Ordinal));

        Assert.Contains("yaml", await docker.FailAsync("docker compose config"), StringComparison.Ordinal);
    }

    private static string Services(params string[] names)
    {
        var services = names.Select(name => $"  {name}:\n{Idle}\n    volumes: [ 'data:/data' ]\n");
        return $"services:\n{string.Concat(services)}volumes: {{ data: {{}} }}\n";
    }

    private static async Task<(int Containers, int Networks, int Volumes)> CountAsync(DockerProject docker)
    {
        return (await LinesAsync("ps --all"), await LinesAsync("network ls"), await LinesAsync("volume ls"));

        async Task<int> LinesAsync(string list) =>
            (await docker.SucceedAsync($"docker {list} {OfProject}")).Split('\n', StringSplitOptions.RemoveEmptyEntries).Length;
    }
}
