using KafkaQuiz.Assessment;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Tells a learner how questions that an exam or an open quiz withholds affect their score.</summary>
internal static class WithheldTexts
{
    public static string BeforeSubmitting => T(
        "지금 제출할 수 있습니다. 진행 중인 시험이나 퀴즈에도 쓰이는 문제만 나중에 자동으로 채점되고, 나머지 결과는 바로 나옵니다.",
        "You can submit now. Questions that an exam or an open quiz also uses are graded later, and all others at once.");

    public static string DescribeDeferred(RunAttempt run)
    {
        var deferred = run.Items.Where(run.IsDeferred).ToList();
        string points = Words.PointsWithUnit(deferred.Aggregate(Fraction.Zero, (sum, item) => sum + Fraction.Of(item.Variant.Points)));
        return T(
            $"{deferred.Count}문제는 진행 중인 시험이나 퀴즈에도 쓰여 아직 채점하지 않았습니다. 그 시험이나 퀴즈가 끝나면 자동으로 채점되어 최대 {points}이 더해집니다.",
            $"The score leaves out {Plural(deferred.Count, "question")} that an exam or an open quiz also uses. "
            + $"Once that is over, up to {points} will be added automatically.");
    }
}
