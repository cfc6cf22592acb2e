using KafkaQuiz.Assessment.Drawing;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Quizzes;

[Trait("Category", "Slow")]
public sealed class RetakeTests(TestSite site) : IClassFixture<TestSite>
{
    [Fact]
    public async Task An_own_chapter_quiz_avoids_the_keys_of_a_long_history_of_practices_and_quizzes()
    {
        var player = new QuizPlayer(site);
        var history = new List<(string QuestionId, ulong Seed, DateTimeOffset AskedAt)>();
        for (int count = 0; count < 18; count++)
        {
            var (page, kind) = count < 3 ? ("/sections/4.1", AttemptKind.SectionPractice) : ("/chapters/4", AttemptKind.ChapterQuiz);
            await player.StartAsync(page, kind, FeedbackTiming.End);
            var askedAt = (await ReadAsync(player.Attempt)).StartedAt;
            history.AddRange((await player.VariantsAsync()).Select(variant => (variant.QuestionId, variant.Seed, askedAt)));
        }

        await player.StartAsync("/chapters/4", AttemptKind.ChapterQuiz, FeedbackTiming.End);

        var content = ShippedCourse.Loaded.Content!;
        var expected = ChapterQuizDraw.Draw(
            Blueprint.OfChapter(content.Course.Completion, content.Course.Chapters[3]),
            QuestionDraw.Pool(content, AttemptKind.ChapterQuiz, "4"),
            history,
            unchecked((ulong)(await ReadAsync(player.Attempt)).Seed));
        Assert.Equal(
            expected.Select(drawn => (drawn.Question.Id, drawn.Seed)),
            (await player.VariantsAsync()).Select(variant => (variant.QuestionId, variant.Seed)));
    }

    private Task<Attempt> ReadAsync(Guid id) => site.DatabaseAsync(
        database => database.Set<Attempt>().SingleAsync(attempt => attempt.Id == id, TestContext.Current.CancellationToken));
}
