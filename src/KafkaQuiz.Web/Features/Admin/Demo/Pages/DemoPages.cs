using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Practice;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Admin.Demo.Pages;

/// <summary>Signs in as a simulated person with one click. A real site does not have these routes.</summary>
internal static class DemoPages
{
    public const string Address = "/demo";

    public static void MapDemoPages(this IEndpointRouteBuilder site)
    {
        if (site.ServiceProvider.GetService<DemoEntries>() is null) return;
        site.MapGet(Address, RazorComponentResult () => new RazorComponentResult<DemoPage>());
        site.MapPost(Address, EnterAsync);
    }

    private static async Task<IResult> EnterAsync(
        IFormCollection form, DemoEntries entries, SignInManager<User> signIn, StartLab labs, StartPractice practice,
        CancellationToken cancellationToken)
    {
        if (!entries.TryGetValue(form["entry"].ToString(), out var entry)) return TypedResults.NotFound();
        if (await signIn.UserManager.FindByIdAsync(entry.User.ToString()) is not { } user) return TypedResults.NotFound();
        await signIn.SignInAsync(user, isPersistent: false);

        // A button that names a lab promises its workspace. If there is no room for a cluster, the lab's start page says so.
        if (entry.Address.Split('/') is ["", "labs", var lab]
            && await labs.HandleAsync(user.Id, lab, restart: false, id: null, cancellationToken) is { Run.Cluster.IsHosted: false } started)
            await practice.HandleAsync(user.Id, started.Run.Session.Id, cancellationToken);
        return new SeeOther(entry.Address);
    }
}
