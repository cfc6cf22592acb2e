using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Statistics.Reviews;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Reviews;

public sealed class MemoryWritesOnSqliteTests(TemporaryDatabase database) : MemoryWritesTests(database), IClassFixture<TemporaryDatabase>;

[Trait("Category", "PostgreSql")]
public sealed class MemoryWritesOnPostgreSqlTests(PostgreSqlDatabase database) : MemoryWritesTests(database), IClassFixture<PostgreSqlDatabase>;

/// <summary>Memories follow from the ledger of grades: written with it, and counted again from all of it, they are the same.</summary>
public abstract class MemoryWritesTests(ITestDatabase database) : IAsyncLifetime
{
    private static readonly DateTimeOffset start = new(2027, 3, 2, 9, 0, 0, TimeSpan.Zero);

    private readonly Guid _learner = Guid.NewGuid();
    private IDurableWriter _writer = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _writer = database.Engine.CreateWriter();
        await using var context = database.Open();
        context.Add(new User { Id = _learner, UserName = _learner.ToString(), DisplayName = "학습자", CreatedAt = start });
        await context.SaveChangesAsync(Token);
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ((IAsyncDisposable)_writer).DisposeAsync();
    }

    [Fact]
    public async Task Answers_on_several_days_lead_to_the_state_of_the_model_and_a_new_count_changes_nothing()
    {
        await TakeAsync(0, "1", "0");
        await TakeAsync(3, "1", "2/3");
        await TakeAsync(9.25, "0");

        var expected = Fsrs.Standard.Next(Fsrs.Standard.Next(Fsrs.Standard.First(Recall.Good), 3, Recall.Good), 6, Recall.Again);
        var memories = await MemoriesAsync();
        Assert.Equal(["4.3/q1", "4.3/q2"], memories.Select(memory => memory.QuestionId));
        Assert.Equal((expected.Stability, expected.Difficulty, start.AddDays(9.25)), (memories[0].Stability, memories[0].Difficulty, memories[0].ReviewedAt));
        Assert.Equal(Fsrs.Standard.Next(Fsrs.Standard.First(Recall.Again), 3, Recall.Hard).Stability, memories[1].Stability);

        await CountAsync();
        Assert.Equal(memories.Select(Said), (await MemoriesAsync()).Select(Said));
    }

    [Fact]
    public async Task What_is_handed_in_for_an_earlier_time_is_counted_in_its_place()
    {
        await TakeAsync(10, "1");
        await TakeAsync(4, "0");

        await CountAsync();

        var expected = Fsrs.Standard.Next(Fsrs.Standard.First(Recall.Again), 6, Recall.Good);
        Assert.Equal((expected.Stability, start.AddDays(10)), ((await MemoriesAsync())[0].Stability, (await MemoriesAsync())[0].ReviewedAt));
    }

    [Fact]
    public async Task A_grade_that_was_changed_changes_the_memory_with_the_next_count()
    {
        var attempt = await TakeAsync(0, "0");
        await _writer.WriteAsync(
            async open =>
            {
                await AttemptRows.Grades.InsertAsync(open, new Grade { AttemptId = attempt, Position = 1, Revision = 2, Sequence = 1, Fraction = "1", MaxPoints = "1", Reason = "test", GradedAt = start.AddDays(5) });
                await MemoryWrites.CountAgainAsync(open, _learner);
                return true;
            },
            Token);

        await CountAsync();

        var memory = Assert.Single(await MemoriesAsync());
        Assert.Equal((Fsrs.Standard.First(Recall.Good).Stability, start), (memory.Stability, memory.ReviewedAt));
        await using var context = database.Open();
        Assert.False(await context.Set<StaleMemory>().AnyAsync(stale => stale.LearnerId == _learner, Token));
    }

    [Fact]
    public async Task A_count_that_a_new_grade_came_between_is_not_taken()
    {
        await TakeAsync(0, "1");
        var counted = await _writer.WriteAsync(open => CountedMemories.OfAsync(open, _learner), Token);
        await TakeAsync(2, "1");
        var after = await MemoriesAsync();

        Assert.False(await _writer.WriteAsync(open => MemoryWrites.ReplaceAsync(open, counted), Token));
        Assert.Equal(after.Select(Said), (await MemoriesAsync()).Select(Said));
    }

    /// <summary>A practice of the questions q1, q2, … that earned these shares, so many days after the first.</summary>
    private async Task<Guid> TakeAsync(double day, params string[] shares)
    {
        var (id, at) = (Guid.NewGuid(), start.AddDays(day));
        var attempt = new Attempt { Id = id, LearnerId = _learner, Scope = "4.3", CourseVersion = "v", ItemCount = shares.Length, StartedAt = at, MaxPoints = "1" };
        var items = shares.Select((_, place) => new AttemptItem { AttemptId = id, Position = place + 1, QuestionId = $"4.3/q{place + 1}", ContentHash = "hash", Seed = 1 });
        var grades = shares.Select((share, place) => new Grade { Position = place + 1, Revision = 1, Sequence = 1, Fraction = share, MaxPoints = "1", Reason = GradeReasons.Submit });
        await _writer.WriteAsync(
            async open =>
            {
                await AttemptWrites.StartAsync(open, new NewAttempt(attempt, [.. items], [], []));
                return await AttemptWrites.GradeAsync(
                    open, ResultWriter.WithoutListeners, _learner, id, new NewGrades([.. grades], 0, 0, "1"), at);
            },
            Token);
        return id;
    }

    private Task<bool> CountAsync() => _writer.WriteAsync(
        async open => await MemoryWrites.ReplaceAsync(open, await CountedMemories.OfAsync(open, _learner)), Token);

    private async Task<List<QuestionMemory>> MemoriesAsync()
    {
        await using var context = database.Open();
        return await context.Set<QuestionMemory>().AsNoTracking().Where(memory => memory.LearnerId == _learner).OrderBy(memory => memory.QuestionId).ToListAsync(Token);
    }

    private static (string, double, double, DateTimeOffset) Said(QuestionMemory memory) => (memory.QuestionId, memory.Stability, memory.Difficulty, memory.ReviewedAt);
}
