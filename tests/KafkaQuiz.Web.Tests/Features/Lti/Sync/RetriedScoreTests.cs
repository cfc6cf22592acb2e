using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Grades;

namespace KafkaQuiz.Web.Tests.Features.Lti.Sync;

public sealed class RetriedScoreTests
{
    private static readonly LmsGrade Sixty = new(new LtiLineItem(), null!, "learner", 600_000);

    [Theory]
    [InlineData(60, false)]
    [InlineData(70, false)]
    [InlineData(80, false)]
    [InlineData(95, true)]
    public void A_retry_tells_its_own_scores_from_a_teachers_edit(int inLms, bool isConflict)
    {
        var interrupted = Sixty with { Result = 700_000, Record = new LtiScore { SentValue = Sixty.Value } };
        var retried = Sixty with { Result = 800_000, Record = new LtiScore { SentValue = interrupted.UnconfirmedValue } };

        Assert.True(retried.IsPending);
        Assert.Equal(isConflict, retried.ConflictsWith(new PlatformResult("learner", inLms, 100)));
    }

    [Fact]
    public void A_retry_still_overwrites_what_the_staff_asked_to_overwrite()
    {
        var interrupted = Sixty with { Record = new LtiScore { SentValue = LmsGrade.UnknownValue } };
        var retried = Sixty with { Record = new LtiScore { SentValue = interrupted.UnconfirmedValue } };

        Assert.False(retried.ConflictsWith(new PlatformResult("learner", 95, 100)));
    }
}
