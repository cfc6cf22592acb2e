using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Regrading;

/// <summary>
/// A typed answer that the staff accept in one field. It holds only where that field has the same key, so that it is safe for blanks and
/// for questions whose values differ between learners.
/// </summary>
/// <param name="Field"><c>text</c> or <c>blank.NAME</c>.</param>
/// <param name="KeyHash">Eight hexadecimal digits that identify the field's key.</param>
/// <param name="Text">The answer.</param>
public sealed partial record AcceptedEntry(string Field, string KeyHash, string Text)
{
    /// <summary>Reads what <see cref="ToString"/> wrote; null for any other text.</summary>
    public static AcceptedEntry? Parse(string stored) => Stored().Match(stored) is { Success: true } match
        ? new(match.Groups["field"].Value, match.Groups["key"].Value, match.Groups["text"].Value)
        : null;

    /// <summary>The form in which a regrade stores it: <c>[[blank.topic 1a2b3c4d]] orders</c>.</summary>
    public override string ToString() => $"[[{Field} {KeyHash}]] {Text}";

    /// <summary>Whether the response has this answer, or one that means the same.</summary>
    public bool IsGiven(QuestionVariant variant, Response response) =>
        response.Typed(Field) is { } typed && HashKey(variant, Field) == KeyHash
        && new TypedField(variant, Field, typed).Means(new ComparedText(Text));

    /// <summary>What a response earns if the given fields count as right.</summary>
    public static Fraction Grade(QuestionVariant variant, Response response, IReadOnlySet<string> acceptedFields)
    {
        if (acceptedFields.Count == 0) return Grader.Grade(variant, response).Fraction;
        var right = variant.RightResponse();
        var fields = variant.Fields.Select(field => (field, (acceptedFields.Contains(field) ? right : response)[field].ToArray()));
        return Grader.Grade(variant, Response.Of([.. fields])).Fraction;
    }

    internal static string HashKey(QuestionVariant variant, string field) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(variant.RightResponse().Single(field) ?? "")))[..8];

    internal static VariantBlank? FindBlank(QuestionVariant variant, string field) =>
        (variant as ClozeVariant)?.Blanks.FirstOrDefault(blank => blank.Field == field);

    internal static NumberAnswer? GetNumberReader(QuestionVariant variant, string field) => (variant, FindBlank(variant, field)) switch
    {
        (NumericVariant numeric, _) => NumberAnswer.For(numeric),
        (ClozeVariant cloze, NumberBlank blank) => new NumberAnswer(new(() => QuestionContext.For(cloze, blank)), null, null),
        _ => null,
    };

    [GeneratedRegex(@"\A\[\[(?<field>text|blank\.\S+) (?<key>[0-9a-f]{8})\]\] (?<text>.+)\z", RegexOptions.Singleline)]
    private static partial Regex Stored();
}
