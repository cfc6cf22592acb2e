using System.Data.Common;
using System.Text.Json;
using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>A form that is taken once commits after its use case has returned. Effects outside the database wait for that.</summary>
[Trait("Category", "BothDatabases")]
public sealed class AfterCommitTests
{
    private readonly CommitHook _hook = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_retake_ends_the_earlier_cluster_only_after_its_commit()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, ExamKind.Practical);
        await exam.SitAsync(learner);
        var benches = room.Site.Services.GetRequiredService<PracticeBenches>();
        bool? wasAwake = null;
        _hook.BeforeCommit = async database =>
        {
            bool hasSitting = await database.Set<Assignment>().AnyAsync(row => row.Sittings != "", Token);
            if (hasSitting) wasAwake ??= benches.IsAwake(exam.GetWorkId(learner));
        };

        await room.Instructor.OpenAsync(exam.Page + "/sittings");
        await room.Instructor.SubmitAsync(
            exam.Page + "/sittings",
            ("opensAt", "2099-03-02T14:00"), ("closesAt", "2099-03-02T15:00"), ("member", $"{learner.Member}"), ("retake", "1"));

        Assert.True(wasAwake);
        Assert.False(await benches.HasAsync(exam.GetWorkId(learner), Token));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task Live_shows_a_proctors_action_although_somebody_looked_just_before_its_commit(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind);
        var boards = room.Site.Services.GetRequiredService<LiveBoards>();
        _hook.BeforeCommit = _ => boards.OfAsync(room.ClassId, exam.Id);

        using var form = new FormUrlEncodedContent([new("absent", $"{learner.Member}"), new("once", "first press")]);
        using var answer = await room.Instructor.SendAsync(HttpMethod.Post, exam.Page + "/live", form);

        var board = await boards.OfAsync(room.ClassId, exam.Id);
        Assert.Equal(1, board!.GetSitting(null).CountCandidates(WorkState.Absent));
    }

    [Fact]
    public async Task A_recording_that_is_requested_twice_starts_one_cluster_after_its_commit_and_names_it_both_times()
    {
        await using var room = await OpenAsync();
        var benches = room.Site.Services.GetRequiredService<PracticeBenches>();
        int? awakeAtCommit = null;
        _hook.BeforeCommit = async database =>
        {
            if (await database.Set<SentRequest>().AnyAsync(Token)) awakeAtCommit ??= benches.Awake.Count;
        };
        room.Instructor.Http.DefaultRequestHeaders.Add("Idempotency-Key", Guid.NewGuid().ToString());

        Guid[] sessions = [await RecordAsync(), await RecordAsync()];

        Assert.Equal(0, awakeAtCommit);
        Assert.All(sessions, session => Assert.Equal(Assert.Single(benches.Awake).Session, session));

        async Task<Guid> RecordAsync()
        {
            using var body = JsonContent.Create(new { title = "Topics", section = "3.1" });
            using var answer = await room.Instructor.SendAsync(HttpMethod.Post, "/api/v1/own-labs/recordings", body);
            return (await answer.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("session").GetGuid();
        }
    }

    [Fact]
    public async Task The_effects_of_a_failed_transaction_are_dropped()
    {
        await using var site = new TestSite();
        await using var scope = site.Services.CreateAsyncScope();
        var database = scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>();
        List<string> effects = [];

        await Assert.ThrowsAsync<InvalidOperationException>(() => database.InOneTransactionAsync(FailAsync, Token));
        await AddAsync("outside");
        await database.InOneTransactionAsync(() => AddAsync("committed"), Token);

        Assert.Equal(["outside", "committed"], effects);

        Task AddAsync(string effect) => database.AfterCommitAsync(() =>
        {
            effects.Add(effect);
            return Task.CompletedTask;
        });

        async Task FailAsync()
        {
            await database.InOneTransactionAsync(() => AddAsync("failed"), Token);
            throw new InvalidOperationException();
        }
    }

    private Task<ExamRoom> OpenAsync() => ExamRoom.OpenAsync(site => site.With(services =>
    {
        // It must come first: on PostgreSQL, one of the product's interceptors performs the commit.
        var added = new ServiceCollection().ConfigureDbContext<KafkaQuizDbContext>(options => options.AddInterceptors(_hook));
        foreach (var service in added) services.Insert(0, service);
    }));

    private sealed class CommitHook : DbTransactionInterceptor
    {
        public Func<DbContext, Task>? BeforeCommit { get; set; }

        public override async ValueTask<InterceptionResult> TransactionCommittingAsync(
            DbTransaction transaction, TransactionEventData eventData, InterceptionResult result,
            CancellationToken cancellationToken = default)
        {
            if (BeforeCommit is { } run) await run(eventData.Context!);
            return result;
        }
    }
}
