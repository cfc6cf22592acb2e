using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Operations;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Cli.Tests.Server;

[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class RecoverAdminCommandTests : IDisposable
{
    private readonly string _data = Directory.CreateTempSubdirectory("kafkaquiz-recovery-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public async Task The_only_administrator_gets_a_link_that_is_logged_and_a_learner_gets_none()
    {
        var administrator = await CreateAccountsAsync();

        var (refused, advice) = await CliProgram.RunAsync(["recover-admin", "learner@example.com", "--data", _data]);
        var (code, output) = await CliProgram.RunAsync(["recover-admin", "--data", _data]);

        Assert.Equal((1, 0), (refused, code));
        Assert.Contains("admin@example.com", advice, StringComparison.Ordinal);
        Assert.Contains($"/password/reset?user={administrator}&code=", output, StringComparison.Ordinal);
        string entry = Assert.Single(await File.ReadAllLinesAsync(Path.Combine(_data, "recovery.log"), Token));
        Assert.EndsWith(administrator.ToString(), entry, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_link_has_the_port_that_the_launcher_chose()
    {
        await CreateAccountsAsync();
        await File.WriteAllTextAsync(Path.Combine(_data, "launcher.json"), """{ "Site": "http://localhost:5083/" }""", Token);

        var (_, output) = await CliProgram.RunAsync(["recover-admin", "--data", _data]);

        Assert.Contains("http://localhost:5083/password/reset?", output, StringComparison.Ordinal);
    }

    private async Task<Guid> CreateAccountsAsync()
    {
        var engine = ServerDatabase.Open(null, _data);
        await engine.TryPrepareAsync(Token);
        var options = new DbContextOptionsBuilder<KafkaQuizDbContext>();
        engine.Use(options);
        await using var database = new KafkaQuizDbContext(options.Options);
        var administrator = new User { Id = Guid.NewGuid(), Email = "admin@example.com" };
        database.AddRange(administrator, new User { Id = Guid.NewGuid(), Email = "learner@example.com" });
        var role = await database.Roles.SingleAsync(row => row.Name == Roles.Administrator, Token);
        database.UserRoles.Add(new() { UserId = administrator.Id, RoleId = role.Id });
        await database.SaveChangesAsync(Token);
        engine.ReleaseFiles();
        return administrator.Id;
    }
}
