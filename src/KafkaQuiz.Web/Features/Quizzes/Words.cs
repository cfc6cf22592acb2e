using System.Globalization;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>The names that a reader sees for kinds, levels and attempts.</summary>
internal static class Words
{
    public static string Of(QuestionKind kind) => KindTraits.For(kind).Title.Shown();

    public static string Of(Level level) => level switch
    {
        Level.Recall => T("기억", "Recall"),
        Level.Understand => T("이해", "Understand"),
        Level.Apply => T("적용", "Apply"),
        Level.Analyse => T("분석", "Analyse"),
        _ => level.ToString(),
    };

    /// <summary>What to do, above the controls.</summary>
    public static string HowTo(QuestionVariant variant) => variant switch
    {
        SingleChoiceVariant => T("하나만 고르세요.", "Choose one."),
        MultipleChoiceVariant => T("맞는 것을 모두 고르세요.", "Choose all that apply."),
        TrueFalseVariant => T("맞는지 틀리는지 고르세요.", "Is it true or false?"),
        NumericVariant => T("숫자로 답하세요.", "Answer with a number."),
        ShortTextVariant => T("짧게 답하세요.", "Answer briefly."),
        EssayVariant => T("답을 서술하세요. 강사나 조교가 읽고 채점합니다.", "Answer in your own words. The teaching staff will mark it."),
        ClozeVariant => T("칸마다 답을 쓰거나 고르세요.", "Type or choose an answer for each blank."),
        OrderingVariant => T("위에서 아래로 순서대로 놓으세요.", "Put them in order, from top to bottom."),
        MatchingVariant => T("항목마다 알맞은 것을 고르세요.", "Choose the match for each item."),
        CommandVariant => T("명령 한 줄을 쓰세요. 옵션의 순서는 상관없습니다.", "Write one command line; the order of options does not matter."),
        ConfigVariant => T("설정을 한 줄에 하나씩 쓰세요. 줄의 순서는 상관없습니다.", "Write one setting per line, in any order."),
        AssignmentVariant { Of: AssignmentOf.Replicas, Each: 1 } => T("파티션마다 브로커를 고르세요.", "Choose a broker for each partition."),
        AssignmentVariant { Of: AssignmentOf.Replicas } => T("파티션마다 브로커를 고르세요.", "Choose brokers for each partition."),
        AssignmentVariant => T("파티션마다 컨슈머를 고르세요.", "Choose a consumer for each partition."),
    };

    /// <summary>The first paragraph of what an item asks, in the reader's language.</summary>
    public static string FirstParagraph(LocalizedText? ask) => ask?.Shown().Trim().Split("\n\n", 2)[0] ?? "";

    /// <summary>What lists call a question: its id, or the beginning of its text where the id is an instructor's random one.</summary>
    internal static string QuestionName(string id, string? markdown) => OwnQuestion.IsOwn(id) ? QuestionTitle(id, markdown) : id;

    /// <summary>The beginning of a question's text; its id if there is no text.</summary>
    internal static string QuestionTitle(string id, string? markdown)
    {
        const int maxLength = 60;
        if (markdown is null) return id;
        var line = new StringInfo(Exchange.QuestionMarkdown.ToPlainText(markdown).Trim().Split('\n')[0]);
        if (line.LengthInTextElements == 0) return id;
        return line.LengthInTextElements > maxLength ? line.SubstringByTextElements(0, maxLength) + "…" : line.String;
    }

    /// <summary>What stands in place of points until an essay is marked.</summary>
    public static string Waiting => T("채점 대기", "Waiting for marking");

    /// <summary>Why a question cannot be checked now.</summary>
    public static string Withheld => T(
        "진행 중인 시험이나 풀고 있는 퀴즈에도 쓰이는 문제라서 지금은 채점하지 않습니다. 그대로 제출하면 나중에 자동으로 채점됩니다.",
        "An exam or your open quiz uses this question, so it is not graded now. You can still submit: it will be graded later.");

    /// <summary>The same with the title that an instructor gave the assignment.</summary>
    public static string Title(RunAttempt run) => run.Assigned is { Title.Length: > 0 } place ? place.Title : Title(run.Attempt);

    /// <summary>The same, and the practice of one idea is named after it, and a mock exam by its own title.</summary>
    public static string Title(RunAttempt run, CourseContent content) => run.Attempt switch
    {
        { Kind: AttemptKind.Review, RetryOf: null } => IdeaTitles.FindPracticeTitle(content, run.Items.Select(item => item.Variant.QuestionId)),
        { Kind: AttemptKind.MockExam, Scope: var exam } => content.FindMockExam(exam)?.Title.Shown(),
        _ => null,
    } ?? Title(run);

    public static string MockExam => T("모의고사", "Mock exam");

    /// <summary>Said wherever a mock exam is offered or its result is shown.</summary>
    public static string MockExamDisclaimer => T(
        "이 코스의 문제로 구성한 연습 시험입니다. Confluent의 자격 시험이 아니며, 그 시험의 결과를 예측하지 않습니다.",
        "This is practice with the questions of this course. It is not Confluent's certification exam, and predicts no result there.");

    /// <summary>What an attempt asks, as a title: <c>4.3 연습</c>.</summary>
    public static string Title(Attempt attempt) => attempt.Kind switch
    {
        AttemptKind.Review => attempt.RetryOf is null ? T("복습", "Review") : T("복습에서 틀린 문제 다시 풀기", "Review: retry missed questions"),
        AttemptKind.MockExam => MockExam,
        AttemptKind.Trial => attempt.Scope.Length == 0 ? T("수업 퀴즈 풀어 보기", "Class quiz: trial") : T($"{attempt.Scope}장 퀴즈 풀어 보기", $"Chapter {attempt.Scope} quiz: trial"),
        _ when attempt.RetryOf is not null && attempt.Scope.Length == 0 => T("수업 퀴즈 틀린 문제 다시 풀기", "Class quiz: retry missed questions"),
        _ when attempt.Scope.Length == 0 => T("수업 퀴즈", "Class quiz"),
        _ when attempt.RetryOf is not null && attempt.Kind == AttemptKind.SectionPractice => T($"{attempt.Scope} 틀린 문제 다시 풀기", $"{attempt.Scope}: retry missed questions"),
        _ when attempt.RetryOf is not null => T($"{attempt.Scope}장 틀린 문제 다시 풀기", $"Chapter {attempt.Scope}: retry missed questions"),
        AttemptKind.SectionPractice => T($"{attempt.Scope} 연습", $"Practice {attempt.Scope}"),
        AttemptKind.ChapterPractice => T($"{attempt.Scope}장 연습", $"Practice chapter {attempt.Scope}"),
        _ => T($"{attempt.Scope}장 퀴즈", $"Chapter {attempt.Scope} quiz"),
    };

    /// <summary>Points with up to two decimals, rounded as in the gradebook.</summary>
    public static string Points(Fraction points) =>
        GradeRounding.RoundPoints(points.ToDecimal()).ToString("0.##", System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>The same with its unit: <c>7점</c>, <c>1 point</c>.</summary>
    public static string PointsWithUnit(Fraction points) =>
        T(Points(points) + "점", Plural(GradeRounding.RoundPoints(points.ToDecimal()), "point"));
}
