using System.Text.RegularExpressions;
using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Exchange.Importing.Written;

/// <summary>Finds the signs, within one question, that a row or a text was misread.</summary>
internal static partial class WrittenChecks
{
    public static bool IsOnlyLabel(string stem) => OnlyLabel().IsMatch(stem);

    public static bool AsksForSeveral(WrittenQuestion question) =>
        question.Kind == QuestionKind.MultipleChoice || Several().IsMatch(question.Ask) || AskedCount().IsMatch(question.Ask);

    public static void CheckStem(QuestionBuilder builder, WrittenQuestion question)
    {
        if (IsOnlyLabel(question.Ask))
            builder.Doubt(Doubts.StemIsLabel);
    }

    /// <summary>A bare number is an ordinary answer, unless the question asks to pick something.</summary>
    public static void CheckAnswerWithoutChoices(QuestionBuilder builder, WrittenQuestion question)
    {
        bool isSmallNumber = question.Answer is [>= '1' and <= '5'];
        if (question.Kind is null && (isSmallNumber ? AsksToPick().IsMatch(question.Ask) : LabelStart().IsMatch(question.Answer)))
            builder.Doubt(Doubts.KeyIsLabel(question.Answer));
    }

    public static void CheckCount(QuestionBuilder builder, WrittenQuestion question, int right)
    {
        var asked = AskedCount().Match(question.Ask);
        int count = asked.Groups["two"].Success ? 2 : asked.Groups["three"].Success ? 3 : 4;
        if (asked.Success && count != right)
            builder.Doubt(Doubts.CountDiffers(count, right));
    }

    [GeneratedRegex(
        @"\A[\s*(\[]*((문제|문항|Question|Q|No)\.? ?[0-9]{1,4}|[0-9]{1,4}|[A-J①-⑩](, ?[A-J①-⑩])*|보기|선택지|Options)번?[\s*.):\]]*\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex OnlyLabel();

    [GeneratedRegex("""
        \A\(?( [①-⑩ⓐ-ⓙⒶ-Ⓙ㉠-㉤㉮-㉲]
             | [A-Ea-e가나다라마ㄱㄴㄷㄹㅁ] (\z|[.):](\s|\z)|,[ ]?[A-Ea-e가나다라마ㄱㄴㄷㄹㅁ]\b|[ ][(–—=-])
             | [1-9](,[ ]?[1-9])* ([.)](\s|\z)|번\b|[ ][(–—=]|[ ]-[ ]) )
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex LabelStart();

    [GeneratedRegex(@"다음 중|것은\?|고르(시오|세요)|\b(which (one|of|statement)|choose|select the)\b", RegexOptions.IgnoreCase)]
    private static partial Regex AsksToPick();

    [GeneratedRegex(
        @"모두|복수|\ball that\b|\b(select|choose) all\b|\bmultiple (answers|choices|correct)|\bwhich .{0,40}\bare\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex Several();

    [GeneratedRegex("""
        \b(select|choose|pick)[ ](the[ ])?\*{0,2}((?<two>two|2)|(?<three>three|3)|four|4)\*{0,2}
          (?=[.):]|\s*$|[ ](answers|options|correct|statements|that))
        | (?<![0-9가-힣])((?<two>두|2)|(?<three>세|3)|네|4)[ ]?(개|가지)를?[ ]?(고르|골라|선택(하[시세]|\)))
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline)]
    private static partial Regex AskedCount();
}
