using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.TwoFactor;
using KafkaQuiz.Web.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.Outages;
using KafkaQuiz.Web.Features.Lti;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Platform.Mail;
using KafkaQuiz.Web.Tests.Platform.Api;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>The running application behind a <see cref="TestSite"/>.</summary>
internal sealed class SiteHost(SiteConfiguration configuration, string data, SiteTime time) : WebApplicationFactory<Program>
{
    /// <summary>Read by the first host of the process that serves it, and shared by all: it takes a second and tens of megabytes.</summary>
    public static readonly Lazy<LoadedContent> Course = new(() => ContentLoader.LoadForLearners(Repository.Root));

    /// <summary>By data folder, so that a site that comes after another finds what it left.</summary>
    private static readonly ConcurrentDictionary<string, string> ServerDatabases = new(StringComparer.Ordinal);

    private readonly RateLimiterCleanup _rateLimiters = new();

    public string Data => data;

    public SiteTime Time => time;

    public ContractMonitor Contract { get; } = new();

    /// <summary>Where the mails of the current user go.</summary>
    public ConcurrentQueue<Letter> Letters { get; set; } = new();

    /// <summary>Where the refused connections of the current user's graders go.</summary>
    public ConcurrentQueue<IPEndPoint> Strayed { get; set; } = new();

    /// <summary>Leaves the data folder to the host that comes after it.</summary>
    public bool KeepsData { get; init; }

    /// <summary>Null for a host that serves one site only.</summary>
    public HostReset? Reset { get; init; }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        StartCounter.Record("hosts");
        builder.UseEnvironment("Production");
        builder.UseSetting("KAFKAQUIZ_DATA", Data);
        // Without a folder, the product creates its database itself. Checked now, since it creates the folder on another thread.
        bool hasFolder = Directory.Exists(Data);
        // A test of a large class would otherwise start a rehearsal whenever it moves the clock.
        builder.UseSetting("KAFKAQUIZ_EXAM_REHEARSAL", "off");
        // Every test that moves the clock would otherwise take a backup.
        builder.UseSetting("KAFKAQUIZ_BACKUP_FOLDER", "off");
        if (TestSite.IsOnServer) builder.UseSetting("KAFKAQUIZ_DATABASE", ServerDatabases.GetOrAdd(Data, _ => CreateDatabase()));
        foreach (var (variable, value) in configuration.Settings) builder.UseSetting(variable, value);
        builder.ConfigureTestServices(services =>
        {
            services.Replace(ServiceDescriptor.Singleton<TimeProvider>(Time));
            // A test that moves the clock lets time pass; it does not mean that the server was frozen.
            services.Replace(ServiceDescriptor.Singleton(new HeartbeatTolerance(TimeSpan.FromDays(36_500))));
            services.Replace(ServiceDescriptor.Singleton<ContentSource>(ReadCourse));
            // A busy machine may need longer than the product waits.
            services.Replace(ServiceDescriptor.Singleton(provider => OpenDatabase(provider.GetRequiredService<Settings>(), hasFolder)));
            services.Replace(ServiceDescriptor.Singleton(_ => new SolutionChecks(Patience.Limit, TestSite.GraderTimeouts)));
            services.Replace(ServiceDescriptor.Singleton(TestSite.GraderTimeouts));
            services.Replace(ServiceDescriptor.Singleton(_ => new PlatformHttp(PlatformHttp.CreateHandler(), Time, Patience.Limit)));
            services.AddSingleton<EgressConnector>(ConnectAsync);
            services.AddSingleton<IStartupFilter>(Contract);
            services.AddSingleton<IStartupFilter>(_rateLimiters);
            services.AddSharedCaches(configuration.PathPrefix);
            // A password check that takes 0.1 s, as it should, would take most of the time of the tests.
            services.Configure<PasswordHasherOptions>(options => options.IterationCount = 1000);
            services.Configure<Argon2Options>(Argon2Options.UseMinimum);
            services.Replace(ServiceDescriptor.Singleton(new RecoveryCodeHasher { Iterations = 1000 }));
            services.AddSingleton<IMailTransport>(provider => new CopiedMail(new MailFolder(provider.GetRequiredService<Settings>(), Time), this));
            foreach (var configure in configuration.Services) configure(services);
            Reset?.Register(services);
            services.AddHostedService<JoinedStops>();
        });
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        if (!disposing) return;
        _rateLimiters.Stop();
        Reset?.Dispose();
        if (KeepsData || !Directory.Exists(Data)) return;
        SqliteOptions.CloseIdle(Path.Combine(Data, "kafkaquiz.db"));
        Directory.Delete(Data, recursive: true);
    }

    private static LoadedContent ReadCourse(string folder, ContentCache cache) =>
        folder == Repository.Root ? Course.Value : ContentLoader.LoadForLearners(folder, cache);

    private IDatabaseEngine OpenDatabase(Settings settings, bool usesTemplate)
    {
        var engine = ServerDatabase.Open(settings.Database, settings.Data);
        if (engine is not SqliteEngine) return engine;

        if (usesTemplate && Directory.Exists(settings.Data) && !File.Exists(engine.Place)) MigratedDatabases.CreateSqlite(engine.Place);
        return new SqliteEngine(engine.Place, Path.Combine(settings.Data, "backups")) { MaxWait = configuration.MaxLockWait };
    }

    private static string CreateDatabase() => Task.Run(MigratedDatabases.CreateAsync).GetAwaiter().GetResult();

    /// <summary>Graders reach the servers that tests start, which have free ports of this machine, and nothing else, whatever the guard says.</summary>
    private async ValueTask<Stream> ConnectAsync(IPEndPoint endpoint, CancellationToken cancel)
    {
        if (!(endpoint.Address.Equals(IPAddress.Loopback) || endpoint.Address.Equals(IPAddress.IPv6Loopback)) || endpoint.Port < 10_000)
        {
            Strayed.Enqueue(endpoint);
            throw new SocketException((int)SocketError.ConnectionRefused);
        }
        var client = new TcpClient(endpoint.AddressFamily) { NoDelay = true };
        try
        {
            await client.ConnectAsync(endpoint, cancel);
            return client.GetStream();
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }

    private sealed class CopiedMail(MailFolder folder, SiteHost host) : IMailTransport
    {
        public Task SendAsync(Letter mail, CancellationToken cancellationToken)
        {
            host.Letters.Enqueue(mail);
            return folder.SendAsync(mail, cancellationToken);
        }
    }
}
