using System.Runtime.ExceptionServices;
using KafkaQuiz.Data.Engines;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace KafkaQuiz.Web.Platform.Host.Keys;

/// <summary>Puts <see cref="RefreshingProtection"/> in the place of what ASP.NET Core registers, with the same options.</summary>
internal static class KeysSetup
{
    public static void ReadNewKeysAtOnce(this IServiceCollection services)
    {
        services.AddHttpContextAccessor().AddSingleton<KeySource>();
        services.Replace(ServiceDescriptor.Singleton<IDataProtectionProvider>(provider =>
        {
            // At first use: protectors are created while the database is still being prepared.
            KeySource Source() => provider.GetRequiredService<KeySource>();
            return new RefreshingProtection(() => Source().Open(), () => Source().ReadNames(), fault => Source().Note(fault));
        }));
    }

    /// <summary>
    /// After authentication: a visitor whose cookie could not be read because the database did not answer is told to come again, and not to sign in.
    /// </summary>
    public static void UseUnreadKeys(this WebApplication app) => app.Use((http, next) =>
    {
        if (http.Features.Get<UnreadKeys>() is { } unread && http.User.Identity is not { IsAuthenticated: true }) ExceptionDispatchInfo.Throw(unread.Fault);
        return next(http);
    });

    /// <summary>Reads the keys before the first request. Else all who come back at once after a restart wait for the one that reads them, each with a thread.</summary>
    public static void ReadKeys(this WebApplication app)
    {
        try
        {
            app.Services.GetRequiredService<IDataProtectionProvider>().CreateProtector("start").Protect([]);
        }
        catch (Exception fault) when (app.Services.GetRequiredService<IDatabaseEngine>().FaultOf(fault) is not null)
        {
            // A new key finds no room on a full disk. Whoever needs it is told so.
        }
    }
}
