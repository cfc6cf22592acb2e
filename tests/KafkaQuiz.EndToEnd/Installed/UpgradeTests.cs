using System.IO.Compression;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Installed;

/// <summary>From the first and the latest release to this version and back, by the steps of docs/reference/operations.md.</summary>
[Collection(FreshClone.Tests)]
public sealed class UpgradeTests
{
    private const string FirstRelease = "10d6081706e9406af832a2e62efb2def65b15e6f";
    private const string LatestRelease = "b9b263ca44ca6014778df5586779203ccc487f46";
    private const string ReleaseOfFormat18 = "95855933d102c9cdf0279412c3fb1a41226b9c8d";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(FirstRelease)]
    [InlineData(ReleaseOfFormat18)]
    [InlineData(LatestRelease)]
    [Trait("Group", "installed")]
    public async Task A_server_of_a_release_comes_to_this_version_with_everything_in_it_and_goes_back(string release)
    {
        InstalledTests.SkipUnlessAsked();
        using var folder = new TemporaryFolder();
        var (checkout, old) = (Path.Combine(folder.Path, "KafkaQuiz"), Path.Combine(folder.Path, "old"));
        var (data, practice) = (Path.Combine(checkout, "data"), Path.Combine(folder.Path, "practice-before-upgrade"));
        await FreshClone.CloneToAsync(checkout, release);
        var address = InstalledTests.FreeAddress();
        await using var before = await RunAsync(checkout, address);
        using var learner = await AccountHolder.SignUpAsync(address, Cancel);
        var quiz = await learner.TakeQuizAsync(4, Cancel);
        await learner.MakeSixPartitionsAsync(Cancel);

        await FreshClone.BuildAsync(checkout, "./kafkaquiz", "backup", "before-upgrade.db");
        await before.StopAsync(Cancel);
        await CopyAsync(Path.Combine(data, "practice"), practice);
        // The way back takes the old version again. This spares building it twice.
        await CopyAsync(checkout, old);
        await FreshClone.TakeAsync(checkout, await FreshClone.CommitAsync());
        await using var after = await RunAsync(checkout, address);
        await FreshClone.BuildAsync(checkout, "./kafkaquiz", "health", "--address", address.ToString());

        // With the cookie of before: nobody has to sign in again.
        Assert.Equal((true, true), await learner.DoneAsync(quiz, Cancel));
        Assert.Equal(6, await learner.PartitionsAsync(Cancel));
        // Only a database in an older format is copied before it is opened.
        if (release == FirstRelease) Assert.NotEmpty(Directory.GetFiles(Path.Combine(data, "backups")));

        await after.StopAsync(Cancel);
        foreach (var file in Directory.GetFiles(data, "kafkaquiz.db*")) File.Delete(file);
        Directory.Delete(Path.Combine(data, "practice"), recursive: true);
        await CopyAsync(practice, Path.Combine(data, "practice"));
        await FreshClone.BuildAsync(old, "./kafkaquiz", "restore", "before-upgrade.db", "--data", data);
        await using var again = await RunAsync(old, address, "--data", data);

        using var returned = await AccountHolder.SignInAsync(address, Cancel);
        Assert.Equal((true, true), await returned.DoneAsync(quiz, Cancel));
        Assert.Equal(6, await returned.PartitionsAsync(Cancel));
    }

    [Fact]
    [Trait("Group", "package")]
    public async Task A_stored_database_of_the_first_release_is_copied_and_then_served()
    {
        using var data = new TemporaryFolder();
        var stored = Path.Combine(Repository.Root, "tests/KafkaQuiz.Data.Tests/Formats/format-1.db.gz");
        await using (var packed = new GZipStream(File.OpenRead(stored), CompressionMode.Decompress))
        {
            await using var database = File.Create(Path.Combine(data.Path, "kafkaquiz.db"));
            await packed.CopyToAsync(database, Cancel);
        }

        await using var server = await ServerProcess.StartAsync(data.Path, Cancel);

        Assert.Single(Directory.GetFiles(Path.Combine(data.Path, "backups")));
        // Its learner is there: the new administrator finds them and gives them a role.
        using var owner = await AccountHolder.SignUpAsync(server.Address, Cancel, "owner@example.com");
        await owner.AppointInstructorAsync(await server.AdministratorCodeAsync(Cancel), "learner@example.com", Cancel);
    }

    private static Task<ServerProcess> RunAsync(string checkout, Uri address, params string[] options) =>
        ServerProcess.StartAsync(Commands.In(checkout, Path.Combine(checkout, "run"), ["--listen", address.ToString().TrimEnd('/'), .. options]), address, Cancel);

    /// <summary>With the times of the files, by which a checkout knows what is built.</summary>
    private static Task<string> CopyAsync(string from, string to) => Commands.In(Path.GetTempPath(), "cp", "-a", from, to).RunAsync(Cancel);
}
