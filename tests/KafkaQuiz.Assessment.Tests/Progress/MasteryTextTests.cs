using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Assessment.Tests.Progress;

public sealed class MasteryTextTests
{
    [Theory]
    [InlineData("17/70", "24%")]
    [InlineData("699/1000", "69%")]
    [InlineData("7/10", "70%")]
    [InlineData("1", "100%")]
    public void Mastery_is_a_whole_percentage_that_is_never_rounded_up_to_a_threshold(string mastery, string shown) =>
        Assert.Equal(shown, MasteryText.Format(Fraction.Parse(mastery)));
}
