using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>An answer with the percentage of the points that it earns.</summary>
internal sealed record WeightedAnswer(SourceText Text, decimal Percent, SourceText Feedback = default)
{
    public bool IsRight => Percent > 99.9m;
}

/// <summary>A number, or a formula, with an absolute tolerance and the percentage of the points that it earns.</summary>
internal sealed record WeightedNumber(string Expression, decimal Tolerance, decimal Percent, SourceText Feedback = default)
{
    public WeightedNumber(decimal value, decimal tolerance, decimal percent, SourceText feedback = default)
        : this(value.ToString(CultureInfo.InvariantCulture), tolerance, percent, feedback)
    {
    }

    public bool IsRight => Percent > 99.9m;

    /// <summary>Whether this accepts every number that <paramref name="other"/> accepts.</summary>
    public bool Covers(WeightedNumber other)
    {
        bool areNumbers = decimal.TryParse(Expression, CultureInfo.InvariantCulture, out decimal centre)
            & decimal.TryParse(other.Expression, CultureInfo.InvariantCulture, out decimal value);
        return areNumbers ? Math.Abs(value - centre) + other.Tolerance <= Tolerance : Expression == other.Expression;
    }
}

/// <summary>Turns weighted answers, as all the formats have them, into the key of one of our kinds, and names what does not fit.</summary>
internal static partial class AnswerKeys
{
    private const int MaxMenuOptions = 20;

    public static void SingleChoice(this QuestionBuilder builder, IReadOnlyList<WeightedAnswer> answers)
    {
        RequireOneRight(answers);
        if (answers.Any(answer => !answer.IsRight && answer.Percent != 0))
            builder.LosePartialCredit();
        builder.Tree["kind"] = "single-choice";
        builder.Tree["choices"] = Choices(builder, answers, answer => answer.IsRight);
    }

    /// <param name="answers">Those with a percentage above 0 are right.</param>
    /// <param name="allOrNothing">Whether only the exact set earns points; otherwise the percentages add up.</param>
    public static void MultipleChoice(this QuestionBuilder builder, IReadOnlyList<WeightedAnswer> answers, bool allOrNothing)
    {
        int right = answers.Count(answer => answer.Percent > 0);
        if (right == 0)
            throw ImportException.NoKey();
        builder.Tree["kind"] = "multiple-choice";
        builder.Tree["choices"] = Choices(builder, answers, answer => answer.Percent > 0);
        if (allOrNothing)
            return;
        builder.Tree["scoring"] = "right-minus-wrong";
        if (answers.Any(answer => Math.Abs(Math.Abs(answer.Percent) - (100m / right)) > 0.5m))
        {
            builder.Lose(
                "선택지별 가중치 대신 (선택한 정답 수 − 선택한 오답 수) ÷ 정답 수로 채점합니다.",
                "Choice weights are replaced by (correct selections − incorrect selections) ÷ number of correct choices.");
        }
    }

    public static void TrueFalse(this QuestionBuilder builder, bool answer, SourceText ifTrue = default, SourceText ifFalse = default)
    {
        builder.Tree["kind"] = "true-false";
        builder.Tree["answer"] = answer;
        var why = builder.WithReason(builder.WithReason([], ifTrue, "true"), ifFalse, "false");
        if (why.Count > 0)
            builder.Tree["why"] = why;
    }

