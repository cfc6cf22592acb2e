using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Platform.Host.Keys;

/// <summary>A feature of a request whose keys could not be read, because of the database.</summary>
internal sealed record UnreadKeys(Exception Fault);

/// <summary>What <see cref="RefreshingProtection"/> needs of the site.</summary>
internal sealed class KeySource(
    IDatabaseReader reader, IDatabaseEngine engine, IHttpContextAccessor requests, IOptions<KeyManagementOptions> management,
    IOptions<DataProtectionOptions> protection, ILoggerFactory logs)
{
    // Services of their own: a provider keeps the keys that it has read.
    public IDataProtectionProvider Open()
    {
        var services = new ServiceCollection();
        services.AddDataProtection();
        services.AddSingleton(management).AddSingleton(protection).AddSingleton(logs);
        return services.BuildServiceProvider().GetRequiredService<IDataProtectionProvider>();
    }

    public List<string> ReadNames() =>
        reader.ReadAsync(state => ProtectionKeyStatements.NamesAsync(state), CancellationToken.None).AtOnce();

    public void Note(Exception fault)
    {
        if (engine.FaultOf(fault) is not null) requests.HttpContext?.Features.Set(new UnreadKeys(fault));
    }
}
