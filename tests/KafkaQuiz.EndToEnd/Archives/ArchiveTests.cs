using System.Diagnostics;
using System.Security.Cryptography;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Archives;

/// <summary>The self-contained archives, as somebody has them who has no .NET. eng/try-archives.sh runs these tests.</summary>
[Trait("Category", "External")]
public sealed class ArchiveTests
{
    private const int Arm64 = 0x0100000C;
    private const int X64 = 0x01000007;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public Task On_Linux_a_quiz_and_a_lab_survive_a_kill_an_upgrade_and_a_restore() => TryMainJobAsync("linux-x64");

    [Fact]
    public Task Under_Wine_a_quiz_and_a_lab_survive_a_kill_an_upgrade_and_a_restore() => TryMainJobAsync("win-x64");

    [Fact]
    public Task On_Arm_a_quiz_and_a_lab_survive_a_kill_an_upgrade_and_a_restore() => TryMainJobAsync("linux-arm64");

    [Fact]
    public async Task Thirty_learners_join_from_another_network_namespace_and_take_a_quiz_and_a_lab()
    {
        await using var laptop = await Laptop.CreateAsync("linux-x64");
        await using var server = await laptop.StartClassroomAsync();
        await server.AppointTeacherAsync(Cancel);
        using var teacher = await AccountHolder.SignInAsync(laptop.Site, Cancel, ClassSteps.Teacher);
        var created = await teacher.SendAsync(HttpMethod.Post, "classes", new { name = "카프카 특강", timeZone = "Asia/Seoul" }, Cancel);

        await Task.WhenAll(Enumerable.Range(1, 30).Select(async number =>
        {
            using var learner = await AccountHolder.SignUpAsync(laptop.Site, Cancel, $"learner{number}@example.com");
            await learner.SendAsync(HttpMethod.Post, $"join/{created.GetProperty("joinCode")}", new { }, Cancel);
            string quiz = await learner.TakeQuizAsync(4, Cancel);
            await learner.MakeSixPartitionsAsync(Cancel);
            Assert.Equal((true, true), await learner.DoneAsync(quiz, Cancel));
        }));

        string members = (await teacher.SendAsync(HttpMethod.Get, $"classes/{created.GetProperty("id")}/members", null, Cancel)).ToString();
        Assert.All(Enumerable.Range(1, 30), number => Assert.Contains($"learner{number}@example.com", members, StringComparison.Ordinal));
        Assert.Contains($"Learners open: http://{laptop.Site.Authority}", server.Output, StringComparison.Ordinal);
        Assert.Contains("Another device has reached this site", server.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("linux-x64", "libsodium.so")]
    // The archive brings the Visual C++ runtime, which libsodium needs and Windows may lack.
    [InlineData("win-x64", "vcruntime140.dll")]
    public async Task Where_libsodium_cannot_be_loaded_managed_code_hashes_passwords_and_the_log_says_so(string platform, string missing)
    {
        await using var laptop = await Laptop.CreateAsync(platform);
        var library = new FileInfo(Path.Combine(laptop.ProgramFolder, "app", missing));
        Assert.True(library.Exists);
        library.Delete();
        await using var server = await laptop.StartClassroomAsync();

        (await AccountHolder.SignUpAsync(laptop.Site, Cancel)).Dispose();
        (await AccountHolder.SignInAsync(laptop.Site, Cancel)).Dispose();

        await Patience.UntilAsync(() => server.Output.Contains(StoredPasswords.NoLibsodium, StringComparison.Ordinal), "the log says so");
        await server.KillAsync();
        Assert.StartsWith(StoredPasswords.Argon2id, laptop.PasswordHash, StringComparison.Ordinal);
    }

    [Fact]
    public async Task On_Linux_libsodium_needs_only_the_C_library()
    {
        await using var laptop = await Laptop.CreateAsync("linux-x64", root: "without-icu");

        string dependencies = await laptop.ListDependenciesAsync("libsodium.so");

        string found = Assert.Single(dependencies.Split('\n'), line => line.Contains("=>", StringComparison.Ordinal));
        Assert.Contains("libc.so.6 =>", found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_ICU_and_OpenSSL_the_program_names_their_packages()
    {
        await using var laptop = await Laptop.CreateAsync("linux-x64", root: "without-icu");

        using var process = Process.Start(laptop.Program("--version"))!;
        string errors = await process.StandardError.ReadToEndAsync(Cancel);
        await process.WaitForExitAsync(Cancel);

        Assert.Contains("libicu", errors, StringComparison.Ordinal);
        Assert.Contains("libssl", errors, StringComparison.Ordinal);
        Assert.Equal(6, process.ExitCode);
    }

    [Theory]
    [InlineData("osx-arm64", Arm64)]
    [InlineData("osx-x64", X64)]
    public async Task An_archive_for_macOS_has_executable_launchers_and_code_for_its_processor(string platform, int cpuType)
    {
        await using var laptop = await Laptop.CreateAsync(platform);

        foreach (string file in new[] { "Start.command", "Start-Classroom.command", "app/kafkaquiz" })
            Assert.True(new FileInfo(Path.Combine(laptop.ProgramFolder, file)).UnixFileMode.HasFlag(UnixFileMode.UserExecute), file);
        foreach (string file in new[] { "kafkaquiz", "libcoreclr.dylib", "libe_sqlite3.dylib", "librdkafka.dylib" })
        {
            byte[] machO = await File.ReadAllBytesAsync(Path.Combine(laptop.ProgramFolder, "app", file), Cancel);
            Assert.Equal((file, cpuType), (file, BitConverter.ToInt32(machO, 4)));
        }
    }

    [Theory]
    [InlineData("osx-arm64", Arm64)]
    [InlineData("osx-x64", X64)]
    public async Task An_archive_for_macOS_has_a_libsodium_that_needs_only_the_system_library(string platform, int cpuType)
    {
        await using var laptop = await Laptop.CreateAsync(platform);

        var images = MachOImage.ReadAll(Path.Combine(laptop.ProgramFolder, "app", "libsodium.dylib"));

        var image = images.First(candidate => candidate.CpuType == cpuType);
        Assert.Equal(["/usr/lib/libSystem.B.dylib"], image.LinkedLibraries);
        Assert.InRange(image.OldestMacOs, 10, 15);
        // Apple's processors load only signed code.
        if (cpuType == Arm64) Assert.True(image.IsSigned);
    }

    [Theory]
    [InlineData("linux-x64")]
    [InlineData("linux-arm64")]
    [InlineData("win-x64")]
    [InlineData("osx-arm64")]
    [InlineData("osx-x64")]
    public void An_archive_has_its_listed_checksum(string platform)
    {
        var archive = new FileInfo(Laptop.FindArchive(platform));
        using var contents = archive.OpenRead();

        string line = $"{Convert.ToHexStringLower(SHA256.HashData(contents))}  {archive.Name}";

        Assert.Contains(line, File.ReadAllLines(Path.Combine(archive.DirectoryName!, "SHA256SUMS")));
    }

    private static async Task TryMainJobAsync(string platform)
    {
        await using var laptop = await Laptop.CreateAsync(platform);
        await using var first = await laptop.StartClassroomAsync();
        using var learner = await AccountHolder.SignUpAsync(laptop.Site, Cancel);
        string quiz = await learner.TakeQuizAsync(4, Cancel);
        await learner.MakeSixPartitionsAsync(Cancel);
        await first.KillAsync();
        Assert.StartsWith(StoredPasswords.Argon2id, laptop.PasswordHash, StringComparison.Ordinal);
        Assert.DoesNotContain(StoredPasswords.NoLibsodium, first.Output, StringComparison.Ordinal);

        await laptop.UnpackAgainAsync();
        await AssertWorkIsKeptAsync();

        await laptop.Program("backup", "백업.db", "--data", laptop.DataFolder).RunAsync(Cancel);
        Directory.Delete(Path.Combine(laptop.Home, laptop.DataFolder), recursive: true);
        await laptop.Program("restore", "백업.db", "--data", laptop.DataFolder).RunAsync(Cancel);
        await AssertWorkIsKeptAsync();

        async Task AssertWorkIsKeptAsync()
        {
            await using var server = await laptop.StartClassroomAsync();
            using var returned = await AccountHolder.SignInAsync(laptop.Site, Cancel);
            Assert.Equal((true, true), await returned.DoneAsync(quiz, Cancel));
            Assert.Equal(6, await returned.PartitionsAsync(Cancel));
            Assert.DoesNotContain(StoredPasswords.NoLibsodium, server.Output, StringComparison.Ordinal);
        }
    }
}
