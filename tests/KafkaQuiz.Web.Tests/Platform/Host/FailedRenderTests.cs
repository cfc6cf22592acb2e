using System.Net;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Host;

public sealed class FailedRenderTests
{
    [Fact]
    public async Task A_page_that_fails_inside_its_layout_is_replaced_by_the_error_page_and_works_afterwards()
    {
        await using var site = new TestSite().With(services => services.AddSingleton<IComponentActivator>(new FailingOnce()));
        var browser = site.Browser();

        var page = await browser.OpenAsync("/sign-in");

        Assert.Equal(HttpStatusCode.InternalServerError, browser.Status);
        Assert.Single(page.QuerySelectorAll(".site-header"));
        Assert.Empty(page.QuerySelectorAll("[name=password]"));
        Assert.NotEmpty((await browser.OpenAsync("/sign-in")).QuerySelectorAll("[name=password]"));
    }

    /// <summary>Fails at a component of the header, by which time the layout has claimed its sections.</summary>
    private sealed class FailingOnce : IComponentActivator
    {
        private bool _hasFailed;

        public IComponent CreateInstance(Type componentType) =>
            componentType.Name == "DisplaySwitches" && !Interlocked.Exchange(ref _hasFailed, true)
                ? throw new FileLoadException("An assembly cannot be opened.")
                : (IComponent)Activator.CreateInstance(componentType)!;
    }
}
