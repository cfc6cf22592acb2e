using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Accounts.TwoFactor;
using KafkaQuiz.Web.Features.Banks.OwnLabs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Lti;
using KafkaQuiz.Web.Features.Rehearsal;
using KafkaQuiz.Web.Host;
using KafkaQuiz.Web.Mail;
using KafkaQuiz.Web.Tests.Api;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Time.Testing;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>
/// The whole web application as it ships (production environment, real migrations, a SQLite file of its own), without a network.
/// Use it as a class fixture; make one by hand where a test needs other settings.
/// </summary>
public sealed class TestSite : WebApplicationFactory<Program>
{
    private readonly Dictionary<string, string> _settings = new()
    {
        // Tests of limits set their own; the others must not meet one.
        ["KAFKAQUIZ_RATE_LIMIT"] = "0",
        // The real banks: a test of the product is a test of what it serves.
        ["KAFKAQUIZ_CONTENT"] = Repository.Root,
        // The test server cannot limit a request's size, and routing would warn of that at every such request.
        ["Logging:LogLevel:Microsoft.AspNetCore.Routing.EndpointRoutingMiddleware"] = "Error",
        // Each host would watch the whole build output, and Linux allows a user only 128 watchers.
        ["hostBuilder:reloadConfigOnChange"] = "false",
    };

    private readonly List<Action<IServiceCollection>> _services = [];
    private readonly ConcurrentQueue<Letter> _letters = new();
    private readonly ContractMonitor _contract = new();
    private readonly RateLimiterCleanup _rateLimiters = new();

    /// <summary>Read by the first site of the process that serves it, and shared by all: it takes a second and tens of megabytes.</summary>
    private static readonly Lazy<LoadedContent> Course = new(() => ContentLoader.LoadForLearners(Repository.Root));

    /// <summary>The data folder: an own one, or that of a site that has stopped, as after a restart.</summary>
    public string Data { get; init; } = Directory.CreateTempSubdirectory("kafkaquiz-web-").FullName;

    /// <summary>Leaves the data folder to the site that comes after it.</summary>
    public bool KeepsData { get; init; }

