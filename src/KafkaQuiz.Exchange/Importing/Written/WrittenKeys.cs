using System.Text.RegularExpressions;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Written;

/// <summary>Works out the kind and the key of a <see cref="WrittenQuestion"/>.</summary>
internal static partial class WrittenKeys
{
    private const int MinWordsOfSentence = 5;

    public static void Build(QuestionBuilder builder, WrittenQuestion question, AnswerConvention convention)
    {
        builder.Ask(question.ToSource(question.Ask));
        builder.WrittenKey = question.Choices.Count == 0 ? question.Answer : null;
        if (question.Answer.Length == 0)
            builder.Kinds.Add(QuestionKind.Essay);
        if (question.Answer.Length == 0 && builder.ChosenKind == QuestionKind.Essay)
            question = question with { Kind = QuestionKind.Essay };
        if (question.ChoiceDoubt is { } doubt)
            builder.Doubt(doubt);
        WrittenChecks.CheckStem(builder, question);
        if (question.Choices.Count == 0 && !AsksForEssay().IsMatch(question.Ask))
            WrittenChecks.CheckAnswerWithoutChoices(builder, question);
        if (question.Kind == QuestionKind.Essay || LooksLikeEssay(question))
            BuildEssay(builder, question);
        else if (question.Answer.Length == 0)
            throw new ImportException("정답이 적혀 있지 않습니다.", "No answer is given.");
        else if (NamesEitherChoice(question))
            throw EitherChoiceIsRight(question.Answer);
        else if (question.Choices.Count > 0)
            BuildChoices(builder, question, question.IsKeyFirst ? [0] : convention.FindRightChoices(builder, question));
        else
            BuildTyped(builder, question);

        builder.Explain(new(question.Explanation, question.IsExplanationMarkdown ? TextFormat.Markdown : question.Format));
        string points = CellText.ToHalfWidth(question.Points).TrimEnd('점');
        builder.Points(DecimalComma().IsMatch(points) ? points.Replace(',', '.') : points);
        if (question.IsKeyFirst && ChoiceReferences.FindLabels(builder.Finish()) != ChoiceLabels.None)
            builder.Doubt(Doubts.KeyComesFirst);
        bool hasGaps = question.Choices.Index().Any(choice => choice.Item.Number != choice.Index + 1);
        if (hasGaps && ChoiceReferences.FindLabels(builder.Finish()) != ChoiceLabels.None)
        {
            builder.Lose(
                "선택지 번호를 1부터 차례로 다시 매겼습니다. 번호로 선택지를 가리키는 내용을 확인하세요.",
                "The choices were renumbered from 1. Check the texts that refer to them.");
        }
    }

    /// <summary>Whether a question without choices has an answer that could name one.</summary>
    public static bool MayLackChoices(WrittenQuestion question) =>
        question is { Choices.Count: 0, Kind: null } && CellText.ParseLabels(question.Answer) is [.., <= 5];

    /// <summary>Whether a question becomes a short answer or a number only because nothing else fits.</summary>
    public static bool IsTypedByDefault(WrittenQuestion question) =>
        question is { Choices.Count: 0, Kind: null, HasModelAnswer: false } && !AsksForEssay().IsMatch(question.Ask)
        && ParseTruth(question.Answer, isStatement: false) is null;

    public static bool IsEssayTask(string ask) => AsksForEssay().IsMatch(ask);

    public static ImportException NoChoices(string answer) => new(
        $"정답 '{answer}'에 해당하는 선택지를 찾지 못했습니다. 선택지 열을 지정하거나 선택지 앞에 ①, A. 같은 기호를 붙이세요. 단답형이라면 유형을 적어 주세요.",
        $"No choices were found for the answer '{answer}'. Map their columns, or label them ① or A. For a short answer, state that type.");

    private static bool NamesEitherChoice(WrittenQuestion question) =>
        question.Choices.Count > 0 && EitherChoice().IsMatch(question.Answer)
        && question.Choices.All(choice => choice.Text != question.Answer);

    private static ImportException EitherChoiceIsRight(string answer) => new(
        $"정답 '{answer}'처럼 어느 쪽을 골라도 맞는 문제는 만들 수 없습니다. 선택지 하나를 고치거나, 모두 고르는 문제라면 정답을 쉼표로 이어 쓰세요.",
        $"No choice matches '{answer}', because a question cannot accept either of two choices. "
        + "Change a choice, or join them with a comma to require all.");

    private static bool LooksLikeEssay(WrittenQuestion question)
    {
        if (question is not { Kind: null, Choices.Count: 0 })
            return false;
        if (question.HasModelAnswer)
            return true;
        bool isLong = question.Answer.Split('\n')[0].Split(' ').Length >= MinWordsOfSentence;
        return AsksForEssay().IsMatch(question.Ask) ? isLong || question.Answer.Length == 0 : isLong && question.Answer[^1] is '.' or '다';
    }

    private static void BuildEssay(QuestionBuilder builder, WrittenQuestion question)
    {
        builder.Essay(question.ToSource(question.Answer));
        if (question.Kind is null && builder.ChosenKind is null)
            builder.Lose("문장으로 답하는 문제여서 직접 채점하는 서술형으로 가져옵니다.", "It asks for sentences, so it becomes an essay that is marked by hand.");
        if (question.Choices.Count > 0)
            builder.Lose("서술형 문제의 선택지는 가져오지 않습니다.", "The choices of an essay are left out.");
    }

