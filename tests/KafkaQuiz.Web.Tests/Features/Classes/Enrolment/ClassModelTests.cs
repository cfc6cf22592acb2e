using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Web.Tests.Features.Classes.Enrolment;

/// <summary>Random terms against a model that shares no code with the product. A failure names the steps that led to it.</summary>
public sealed class ClassModelTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private const int Steps = 60;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public async Task No_grade_is_lost_moved_or_shown_early_whatever_happens_to_the_roster(int seed)
    {
        var questions = people.Site.Questions.OfType<SingleChoiceQuestion>()
            .Where(question => !question.IsParameterised && question.Info.Figure is null)
            .Skip(seed * 3)
            .Take(3)
            .Select(question => question.Id);
        var term = await RandomRoster.BeginAsync(people.Site, people[Who.Instructor], [.. questions], new Random(seed));

        for (int step = 0; step < Steps; step++)
        {
            try
            {
                await term.StepAsync();
                await term.CheckAsync();
            }
            catch (Xunit.Sdk.XunitException failure)
            {
                Assert.Fail($"{failure.Message}\nafter: {string.Join("; ", term.Log)}");
            }
        }

        // A sequence that skipped most kinds of step would prove little.
        Assert.InRange(term.Log.Select(entry => entry.Split(' ')[0]).Distinct().Count(), 10, Steps);
    }
}
