using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes.EveryRoute;

/// <summary>
/// Random terms in which any writing route of the API can be the next step. Nobody finds what is withheld from them, and no result
/// drops unless the step says so. <c>KAFKAQUIZ_TERM_SEEDS</c> runs more terms, in which every reader searches after every step.
/// </summary>
[Trait("Category", "Slow")]
public sealed partial class EveryRouteTests : IAsyncDisposable
{
    /// <summary>Steps that the server accepts. One that it refuses is followed by no search.</summary>
    private const int StepsInTerm = 20;

    private static readonly string? AskedTerms = Environment.GetEnvironmentVariable("KAFKAQUIZ_TERM_SEEDS");

    private readonly TestSite _site = new();

    public static TheoryData<int> Seeds { get; } = [.. Enumerable.Range(1, int.Parse(AskedTerms ?? "2", CultureInfo.InvariantCulture))];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Fact]
    public async Task Every_writing_route_takes_part_or_says_why_not()
    {
        var documented =
            (await ListRoutesAsync()).Where(route => route.Method != "GET").Select(route => $"{route.Method} {route.Path[7..]}");
        var listed = RouteStep.All.Select(step => step.Route).ToHashSet();

        Assert.Equal("", string.Join('\n', documented.Except(listed).Select(route => $"Add {route} to routes.txt")));
        Assert.Empty(listed.Except(documented));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task No_step_of_a_random_term_reveals_a_secret_or_lowers_a_result_unasked(int seed)
    {
        string backup = Path.Combine(_site.Data, "earlier.db");
        using var wrongRequests = _site.ExpectWrongRequests();
        var (random, term) = (new Random(seed), new SecretTerm(_site));
        await term.SetUpAsync();
        var engine = _site.Services.GetRequiredService<IDatabaseEngine>();
        await ServerBackup.SaveAsync(engine, backup, Token);
        var search = new SecretSearch(term, (await ListRoutesAsync()).Where(route => route.Method == "GET").Select(route => route.Path));
        RouteStep[] steps = [.. RouteStep.All.SelectMany(step => Enumerable.Repeat(step, step.Weight))];
        var findings = new Dictionary<string, string>();

        for (int done = 0; done < StepsInTerm;)
        {
            _site.Time.Advance(TimeSpan.FromSeconds(random.Next(120)));
            var before = await term.ReadResultsAsync();
            var step = random.Next(60) == 0 ? null : steps[random.Next(steps.Length)];
            if (step is null) await ServerBackup.RestoreAsync(engine, backup, _site.Data, _site.Time.GetUtcNow(), Token);
            int status = step is null ? 200 : await TakeAsync(term, step, random);
            string name = step?.Route ?? "a restore";
            TestContext.Current.TestOutputHelper!.WriteLine($"{status} {name}");

            var after = await term.ReadResultsAsync();
            if (status >= 500) findings.TryAdd($"{name} fails with {status}", name);
            if (step is { MayLower: false } && before.Any(result => after.GetValueOrDefault(result.Key) < result.Value))
                findings.TryAdd($"{name} lowers a result", name);
            if (status >= 300) continue;

            done++;
            if (await term.DoesHomeworkShowExamAsync()) findings.TryAdd("homework shows the result of a withheld exam", name);

            // A search takes over a second, and a leak stays until a step closes it: by default the readers take turns until the end.
            Reader[] readers = [.. term.Learners, term.Unapproved, term.Guest, term.OtherInstructor];
            foreach (var reader in done == StepsInTerm || AskedTerms is not null ? readers : [readers[done % readers.Length]])
                (await search.RunAsync(reader)).ForEach(finding => findings.TryAdd(finding, name));
        }

        Assert.True(findings.Count == 0, string.Join('\n', findings.Select(finding => $"Seen after {finding.Value}: {finding.Key}")));
    }

    /// <returns>The status of the response; 404 if the term has nothing for one of its parameters.</returns>
    private static async Task<int> TakeAsync(SecretTerm term, RouteStep step, Random random)
    {
        var learner = term.Learners[random.Next(term.Learners.Count)];
        var pools = await term.ReadPoolsAsync(learner);
        var addresses = Addresses.Expand(step.Template, pools, step.Pools).ToList();
        if (addresses.Count == 0 || PoolName().Matches(step.Body ?? "").Any(name => pools[name.Groups[1].Value].Count == 0)) return 404;

        var browser = step.Who switch
        {
            "staff" => term.Staff,
            "admin" => term.Administrator,
            "outsider" => term.Unapproved.Browser,
            "guest" => term.Guest.Browser,
            _ => learner.Browser,
        };
        string? json = step.Body is null ? null : PoolName().Replace(step.Body, name => Pick(pools[name.Groups[1].Value]));
        using var body = json is null ? null : new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await browser.SendAsync(new HttpMethod(step.Method), "/api/v1" + Pick(addresses), body);
        if ((int)response.StatusCode == 400)
            TestContext.Current.TestOutputHelper!.WriteLine(await response.Content.ReadAsStringAsync(Token));
        return (int)response.StatusCode;

        string Pick(List<string> values) => values[random.Next(values.Count)];
    }

    [GeneratedRegex(@"\$(\w+)")]
    private static partial Regex PoolName();

    private async Task<List<(string Method, string Path)>> ListRoutesAsync()
    {
        var document = JsonNode.Parse(await _site.CreateClient().GetStringAsync("/openapi/v1.json", Token))!;
        return
        [
            .. from path in document["paths"]!.AsObject()
               from operation in path.Value!.AsObject()
               select (operation.Key.ToUpperInvariant(), path.Key),
        ];
    }
}
