using KafkaQuiz.Operations;
using KafkaQuiz.Web.Platform.Host;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

public sealed class MovedDatabaseTests
{
    [Fact]
    public async Task A_server_does_not_start_on_a_file_that_was_moved_and_says_where_it_went()
    {
        var data = Directory.CreateTempSubdirectory("kafkaquiz-moved-");
        var engine = ServerDatabase.Open(null, data.FullName);
        MovedDatabase.Record(engine, ServerDatabase.Open("Host=db;Database=quiz;Password=secret", ""));
        var settings = SettingsReader.Read(new ConfigurationBuilder().AddInMemoryCollection([new("KAFKAQUIZ_DATA", data.FullName)]).Build())
            .Settings!;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Services.AddSingleton(settings).AddSingleton(engine).AddSingleton(typeof(Scoped<>)).AddSingleton<PrepareDatabase>();
        await using var app = builder.Build();

        var refused = await Assert.ThrowsAsync<MovedDatabaseException>(app.MigrateDatabaseAsync);

        Assert.Contains("moved to db:5432/quiz.", StartFaults.Explain(refused, settings), StringComparison.Ordinal);
        Assert.False(File.Exists(engine.Place));
        data.Delete(recursive: true);
    }
}