    /// <param name="answers">Right answers, and wrong ones that have credit or feedback.</param>
    /// <param name="caseMatters">Whether upper and lower case differ.</param>
    /// <param name="wildcards">Whether <c>*</c> stands for any text, as in Moodle.</param>
    public static void ShortText(this QuestionBuilder builder, IReadOnlyList<WeightedAnswer> answers, bool caseMatters, bool wildcards)
    {
        builder.Tree["kind"] = "short-text";
        SetTexts(builder, builder.Tree, answers, caseMatters, wildcards);
        foreach (var answer in answers.Where(answer => answer.IsRight))
            builder.Explain(answer.Feedback);

        // An answer without credit or feedback matters only where a later one, with credit, would match in its place.
        bool hasPartialCredit = answers.Any(answer => answer is { IsRight: false, Percent: > 0 });
        var mistakes = new JsonArray();
        foreach (var answer in answers.Where(answer => !answer.IsRight))
        {
            string text = answer.Text.ToPlain();
            var mistake = wildcards && Wildcard().IsMatch(text)
                ? new JsonObject { ["pattern"] = WildcardPattern(text) }
                : new JsonObject { ["when"] = QuestionBuilder.Literal(wildcards ? WithoutWildcards(text) : text) };
            if (text.Length > 0 && (hasPartialCredit || !answer.Feedback.IsEmpty))
                AddMistake(builder, mistakes, mistake, answer.Percent, answer.Feedback);
        }

        if (mistakes.Count > 0)
            builder.Tree["mistakes"] = mistakes;
    }

    public static void Numeric(this QuestionBuilder builder, IReadOnlyList<WeightedNumber> answers)
    {
        builder.Tree["kind"] = "numeric";
        var key = SetNumber(builder, builder.Tree, answers);
        builder.Explain(key.Feedback);

        bool hasPartialCredit = answers.Any(answer => answer is { IsRight: false, Percent: > 0 });
        var mistakes = new JsonArray();
        foreach (var answer in answers.Where(answer => !answer.IsRight))
        {
            if (answer.Tolerance != key.Tolerance)
            {
                builder.Lose(
                    $"오답 {answer.Expression}의 별도 허용 오차와 그에 따른 부분 점수는 가져오지 않습니다.",
                    $"The separate tolerance of the answer {answer.Expression}, and the credit within it, are left out.");
            }

            if (!key.Covers(answer with { Tolerance = 0 }) && (hasPartialCredit || !answer.Feedback.IsEmpty))
                AddMistake(builder, mistakes, new JsonObject { ["when"] = answer.Expression }, answer.Percent, answer.Feedback);
        }

        if (mistakes.Count > 0)
            builder.Tree["mistakes"] = mistakes;
    }

    /// <summary>A pair with an empty left side is a right side that belongs nowhere.</summary>
    public static void Matching(this QuestionBuilder builder, IEnumerable<(SourceText Left, SourceText Right, SourceText Feedback)> sides)
    {
        var pairs = new JsonArray();
        var extra = new JsonArray();
        var seen = new HashSet<(string, string)>();
        foreach (var side in sides)
        {
            string left = builder.Markdown(side.Left);
            string right = builder.Plain(side.Right);
            if (!seen.Add((left, right)))
                builder.Lose("중복된 짝은 하나만 남겼습니다.", "Duplicate pairs are removed.");
            else if (left.Length > 0)
                pairs.Add(builder.WithReason(new JsonObject { ["left"] = left, ["right"] = right }, side.Feedback));
            else if (right.Length > 0)
                extra.Add((JsonNode)right);
        }

        builder.Tree["kind"] = "matching";
        builder.Tree["pairs"] = pairs;
        if (extra.Count > 0)
            builder.Tree["extra"] = extra;
    }

    public static void Ordering(this QuestionBuilder builder, IEnumerable<WeightedAnswer> inOrder)
    {
        var items = inOrder.Select(item => builder.WithReason(new JsonObject { ["text"] = builder.Markdown(item.Text) }, item.Feedback));
        builder.Tree["kind"] = "ordering";
        builder.Tree["items"] = new JsonArray([.. items]);
    }

