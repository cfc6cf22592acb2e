using System.Globalization;
using System.Net;
using KafkaQuiz.Load.Exams;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>The time and the server's CPU time of a class's overview and gradebook, with 500 learners and with ten times as many.</summary>
internal static class OverviewRun
{
    private const int Rounds = 16;

    /// <summary>The runtime optimises a method after 30 calls.</summary>
    private const int WarmUpRounds = 35;

    public static async Task RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        Console.WriteLine($"{"version",-9}{"learners",8}  {"page",-28}{"p50 ms",8}{"CPU ms",8}");
        await MeasureAsync(options.Baseline, GradebookClass.Learners, cancellationToken);
        await MeasureAsync(options.Baseline, 10 * GradebookClass.Learners, cancellationToken);
    }

    private static async Task MeasureAsync(string? baseline, int learners, CancellationToken cancellationToken)
    {
        await using var current = await ServerProcess.StartAsync("", null, cancellationToken);
        await using var other = baseline is null ? null : await ServerProcess.StartAsync("", baseline, cancellationToken);
        using var currentSite = await Site.CreateAsync("this", current, cancellationToken);
        using var otherSite = other is null ? null : await Site.CreateAsync("baseline", other, cancellationToken);
        await GradebookClass.FillAsync(current, currentSite.ClassId, learners, cancellationToken);
        if (other is not null) await GradebookCopy.RunAsync(current, other, cancellationToken);
        Site[] sites = otherSite is null ? [currentSite] : [otherSite, currentSite];

        // A larger class reaches as many calls of the methods that matter in fewer requests.
        for (int round = 0; round < WarmUpRounds * GradebookClass.Learners / learners; round++)
        {
            foreach (var site in sites)
            {
                await OpenAsync(site, $"/classes/{site.ClassId}/grades");
                await OpenAsync(site, $"/classes/{site.ClassId}");
            }
        }

        await ReportAsync("gradebook", "/grades");
        await ReportAsync("overview", "");
        await ReportAsync("overview with grade check", "", checksGrades: true);

        Task OpenAsync(Site site, string address) => site.Instructor.OpenAsync(address, new Latencies(), cancellationToken);

        async Task ReportAsync(string page, string path, bool checksGrades = false)
        {
            var results = Array.ConvertAll(sites, site => (Site: site, Latencies: new Latencies(), CpuTimes: new List<double>()));
            for (int round = 0; round < Rounds * (learners == GradebookClass.Learners ? 2 : 1); round++)
            {
                // The versions take turns, because the speed of a virtual machine changes within minutes.
                foreach (var (site, latencies, cpuTimes) in results)
                {
                    // Opening the grade check discards its kept result, as ten minutes do.
                    if (checksGrades) await OpenAsync(site, $"/api/v1/regrades/check/{site.ClassId}");
                    var used = site.Server.ProcessorTime;
                    await site.Instructor.OpenAsync($"/classes/{site.ClassId}{path}", latencies, cancellationToken);
                    cpuTimes.Add((site.Server.ProcessorTime - used).TotalMilliseconds);
                }
            }

            foreach (var (site, latencies, cpuTimes) in results)
            {
                double median = Latencies.Merge([latencies]).Percentile(0.5);
                Console.WriteLine(string.Create(
                    CultureInfo.InvariantCulture, $"{site.Version,-9}{learners,8}  {page,-28}{median,8:0}{cpuTimes.Average(),8:0}"));
            }
        }
    }

    private sealed record Site(string Version, ServerProcess Server, SiteBrowser Instructor, Guid ClassId) : IDisposable
    {
        public static async Task<Site> CreateAsync(string version, ServerProcess server, CancellationToken cancellationToken)
        {
            var instructor = new SiteBrowser(server.Url, "instructor@example.com", DecompressionMethods.Brotli);
            var created = await instructor.MakeClassAsync(await server.AdministratorCodeAsync(cancellationToken), cancellationToken);
            return new(version, server, instructor, created.GetProperty("id").GetGuid());
        }

        public void Dispose() => Instructor.Dispose();
    }
}
