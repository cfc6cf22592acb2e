using KafkaQuiz.Data.PostgreSql;
using Npgsql;

namespace KafkaQuiz.Data.Tests.PostgreSql;

public sealed class PostgreSqlAddressTests
{
    [Theory]
    [InlineData("Host=db;Database=quiz;Username=kq;Password=p;w", null)]
    [InlineData("host=db; database=quiz; username=kq; password='p;w'", "db/5432/quiz/kq/p;w")]
    [InlineData("Server=db;Port=5433;Database=quiz;User Id=kq", "db/5433/quiz/kq/")]
    [InlineData("postgres://kq:p%40%3Aw@db:5433/quiz", "db/5433/quiz/kq/p@:w")]
    [InlineData("postgresql://kq@db/quiz?sslmode=verify-full&application_name=x", "db/5432/quiz/kq/")]
    [InlineData("postgres://kq:p@ss@db/quiz", "db/5432/quiz/kq/p@ss")]
    [InlineData("postgresql://kq:pw@db/quiz?sslmode=require&channel_binding=require", "db/5432/quiz/kq/pw")]
    [InlineData("postgresql://kq@db/quiz?target_session_attrs=read-write", "db/5432/quiz/kq/")]
    [InlineData("postgresql://kq@one:5433,two,[::1]:5434/quiz", "one:5433,two,[::1]:5434/5432/quiz/kq/")]
    [InlineData("postgresql://[::1]:5433/quiz?user=kq&password=p%26w", "::1/5433/quiz/kq/p&w")]
    [InlineData("postgresql:///quiz?host=/var/run/postgresql&user=kq", "/var/run/postgresql/5432/quiz/kq/")]
    [InlineData("postgresql://kq@%2Fvar%2Frun%2Fpostgresql/quiz", "/var/run/postgresql/5432/quiz/kq/")]
    [InlineData("postgresql:///quiz?host=one,two&port=1,2&user=kq", "one:1,two:2/5432/quiz/kq/")]
    [InlineData(@"host=db port=5433 dbname=quiz user=kq password='p; \'w'", "db/5433/quiz/kq/p; 'w")]
    [InlineData("postgres://kq@db/quiz?colour=blue", null)]
    [InlineData("mysql://kq@db/quiz", null)]
    [InlineData("data/kafkaquiz.db", null)]
    [InlineData("Database=quiz;Username=kq", null)]
    public void A_server_is_read_as_people_write_it(string text, string? read)
    {
        var parsed = PostgreSqlAddress.Parse(text) is { } address ? new NpgsqlConnectionStringBuilder(address) : null;

        Assert.Equal(read, parsed is null ? null : $"{parsed.Host}/{parsed.Port}/{parsed.Database}/{parsed.Username}/{parsed.Password}");
    }

    [Fact]
    public void The_names_of_libpq_become_those_of_the_driver()
    {
        var parsed = new NpgsqlConnectionStringBuilder(PostgreSqlAddress.Read(
            "postgres://db/quiz?sslmode=verify-ca&channel_binding=require&sslcert=a.crt&sslkey=a.key&sslrootcert=ca.crt&connect_timeout=9"
            + "&options=-c%20work_mem%3D8MB&gssencmode=prefer&keepalives=1&require_auth=scram-sha-256&load_balance_hosts=disable"));

        Assert.Equal((SslMode.VerifyCA, ChannelBinding.Require, 9), (parsed.SslMode, parsed.ChannelBinding, parsed.Timeout));
        Assert.Equal(("a.crt", "a.key", "ca.crt"), (parsed.SslCertificate, parsed.SslKey, parsed.RootCertificate));
        Assert.Equal(("-c work_mem=8MB", GssEncryptionMode.Prefer, true), (parsed.Options, parsed.GssEncryptionMode, parsed.TcpKeepAlive));
    }

    [Theory]
    [InlineData("postgres://kq:secret@db/quiz?colour=blue", "not supported: colour")]
    [InlineData("Host=db;Password=secret;Colour=blue", "not supported: colour")]
    [InlineData("postgres://kq:secret@db/quiz?sslmode=secret", "invalid value: sslmode")]
    [InlineData("postgres://kq:secret@db:http/quiz", "invalid value: port")]
    [InlineData("Host=one:http,two;Password=secret", "invalid value: host")]
    [InlineData("postgres://kq:secret@one,two/quiz?target_session_attrs=standby", "a writable server is required")]
    public void A_mistake_is_named_without_the_password(string text, string named)
    {
        var mistake = Assert.Throws<FormatException>(() => PostgreSqlAddress.Read(text));

        Assert.Contains(named, mistake.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", mistake.Message, StringComparison.Ordinal);
        Assert.True(PostgreSqlAddress.LooksLikeAddress(text));
    }

    [Theory]
    [InlineData("Host=db;Target Session Attributes=read-write", null)]
    [InlineData("Host=one,two", "read-write")]
    [InlineData("postgres://one,two/quiz?target_session_attrs=any", "read-write")]
    public void Of_several_hosts_the_one_that_takes_writes_is_used(string text, string? target)
    {
        var address = PostgreSqlAddress.Read(text);
        using var engine = new PostgreSqlEngine(address);

        Assert.Equal(target, new NpgsqlConnectionStringBuilder(engine.Source.ConnectionString).TargetSessionAttributes);
    }

    [Fact]
    public void What_the_owner_sets_is_kept()
    {
        var parsed = new NpgsqlConnectionStringBuilder(PostgreSqlAddress.Parse("Host=db;Maximum Pool Size=7;Application Name=quiz;SSL Mode=VerifyFull"));

        Assert.Equal((7, "quiz", SslMode.VerifyFull), (parsed.MaxPoolSize, parsed.ApplicationName, parsed.SslMode));
        Assert.Equal((5, GssEncryptionMode.Disable), (parsed.Timeout, parsed.GssEncryptionMode));
        Assert.Equal(5, parsed.CommandTimeout);
    }
}
