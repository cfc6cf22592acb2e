using System.Diagnostics;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Banks;

/// <summary>Prints how long a bank of 10,000 questions takes. It asserts no duration.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class BankMeasurements(ClassPeople people, ITestOutputHelper output) : IClassFixture<ClassPeople>
{
    private const int Questions = 10_000;
    private const int Rounds = 41;

    private readonly OrderedDictionary<string, List<double>> _times = [];

    [Fact]
    public async Task A_bank_of_ten_thousand_questions_is_searched_saved_and_drawn_from()
    {
        Assert.SkipUnless(Environment.GetEnvironmentVariable("KAFKAQUIZ_MEASURE") == "1", "To measure, set KAFKAQUIZ_MEASURE=1.");
        var instructor = people[Who.Instructor];
        var made = await people.ClassAsync();
        string bank = await instructor.CreateBankAsync();
        var items = Enumerable.Range(1, Questions).Select(number => $"토픽 t{number}의 쓰기 요청을 받는 것은? {{=리더 ~팔로워 ~컨트롤러 ~코디네이터}}");
        var imported = await instructor.ImportAsync(bank, string.Join("\n\n", items));
        string own = await instructor.AssignAsync(made, new { draw = new[] { new { from = bank, count = 20 } } });
        string course = await instructor.AssignAsync(made, new { draw = new[] { new { from = "4", count = 20 } } });

        Assert.Equal(Questions, imported.GetProperty("imported").GetArrayLength());
        // Untimed, so that no measurement pays for compiling the code.
        for (int round = 0; round < 10; round++)
        {
            await StartAsync(course);
            await StartAsync(own);
        }

        // The two take turns, also in which of them is first, so that a busy machine slows both alike.
        (string Name, string Assignment)[] sources = [("course", course), ("bank", own)];
        for (int round = 0; round < Rounds; round++)
        {
            Array.Reverse(sources);
            foreach (var (name, assignment) in sources)
                await MeasureAsync($"start, {name}", () => StartAsync(assignment));
        }

        for (int round = 0; round < Rounds; round++)
        {
            Array.Reverse(sources);
            foreach (var (name, assignment) in sources)
            {
                await MeasureAsync("publish", () => instructor.PublishAsync(bank, $"new-{name}-{round}"));
                await MeasureAsync($"start after a change, {name}", () => StartAsync(assignment));
            }

            await MeasureAsync("search", () => instructor.JsonAsync(HttpMethod.Get, $"/banks/{bank}/questions?search=t99{round}"));
        }

        var emptyCache = new PublishedBankCache(people.Site.Services.GetRequiredService<IDatabaseReader>());
        await MeasureAsync("first read of the bank on a node", () => emptyCache.ReadAsync(bank, TestContext.Current.CancellationToken));

        foreach (var (name, times) in _times)
            output.WriteLine($"{name}: median {times.Order().ElementAt(times.Count / 2):0.0} ms of {times.Count}");

        Task StartAsync(string assignment) => instructor.JsonAsync(HttpMethod.Post, assignment + "/try");
    }

    private async Task MeasureAsync(string name, Func<Task> call)
    {
        long start = Stopwatch.GetTimestamp();
        await call();
        double milliseconds = Stopwatch.GetElapsedTime(start).TotalMilliseconds;
        _times.TryAdd(name, []);
        _times[name].Add(milliseconds);
    }
}
