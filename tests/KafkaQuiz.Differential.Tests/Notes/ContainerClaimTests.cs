using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about containers, images and volumes.</summary>
[Collection(nameof(OwnContainers))]
public sealed class ContainerClaimTests
{
    private const string Tools = "docker exec -i $NAME /opt/kafka/bin/";
    private const string Server = "--bootstrap-server localhost:9092";
    private const string UntilStarted = "docker logs $NAME 2>&1 | grep 'Kafka Server started'";

    [NeedsKafka]
    public async Task The_broker_of_the_note_answers_on_the_host_port_and_keeps_its_records_until_the_container_is_removed()
    {
        CourseNotes.AssertSays("6.2", "They survive a stop and a start, but `docker rm` deletes them, too.");
        await using var docker = await DockerProject.CreateAsync();
        string run = CourseNotes.Block("6.2", "bash", "docker run")
            .Replace("--name kafka", "--name $NAME", StringComparison.Ordinal)
            .Replace("-p 9092:9092", "-p 127.0.0.1::9092", StringComparison.Ordinal);

        await docker.SucceedAsync(run);
        await docker.UntilAsync(UntilStarted);
        await AssertKafkaAnswersAsync(IPEndPoint.Parse(await docker.SucceedAsync("docker port $NAME 9092/tcp")));
        await docker.SucceedAsync($"echo hello | {Tools}kafka-console-producer.sh {Server} --topic greetings");

        await docker.SucceedAsync("docker stop $NAME; docker cp $NAME:/tmp/kraft-combined-logs/greetings-0 .");
        await docker.SucceedAsync("grep hello greetings-0/*.log");

        await docker.SucceedAsync($"docker rm --volumes $NAME; {run}");
        await docker.UntilAsync(UntilStarted);
        Assert.Empty(await docker.SucceedAsync($"{Tools}kafka-topics.sh {Server} --list"));
    }

    [NeedsKafka]
    public async Task A_stopped_container_starts_again_with_its_files()
    {
        CourseNotes.AssertSays("6.4", "it stops; `docker start` resumes it");
        await using var docker = await DockerProject.CreateAsync();
        await docker.SucceedAsync("docker run -d --name $NAME --stop-signal SIGKILL $IMAGE sleep 900");

        await docker.SucceedAsync("docker exec $NAME touch /tmp/kept; docker stop $NAME; docker start $NAME");

        Assert.Equal("/tmp/kept", await docker.SucceedAsync("docker exec $NAME ls /tmp/kept"));
    }

    [NeedsKafka]
    public async Task The_image_starts_with_the_settings_of_a_mounted_folder()
    {
        const string Mount = "/mnt/shared/config";
        CourseNotes.AssertSays("7.1", $"mount the folder with `server.properties` at `{Mount}`");
        await using var docker = await DockerProject.CreateAsync();
        docker.Write("server.properties", """
            process.roles=broker,controller
            node.id=7
            controller.quorum.voters=7@localhost:9093
            listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
            controller.listener.names=CONTROLLER
            log.dirs=/tmp/records
            """);

        await docker.SucceedAsync($"""docker run -d --name $NAME -v "$PWD:{Mount}:ro" $IMAGE""");

        await docker.UntilAsync(UntilStarted);
        Assert.Contains("[KafkaRaftServer nodeId=7]", await docker.SucceedAsync("docker logs $NAME"), StringComparison.Ordinal);
    }

    [NeedsKafka]
    public async Task A_volume_outlives_its_container_and_a_stopped_container_keeps_its_name()
    {
        CourseNotes.AssertSays("6.4", "Records in a named volume outlive the container.");
        CourseNotes.AssertSays("6.4", "`docker run` with the name of a stopped container says that the name is taken.");
        await using var docker = await DockerProject.CreateAsync();
        const string Run = "docker run --user 0 --name $NAME -v $NAME:/data $IMAGE";

        await docker.SucceedAsync($"{Run} touch /data/kept /tmp/lost");
        Assert.Contains("already in use", await docker.FailAsync($"{Run} true"), StringComparison.Ordinal);
        await docker.SucceedAsync($"docker rm --volumes $NAME; {Run} test -f /data/kept -a ! -f /tmp/lost");
        await docker.SucceedAsync($"docker rm --volumes $NAME; docker volume rm $NAME; {Run} test ! -f /data/kept");

        await docker.SucceedAsync("docker tag $IMAGE $NAME; docker image inspect $NAME; docker rmi $NAME");
        await docker.FailAsync("docker image inspect $NAME");
    }

    [NeedsKafka]
    public async Task A_container_shares_the_kernel_and_reads_any_file_of_the_host_that_is_mounted()
    {
        CourseNotes.AssertSays("6.1", "it shares the host's kernel");
        CourseNotes.AssertSays("6.1", "can access every file on the server through a container");
        await using var docker = await DockerProject.CreateAsync();
        await docker.SucceedAsync("echo private >file; chmod 000 file");

        string printed = await docker.SucceedAsync("""docker run --rm --user 0 -v "$PWD:/host" $IMAGE sh -c 'uname -r; cat /host/file'""");

        Assert.Equal([await docker.SucceedAsync("docker info --format '{{.KernelVersion}}'"), "private"], printed.Split('\n'));
    }

    [NeedsKafka]
    public async Task Pruning_removes_stopped_containers()
    {
        CourseNotes.AssertSays("6.4", "removes unused networks, untagged images and **all stopped containers**");
        await using var docker = await DockerProject.CreateAsync();
        await docker.SucceedAsync("docker run --name $NAME --label $NAME $IMAGE true");
        Assert.Matches("(?s)SIZE.*Images.*Containers.*Local Volumes", await docker.SucceedAsync("docker system df"));

        // The whole command would delete a developer's own things. It is declined, and only its step for containers is run.
        var (_, warning) = await docker.RunAsync("echo n | docker system prune");
        await docker.SucceedAsync("docker container prune --force --filter label=$NAME");

        Assert.Matches("(?s)all stopped containers.*all networks not used.*all dangling images", warning);
        await docker.FailAsync("docker container inspect $NAME");
    }

    /// <summary>Sends an ApiVersions request. A client would go on to the advertised port 9092, which does not belong to the test.</summary>
    private static async Task AssertKafkaAnswersAsync(IPEndPoint address)
    {
        const int CorrelationId = 42;
        byte[] request = [0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, CorrelationId, 0, 0];
        byte[] response = new byte[8];
        using var limit = new CancellationTokenSource(Patience.Limit);
        using var client = new TcpClient();
        await client.ConnectAsync(address, limit.Token);
        await client.GetStream().WriteAsync(request, limit.Token);
        await client.GetStream().ReadExactlyAsync(response, limit.Token);
        Assert.Equal(CorrelationId, BinaryPrimitives.ReadInt32BigEndian(response.AsSpan(4)));
    }
}
