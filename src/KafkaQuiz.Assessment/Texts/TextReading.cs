using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Commands;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Texts;

/// <summary>A short text with and without its wording. It is read before, and independently of, any comparison with a key.</summary>
internal sealed partial class TextReading
{
    // Longest first. All are tried, because what looks like wording may be a part of the key: "컨슈머 그룹" for "어떤 그룹 …?".
    private readonly List<string> forms;

    public TextReading(string typed, Lazy<QuestionContext> context)
    {
        string text = TextMatching.Tidy(typed);
        var parts = Split(text, context);

        // Ordinary words in brackets cannot be a second guess at a number or a setting. A single English one can be: acks.
        var gloss = text.Length <= AnswerWording.MaxLength ? Gloss().Match(text.TrimEnd('.')) : Match.Empty;
        if (gloss.Success && Remarks.IsComment(gloss.Groups["gloss"].Value, context.Value))
        {
            bool isOneWord = gloss.Groups["gloss"].Value.All(char.IsAsciiLetter);
            parts.AddRange(Split(gloss.Groups["term"].Value, context)
                .Where(part => Number().IsMatch(part.Core) || (!isOneWord && DottedName().IsMatch(part.Core))));
        }
        else if (gloss.Success)
        {
            parts.AddRange(Split(gloss.Groups["term"].Value, context)
                .Where(part => Number().IsMatch(part.Core) || DottedName().IsMatch(part.Core))
                .Where(part => Remarks.NamesRelatedThing(gloss.Groups["gloss"].Value, context.Value, Number().IsMatch(part.Core))));
        }

        forms = parts.ConvertAll(part => part.Core);
        Core = parts.Last(part => part.Level == WordingLevel.Punctuation || StandsOut(part.Core, text)).Core;
        ReadAs = Core == text ? null : Core;

        // P5 may be the key itself, so its number is only one more form.
        if (NumberedNames.ReplaceWithNumber(Vocabulary.ExpandShorthand(text), context) is var expanded && expanded != text)
            forms.AddRange(Split(expanded, context).Select(part => part.Core).Where(core => Number().IsMatch(core)));

        // A setting may be named by its whole line.
        var settings = parts.Select(part => Setting().Match(part.Core).Groups["name"].Value).Where(name => name.Length > 0);
        forms.AddRange(settings.Where(name => DottedName().IsMatch(name) || context.Value.AsksFor("setting")));
    }

    /// <summary>The text without what is surely wording.</summary>
    public string Core { get; }

    /// <summary><see cref="Core"/> if it differs from what was typed.</summary>
    public string? ReadAs { get; }

    /// <summary>Whether the text means the key. One that the author lists as a mistake is not shortened any further.</summary>
    public bool Means(TextMatch key, IReadOnlyList<TextMistake>? mistakes = null)
    {
        foreach (string form in forms)
        {
            bool isListedMistake = mistakes?.Any(mistake => IsSameText(mistake.When with { Pattern = null }, form)) ?? false;
            if (isListedMistake && !key.Matches(form)) return false;
            if (IsEquivalent(key, form) || IsGlossed(key, form)) return true;
        }

        return false;
    }

    /// <summary>Korean spacing varies from writer to writer, so spaces next to Hangul do not count.</summary>
    public static string RemoveKoreanSpacing(string text) => KoreanSpace().Replace(text, "");

    private static List<(string Core, WordingLevel Level)> Split(string text, Lazy<QuestionContext> context) =>
        AnswerWording.Split(text, context).FindAll(part => part.Level == WordingLevel.Punctuation
            || (part.Level <= GetAllowedLevel(part.Core, text) && !(Number().IsMatch(part.Core) && context.Value.NamesOtherThing(text))));

    private static bool IsEquivalent(TextMatch key, string form)
    {
        if (DockerCommands.Compare(key.Answers, form) is { } isSameCommand)
            return isSameCommand || (DockerCommands.FindError(form) is null && (key with { Answers = [] }).Matches(form));
        return IsSameText(key, form);
    }

    private static bool IsSameText(TextMatch key, string form)
    {
        if (key.Matches(form)) return true;
        if (key.CaseMatters) return false;

        string given = RemoveKoreanSpacing(form);
        return key.Answers.Select(answer => RemoveKoreanSpacing(TextMatching.Tidy(answer)))
            .Any(answer => answer.Equals(given, StringComparison.OrdinalIgnoreCase) || IsCountOf(answer, given));
    }

    /// <summary>The key 12개 means 12.</summary>
    private static bool IsCountOf(string answer, string number) =>
        Number().IsMatch(number) && answer.StartsWith(number, StringComparison.Ordinal)
        && Vocabulary.Counter().IsMatch(answer[number.Length..]);

    /// <summary>"오프셋(offset)" is right if both halves are. Otherwise the brackets may hold a second guess.</summary>
    private static bool IsGlossed(TextMatch key, string form) =>
        Gloss().Match(form) is { Success: true } gloss
        && IsEquivalent(key, gloss.Groups["term"].Value) && IsEquivalent(key, gloss.Groups["gloss"].Value);

    private static WordingLevel GetAllowedLevel(string core, string text)
    {
        if (Number().IsMatch(core)) return WordingLevel.AroundNumber;
        if (Name().IsMatch(core)) return WordingLevel.AroundName;
        if (IsOnlyLatinPart(core, text)) return WordingLevel.Sentence;

        // The A of "A C" is no article.
        bool isListOfLetters = core.Length == 1 && text.StartsWith("a ", StringComparison.OrdinalIgnoreCase);
        return isListOfLetters ? WordingLevel.Punctuation : WordingLevel.Noun;
    }

    private static bool StandsOut(string core, string text) =>
        Number().IsMatch(core) || Name().IsMatch(core) || IsOnlyLatinPart(core, text);

    private static bool IsOnlyLatinPart(string core, string text) =>
        !core.Any(AnswerWording.IsHangul) && text.Any(AnswerWording.IsHangul)
        && core.Count(char.IsAsciiLetter) == text.Count(char.IsAsciiLetter);

    [GeneratedRegex(@"\A-?[0-9]+\z")]
    private static partial Regex Number();

    [GeneratedRegex(@"\A(?=.*[0-9._=/-])[A-Za-z0-9._=:/-]*[A-Za-z0-9]\z")]
    private static partial Regex Name();

    [GeneratedRegex(@"\A(?<name>[A-Za-z]+([._][A-Za-z0-9]+)*)( ?= ?|: )[!-~-[?=]]+\z")]
    private static partial Regex Setting();

    [GeneratedRegex(@"\A(?<term>[^()]*[^() ]) ?\((?<gloss>[^()]+)\)\z")]
    private static partial Regex Gloss();

    [GeneratedRegex(@"\A/?[A-Za-z0-9]*[._][A-Za-z0-9._]+\z")]
    private static partial Regex DottedName();

    [GeneratedRegex("(?<=[가-힣]) | (?=[가-힣])")]
    private static partial Regex KoreanSpace();
}