    private static void BuildChoices(QuestionBuilder builder, WrittenQuestion question, int[] right)
    {
        var answers = question.Choices.Select((choice, index) =>
            new WeightedAnswer(question.ToSource(choice.Text), right.Contains(index) ? 100 : 0, question.ToSource(choice.Feedback)));
        if (right.Length == 1 && question.Kind != QuestionKind.MultipleChoice)
            builder.SingleChoice([.. answers]);
        else
            builder.MultipleChoice([.. answers], allOrNothing: true);

        WrittenChecks.CheckCount(builder, question, right.Length);

        // "3, 1, 2" is more likely an order than a set.
        if (right.Length > 2 && right.Length == question.Choices.Count && AsksForOrder().IsMatch(question.Ask))
        {
            builder.Lose(
                "모든 선택지가 정답인 복수 선택 문제로 읽었습니다. 순서를 묻는 문제라면 순서 배열 유형으로 다시 작성하세요.",
                "Every choice was read as correct. If the answer is their order, rewrite it as an ordering question.");
            builder.IsIncomplete = true;
        }

        // An exam from paper refers to its choices by number, in other choices and in its explanations.
        if (!question.IsKeyFirst)
            builder.Tree["shuffle"] = false;
    }

    private static void BuildTyped(QuestionBuilder builder, WrittenQuestion question)
    {
        string answer = question.Answer;
        if (question.Kind != QuestionKind.ShortText && ParseTruth(answer, question.Kind == QuestionKind.TrueFalse) is { } truth)
        {
            builder.TrueFalse(truth);
            return;
        }

        if (question.Kind == QuestionKind.TrueFalse)
            throw new ImportException($"정답 '{answer}'이(가) 참인지 거짓인지 알 수 없습니다. O나 X로 쓰세요.", $"Write the answer '{answer}' as True or False.");
        bool needsChoices = question.Kind is QuestionKind.SingleChoice or QuestionKind.MultipleChoice || answer[0] is >= '①' and <= '⑩';
        if (ChoiceList.FindPartsOfKey(answer) is not null)
            builder.Kinds.Add(QuestionKind.Cloze);
        if (needsChoices && builder.ChosenKind is null)
            throw NoChoices(QuestionBuilder.Shorten(answer));
        if (CellText.ParseNumber(answer) is { } number)
        {
            builder.Numeric([new(number, 0, 100)]);
            if (ListOrThousands().IsMatch(answer))
            {
                builder.Lose(
                    $"정답 '{answer}'의 쉼표를 천 단위 구분 기호로 읽었습니다. 여러 값을 나열한 것이라면 쉼표 뒤에 공백을 넣으세요.",
                    $"The answer '{answer}' was read as one number. If it is a list, put a space after each comma.");
            }

            return;
        }

        if (TypedKey.ParseQuantity(answer) is var (amount, unit))
        {
            builder.Numeric([new(amount, 0, 100)]);
            builder.Tree["unit"] = unit;
            return;
        }

        if (DecimalComma().IsMatch(answer))
        {
            builder.Lose(
                $"정답 '{answer}'은(는) 글자 그대로 비교합니다. 소수라면 쉼표 대신 마침표를 쓰세요.",
                $"The answer '{answer}' is compared as text. If it is a decimal number, write it with a point.");
        }

        var key = new TypedKey(answer);
        if (key.Doubt is { } doubt)
            builder.DoubtAsText(doubt);
        var accepted = key.Answers.Select(text => new WeightedAnswer(SourceText.Plain(text), 100));
        builder.ShortText([.. accepted], caseMatters: false, wildcards: false);
    }

    public static bool? ParseTruth(string answer, bool isStatement) => CellText.ToHalfWidth(answer).ToUpperInvariant() switch
    {
        "O" or "○" or "◯" or "⭕" or "T" or "TRUE" or "참" or "맞다" or "맞음" => true,
        "X" or "×" or "✕" or "❌" or "F" or "FALSE" or "거짓" or "틀리다" or "틀림" => false,
        "Y" or "YES" or "예" when isStatement => true,
        "N" or "NO" or "아니요" or "아니오" when isStatement => false,
        _ => null,
    };

    [GeneratedRegex(@"\A-?[0-9]+,[0-9]{1,2}\z")]
    private static partial Regex DecimalComma();

    [GeneratedRegex(@"\A[0-9]{3}(,(?!000)[0-9]{3})+\z")]
    private static partial Regex ListOrThousands();

    [GeneratedRegex(@"\A\(?[A-Ja-j1-9①-⑩][.)번]?( ?(또는|혹은|or) ?\(?[A-Ja-j1-9①-⑩][.)번]?)+\z")]
    private static partial Regex EitherChoice();

    [GeneratedRegex(@"(설명|서술|논술|기술|약술|논)(하시오|하세요|하라)|\A(Explain|Describe|Discuss)\b")]
    private static partial Regex AsksForEssay();

    [GeneratedRegex(@"순서대로|나열|배열|\bin (the \w+ )?order\b|\A(Order|Sort|Arrange)\b")]
    private static partial Regex AsksForOrder();
}
