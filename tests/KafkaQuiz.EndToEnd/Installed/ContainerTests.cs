using System.Diagnostics;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Installed;

/// <summary>
/// The container image, with the program of the package. Where the official images of .NET cannot be had, KAFKAQUIZ_TEST_RUNTIME_IMAGE
/// names another that holds its runtime (eng/container-images.sh). The release workflow runs the Dockerfile's own build stage.
/// </summary>
[Collection(FreshClone.Tests)]
[Trait("Category", "External")]
public sealed class ContainerTests(FreshClone clone)
{
    private const string Official = "mcr.microsoft.com/dotnet/aspnet:11.0";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_image_does_the_main_job_on_a_read_only_root_without_rights_and_keeps_its_data_in_the_volume()
    {
        InstalledTests.SkipUnlessAsked();
        Assert.SkipUnless(await SucceedsAsync("info"), TestKit.ContainerCluster.NoEngine);
        var other = Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_RUNTIME_IMAGE");
        Assert.SkipUnless(
            !string.IsNullOrEmpty(other) || await SucceedsAsync("pull", "--quiet", Official), $"Needs the image {Official}, or KAFKAQUIZ_TEST_RUNTIME_IMAGE (eng/container-images.sh makes one)");
        var image = $"kafkaquiz-test-{Guid.NewGuid():n}";
        await BuildImageAsync(image, string.IsNullOrEmpty(other) ? Official : other);
        try
        {
            int port = ServerProcess.FreePort();
            var address = new Uri($"http://127.0.0.1:{port}");
            string quiz;
            await DockerAsync("run", "--detach", "--name", image, "--read-only", "--tmpfs", "/tmp", "--cap-drop", "ALL", "--volume", $"{image}:/data", "--publish", $"127.0.0.1:{port}:5080", image);
            await UntilReadyAsync(image);
            using (var learner = await AccountHolder.SignUpAsync(address, Cancel))
            {
                quiz = await learner.TakeQuizAsync(4, Cancel);
                await learner.MakeSixPartitionsAsync(Cancel);
            }

            await DockerAsync("restart", image);
            await UntilReadyAsync(image);
            using var returned = await AccountHolder.SignInAsync(address, Cancel);
            Assert.Equal((true, true), await returned.DoneAsync(quiz, Cancel));
            Assert.Equal("1654", (await DockerAsync("exec", image, "id", "-u")).Trim());
        }
        finally
        {
            // What a failed step did not make cannot be removed.
            await SucceedsAsync("rm", "--force", image);
            await SucceedsAsync("volume", "rm", image);
            await SucceedsAsync("rmi", image);
        }
    }

    private async Task BuildImageAsync(string image, string runtime)
    {
        string deploy = Path.Combine(Repository.Root, "deploy");
        string[] build = ["build", "--tag", image, "--file", Path.Combine(deploy, "Dockerfile"), "--build-arg", $"RUNTIME={runtime}"];
        if (!OperatingSystem.IsLinux())
        {
            // This system's package does not run in a container.
            await DockerAsync([.. build, Repository.Root]);
            return;
        }

        string images = Path.Combine(Repository.Root, "eng", "container-images.sh");
        await Commands.In(Repository.Root, images, "program", await clone.PackagesAsync()).RunAsync(Cancel);
        await DockerAsync([.. build, "--build-arg", "PROGRAM=localhost/kafkaquiz-program", deploy]);
    }

    private static async Task UntilReadyAsync(string container)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!await SucceedsAsync("exec", container, "kafkaquiz", "health"))
        {
            if (TimeProvider.System.GetElapsedTime(began) > Patience.Limit) Assert.Fail($"The server is not ready:\n{await DockerAsync("logs", container)}");
            await Task.Delay(500, Cancel); // polling a container that has no other way to tell
        }
    }

    private static Task<string> DockerAsync(params string[] arguments) => Commands.In(Repository.Root, "docker", arguments).RunAsync(Cancel);

    private static async Task<bool> SucceedsAsync(params string[] arguments)
    {
        try
        {
            using var process = Process.Start(Commands.In(Repository.Root, "docker", arguments))!;
            await Task.WhenAll(process.StandardOutput.ReadToEndAsync(Cancel), process.StandardError.ReadToEndAsync(Cancel));
            await process.WaitForExitAsync(Cancel);
            return process.ExitCode == 0;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return false; // there is no docker
        }
    }
}
