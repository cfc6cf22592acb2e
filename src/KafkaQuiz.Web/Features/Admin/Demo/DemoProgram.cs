using System.Globalization;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Features.Admin.Demo.Pages;
using KafkaQuiz.Web.Features.Admin.Demo.Simulation;
using KafkaQuiz.Web.Features.Home.Visitors;
using KafkaQuiz.Web.Features.Lti;
using KafkaQuiz.Web.Platform.Layout;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace KafkaQuiz.Web.Features.Admin.Demo;

/// <summary>Runs the site with simulated people in a temporary folder (docs/guides/en/operator.md#the-demo).</summary>
internal static class DemoProgram
{
    /// <param name="arguments">The whole command line.</param>
    /// <param name="serve">Serves a site until it is stopped, and returns the exit code.</param>
    public static async Task<int> RunAsync(string[] arguments, Func<WebApplication, Settings, Task<int>> serve)
    {
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-demo-");
        IDatabaseEngine? engine = null;
        try
        {
            string? content = Environment.GetEnvironmentVariable(Settings.ContentAt.Variable);
            var (settings, errors) = DemoOptions.Parse(arguments, content, folder.FullName);
            if (settings is null)
            {
                foreach (string error in errors) await System.Console.Error.WriteLineAsync(error);
                return 2;
            }

            var language = ConsoleLanguage.Choose(arguments, Environment.GetEnvironmentVariable);
            await using var app = Build(settings, CultureInfo.GetCultureInfo(language == Content.Language.Ko ? "ko" : "en"));
            engine = app.Services.GetRequiredService<IDatabaseEngine>();
            var stopping = app.Lifetime.ApplicationStopping;
            try
            {
                return await serve(app, settings);
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                // Ctrl+C while the classes were being prepared.
                return 0;
            }
        }
        finally
        {
            engine?.ReleaseFiles();
            folder.Delete(recursive: true);
        }
    }

    private static WebApplication Build(Settings settings, CultureInfo language)
    {
        var builder = SiteSetup.CreateIsolatedBuilder();
        builder.AddSite(settings);
        builder.Logging.AddFilter("KafkaQuiz", LogLevel.Warning).AddFilter("Microsoft.Hosting.Lifetime", LogLevel.Warning);

        var services = builder.Services;
        var clock = new DemoClock();
        services.Replace(ServiceDescriptor.Singleton<TimeProvider>(clock));
        services.Replace(ServiceDescriptor.Singleton(_ => new PlatformHttp(new OfflineHandler(), clock)));
        services.AddSingleton<IStartupFilter, LocalRequestFilter>();
        services.AddSingletonFrom((IServiceScopeFactory scopes) => new Timeline(scopes, clock, language));
        services.AddSingleton<DemoEntries>().AddHostedService<DemoService>();
        services.AddPagePart<SiteLayout, DemoBanner>().AddPagePart<VisitorHome, DemoRoles>();

        // Cookies ignore ports: with the usual names, the demo would sign its user out of a real site on this machine.
        services.ConfigureApplicationCookie(options => options.Cookie.Name = "kq.demo.session");
        services.AddAntiforgery(options => options.Cookie.Name = "kq.demo.antiforgery");
        return builder.Build();
    }

    /// <summary>An LMS is registered on a page and not by a setting, so the defaults alone would not keep requests from it.</summary>
    private sealed class OfflineHandler : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            throw new HttpRequestException("데모는 외부로 요청을 보내지 않습니다. / The demo sends no requests.");
    }
}
