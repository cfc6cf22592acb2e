using System.Net;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Platform.Host.Networks;

/// <summary><c>--classroom</c>: a laptop serves the network that it is on (docs/guides/en/classroom.md).</summary>
internal static class ClassroomSetup
{
    public static void AddClassroom(this IServiceCollection services, Settings settings)
    {
        if (!settings.IsClassroom) return;
        services.AddSingleton(_ => new ClassroomNetwork(() => LocalAddress.ReadAll().FindAll(local => IsServed(settings, local.Address))));
        services.AddHostedService<ClassroomReporter>().AddPagePart<SiteLayout, PlainHttpNotice>();
    }

    public static void UseClassroom(this WebApplication app, Settings settings)
    {
        if (!settings.IsClassroom) return;
        app.Use((http, next) =>
        {
            ClassroomNetwork.Find(settings, http)?.RecordVisit(http.Connection);
            return next(http);
        });
    }

    /// <summary><c>--listen</c> may name one of several networks. For a host name or a wildcard, Kestrel listens on all.</summary>
    private static bool IsServed(Settings settings, IPAddress address) => settings.Listen.Split(';').Any(listening =>
        !IPAddress.TryParse(BindingAddress.Parse(listening).Host, out var bound)
        || bound.Equals(address) || bound.Equals(IPAddress.Any) || bound.Equals(IPAddress.IPv6Any));
}
