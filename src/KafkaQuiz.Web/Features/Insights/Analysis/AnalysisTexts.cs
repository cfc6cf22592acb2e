using System.Globalization;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Statistics;
using KafkaQuiz.Statistics.Items;
using KafkaQuiz.Web.Platform.Charts;

namespace KafkaQuiz.Web.Features.Insights.Analysis;

/// <summary>Figures and findings in plain words, for instructors.</summary>
internal static class AnalysisTexts
{
    public static string Of(AnswerSource source) => source == AnswerSource.Quizzes ? T("퀴즈·시험", "Quizzes and exams") : T("연습", "Practice");

    /// <summary>Which attempt of a learner counts, within a sentence.</summary>
    public static string Finished(AttemptRule rule) => rule switch
    {
        AttemptRule.Last => T("마지막으로 제출한 시도", "last submitted attempt"),
        AttemptRule.Best => T("최고 점수 시도", "best submitted attempt"),
        _ => T("처음 제출한 시도", "first submitted attempt"),
    };

    /// <summary>What to do about a question.</summary>
    public static string Advice(ItemStatistics? item, Finding? finding) => finding switch
    {
        Finding.RunsBackwards => T(
            "다른 문제를 잘 푸는 학습자일수록 이 문제를 틀립니다. 정답이 맞게 표시되어 있는지, 문장이 모호하지 않은지 먼저 확인하세요.",
            "Learners who do well on other questions get this one wrong. Check that the correct answer is marked, and that the text is not ambiguous."),
        Finding.UnderGuessing => T(
            "정답률이 무작위로 선택했을 때보다 낮습니다. 정답처럼 보이는 오답이 있는지 선택지별 응답을 확인하세요.",
            "Fewer learners get it right than would by guessing. Check which choice they pick instead: it may look correct."),
        Finding.TooHard => T(
            "거의 모두 틀립니다. 수업에서 다룬 내용인지 확인하고, 한 번에 한 가지만 묻도록 줄이세요.",
            "Hardly anybody gets it right. Check that the course teaches it, and ask for one thing at a time."),
        Finding.TooEasy => T(
            "거의 모두 맞힙니다. 복습용으로는 좋지만 시험에서는 변별력이 없습니다.",
            "Nearly everybody gets it right. It is fine for practice, but in an exam it does not separate stronger from weaker learners."),
        Finding.TellsLittle => T(
            "정답자와 오답자의 성적이 비슷합니다. 추측으로 맞힐 수 있는지, 문장이 모호한지 확인하세요.",
            "Learners who get it right score about the same as those who do not. Check whether it is easy to guess or the text is vague."),
        Finding.TemptsTheBest => T("상위권 학습자가 더 많이 선택합니다. 복수 정답이 아닌지 확인하세요.", "Stronger learners choose it more often. Check whether it is also correct."),
        Finding.Idle => T("거의 아무도 선택하지 않습니다. 실제로 자주 하는 오해로 바꾸세요.", "Hardly anybody chooses it. Replace it with a common misconception."),
        _ when item is null || item.N == 0 => T("아직 응답이 없습니다.", "Nobody has answered it yet."),
        _ when Findings.Tentative(item) is { } tentative => Cautiously(item, Advice(item, tentative)),
        _ when !Findings.HasEnough(item) =>
            T($"응답이 {Findings.LeastAnswers}개 모이면 분석합니다.", $"Findings appear after {Findings.LeastAnswers} answers."),
        _ => T("발견된 문제점이 없습니다.", "No problems found."),
    };

    /// <summary>What to do about a task of a lab.</summary>
    public static string AdviceOnTask(ItemStatistics? item, Finding? finding) => finding switch
    {
        Finding.RunsBackwards => T(
            "다른 단계를 잘 수행한 학습자일수록 이 단계를 완료하지 못합니다. 지시문이 명확한지 확인하세요.",
            "Learners who do well on the other tasks fail this one. Check that its instructions are clear."),
        Finding.TooHard => T(
            "거의 아무도 끝내지 못합니다. 수업에서 함께 풀어 보세요.",
            "Hardly anybody completes it. Go through it in class."),
        _ when item is not null && Findings.Tentative(item) is { } tentative => tentative == Finding.TooEasy
            ? T("발견된 문제점이 없습니다.", "No problems found.")
            : Cautiously(item, AdviceOnTask(item, tentative)),
        _ => Advice(item, null),
    };

