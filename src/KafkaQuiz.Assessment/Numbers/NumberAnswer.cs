using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Quantities;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>Reads a number that answers a question: within its wording, and in the unit that is asked for. It never sees the key.</summary>
internal sealed partial class NumberAnswer(
    Lazy<QuestionContext> context, string? declaredUnit, IReadOnlyDictionary<string, decimal>? units, Quantity? stated = null)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;

    private static readonly LocalizedText notOneNumber = new(
        "답을 숫자 하나로만 입력해 주세요.", "Enter a single number as your answer.");

    private readonly Lazy<string?> unit =
        new(() => stated is null ? declaredUnit ?? QuestionUnits.FindAsked(context.Value) : stated.Measure ?? declaredUnit);

    private Dictionary<string, decimal>? statedUnits;

    private bool IsMeasured => stated?.Measure is not null || (declaredUnit is not null && UnitSpellings.StartsWithMeasure(declaredUnit));

    public static NumberAnswer For(NumericVariant question) =>
        new(new(() => QuestionContext.For(question.Ask, question.Quantity)), question.Unit, question.Units, question.Quantity);

    /// <returns>The number or what to change, and the number as text if that differs from what was typed.</returns>
    public (decimal? Value, LocalizedText? Problem, string? ReadAs) Read(string typed)
    {
        string text = TextMatching.Tidy(typed, NormalizationForm.FormKC);
        if (text.Length > AnswerWording.MaxLength || PlainNumber().IsMatch(text))
        {
            var plain = NumberReader.Read(text, declaredUnit, units);
            return (plain.Value, plain.Problem, null);
        }

        string expanded = NumberedNames.ReplaceWithNumber(Vocabulary.ExpandShorthand(text), context);
        string result = RemoveWorking(expanded);
        if (FindNumber(result) is not var (value, core))
        {
            var problem = Vocabulary.ChangesMeaning().IsMatch(text) ? null : NumberReader.Read(text, unit.Value, units).Problem;
            return (null, problem ?? notOneNumber, null);
        }

        if (!IsMeasured && CountedThings.FindProblem(result, context.Value) is { } otherThing) return (null, otherThing, null);
        if (IsInOtherUnit(core) && IsGivenInOtherUnit(value))
            return (null, new($"{unit.Value} 단위로 환산한 값을 입력해 주세요.", $"Convert this value to {unit.Value}."), null);

        string shown = $"{new Value.Number(decimal.Round(value, 10))} {declaredUnit}".TrimEnd();
        return (value, null, Grouping().Replace(text, "") == Grouping().Replace(shown, "") ? null : shown);
    }

    private (decimal Value, string Core)? FindNumber(string text)
    {
        if (ReadQuantity(text) is { } whole) return (whole, text);
        foreach (var (core, _) in AnswerWording.Split(text, context))
        {
            // 두 and 세 are numbers only before a noun, which may be printed after the blank.
            bool precedesNoun = text.Contains(core + " ", StringComparison.Ordinal) || (core == text && context.Value.IsBlank);
            if (precedesNoun && BeforeNoun().IsMatch(core) && NumberReader.Read(core + " 개").Value is { } count) return (count, core);

            // In a sentence, 이 and 일 are hardly ever numbers.
            if (SinoSyllable().IsMatch(core) || ReadQuantity(core) is not { } value) continue;
            return HasCounter(text, core) || context.Value.NamesOtherThing(text) ? null : (value, core);
        }

        return null;
    }

    /// <summary>45개 and "45 brokers" are no answers in milliseconds.</summary>
    private bool HasCounter(string text, string core) =>
        IsMeasured && char.IsDigit(core[^1]) && (Counted().IsMatch(text) || CountsThing(text));

    private static bool CountsThing(string text) => NounAtEnd().Match(text) is { Success: true } noun
        && UnitTables.Things.Any(thing => thing.IsSpelled(noun.Groups["noun"].Value));

    private decimal? ReadQuantity(string text)
    {
        if (Nothing().IsMatch(text)) return 0;
        string quantity = LeadingCurrency().Replace(QuestionUnits.ExpandDuration(text), "${amount} ${sign}");
        quantity = UnitInBrackets().Replace(quantity, " ${unit}");
        if (TwoDurations().Match(quantity) is { Success: true } parts && parts.Length == quantity.Length)
        {
            decimal? larger = Convert($"{parts.Groups["amount"]} {parts.Groups["unit"]}");
            decimal? step = Convert($"1 {parts.Groups["unit"]}");
            decimal? smaller = parts.Groups["half"].Success ? step / 2 : Convert(parts.Groups["rest"].Value);
            bool isSmallerUnit = parts.Groups["half"].Success || Convert($"1 {parts.Groups["restUnit"]}") < step;
            if (isSmallerUnit && smaller < step) return larger + smaller;
        }

        return Convert(quantity) ?? (declaredUnit is null && !IsMeasured ? NumberReader.Read(quantity).Value : null);
    }

    private decimal? Convert(string quantity) => NumberReader.Read(quantity, unit.Value, units).Value
        ?? NumberReader.Read(quantity, unit.Value, statedUnits ??= QuestionUnits.FindStated(context.Value, unit.Value)).Value;

    /// <summary>The result in "3 × 4 = 12", "12 (3 × 4)" and "90분 (1.5시간)". Any other number in brackets may be a second guess.</summary>
    private string RemoveWorking(string text)
    {
        var match = WithWorking().Match(text);
        if (!match.Success) return text;
        string result = match.Groups["result"].Value;
        string working = match.Groups["working"].Value;
        if (FindNumber(result) is not var (value, _)) return text;
        if (text.StartsWith(result, StringComparison.Ordinal))
        {
            if (Remarks.IsComment(working, context.Value) || Remarks.Enumerates(working, value)) return result;
            if (Remarks.AddsUpTo(working, value)) return result;
            if (Remarks.NamesRelatedThing(working, context.Value, isAfterNumber: true)) return result;
        }

        // "5 (4-6)" and "5 (5/6)" are hedges, unless they compute the result.
        if (RangeOrList().Match(working) is { Success: true } pair)
        {
            decimal? left = NumberReader.Read(pair.Groups["left"].Value).Value, right = NumberReader.Read(pair.Groups["right"].Value).Value;
            return left - right == value || (right >= 1 && (left / right) - 1 < value && value < (left / right) + 1) ? result : text;
        }

        bool isCalculation = Calculation().IsMatch(working) && !Vocabulary.ChangesMeaning().IsMatch(working);
        return isCalculation || FindNumber(working)?.Value == value ? result : text;
    }

    private bool IsInOtherUnit(string quantity)
    {
        if (unit.Value is null) return false;
        string digits = NumberWords.ToDigits(quantity);
        string lastWord = UnitAtEnd().Match(Vocabulary.Ending().Replace(digits, "")).Value;
        return FindInOtherUnits(digits).Any() || (EnglishNumerals.GetScale(lastWord) is null && IsOtherUnit(lastWord));
    }

    private bool IsOtherUnit(string word) => word.Length > 0 && Convert("1 " + word) is not (null or 1);

    // If the question states this very quantity in another unit, converting it is the learner's task and not the reader's.
    private bool IsGivenInOtherUnit(decimal value) =>
        FindInOtherUnits(context.Value.Text).Contains(value)
        || TwoDurations().Matches(context.Value.Text).Any(given => ReadQuantity(given.Value) == value);

    private IEnumerable<decimal?> FindInOtherUnits(string text) =>
        from given in QuestionUnits.FindQuantities(text, units?.Keys)
        where IsOtherUnit(given.Unit)
        select Convert($"{given.Amount} {given.Unit}");

    [GeneratedRegex(@"\A-?[0-9][0-9,]*(\.[0-9]+)?\z")]
    private static partial Regex PlainNumber();

    [GeneratedRegex(@"\A[가-힣]{0,2}(한|두|세|네|스무)\z")]
    private static partial Regex BeforeNoun();

    [GeneratedRegex(@"\A(?<left>[0-9]{1,9})[-/](?<right>[0-9]{1,9})\z")]
    private static partial Regex RangeOrList();

    [GeneratedRegex("[, ]")]
    private static partial Regex Grouping();

    [GeneratedRegex(@"\A[일이사오구십백천만억조열](입니다|이다)?\.?\z")]
    private static partial Regex SinoSyllable();

    [GeneratedRegex(@"[0-9] ?[개건대명번회]")]
    private static partial Regex Counted();

    [GeneratedRegex(@"[0-9] ?(?<noun>\p{L}+)\.?\z")]
    private static partial Regex NounAtEnd();

    [GeneratedRegex(@"\A(none|(하나도[ ]?)?없(음|다|습니다|어요))\z", Options)]
    private static partial Regex Nothing();

    [GeneratedRegex(@"\A(?<sign>[$₩]|USD|KRW) ?(?<amount>[0-9][0-9,.]*)\z")]
    private static partial Regex LeadingCurrency();

    [GeneratedRegex(@"(?<=[0-9]) ?\((?<unit>[^0-9()]+)\)\z")]
    private static partial Regex UnitInBrackets();

    [GeneratedRegex(@"[^0-9 .십백천만억조]+(?=\.?\z)")]
    private static partial Regex UnitAtEnd();

    [GeneratedRegex("""
        \b(?<amount>[0-9]{1,6}|한|두|세|네)[ ]?(?<unit>일|시간|분|d|days?|h|hrs?|hours?|mins?|minutes?)[ ]?(and[ ])?
        ((?<half>반) | (?<rest>[0-9]{1,2}[ ]?(?<restUnit>시간|분|초|[a-z]+)))
        """, Options)]
    private static partial Regex TwoDurations();

    [GeneratedRegex("""
        \A( (?<result>[^()=]*[^()= ])[ ]?\(=?[ ]?(?<working>.+)\)\.? | (?<working>[^=]*[^=!<> ])[ ]?=[ ]?(?<result>[^=]+) )\z
        """, Options)]
    private static partial Regex WithWorking();

    // The second form has labels or units beside its operands: 10 network + 8 I/O.
    [GeneratedRegex("""
        [0-9][\p{L})]{0,4}[ ]?([-+*/×÷x%]|mod)[ ]?\(?[0-9]
        | [0-9][\p{L} /%)]{0,30}([+*×÷]|[ ][-/x][ ])[\p{L} /(]{0,30}[0-9]
        """, Options)]
    private static partial Regex Calculation();
}
