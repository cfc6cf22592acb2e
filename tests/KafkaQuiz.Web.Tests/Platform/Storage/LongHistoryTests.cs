using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

/// <summary>Pages read the newest grades, not a learner's whole history.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class LongHistoryTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Ten_times_the_attempts_are_no_more_work_for_home_progress_reviews_chapters_and_the_start_of_a_practice()
    {
        TestSite.SkipOnServer();
        var work = new StatementWork();
        await using var site = new TestSite().With(services => services
            .ConfigureDbContext<KafkaQuizDbContext>(options => options.AddInterceptors(work))
            .AddScoped(provider => new GradeHistory(new ContextReads(provider.GetRequiredService<KafkaQuizDbContext>())))
            .AddScoped(provider => new ProgressReader(new ContextReads(provider.GetRequiredService<KafkaQuizDbContext>()))));
        var learner = site.Browser();
        await learner.OpenAsync("/sections/4.3");
        await learner.SubmitAsync("/attempts");
        var id = await site.DatabaseAsync(database => database.Users.Select(user => user.Id).SingleAsync(Token));

        await TakeEverythingAsync(site, id, rounds: 2);
        var usual = await ReadAsync();
        await TakeEverythingAsync(site, id, rounds: 18);
        var long10 = await ReadAsync();

        Assert.All(usual, page => Assert.True(page.Value > 0, $"{page.Key} reads nothing: the test counts nothing."));
        Assert.All(long10, page => Assert.True(page.Value <= usual[page.Key] * 1.1, $"{page.Key}: {usual[page.Key]} steps grew to {page.Value}."));

        async Task<Dictionary<string, long>> ReadAsync()
        {
            var steps = new Dictionary<string, long>();
            foreach (var page in (string[])["/", "/progress", "/review", "/chapters/4", "/sections/4.3"])
            {
                work.Take();
                await learner.OpenAsync(page);
                steps[page] = work.Take();
            }

            await learner.SubmitAsync("/attempts");
            steps["start"] = work.Take();
            return steps;
        }
    }

    /// <summary>Practises every section and takes every chapter's quiz, so often, with all questions answered.</summary>
    private static async Task TakeEverythingAsync(TestSite site, Guid learner, int rounds)
    {
        var content = site.Services.GetRequiredService<CurrentCourse>().Content;
        var writer = site.Services.GetRequiredService<IDurableWriter>();
        var now = site.Time.GetUtcNow();
        for (var round = 0; round < rounds; round++)
        {
            // Together: they share the syncs of the disk.
            await Task.WhenAll(content.Course.Chapters.SelectMany(chapter => chapter.Sections.Select(section => TakeAsync(AttemptKind.SectionPractice, section.Id, content.Bank(section.Id)))
                .Append(TakeAsync(AttemptKind.ChapterQuiz, $"{chapter.Number}", [.. chapter.Sections.SelectMany(section => content.Bank(section.Id).Take(2))]))));
        }

        Task TakeAsync(AttemptKind kind, string scope, IReadOnlyList<Question> questions)
        {
            if (questions.Count == 0) return Task.CompletedTask;
            var attempt = new Attempt
            {
                Id = Guid.NewGuid(),
                LearnerId = learner,
                Kind = kind,
                Scope = scope,
                Feedback = FeedbackTiming.End,
                CourseVersion = content.Version,
                ItemCount = questions.Count,
                StartedAt = now,
                MaxPoints = $"{questions.Count}",
            };
            var items = questions.Select((question, at) => new AttemptItem
            {
                AttemptId = attempt.Id,
                Position = at + 1,
                QuestionId = question.Id,
                ContentHash = question.ContentHash,
                Seed = 1,
            }).ToList();
            var grades = items.Select(item => new Grade
            {
                Position = item.Position,
                Revision = 1,
                Sequence = 1,
                Fraction = "1/2",
                MaxPoints = "1",
                GraderVersion = 1,
                Reason = GradeReasons.Submit,
            }).ToList();
            var graded = now += TimeSpan.FromSeconds(1);
            return writer.WriteAsync(
                async database =>
                {
                    await AttemptWrites.StartAsync(database, new NewAttempt(attempt, items, [], []));
                    return await AttemptWrites.GradeAsync(
                        database, ResultWriter.WithoutListeners, learner, attempt.Id, new NewGrades(grades, 0, 0, "1"), graded);
                },
                Token);
        }
    }

    /// <summary>Runs a reader's statements on EF Core's connection, whose steps are counted.</summary>
    private sealed class ContextReads(KafkaQuizDbContext database) : IDatabaseReader
    {
        public ValueTask<T> ReadAsync<T>(Func<IReadTransaction, T> work, CancellationToken cancellationToken)
        {
            using var transaction = database.Database.BeginTransaction();
            return ValueTask.FromResult(work(new ContextStatements(database)));
        }
    }
}
