using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Numbers;

namespace KafkaQuiz.Assessment.Texts;

/// <summary>Tells a remark in brackets from a second guess, a unit or a hedge.</summary>
internal static partial class Remarks
{
    /// <summary>Whether it consists of ordinary words, as in "9092 (PLAINTEXT)".</summary>
    public static bool IsComment(string remark, QuestionContext context) =>
        Qualifiers.Remove(WithoutFileNames(remark, context), context) is { } rest && !Vocabulary.ChangesMeaning().IsMatch(rest)
        && rest.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).All(word =>
            word.All(char.IsLetter) && !UnitSpellings.NamesMeasure(word) && !NumberWords.IsNumber(word) && word is not [< '가']);

    /// <summary>Whether it gives the number of something that is not asked for, as in "10.0.3.17 (파티션 2)".</summary>
    /// <param name="remark">What stands in the brackets.</param>
    /// <param name="isAfterNumber">Then the remark could be a second guess, unless it surely names another kind of thing.</param>
    public static bool NamesRelatedThing(string remark, QuestionContext context, bool isAfterNumber)
    {
        string text = Vocabulary.ExpandShorthand(remark);
        string[] words = Id().Replace(text, " ").Split([' ', ',', ':', '='], StringSplitOptions.RemoveEmptyEntries);
        if (!Array.Exists(words, Vocabulary.IsCommonNoun) || !IsComment(string.Join(' ', words), context)) return false;
        return isAfterNumber ? Id().Count(text) == 1 && context.NamesOtherThing(text) : !Array.Exists(words, context.AsksFor);
    }

    /// <summary>Whether it lists the things that were counted, as in "7건 (5~11)" and "2 (partitions 0, 2)".</summary>
    public static bool Enumerates(string remark, decimal count)
    {
        var list = Enumeration().Match(remark);
        int[] numbers = [.. list.Groups["number"].Captures.Select(number => int.Parse(number.Value, CultureInfo.InvariantCulture))];
        return list.Success && !Vocabulary.ChangesMeaning().IsMatch(list.Groups["noun"].Value)
            && count == (list.Groups["range"].Success ? numbers[1] - numbers[0] + 1 : numbers.Length);
    }

    /// <summary>Whether it names the parts of a total, as in "18 (10 network, 8 I/O)".</summary>
    public static bool AddsUpTo(string remark, decimal total)
    {
        string[] parts = PartSeparator().Split(remark);
        Match[] labelled = [.. parts.Select(part => LabelledNumber().Match(part))];
        return parts.Length > 1
            && labelled.All(part => part.Success && part.Value.Any(char.IsLetter) && !Vocabulary.ChangesMeaning().IsMatch(part.Value))
            && labelled.Sum(part => NumberReader.Read(part.Groups["number"].Value).Value) == total;
    }

    // The file that the question shows may say where the answer comes from: "20 (70-base.conf)".
    private static string WithoutFileNames(string remark, QuestionContext context) =>
        FileName().Replace(remark, name => context.Text.Contains(name.Value, StringComparison.Ordinal) ? "file" : name.Value);

    [GeneratedRegex(@"[A-Za-z0-9_-]*(\.[a-z]{2,})+")]
    private static partial Regex FileName();

    [GeneratedRegex(@", (?:and )?| and | plus |(?<=\S)[와과] ")]
    private static partial Regex PartSeparator();

    [GeneratedRegex(@"\A[\p{L} /:]*(?<number>[0-9]{1,12}(,[0-9]{3}){0,3}(\.[0-9]{1,6})?)[\p{L} /]*\z")]
    private static partial Regex LabelledNumber();

    [GeneratedRegex("[0-9]+(,[0-9]{3})*번?")]
    private static partial Regex Id();

    [GeneratedRegex("""
        \A(?<noun>\p{L}+[ -]?)? (?<number>[0-9]{1,9})번?
        ( [ ]?(?<range>[~–-]|to|\.\.)[ ]?(?<number>[0-9]{1,9})번? | ((,|[ ]and|[와과])[ ]?\k<noun>?(?<number>[0-9]{1,9})번?)+ )\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Enumeration();
}
