using System.Diagnostics;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>
/// A folder in which a test runs Docker commands. Its name is also that of the Compose project and, as <c>$NAME</c>, of the test's
/// container, volume and image tag. Only things with that name are removed, so a developer's own containers are safe.
/// </summary>
internal sealed class DockerProject : IAsyncDisposable
{
    public const string Image = "apache/kafka:4.3.1";

    private readonly DirectoryInfo _folder;

    private DockerProject() => _folder = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), Name));

    public string Name { get; } = $"kafkaquiz-{Guid.NewGuid():N}";

    public string Folder => _folder.FullName;

    /// <summary>Skips the test if there is no engine, no Compose plugin or no image.</summary>
    public static async Task<DockerProject> CreateAsync()
    {
        var engine = await Shell.RunAsync("docker info && docker compose version");
        Assert.SkipUnless(engine.Code == 0, "Needs Docker Compose and an engine that runs");
        var image = await Shell.RunAsync($"docker image inspect {Image}");
        Assert.SkipUnless(image.Code == 0, $"Needs the image {Image} on this machine");
        return new();
    }

    /// <summary>Runs a Bash script that stops at its first failed command.</summary>
    public Task<(int Code, string Printed)> RunAsync(string script) => Shell.RunAsync(
        new ProcessStartInfo("bash", ["-e", "-c", $"exec </dev/null\n{script}"])
        {
            WorkingDirectory = Folder,
            Environment = { ["NAME"] = Name, ["IMAGE"] = Image, ["LC_ALL"] = "C" },
        });

    public async Task<string> SucceedAsync(string script) => (await RunAsync(script).SucceedAsync()).Trim();

    public async Task<string> FailAsync(string script)
    {
        var (code, printed) = await RunAsync(script);
        Assert.True(code != 0, $"This should have failed: {script}\n{printed}");
        return printed;
    }

    public Task UntilAsync(string script) =>
        Patience.UntilAsync(async () => (await RunAsync(script)).Code == 0, script, TimeSpan.FromMilliseconds(500));

    public void Write(string file, string text) => File.WriteAllText(Path.Combine(Folder, file), text);

    public async ValueTask DisposeAsync()
    {
        await RunAsync("""
            set +e
            [ -f compose.yaml ] && docker compose down --volumes --remove-orphans --timeout 0
            docker kill $NAME
            docker rm --volumes $NAME
            docker volume rm $NAME
            docker rmi $NAME
            """);
        _folder.Delete(recursive: true);
    }
}
