using System.Text.RegularExpressions;
using KafkaQuiz.Content.Quantities;

namespace KafkaQuiz.Assessment.Texts;

/// <summary>
/// Bounds, directions and periods. "At least 6" answers a question for the minimum, and is a hedge in any other, so such a phrase is
/// wording only if the question has one of the same kind.
/// </summary>
internal static class Qualifiers
{
    private static readonly (Regex InAnswer, Regex InQuestion)[] kinds =
    [
        Kind(@"최소한?|적어도|이상|\b(at (the )?least|minimum|or more)\b|^min\b\.?", @"최솟값|가장 적|\b(smallest|fewest)\b"),
        Kind(@"최대한?|많아야|많게는|이하|까지|\b(at (the )?most|up to|max(imum)?|or (fewer|less))\b", @"최댓값|\b(largest|the most)\b"),
        Kind(@"감소|절[약감]|단축|줄어[가-힣]*|줄[고었][가-힣]*|\b덜\b|\b(fewer|less|save[sd]?|faster|(reduce|decrease)[sd]?)\b", "아[낍끼]"),
        Kind(@"증가|추가로?|늘어[가-힣]*|\b더\b|\b(more|extra|additional|increase[sd]?|grow(s|n|th)?)\b"),
        Kind(@"이후|뒤|후|만에|\b(after|later)\b", @"몇 ?(초|분|시간|ms)|며칠|how (long|many (ms|seconds|minutes|hours|days))|□ ?(초|분|시간|ms)"),
        Kind(@"다음|\bnext\b"),
        Kind("부터", @"먼저|\b(start|resume|first)"),
        Period($@"1?초당|1초(에|마다)|매초|\b(tps|{string.Join('|', Rate.Abbreviations.Keys)})\b", "s"),
        Period("1?분당|1분(에|마다| ?동안)|매분", "min"),
        Period("시간당|(1|한 )시간(에|마다| ?동안)", "h"),
        Period(@"하루(에|당| ?동안)?|매일|일일|\bdaily\b", "d"),
        Period(@"한 ?달에?|매[달월]|\b월\b|\bmonthly\b", "month"),
    ];

    /// <summary>The text without its qualifiers; null if it has one that the question does not.</summary>
    public static string? Remove(string text, QuestionContext context)
    {
        foreach (var (inAnswer, inQuestion) in kinds)
        {
            if (!inAnswer.IsMatch(text)) continue;
            bool isStated = context.Quantity?.Unit is { } unit && Rate.Parse(unit).Period is { } period && inAnswer.IsMatch("/" + period);
            if (!isStated && !inQuestion.IsMatch(context.Request) && !inQuestion.IsMatch(context.Instruction)) return null;
            text = inAnswer.Replace(text, " ");
        }

        return text;
    }

    private static (Regex, Regex) Period(string phrases, string unit)
    {
        string spellings = string.Join('|', UnitTables.Time.Find(unit)!.Spellings);
        return Kind($@"{phrases}|(/ ?|\b(per|an?|each|every|in (one|1)) )({spellings})\b");
    }

    private static (Regex, Regex) Kind(string phrases, string? onlyInQuestion = null)
    {
        const RegexOptions options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
        var inAnswer = new Regex(phrases, options);
        return (inAnswer, onlyInQuestion is null ? inAnswer : new Regex($"{phrases}|{onlyInQuestion}", options));
    }
}
