using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Questions;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>A choice, or a group of answers that mean the same.</summary>
/// <param name="Id">Identifies its text, for approving a typed answer.</param>
/// <param name="Text">Markdown for a choice. For a group, its most common wording as plain text.</param>
/// <param name="IsRight">Whether it is correct.</param>
/// <param name="Count">How many learners gave it.</param>
/// <param name="CountBefore">The same in the round before; 0 if there was none.</param>
public sealed record PollBar(string Id, string Text, bool IsRight, int Count, int CountBefore);

/// <summary>Counts the answers to one variant. It grades each distinct response once, however often it is asked.</summary>
internal sealed class PollTally(QuestionVariant variant)
{
    /// <summary>How many groups of answers fit on the projector.</summary>
    public const int MaxGroups = 4;

    private const int IdLength = 24;

    private readonly Dictionary<string, GivenAnswer> _read = new(StringComparer.Ordinal);

    public QuestionVariant Variant => variant;

    /// <summary>Whether answers hold learners' own words, which the presenter must approve before the room reads them.</summary>
    public static bool IsTyped(QuestionVariant variant) => variant is ClozeVariant cloze
        ? cloze.Blanks.Any(blank => blank is not MenuBlank)
        : KindTraits.For(variant.Kind).Control is AnswerControl.Text or AnswerControl.LongText;

    public static bool IsAnswerId(string? id) => id is { Length: IdLength } && id.All(char.IsAsciiHexDigit);

    /// <returns>Null for a kind without choices.</returns>
    public static IReadOnlyList<VariantChoice>? GetChoices(QuestionVariant variant) => variant switch
    {
        SingleChoiceVariant single => single.Choices,
        MultipleChoiceVariant multiple => multiple.Choices,
        TrueFalseVariant truth =>
        [
            new("true", new("맞습니다", "True"), truth.Answer, truth.WhyTrue),
            new("false", new("틀립니다", "False"), !truth.Answer, truth.WhyFalse),
        ],
        _ => null,
    };

    /// <summary>
    /// The largest groups, and one bar without an id for the rest. A rare right answer gets its own only with the key, which it would
    /// otherwise give away.
    /// </summary>
    public static List<PollBar> Condense(IReadOnlyList<PollBar> groups, bool showsKey)
    {
        var shown = groups.Where((bar, index) => index < MaxGroups || (showsKey && bar.IsRight)).ToList();
        var rest = groups.Except(shown).ToList();
        if (rest.Count > 0)
            shown.Add(new("", T("그 밖의 답", "Other answers"), false, rest.Sum(bar => bar.Count), rest.Sum(bar => bar.CountBefore)));
        return shown;
    }

    /// <summary>Choices in their own order, or groups by size. The arguments are the stored responses of two rounds.</summary>
    public List<PollBar> Count(IEnumerable<string> current, IEnumerable<string> before)
    {
        var answers = current.Select(Read).ToList();
        var earlier = before.Select(Read).ToList();
        if (GetChoices(variant) is { } choices)
        {
            return [.. choices.Select(choice => new PollBar(
                choice.Key, choice.Text.Shown(), choice.Correct, CountChosen(answers, choice), CountChosen(earlier, choice)))];
        }

        var byMeaning = answers.ToLookup(answer => answer.Meaning);
        var bars =
            from same in answers.Concat(earlier).GroupBy(answer => answer.Meaning)
            let usual = FindUsualWording(same)
            let count = byMeaning[same.Key].Count()
            select new PollBar(GetId(usual), Describe(usual), same.First().IsRight, count, same.Count() - count);
        return [.. bars.OrderByDescending(bar => bar.Count + bar.CountBefore).ThenBy(bar => bar.Id, StringComparer.Ordinal)];
    }

    private static int CountChosen(List<GivenAnswer> answers, VariantChoice choice) =>
        answers.Count(answer => answer.Response["choice"].Contains(choice.Key));

    private static Response FindUsualWording(IEnumerable<GivenAnswer> same) => same
        .CountBy(answer => answer.Response)
        .OrderByDescending(wording => wording.Value)
        .ThenBy(wording => wording.Key.Json.Length)
        .ThenBy(wording => wording.Key.Json, StringComparer.Ordinal)
        .First().Key;

    /// <summary>Of the wording and not of the group, so that an approval never covers a text that the presenter has not read.</summary>
    private static string GetId(Response response) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(response.Json)))[..IdLength];

    private GivenAnswer Read(string json)
    {
        if (_read.TryGetValue(json, out var known)) return known;

        var response = Response.TryParse(json, out var parsed) ? parsed : Response.Empty;
        return _read[json] = new(response, AnswerMeaning.GetKey(variant, response), Grader.Grade(variant, response).IsRight);
    }

    /// <summary>Items are named by the labels that the projector shows beside them.</summary>
    private string Describe(Response response)
    {
        switch (variant)
        {
            case OrderingVariant ordering:
                var items = ordering.Items.Select(item => item.Key).ToList();
                return string.Join(" → ", ordering.OrderOf(response).Select(key => ChoiceLabel.For(variant, items.IndexOf(key))));
            case MatchingVariant matching:
                var letters = matching.Rights.Index().ToDictionary(right => right.Item.Key, right => KeyText.Letter(right.Index));
                return string.Join(", ", matching.Lefts.Select((left, index) =>
                    $"{ChoiceLabel.For(variant, index)} {letters.GetValueOrDefault(response.Single(left.Field) ?? "", T("없음", "none"))}"));
            default:
                return string.Join(" · ", AnswerWords.Of(variant, response).Texts).Trim();
        }
    }

    private sealed record GivenAnswer(Response Response, string Meaning, bool IsRight);
}
