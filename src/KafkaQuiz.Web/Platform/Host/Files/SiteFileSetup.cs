namespace KafkaQuiz.Web.Platform.Host.Files;

internal static class SiteFileSetup
{
    public static void AddSiteFiles(this WebApplicationBuilder builder)
    {
        // Also outside development, so that the build output finds the site's files without a publish step.
        builder.WebHost.UseStaticWebAssets();
        builder.Services.AddSingleton<SiteFiles>();
    }
}