    /// <summary>Applies the grading type and the selection type of Moodle's ordering question.</summary>
    public static void MoodleOrderingOptions(this QuestionBuilder builder, string grading, string selection)
    {
        if (grading != "ALL_OR_NOTHING")
            builder.Tree["scoring"] = grading == "LONGEST_ORDERED_SUBSET" ? "longest-run" : "adjacent-pairs";
        if (grading is not ("ALL_OR_NOTHING" or "RELATIVE_NEXT_EXCLUDE_LAST" or ""))
        {
            string scoring = builder.Tree["scoring"]!.ToString();
            builder.Lose($"부분 점수는 {grading} 대신 {scoring} 방식으로 계산합니다.", $"Partial credit uses {scoring} instead of {grading}.");
        }

        if (selection is "RANDOM" or "REL" or "CONTIGUOUS" or "CONTIG")
            builder.Lose("항목 일부만 뽑지 않고 모두 보여 줍니다.", "All items are shown, not a subset.");
    }

    public static string MenuBlank(this QuestionBuilder builder, IReadOnlyList<WeightedAnswer> answers)
    {
        var right = RequireOneRight(answers);
        var options = answers.Select(answer => builder.Plain(answer.Text)).Distinct().Select(option => (JsonNode)option).ToList();
        if (options.Count is < 2 or > MaxMenuOptions)
        {
            string key = QuestionBuilder.Shorten(builder.Plain(right.Text));
            throw new ImportException(
                $"정답이 '{key}'인 드롭다운의 항목이 {options.Count}개입니다. 2–{MaxMenuOptions}개가 되도록 고치세요.",
                $"The drop-down for '{key}' needs 2 to {MaxMenuOptions} options, but has {options.Count}.");
        }

        var blank = new JsonObject { ["choices"] = new JsonArray([.. options]), ["answer"] = builder.Plain(right.Text) };
        return AddBlank(builder, blank, answers);
    }

    public static string TextBlank(this QuestionBuilder builder, IReadOnlyList<WeightedAnswer> answers, bool caseMatters, bool wildcards)
    {
        var blank = new JsonObject();
        SetTexts(builder, blank, answers, caseMatters, wildcards);
        return AddBlank(builder, blank, answers);
    }

    public static string NumberBlank(this QuestionBuilder builder, IReadOnlyList<WeightedNumber> answers)
    {
        var blank = new JsonObject();
        SetNumber(builder, blank, answers);
        return AddBlank(builder, blank, [.. answers.Select(answer => new WeightedAnswer(default, answer.Percent, answer.Feedback))]);
    }

    public static void LosePartialCredit(this QuestionBuilder builder) =>
        builder.Lose("오답의 부분 점수와 감점은 가져오지 않습니다. 오답은 0점입니다.", "Partial credit and penalties for wrong answers are left out: they earn 0.");

    public static void LoseOptionOrder(this QuestionBuilder builder) => builder.Lose(
        "원본은 드롭다운 항목의 순서가 고정되어 있지만, 여기서는 섞어서 보여 줍니다.",
        "The options of a drop-down have a fixed order in the source, but are shuffled here.");

    public static void LoseLanguages(this QuestionBuilder builder) => builder.Lose(
        "원본은 학습자의 언어로 된 텍스트만 보여 주지만, 여기서는 모든 언어의 텍스트가 함께 나옵니다.",
        "The source shows only the text in the learner's language. Here, the texts of all its languages are shown together.");

    public static bool HasWildcard(string text) => Wildcard().IsMatch(text);

    private static string AddBlank(QuestionBuilder builder, JsonObject blank, IReadOnlyList<WeightedAnswer> answers)
    {
        if (answers.Any(answer => !answer.IsRight && answer.Percent != 0))
            builder.LosePartialCredit();
        if (answers.Any(answer => !answer.IsRight && !answer.Feedback.IsEmpty))
            builder.Lose("빈칸의 오답별 피드백은 가져오지 않습니다.", "Feedback on wrong answers in a blank is left out.");
        return builder.Blank(builder.WithReason(blank, answers.First(answer => answer.IsRight).Feedback));
    }

