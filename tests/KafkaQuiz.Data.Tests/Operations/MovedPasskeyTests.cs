using System.Text;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Operations;

/// <summary>A passkey is a JSON document, which a move or a backup copies as it is.</summary>
[Trait("Category", "PostgreSql")]
public sealed class MovedPasskeyTests(TemporaryDatabase file, PostgreSqlDatabase server)
    : IClassFixture<TemporaryDatabase>, IClassFixture<PostgreSqlDatabase>
{
    private const string Sqlite = "SQLite";
    private const string PostgreSql = "PostgreSQL";

    /// <summary>What earlier versions stored on SQLite.</summary>
    private const string WithHex = """
        {"AttestationObject":"A363666D74","ClientDataJson":"7B2261223A317D","CreatedAt":"2026-12-01 23:30:15.123456",
        "IsBackedUp":true,"IsBackupEligible":true,"IsUserVerified":true,"Name":"노트북","PublicKey":"A5010203FBFF",
        "SignCount":4000000000,"Transports":["usb","nfc"]}
        """;

    /// <summary>What earlier versions stored on PostgreSQL and in its backups.</summary>
    private const string WithBase64 = """
        {"AttestationObject":"o2NmbXQ=","ClientDataJson":"eyJhIjoxfQ==","CreatedAt":"2026-12-01T23:30:15.123456Z",
        "IsBackedUp":true,"IsBackupEligible":true,"IsUserVerified":true,"Name":"노트북","PublicKey":"pQECA/v/",
        "SignCount":4000000000,"Transports":["usb","nfc"]}
        """;

    private static readonly DateTimeOffset CreatedAt = new(2026, 12, 1, 23, 30, 15, 123, 456, TimeSpan.Zero);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Sqlite, PostgreSql)]
    [InlineData(PostgreSql, Sqlite)]
    public async Task A_passkey_is_the_same_after_a_move(string from, string to)
    {
        var user = await AddPasskeyAsync(from);

        await DatabaseMove.RunAsync(EngineOf(from), EngineOf(to), replace: true, progress: null, Token);

        await AssertPasskeyAsync(to, user, CreateData());
    }

    [Theory]
    [InlineData(Sqlite, PostgreSql, null)]
    [InlineData(PostgreSql, Sqlite, null)]
    [InlineData(PostgreSql, PostgreSql, null)]
    [InlineData(Sqlite, PostgreSql, WithHex)]
    [InlineData(PostgreSql, Sqlite, WithBase64)]
    [InlineData(PostgreSql, PostgreSql, WithBase64)]
    public async Task A_passkey_is_the_same_after_a_restore(string from, string to, string? earlierDocument)
    {
        await DeleteUsersAsync(to);
        var user = await AddPasskeyAsync(from);
        if (earlierDocument is not null) await StoreAsync(from, user, earlierDocument);
        string backup = Path.Combine(file.Folder, $"{user}.backup");
        await ServerBackup.SaveAsync(EngineOf(from), backup, Token);
        await DeleteUsersAsync(from);

        await ServerBackup.RestoreAsync(EngineOf(to), backup, Path.Combine(file.Folder, $"{user}"), CreatedAt, Token);

        await AssertPasskeyAsync(to, user, CreateData());
    }

    [Theory]
    [InlineData(Sqlite, WithHex)]
    [InlineData(Sqlite, WithBase64)]
    [InlineData(PostgreSql, WithHex)]
    [InlineData(PostgreSql, WithBase64)]
    public async Task A_passkey_that_an_earlier_version_stored_or_moved_is_read_and_updated(string engine, string document)
    {
        var user = await AddPasskeyAsync(engine);
        await StoreAsync(engine, user, document);
        var expected = CreateData();
        await AssertPasskeyAsync(engine, user, expected);

        await using var context = PostgreSqlDatabase.Open(EngineOf(engine));
        var passkey = await context.UserPasskeys.AsTracking().SingleAsync(row => row.UserId == user, Token);
        passkey.Data.SignCount = ++expected.SignCount;
        await context.SaveChangesAsync(Token);
        await AssertPasskeyAsync(engine, user, expected);

        passkey.Data.Name = expected.Name = "phone";
        passkey.Data.SignCount = ++expected.SignCount;
        await context.SaveChangesAsync(Token);
        await AssertPasskeyAsync(engine, user, expected);
    }

    [Fact]
    public async Task A_passkey_that_another_account_has_in_the_backup_stays_with_its_owner_of_today()
    {
        var (former, owner) = (await AddPasskeyAsync(Sqlite), await AddPasskeyAsync(Sqlite));
        string backup = Path.Combine(file.Folder, $"{owner}.backup");
        await ServerBackup.SaveAsync(file.Engine, backup, Token);
        await using var context = file.Open();
        await context.UserPasskeys.Where(row => row.UserId == former).ExecuteDeleteAsync(Token);
        await context.Users.Where(row => row.Id == former).ExecuteDeleteAsync(Token);
        context.Add(new IdentityUserPasskey<Guid> { UserId = owner, CredentialId = former.ToByteArray(), Data = CreateData() });
        await context.SaveChangesAsync(Token);

        await ServerBackup.RestoreAsync(file.Engine, backup, Path.Combine(file.Folder, $"{owner}"), CreatedAt, Token);

        Assert.Equal(2, await context.UserPasskeys.CountAsync(row => row.UserId == owner, Token));
    }

    /// <summary>Bytes and times in another such column would need the readers that passkeys have.</summary>
    [Theory]
    [InlineData(Sqlite)]
    [InlineData(PostgreSql)]
    public void Passkeys_are_the_only_column_whose_JSON_an_engine_writes(string engine)
    {
        using var context = PostgreSqlDatabase.Open(EngineOf(engine));

        var documents = context.Model.GetRelationalModel().Tables.SelectMany(table => table.Columns).Where(column =>
            column.PropertyMappings.Count == 0 || column.PropertyMappings.Any(mapping => mapping.Property.IsPrimitiveCollection));

        Assert.Equal(["UserPasskeys.Data"], documents.Select(column => $"{column.Table.Name}.{column.Name}"));
    }

    private static IdentityPasskeyData CreateData() => new()
    {
        PublicKey = [0xA5, 0x01, 0x02, 0x03, 0xFB, 0xFF],
        AttestationObject = [0xA3, 0x63, 0x66, 0x6D, 0x74],
        ClientDataJson = Encoding.UTF8.GetBytes("""{"a":1}"""),
        CreatedAt = CreatedAt,
        Name = "노트북",
        SignCount = 4_000_000_000,
        Transports = ["usb", "nfc"],
        IsBackedUp = true,
        IsBackupEligible = true,
        IsUserVerified = true,
    };

    private IDatabaseEngine EngineOf(string engine) => engine == Sqlite ? file.Engine : server.Engine;

    private async Task<Guid> AddPasskeyAsync(string engine)
    {
        var id = Guid.NewGuid();
        await using var context = PostgreSqlDatabase.Open(EngineOf(engine));
        context.Add(new User { Id = id, NormalizedUserName = $"{id}", Email = $"{id}@example.com", CreatedAt = CreatedAt });
        context.Add(new IdentityUserPasskey<Guid> { UserId = id, CredentialId = id.ToByteArray(), Data = CreateData() });
        await context.SaveChangesAsync(Token);
        return id;
    }

    private async Task StoreAsync(string engine, Guid user, string document)
    {
        await using var context = PostgreSqlDatabase.Open(EngineOf(engine));
        string value = engine == Sqlite ? "{0}" : "CAST({0} AS jsonb)";
        string sql = $$"""UPDATE "UserPasskeys" SET "Data" = {{value}} WHERE "UserId" = {1}""";
        Assert.Equal(1, await context.Database.ExecuteSqlRawAsync(sql, [document, user], Token));
    }

    /// <summary>A restore then takes every account from the backup.</summary>
    private async Task DeleteUsersAsync(string engine)
    {
        await using var context = PostgreSqlDatabase.Open(EngineOf(engine));
        await context.Users.ExecuteDeleteAsync(Token);
    }

    private async Task AssertPasskeyAsync(string engine, Guid user, IdentityPasskeyData expected)
    {
        await using var context = PostgreSqlDatabase.Open(EngineOf(engine));
        var passkey = await context.UserPasskeys.AsNoTracking().SingleAsync(row => row.UserId == user, Token);
        Assert.Equal(user.ToByteArray(), passkey.CredentialId);
        Assert.Equal(JsonSerializer.Serialize(expected), JsonSerializer.Serialize(passkey.Data));
    }
}
