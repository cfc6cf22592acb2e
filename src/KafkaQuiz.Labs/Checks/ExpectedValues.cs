using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks.Kinds;
using KafkaQuiz.Labs.Collecting;

namespace KafkaQuiz.Labs.Checks;

/// <summary>What checks expect, with the values and answers that learners are not shown. Only for a lab's authors.</summary>
public static class ExpectedValues
{
    /// <summary>A sentence for each thing that a check requires. It needs no cluster.</summary>
    public static IReadOnlyList<LocalizedText> Describe(Lab lab, Check check) => check switch
    {
        AllOf all => [.. all.Parts.SelectMany(part => Describe(lab, part))],
        AnyOf any => [Words.Join(any.Parts.Select(part => Words.Join(Describe(lab, part))), " 또는: ", " Or: ")],
        AnswerText text => [DescribeAnswer(lab, text.Answer, LocalizedText.Same((text.Text with { IsSecret = false }).ToString()))],
        AnswerNumber number => [DescribeAnswer(lab, number.Answer, LocalizedText.Same(DescribeRange(number)))],
        AnswerFact { Fact.Name: var name } fact =>
            [DescribeAnswer(lab, fact.Answer, new($"= 학습자 클러스터의 `{name}`", $"= `{name}` in the learner's cluster"))],
        _ => [TemplateReader.Author.Render(CheckKinds.For(check).DescribeRequirement(check))],
    };

    /// <summary>What the evaluator expects before it has seen a cluster.</summary>
    internal static Phrase GetTemplate(Check check)
    {
        var unseen = ClusterConnection.Unseen(new NotGradable(NotGradableCause.NoCluster), "", DateTimeOffset.UnixEpoch);
        return CheckGrading.Evaluate(check, new Scene(unseen, null)).Expectation;
    }

    private static LocalizedText DescribeAnswer(Lab lab, string id, LocalizedText value)
    {
        var ask = lab.Answers.First(answer => answer.Id == id).Ask;
        return new($"{ask.Ko} 정답 {value.Ko}", $"{ask.En} Answer {value.En}");
    }

    private static string DescribeRange(AnswerNumber check)
    {
        (string Sign, decimal? Value)[] bounds = [("=", check.EqualTo), ("≥", check.AtLeast), ("≤", check.AtMost)];
        return string.Join(", ", bounds.Where(bound => bound.Value is not null).Select(bound => $"{bound.Sign} {bound.Value}"));
    }
}
