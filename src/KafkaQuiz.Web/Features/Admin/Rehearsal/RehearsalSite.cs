using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Markdown;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Features.Admin.Rehearsal;

/// <summary>
/// A second copy of the site in this process, on a throw-away SQLite database. It has the default settings and no background jobs, so it
/// sends no mail, events or grades. It listens only on a socket file in its own temporary folder, which other users cannot open.
/// </summary>
internal sealed class RehearsalSite : IAsyncDisposable
{
    /// <summary>Telemetry subscribes to ASP.NET Core's sources by name, and must not see these requests.</summary>
    private const string TelemetryName = "Rehearsal";

    private readonly WebApplication _app;
    private readonly Settings _settings;

    private RehearsalSite(IServiceProvider real, string folder)
    {
        var realSettings = real.GetRequiredService<Settings>();
        _settings = DefaultSettings(realSettings.Content, folder);
        var builder = SiteSetup.CreateIsolatedBuilder();
        builder.AddSite(_settings);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.ListenUnixSocket(SocketFile));
        Isolate(builder);
        ShareCaches(builder.Services, real);
        if (realSettings.Database.Length > 0) WaitForStatements(builder.Services);
        builder.Services.Configure<PasswordHasherOptions>(options => options.IterationCount = 1);
        builder.Services.Configure<Accounts.Passwords.Argon2Options>(Accounts.Passwords.Argon2Options.UseMinimum);
        _app = builder.Build();
    }

    public IServiceProvider Services => _app.Services;

    private string SocketFile => Path.Combine(_settings.Data, "socket");

    /// <param name="real">The services of the real site.</param>
    /// <param name="folder">An empty folder, which the caller deletes afterwards.</param>
    public static RehearsalSite Create(IServiceProvider real, string folder) => new(real, folder);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await _app.MigrateDatabaseAsync();
        _app.UseSite(_settings, limitsRates: false);
        await _app.StartAsync(cancellationToken);
    }

    public RehearsalBrowser CreateBrowser()
    {
        var handler = new SocketsHttpHandler
        {
            ConnectCallback = ConnectAsync,
            UseProxy = false,
            // An event stream never ends, so there is no point in reading the rest of one that is closed.
            MaxResponseDrainSize = 0,
            AutomaticDecompression = DecompressionMethods.Brotli,
        };
        return new RehearsalBrowser(handler, Services.GetRequiredService<IOptions<AntiforgeryOptions>>().Value);
    }

    public async ValueTask DisposeAsync()
    {
        var engine = Services.GetRequiredService<IDatabaseEngine>();
        await _app.StopAsync();
        await _app.DisposeAsync();
        engine.ReleaseFiles();
    }

    private static Settings DefaultSettings(string content, string folder)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([new(Settings.ContentAt.Variable, content), new(Settings.DataAt.Variable, folder)])
            .Build();
        var (settings, errors) = SettingsReader.Read(configuration);
        return settings ?? throw new InvalidOperationException(string.Join(' ', errors));
    }

    private static void Isolate(WebApplicationBuilder builder)
    {
        builder.Logging.ClearProviders();
        builder.Services.RemoveAll<IHostedService>();
        builder.Services.Replace(ServiceDescriptor.Singleton<IHostLifetime>(new SilentLifetime()));
        builder.Services.Replace(ServiceDescriptor.Singleton<IMeterFactory>(_ => new UnobservedMeters()));
        builder.Services.Replace(ServiceDescriptor.Singleton(_ => new ActivitySource(TelemetryName)));
        builder.Services.Replace(ServiceDescriptor.Singleton(_ => new DiagnosticListener(TelemetryName)));
    }

    /// <summary>These hold only immutable content, so the real exam finds its questions computed and rendered.</summary>
    private static void ShareCaches(IServiceCollection services, IServiceProvider real)
    {
        foreach (var cache in new[] { typeof(LoadedContent), typeof(ShownVariants), typeof(MarkdownHtml) })
            services.Replace(ServiceDescriptor.Singleton(cache, real.GetRequiredService(cache)));
    }

    private static void WaitForStatements(IServiceCollection services)
    {
        services.AddSingleton<YieldingDatabase>();
        services.RemoveAll<IDatabaseReader>().AddSingletonFrom<YieldingDatabase, IDatabaseReader>(database => database);
        services.RemoveAll<IDurableWriter>().AddSingletonFrom<YieldingDatabase, IDurableWriter>(database => database);
    }

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(SocketFile), cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Ctrl+C and SIGTERM are for the real site.</summary>
    private sealed class SilentLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class UnobservedMeters : IMeterFactory
    {
        private readonly Meter _meter = new(TelemetryName);

        public Meter Create(MeterOptions options) => _meter;

        public void Dispose() => _meter.Dispose();
    }
}