    private static WeightedAnswer RequireOneRight(IReadOnlyList<WeightedAnswer> answers)
    {
        var right = answers.Where(answer => answer.IsRight).ToList();
        if (right.Count > 1)
        {
            throw new ImportException(
                $"하나만 선택하는 문제인데 정답이 {right.Count}개입니다.", $"Only one choice can be picked, but {right.Count} are marked as correct.");
        }

        return right.Count == 1 ? right[0] : throw ImportException.NoKey();
    }

    private static JsonArray Choices(QuestionBuilder builder, IReadOnlyList<WeightedAnswer> answers, Func<WeightedAnswer, bool> isRight)
    {
        var choices = new JsonArray();
        foreach (var answer in answers)
        {
            string text = builder.Markdown(answer.Text);
            if (text.Length == 0 && isRight(answer))
                throw EmptyChoices();
            if (text.Length == 0)
            {
                builder.Lose("내용이 없는 선택지는 제외했습니다.", "Empty choices are left out.");
                continue;
            }

            var choice = new JsonObject { ["text"] = text };
            if (isRight(answer))
                choice["correct"] = true;
            choices.Add(builder.WithReason(choice, answer.Feedback));
        }

        return choices.Count < 2 && answers.Count >= 2 ? throw EmptyChoices() : choices;
    }

    private static ImportException EmptyChoices() => new(
        "선택지가 비어 있거나 그림만 들어 있습니다. 선택지에는 텍스트가 있어야 합니다.", "The choices are empty or contain only images. A choice needs text.");

    private static void SetTexts(QuestionBuilder builder, JsonObject target, IReadOnlyList<WeightedAnswer> answers, bool caseMatters, bool wildcards)
    {
        var texts = answers.Where(answer => answer.IsRight).Select(answer => answer.Text.ToPlain()).Where(text => text.Length > 0).ToList();
        if (texts.Count == 0)
            throw ImportException.NoKey();
        ListedAnswers.CheckTexts(builder, answers, caseMatters, wildcards);
        var literals = texts.Select(text => builder.Plain(SourceText.Plain(wildcards ? WithoutWildcards(text) : text))).Distinct();
        target["answers"] = new JsonArray([.. literals.Select(text => (JsonNode)text)]);
        if (wildcards && texts.Any(Wildcard().IsMatch))
            target["pattern"] = string.Join('|', texts.Where(text => Wildcard().IsMatch(text)).Select(WildcardPattern));
        if (caseMatters)
            target["case"] = "exact";
    }

    private static WeightedNumber SetNumber(QuestionBuilder builder, JsonObject target, IReadOnlyList<WeightedNumber> answers)
    {
        var key = answers.Where(answer => answer.IsRight).MaxBy(answer => answer.Tolerance) ?? throw ImportException.NoKey();
        if (answers.FirstOrDefault(answer => answer.IsRight && !key.Covers(answer)) is { } other)
        {
            throw new ImportException(
                $"숫자 문제의 정답은 하나여야 하는데 서로 다른 정답이 있습니다: {key.Expression}, {other.Expression}",
                $"A numeric question has one answer, but this has several: {key.Expression} and {other.Expression}");
        }

        ListedAnswers.CheckNumbers(builder, answers, key);
        target["answer"] = key.Expression;
        if (key.Tolerance != 0)
            target["tolerance"] = key.Tolerance;
        return key;
    }

    private static void AddMistake(QuestionBuilder builder, JsonArray mistakes, JsonObject mistake, decimal percent, SourceText feedback)
    {
        if (percent > 0)
            mistake["credit"] = percent / 100;
        mistakes.Add(builder.WithReason(mistake, feedback));
    }

    private static string WithoutWildcards(string text) => Wildcard().Replace(text, "").Replace(@"\*", "*", StringComparison.Ordinal);

    private static string WildcardPattern(string text) =>
        string.Join(".*", Wildcard().Split(text).Select(part => Regex.Escape(part.Replace(@"\*", "*", StringComparison.Ordinal))));

    [GeneratedRegex(@"(?<!\\)\*")]
    private static partial Regex Wildcard();
}