    /// <summary>Marks advice that rests on too few answers to rule out chance.</summary>
    private static string Cautiously(ItemStatistics item, string advice) =>
        T($"참고(응답 {item.N}개라 우연일 수 있음): ", $"Tentative (only {item.N} answers, so it may be chance): ") + advice;

    /// <summary>
    /// A share (a score, or a mean of scores) rounded as in the gradebook, or a coefficient in whole percent; a dash where there is none.
    /// </summary>
    /// <param name="estimate">The figure.</param>
    /// <param name="scale">100 for a share, 1 for a percentage.</param>
    public static string Percent(Estimate estimate, double scale)
    {
        if (estimate.Value is not { } value) return "–";
        return scale == 100 ? GradeRounding.Format(Fraction.Of(SignificantDigits.ToDecimal(value))) : Whole(value * scale) + "%";
    }

    /// <summary>
    /// The mean score in whole percent. For a small group it is the points earned, of one for each learner: <c>4.5/12</c>.
    /// </summary>
    public static string Score(ItemStatistics item) => ChartTexts.Score(item.Facility.Value ?? 0, item.N);

    /// <summary>
    /// A figure that rests on how answers go with the marks elsewhere. Of two or three answers that is all or nothing by chance: there is no interval, and nothing is shown.
    /// </summary>
    /// <param name="estimate">The figure.</param>
    /// <param name="correlation">What it rests on; the figure itself, if that is one.</param>
    public static Estimate Known(Estimate estimate, Estimate correlation) => correlation.Between is null ? estimate with { Value = null } : estimate;

    /// <inheritdoc cref="Known(Estimate, Estimate)"/>
    public static Estimate Known(Estimate correlation) => Known(correlation, correlation);

    /// <summary>The interval of 95 % in the same way; empty where there is none.</summary>
    public static string Between(Estimate estimate, double scale) => estimate.Between is { } between
        ? T($"{Whole(between.Low * scale)}% ~ {Whole(between.High * scale)}%", $"{Whole(between.Low * scale)}% to {Whole(between.High * scale)}%")
        : "";

    /// <summary>A number with up to two places: <c>14.25</c>.</summary>
    public static string Number(Estimate estimate) => estimate.Value is { } value ? Signed(value.ToString("0.##", CultureInfo.InvariantCulture)) : "–";

    /// <summary>A number of points with its unit; a dash alone where there is no value.</summary>
    public static string Points(Estimate estimate)
    {
        string number = Number(estimate);
        return estimate.Value is null ? number : T($"{number}점", number == "1" ? "1 point" : $"{number} points");
    }

    /// <summary>How many answers: <c>답 68개</c>.</summary>
    public static string Answers(int n) => T($"응답 {n}개", n == 1 ? "1 answer" : $"{n} answers");

    public static string Unmarked(int submissions) => T(
        $"서술형 채점이 끝나지 않은 답안 {submissions}건은 분석에서 제외했습니다.",
        $"The analysis leaves out {Plural(submissions, "submission")} with unmarked essays.");

    /// <summary>How many learners: <c>학습자 38명</c>.</summary>
    public static string Learners(int n) => T($"학습자 {n}명", n == 1 ? "1 learner" : $"{n} learners");

    private static string Whole(double value) => Signed(Math.Round(value, MidpointRounding.AwayFromZero).ToString("0", CultureInfo.InvariantCulture));

    // A true minus sign, as wide as a plus; "-0" is 0.
    private static string Signed(string number) => number == "-0" ? "0" : number.Replace('-', '−');
}
