namespace KafkaQuiz.Exchange.Importing.Written;

/// <summary>How the answers of one sheet or text name their choices. Where that is in doubt, the user is asked.</summary>
internal sealed class AnswerConvention
{
    private readonly AnswerColumn requested;
    private readonly AnswerColumn detected;
    private readonly bool countsFromZero;
    private readonly bool isCountingInDoubt;

    /// <param name="questions">All questions of the sheet or text.</param>
    /// <param name="options">What the user or the header has decided.</param>
    /// <param name="isIndex">Whether the answers are called an index, which programs usually count from 0.</param>
    public AnswerConvention(IEnumerable<WrittenQuestion> questions, ImportOptions options, bool isIndex = false)
    {
        requested = options.AnswerColumn;
        countsFromZero = options.CountsFromZero == true;
        var answers = questions.Select(question => new AnswerReadings(question, countsFromZero)).ToList();

        // Answers that can be read in one way only show how all are meant, if they agree.
        bool hasNumbers = answers.Any(answer => answer.ByNumber.Length > 0 && answer.ByText.Length == 0);
        bool hasTexts = answers.Any(answer => answer.ByText.Length > 0 && answer.ByNumber.Length == 0);
        if (hasNumbers != hasTexts)
            detected = hasNumbers ? AnswerColumn.Number : AnswerColumn.Text;

        isCountingInDoubt = options.CountsFromZero is null
            && (isIndex || answers.Any(answer => answer.NamesChoiceZero))
            && !answers.Any(answer => answer.ShowsCountingFromOne);
    }

    /// <summary>The indexes of the right choices; at least one.</summary>
    public int[] FindRightChoices(QuestionBuilder builder, WrittenQuestion question)
    {
        var answer = new AnswerReadings(question, countsFromZero);
        bool isByNumber = ReadsAsNumber(builder, question, answer);
        if (isCountingInDoubt && answer.HasDigits && (isByNumber || answer.NamesChoiceZero))
        {
            builder.Needs = Decision.FirstChoice;
            throw new ImportException(
                "선택지를 0부터 세었을 수 있습니다. 그렇다면 정답이 모두 하나씩 밀립니다. 첫 선택지의 번호가 0인지 1인지 정해 주세요.",
                "The choices may be counted from 0, which would move every key by one. Specify whether the first choice is 0 or 1.");
        }

        int[] right = isByNumber ? answer.ByNumber : answer.ByText;
        string written = QuestionBuilder.Shorten(question.Answer);
        return right.Length > 0
            ? right
            : throw new ImportException($"정답에 해당하는 선택지가 없습니다: '{written}'", $"No choice matches the answer '{written}'.");
    }

    /// <summary>Whether the answer is taken as the number of a choice. If the other reading gives another key, it is doubtful.</summary>
    private bool ReadsAsNumber(QuestionBuilder builder, WrittenQuestion question, AnswerReadings answer)
    {
        if (answer.ByNumber.Length == 0)
            return false;
        if (answer.ByText.Length == 0)
        {
            if (requested == AnswerColumn.Text && !question.IsAnswerLabel)
                builder.Lose("정답과 내용이 같은 선택지가 없어 선택지 번호로 읽었습니다.", "No choice has the answer's text, so it was read as a number.");
            return true;
        }

        if (question.IsAnswerLabel && answer.ByNumber.Length == 1)
            return true;
        if (requested != AnswerColumn.Detect)
            return requested == AnswerColumn.Number;
        if (answer.ByNumber.SequenceEqual(answer.ByText))
            return detected != AnswerColumn.Text;

        // Other rows do not tell whether "1, 3" is two choices or the one choice with that text.
        if (detected == AnswerColumn.Detect || answer.ByNumber.Length != answer.ByText.Length)
        {
            builder.Needs = Decision.AnswerColumn;
            throw new ImportException(
                $"정답 '{question.Answer}'이(가) 선택지 번호인지 선택지 내용인지 알 수 없습니다. 정답을 어느 쪽으로 읽을지 정해 주세요.",
                $"The answer '{question.Answer}' may be a choice's number or its text. Specify how to read the answers.");
        }

        builder.Doubt(Doubts.NumberOrText(question.Answer, isByNumber: detected == AnswerColumn.Number));
        return detected == AnswerColumn.Number;
    }
}
