using System.IO.Compression;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Installed;

/// <summary>From earlier releases to this version's package and back, by the steps of docs/guides/en/operator.md.</summary>
[Collection(FreshClone.Tests)]
public sealed class UpgradeTests(FreshClone clone)
{
    /// <summary>Releases from this data format on are upgraded with an open exam and a suspended lab.</summary>
    private const int FirstFormatWithOpenWork = 20;

    private const int FirstFormatWithArgon2 = 22;

    private const int FirstFormatWhoseRestoreEndsSessions = 27;

    /// <summary>A database of this format or a later one is opened as it is.</summary>
    private const int LastFormatWithMigration = 27;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("10d6081706e9406af832a2e62efb2def65b15e6f", 1)]
    [InlineData("95855933d102c9cdf0279412c3fb1a41226b9c8d", 18)]
    [InlineData("b9b263ca44ca6014778df5586779203ccc487f46", 19)]
    [InlineData("f4d12d6d5ba1132091c45f06a899ac221a5e4dec", 20)]
    [InlineData("e02e703b674951e2328ef8838bcaf35cbd55a683", 22)]
    [InlineData("aeea0f8ad6ddcc372a5cfc6da241bf5c47a7e691", 27)]
    [Trait("Category", "External")]
    public async Task A_server_of_a_release_comes_to_this_version_with_everything_in_it_and_goes_back(string release, int format)
    {
        InstalledTests.SkipUnlessAsked();
        using var site = new UpgradedSite(await BuildOnceAsync(release), await clone.ToolAsync());
        bool hasOpenWork = format >= FirstFormatWithOpenWork;
        bool isMigrated = format < LastFormatWithMigration;
        Assert.InRange(format, 1, await site.ReadFormatOfThisVersionAsync());
        await using var before = await site.StartOldVersionAsync();
        using var learner = await AccountHolder.SignUpAsync(site.Address, Cancel);
        string quiz = await learner.TakeQuizAsync(4, Cancel);
        await learner.MakeSixPartitionsAsync(Cancel);
        using var exam = hasOpenWork ? await OpenExam.BeginAsync(before, site) : null;
        using var lab = hasOpenWork ? await UnfinishedLab.BeginAsync(site.Address) : null;

        await site.BackUpAndStopAsync(before);
        string oldHash = format < FirstFormatWithArgon2 ? StoredPasswords.Pbkdf2 : StoredPasswords.Argon2id;
        Assert.StartsWith(oldHash, StoredPasswords.ReadHash(site.DataFolder), StringComparison.Ordinal);
        await using var after = await site.StartThisVersionAsync();

        (await AccountHolder.SignInAsync(site.Address, Cancel)).Dispose();
        // With the cookies of before: neither the upgrade nor the new password hash ends a session.
        await AssertWorkIsKeptAsync(learner);
        if (exam is not null) await exam.FinishAsync();
        if (lab is not null) await lab.FinishAsync();
        // This sign-in verifies the hash that the first one stored.
        (await AccountHolder.SignInAsync(site.Address, Cancel)).Dispose();
        Assert.Equal(0, await after.StopAsync(Cancel));
        Assert.StartsWith(StoredPasswords.Argon2id, StoredPasswords.ReadHash(site.DataFolder), StringComparison.Ordinal);
        // A database is copied before it is migrated.
        if (isMigrated) Assert.NotEmpty(Directory.GetFiles(Path.Combine(site.DataFolder, "backups"), "before-*"));

        // The only way back is the backup, so what was done since the upgrade is lost.
        if (hasOpenWork && isMigrated) await site.AssertOldVersionRefusesTheDataAsync();
        await site.RestoreAsync();
        await using var again = await site.StartOldVersionAsync();
        using var returned = await AccountHolder.SignInAsync(site.Address, Cancel);
        if (format >= FirstFormatWhoseRestoreEndsSessions)
        {
            await exam!.SignInAgainAsync(site.Address);
            await lab!.SignInAgainAsync(site.Address);
        }

        await AssertWorkIsKeptAsync(returned);

        async Task AssertWorkIsKeptAsync(AccountHolder owner)
        {
            Assert.Equal((true, true), await owner.DoneAsync(quiz, Cancel));
            Assert.Equal(6, await owner.PartitionsAsync(Cancel));
            if (exam is not null) await exam.AssertIsOpenWithItsFirstAnswersAsync();
            if (lab is not null) await lab.AssertIsHalfDoneAsync();
        }
    }

    [Theory]
    [InlineData("e02e703b674951e2328ef8838bcaf35cbd55a683")]
    [Trait("Category", "External")]
    public async Task On_PostgreSQL_an_open_exam_and_a_suspended_lab_come_to_this_version_and_go_back(string release)
    {
        InstalledTests.SkipUnlessAsked();
        var postgreSql = await TestKit.PostgreSqlServer.SharedAsync(Cancel);
        using var site = new UpgradedSite(await BuildOnceAsync(release), await clone.ToolAsync());
        site.Database = await postgreSql.CreateDatabaseAsync(Cancel);
        await using var before = await site.StartOldVersionAsync();
        using var learner = await AccountHolder.SignUpAsync(site.Address, Cancel);
        string quiz = await learner.TakeQuizAsync(4, Cancel);
        await learner.MakeSixPartitionsAsync(Cancel);
        using var exam = await OpenExam.BeginAsync(before, site);
        using var lab = await UnfinishedLab.BeginAsync(site.Address);
        await site.BackUpAndStopAsync(before);

        await using var after = await site.StartThisVersionAsync();
        await AssertWorkIsKeptAsync(learner);
        await exam.FinishAsync();
        await lab.FinishAsync();
        Assert.Equal(0, await after.StopAsync(Cancel));
        Assert.False(File.Exists(Path.Combine(site.DataFolder, "kafkaquiz.db")));

        site.Database = await postgreSql.CreateDatabaseAsync(Cancel);
        await site.RestoreAsync();
        await using var again = await site.StartOldVersionAsync();
        using var returned = await AccountHolder.SignInAsync(site.Address, Cancel);
        await AssertWorkIsKeptAsync(returned);

        async Task AssertWorkIsKeptAsync(AccountHolder owner)
        {
            Assert.Equal((true, true), await owner.DoneAsync(quiz, Cancel));
            await exam.AssertIsOpenWithItsFirstAnswersAsync();
            await lab.AssertIsHalfDoneAsync();
        }
    }

    [Fact]
    [Trait("Category", "External")]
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

        Assert.Single(Directory.GetFiles(Path.Combine(data.Path, "backups"), "before-*"));
        // Its learner is there: the new administrator finds them and gives them a role.
        using var owner = await AccountHolder.SignUpAsync(server.Address, Cancel, "owner@example.com");
        await owner.AppointInstructorAsync(await server.AdministratorCodeAsync(Cancel), "learner@example.com", Cancel);
    }

    /// <returns>A built checkout of the release, which later runs use too.</returns>
    private static async Task<string> BuildOnceAsync(string release)
    {
        FreshClone.SkipWithoutGit();
        string isShallow = await Commands.In(Repository.Root, "git", "rev-parse", "--is-shallow-repository").RunAsync(Cancel);
        Assert.SkipWhen(isShallow.Trim() == "true", "This checkout may lack older commits: git fetch --unshallow brings them");
        string script = Path.Combine(Repository.Root, "eng", "old-release.sh");
        string output = await Commands.In(Repository.Root, script, release).RunAsync(Cancel);
        // The build's messages follow the folder.
        return output.Split('\n')[0];
    }
}
