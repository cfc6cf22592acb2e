using System.Globalization;
using System.Text.Json.Nodes;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Classes.EveryRoute;

/// <summary>
/// Random terms in which any writing route of the API can be the next step. Nobody finds what is withheld from them, and no result
/// drops unless the step says so. <c>KAFKAQUIZ_TERM_SEEDS</c> runs more terms, in which every reader searches after every step.
/// </summary>
[Trait("Category", "Slow")]
public sealed class EveryRouteTests : IAsyncDisposable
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
        var readingRoutes = await ListReadingRoutesAsync();
        using var wrongRequests = _site.ExpectWrongRequests();
        var random = new Random(seed);
        var run = new TermRun(_site);
        await run.SetUpAsync();
        await run.BackUpAsync();
        RouteStep[] steps = [.. RouteStep.All.SelectMany(step => Enumerable.Repeat(step, step.Weight))];

        for (int done = 0; done < StepsInTerm;)
        {
            _site.Time.Advance(TimeSpan.FromSeconds(random.Next(120)));
            if (random.Next(60) == 0) await run.RestoreAsync();
            else if (!await run.TakeAsync(steps[random.Next(steps.Length)], random)) continue;

            // A search takes over a second, and a leak stays until a step closes it: by default the readers take turns until the end.
            bool isEverybody = ++done == StepsInTerm || AskedTerms is not null;
            await run.SearchAsync(isEverybody ? run.Readers : [run.Readers[done % run.Readers.Length]], readingRoutes);
        }

        Assert.True(!run.Findings.Any(), string.Join('\n', run.Findings));
    }

    /// <summary>A line of <c>routes.txt</c> that is always refused would test nothing.</summary>
    [Fact]
    public async Task Terms_that_take_all_steps_in_order_reveal_no_secret_and_have_each_accepted()
    {
        // A random pick may spoil a later step, so one term is not always enough.
        const int MaxTerms = 6;
        var readingRoutes = await ListReadingRoutesAsync();
        var refusals = await TakeAllStepsAsync(1, readingRoutes);
        for (int term = 2; term <= MaxTerms && refusals.Count > 0; term++)
        {
            var next = await TakeAllStepsAsync(term, readingRoutes);
            refusals = next.Where(refusal => refusals.ContainsKey(refusal.Key)).ToDictionary();
        }

        Assert.True(refusals.Count == 0, string.Join('\n', refusals.Select(pair => $"{pair.Key.Route} is always refused: {pair.Value}")));
    }

    /// <returns>The steps that should have been accepted, with the last reason why they were not.</returns>
    private static async Task<Dictionary<RouteStep, string>> TakeAllStepsAsync(int term, List<string> readingRoutes)
    {
        const int Tries = 40;
        const int TriesOfRefusedStep = 3;
        const int StepsBetweenSearches = 20;
        await using var site = new TestSite();
        using var wrongRequests = site.ExpectWrongRequests();
        var run = new TermRun(site);
        await run.SetUpAsync();
        Dictionary<RouteStep, string> refusals = [];

        foreach (var (index, step) in RouteStep.All.Where(step => step.Weight > 0).Index())
        {
            site.Time.Advance(TimeSpan.FromSeconds(5));
            var random = new Random((term * 1000) + index);
            bool isAccepted = false;
            for (int left = step.IsMeantToBeRefused ? TriesOfRefusedStep : Tries; left > 0 && !isAccepted; left--)
                isAccepted = await run.TakeAsync(step, random);
            if (!isAccepted && !step.IsMeantToBeRefused) refusals[step] = run.Refusal;
            if (index % StepsBetweenSearches == 0)
                await run.SearchAsync([run.Readers[index / StepsBetweenSearches % run.Readers.Length]], readingRoutes);
        }

        Assert.True(!run.Findings.Any(), string.Join('\n', run.Findings));
        return refusals;
    }

    private async Task<List<string>> ListReadingRoutesAsync() =>
        [.. (await ListRoutesAsync()).Where(route => route.Method == "GET").Select(route => route.Path)];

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