    /// <summary>
    /// How long a write waits for SQLite's lock. A busy machine may stall its holder for longer than the product's five seconds; a test
    /// that waits for that limit sets it, before the first request.
    /// </summary>
    public TimeSpan MaxLockWait { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// With KAFKAQUIZ_TEST_DATABASE=postgresql every site of the run has a database on a PostgreSQL server. Tests of SQLite's own ways are then
    /// skipped.
    /// </summary>
    public static bool IsOnServer { get; } = Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_DATABASE") == "postgresql";

    /// <summary>For a test of what only SQLite does.</summary>
    public static void SkipOnServer() => Assert.SkipWhen(IsOnServer, "Of SQLite's own ways; this run is on PostgreSQL");

    /// <summary>By data folder, so that a site that comes after another finds what it left.</summary>
    private static readonly ConcurrentDictionary<string, string> Servers = new(StringComparer.Ordinal);

    /// <summary>The server's clock. It starts at the real time and moves only when a test moves it.</summary>
    public FakeTimeProvider Time { get; } = new SiteTime();

    /// <summary>Addresses that graders would have connected to, had a test let them: the guard should have refused them before.</summary>
    public ConcurrentQueue<IPEndPoint> Strayed { get; } = new();

    /// <summary>The path of the site's public URL; usually empty. Browsers add it to the addresses that tests give them.</summary>
    public string PathPrefix =>
        Uri.TryCreate(_settings.GetValueOrDefault("KAFKAQUIZ_PUBLIC_URL"), UriKind.Absolute, out var url) ? url.AbsolutePath.TrimEnd('/') : "";

    /// <summary>Whether requests reach the site without <see cref="PathPrefix"/>.</summary>
    public bool ProxyStripsPath { get; set; }

    /// <summary>Sets a variable such as <c>KAFKAQUIZ_REGISTRATION</c>; before the first request.</summary>
    public TestSite With(string variable, string value)
    {
        _settings[variable] = value;
        return this;
    }

    /// <summary>Replaces or adds services; before the first request.</summary>
    public TestSite With(Action<IServiceCollection> configure)
    {
        _services.Add(configure);
        return this;
    }

    /// <summary>The mails that left; all of them once the site is disposed of.</summary>
    internal IReadOnlyCollection<Letter> Letters => _letters;

    /// <summary>The course of the checkout.</summary>
    public static CourseContent RealCourse => Course.Value.Content!;

    /// <summary>The questions that the site serves.</summary>
    public IReadOnlyList<Question> Questions => Services.GetRequiredService<CurrentCourse>().Content.Questions;

    /// <summary>A browser with its own cookies, which reads Korean.</summary>
    public TestBrowser Browser(string language = "ko") => new(this, language);

    /// <summary>The same over HTTPS.</summary>
    public TestBrowser SecureBrowser() => new(this, "ko", "https://localhost");

    /// <summary>Until it is disposed, only responses are checked against the OpenAPI document: the test sends wrong requests on purpose.</summary>
    public IDisposable ExpectWrongRequests() => _contract.ExpectWrongRequests();

    /// <summary>Reads or writes the database behind the server's back.</summary>
    public async Task<T> DatabaseAsync<T>(Func<KafkaQuizDbContext, Task<T>> use)
    {
        await using var scope = Services.CreateAsyncScope();
        return await use(scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>());
    }

    /// <summary>The subjects of the mails that have left.</summary>
    public IEnumerable<string> MailSubjects => _letters.Select(letter => letter.Subject);

    /// <summary>The address, from its path on, in the newest mail to somebody that holds this text. A mail leaves a moment after the answer that tells of it.</summary>
    public async Task<string> MailedLinkAsync(string email, string holds = "http")
    {
        Letter? mail = null;
        await Patience.UntilAsync(
            () => (mail = _letters.LastOrDefault(letter => letter.To == email && letter.Text.Contains(holds, StringComparison.Ordinal))) is not null, $"a mail to {email} that holds {holds}");
        return new Uri(mail!.Text.Split('\n').First(line => line.StartsWith("http", StringComparison.Ordinal)).Trim()).PathAndQuery;
    }

    /// <summary>Lets the server's clock run until something is done that waits for it, and not so fast that what the server does in turn would not follow each other.</summary>
    public async Task WhileTimePassesAsync(Task waiting, TimeSpan step)
    {
        await Patience.UntilAsync(
            () =>
            {
                if (!waiting.IsCompleted) Time.Advance(step);
                return waiting.IsCompleted;
            },
            "what waits for the server's clock is done");
        await waiting;
    }

    private static LoadedContent ReadCourse(string folder, ContentCache cache) =>
        folder == Repository.Root ? Course.Value : ContentLoader.LoadForLearners(folder, cache);

    private IDatabaseEngine OpenDatabase(Settings settings)
    {
        var engine = ServerDatabase.Open(settings.Database, settings.Data);
        if (engine is not SqliteEngine) return engine;

        if (Directory.Exists(settings.Data) && !File.Exists(engine.Place)) MigratedDatabases.CreateSqlite(engine.Place);
        return new SqliteEngine(engine.Place, Path.Combine(settings.Data, "backups")) { MaxWait = MaxLockWait };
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

    /// <summary>A stall of the machine must not make a lab "not gradable".</summary>
    internal static EvidenceTimeouts GraderTimeouts { get; } = new(EvidenceLimits.Request * 5, EvidenceLimits.Collection * 5);

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        StartCounter.Record("hosts");
        builder.UseEnvironment("Production");
        builder.UseSetting("KAFKAQUIZ_DATA", Data);
        if (IsOnServer) builder.UseSetting("KAFKAQUIZ_DATABASE", Servers.GetOrAdd(Data, _ => CreateDatabase()));
        foreach (var (variable, value) in _settings) builder.UseSetting(variable, value);
        builder.ConfigureTestServices(services =>
        {
            services.Replace(ServiceDescriptor.Singleton<TimeProvider>(Time));
            services.Replace(ServiceDescriptor.Singleton<ContentSource>(ReadCourse));
            // A busy machine may need longer than the product waits.
            services.Replace(ServiceDescriptor.Singleton(provider => OpenDatabase(provider.GetRequiredService<Settings>())));
            services.Replace(ServiceDescriptor.Singleton(_ => new SolutionChecks(Patience.Limit, GraderTimeouts)));
            services.Replace(ServiceDescriptor.Singleton(GraderTimeouts));
            services.Replace(ServiceDescriptor.Singleton(_ => new PlatformHttp(PlatformHttp.CreateHandler(), Time, Patience.Limit)));
            services.AddSingleton<EgressConnector>(ConnectAsync);
            services.AddSingleton<IStartupFilter>(_contract);
            services.AddSingleton<IStartupFilter>(_rateLimiters);
            services.AddSharedCaches(PathPrefix);
            // A test of a large class would otherwise start a rehearsal whenever it moves the clock.
            services.Remove(services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(RehearsalTimer)));
            // A password check that takes 0.1 s, as it should, would take most of the time of the tests.
            services.Configure<PasswordHasherOptions>(options => options.IterationCount = 1000);
            services.Replace(ServiceDescriptor.Singleton(new RecoveryCodeHasher { Iterations = 1000 }));
            services.AddSingleton<IMailTransport>(provider => new CopiedMail(new MailFolder(provider.GetRequiredService<Settings>(), Time), _letters));
            foreach (var configure in _services) configure(services);
        });
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        if (!disposing) return;
        _rateLimiters.Stop();
        DeleteData();
        _contract.AssertNoViolations();
    }

    private void DeleteData()
    {
        if (KeepsData || !Directory.Exists(Data)) return;
        SqliteOptions.CloseIdle(Path.Combine(Data, "kafkaquiz.db"));
        Directory.Delete(Data, recursive: true);
    }

    private sealed class CopiedMail(MailFolder folder, ConcurrentQueue<Letter> letters) : IMailTransport
    {
        public Task SendAsync(Letter mail, CancellationToken cancellationToken)
        {
            letters.Enqueue(mail);
            return folder.SendAsync(mail, cancellationToken);
        }
    }
}
