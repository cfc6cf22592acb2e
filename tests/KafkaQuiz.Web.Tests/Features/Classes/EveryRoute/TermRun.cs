using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes.EveryRoute;

/// <summary>Takes steps in a <see cref="SecretTerm"/>, and notes what they reveal or lower.</summary>
internal sealed partial class TermRun(TestSite site)
{
    private readonly SecretTerm _term = new(site);

    /// <summary>Each finding, with the step after which it was first seen.</summary>
    private readonly Dictionary<string, string> _findings = [];

    /// <summary>The pools that responses have filled.</summary>
    private readonly Dictionary<string, string> _kept = [];

    private string _backup = "";
    private string _lastStep = "the set-up";

    public Reader[] Readers => [.. _term.Learners, _term.Unapproved, _term.Guest, _term.OtherInstructor];

    public IEnumerable<string> Findings => _findings.Select(finding => $"Seen after {finding.Value}: {finding.Key}");

    /// <summary>Why the last step was refused.</summary>
    public string Refusal { get; private set; } = "";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IDatabaseEngine Engine => site.Services.GetRequiredService<IDatabaseEngine>();

    public Task SetUpAsync() => _term.SetUpAsync();

    public Task BackUpAsync() => ServerBackup.SaveAsync(Engine, _backup = Path.Combine(site.Data, "earlier.db"), Token);

    public async Task RestoreAsync()
    {
        await ServerBackup.RestoreAsync(Engine, _backup, site.Data, site.Time.GetUtcNow(), Token);
        await NoteAcceptedAsync("a restore");
    }

    /// <param name="step">What to do.</param>
    /// <param name="random">Picks the learner and the values of the parameters.</param>
    /// <returns>Whether the server accepted it.</returns>
    public async Task<bool> TakeAsync(RouteStep step, Random random)
    {
        site.Time.Advance(step.Pause);
        var before = await _term.ReadResultsAsync();
        int status = await SendAsync(step, random);
        TestContext.Current.TestOutputHelper!.WriteLine($"{status} {step.Route}");

        var after = await _term.ReadResultsAsync();
        if (status >= 500) _findings.TryAdd($"{step.Route} fails with {status}", step.Route);
        if (!step.MayLower && before.Any(result => after.GetValueOrDefault(result.Key) < result.Value))
            _findings.TryAdd($"{step.Route} lowers a result", step.Route);
        if (status >= 300) return false;

        await NoteAcceptedAsync(step.Route);
        return true;
    }

    public async Task SearchAsync(IEnumerable<Reader> readers, IEnumerable<string> readingRoutes)
    {
        var search = new SecretSearch(_term, readingRoutes);
        foreach (var reader in readers) (await search.RunAsync(reader)).ForEach(finding => _findings.TryAdd(finding, _lastStep));
    }

    [GeneratedRegex(@"\$(\w+)")]
    private static partial Regex PoolName();

    private async Task NoteAcceptedAsync(string step)
    {
        _lastStep = step;
        if (await _term.FindExamLeakAsync() is { } leak) _findings.TryAdd(leak, step);
    }

    /// <summary>The right answer to the first question of the practice that was started last, if it still exists.</summary>
    private async Task<List<string>> AnswerPracticeAsync() => _kept.TryGetValue("practice", out string? attempt)
        ? [.. (await QuizPlayer.VariantsAsync(site, Guid.Parse(attempt))).Take(1).Select(variant => Grader.RightResponse(variant).Json)]
        : [];

    private void KeepFields(RouteStep step, string response)
    {
        foreach (var (pool, path) in step.KeptFields)
            _kept[pool] = $"{path.Split('.').Aggregate(JsonNode.Parse(response), (node, field) => node?[field])}";
    }

    /// <returns>The status of the response; 404 if the term has nothing for one of its parameters.</returns>
    private async Task<int> SendAsync(RouteStep step, Random random)
    {
        var learner = _term.Learners[random.Next(_term.Learners.Count)];
        var pools = await _term.ReadPoolsAsync(learner);
        foreach (var (pool, value) in _kept) pools[pool] = [value];
        if (step.Body?.Contains("$practiceAnswer", StringComparison.Ordinal) == true) pools["practiceAnswer"] = await AnswerPracticeAsync();
        var addresses = Addresses.Expand(step.Template, pools, step.Pools).ToList();
        Refusal = "the term has nothing for a parameter";
        var poolsOfBody = PoolName().Matches(step.Body ?? "").Select(name => pools.GetValueOrDefault(name.Groups[1].Value, []));
        if (addresses.Count == 0 || poolsOfBody.Any(pool => pool.Count == 0)) return 404;

        var browser = step.Who switch
        {
            "staff" => _term.Staff,
            "admin" => _term.Administrator,
            "outsider" => _term.Unapproved.Browser,
            "guest" => _term.Guest.Browser,
            _ => learner.Browser,
        };
        string? json = step.Body is null ? null : PoolName().Replace(step.Body, name => Pick(pools[name.Groups[1].Value]));
        using var body = json is null ? null : new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await browser.SendAsync(new HttpMethod(step.Method), "/api/v1" + Pick(addresses) + step.Query, body);
        string text = await response.Content.ReadAsStringAsync(Token);
        if (response.IsSuccessStatusCode) KeepFields(step, text);
        else Refusal = text;
        return (int)response.StatusCode;

        string Pick(List<string> values) => values[random.Next(values.Count)];
    }
}
