using KafkaQuiz.Assessment.Regrading;

namespace KafkaQuiz.Assessment.Tests.Regrading;

public sealed class AnswerPointsTests
{
    private static readonly Fraction Half = new(1, 2);
    private static readonly RegradeEffect Award = new(Guid.NewGuid(), Fraction.One, KeyHash: null);
    private static readonly RegradeEffect WrongNow = new(Guid.NewGuid(), Fraction.Zero, "corrected");

    [Fact]
    public void An_essay_waits_until_a_mark_an_award_or_an_override_decides_it()
    {
        Assert.Equal(PointsSource.Pending, AnswerPoints.Derive(null, null, [], null).Source);
        Assert.Equal(new(Half, PointsSource.Mark), AnswerPoints.Derive(null, Half, [], null));
        Assert.Equal(Fraction.One, AnswerPoints.Derive(null, Half, [Award], null).Share);
        Assert.Equal(new(Half, PointsSource.Override), AnswerPoints.Derive(null, Fraction.One, [], Half));
    }

    [Fact]
    public void A_corrected_key_lowers_an_answer_unless_it_must_not_or_the_points_were_awarded()
    {
        Assert.Equal(Fraction.Zero, AnswerPoints.Derive(Fraction.One, null, [WrongNow], null).Share);
        RegradeEffect[][] keeping = [[WrongNow with { NeverLower = true }], [Award, WrongNow], [WrongNow, Award]];
        Assert.All(
            keeping.Select(regrades => AnswerPoints.Derive(Fraction.One, null, regrades, null)),
            points => Assert.Equal((Fraction.One, "corrected"), (points.Share, points.KeyHash)));
    }

    [Fact]
    public void An_override_gives_way_only_to_a_later_regrade_that_raises_what_the_answer_earns()
    {
        var laterAward = Award with { FollowsOverride = true };

        Assert.Equal(Fraction.One, AnswerPoints.Derive(Fraction.Zero, null, [laterAward], Half).Share);
        Assert.Equal(Half, AnswerPoints.Derive(Fraction.Zero, null, [Award], Half).Share);
        Assert.Equal(Half, AnswerPoints.Derive(Fraction.One, null, [laterAward], Half).Share);
        Assert.Equal(Half, AnswerPoints.Derive(Fraction.One, null, [WrongNow with { FollowsOverride = true }], Half).Share);
    }
}
