using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Quizzes;

/// <summary>What quiz plans draw from the shipped exam pool.</summary>
public sealed class ExamPoolDrawTests
{
    private static readonly ulong[] Seeds = [.. Enumerable.Range(0, 30).Select(seed => (ulong)seed)];

    private static CourseContent Course => TestSite.RealCourse;

    [Theory]
    [InlineData("1", 2, 2)]
    [InlineData("2", 6, 6)]
    [InlineData("3", 11, 11)]
    [InlineData("3", 25, 18)]
    [InlineData("3.4", 5, 3)]
    [InlineData("3.7", 4, 0)]
    public void Learners_get_different_questions_in_the_same_mix_and_public_ones_only_to_fill_up(string scope, int count, int examOnly)
    {
        var plan = new QuizPlan { ExamPool = true, Parts = [new(scope, count)] };

        var papers = Seeds.Select(seed => ComposedQuiz.Draw(Course, plan, seed)).ToList();

        Assert.All(papers, paper => Assert.Equal((count, examOnly), (paper.Count, paper.Count(question => Course.IsExamOnly(question.Id)))));
        Assert.Single(papers.Select(DescribeMix).Distinct());
        Assert.True(papers.SelectMany(paper => paper).DistinctBy(question => question.Id).Count() > count);
    }

    [Fact]
    public void A_second_attempt_keeps_the_mix_and_repeats_no_question()
    {
        var plan = new QuizPlan { ExamPool = true, Parts = [new("1", 6), new("3", 4), new("3.4", 1)] };
        var first = ComposedQuiz.Draw(Course, plan, seed: 1);

        var second = ComposedQuiz.Draw(Course, plan, seed: 2, first.ToDictionary(question => question.Id, _ => DateTimeOffset.UnixEpoch));

        Assert.Equal(DescribeMix(first), DescribeMix(second));
        Assert.Empty(first.Intersect(second));
    }

    [Fact]
    public void A_plan_stored_without_the_flag_draws_only_public_questions()
    {
        var plan = QuizPlan.Read("""{"version":1,"parts":[{"scope":"2","count":100}]}""");

        Assert.DoesNotContain(ComposedQuiz.Draw(Course, plan, seed: 1), question => Course.IsExamOnly(question.Id));
    }

    [Theory]
    [InlineData("7", true)]
    [InlineData("7.10", true)]
    [InlineData("7.1", false)]
    [InlineData("", false)]
    public void A_part_covers_its_own_section_or_chapter(string scope, bool covers) =>
        Assert.Equal(covers, new QuizPart(scope, 1).Covers("7.10/exam-restart"));

    private static string DescribeMix(IEnumerable<Question> paper) =>
        string.Join(", ", paper.Select(question => $"{question.Section} {question.Level} {question.Points}").Order(StringComparer.Ordinal));
}
