using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Gift;

/// <summary>Reads Moodle's GIFT format: items separated by empty lines, each with its answers in braces.</summary>
internal static partial class GiftReader
{
    // While an item is split at its control characters, an escaped one is hidden as a private-use character.
    private const string Escapable = "\\~=#{}:n";
    private const char FirstHidden = '\uE010';

    public static SourceFile Read(string text)
    {
        var unused = new List<SourceLine>();
        return new("gift", ReadItems(text, unused)) { UnusedLines = unused };
    }

    private static IEnumerable<SourceItem> ReadItems(string text, List<SourceLine> unused)
    {
        var lines = new List<(int Number, string Text)>();
        int number = 0;
        string? innerComment = null;
        foreach (string line in text.ReplaceLineEndings("\n").Split('\n').Append(""))
        {
            number++;
            string trimmed = line.Trim();
            bool isComment = trimmed.StartsWith("//", StringComparison.Ordinal);
            if (isComment && lines.Count > 0)
                innerComment ??= QuestionBuilder.Shorten(trimmed);
            if (isComment || trimmed.StartsWith("$CATEGORY:", StringComparison.Ordinal))
            {
                unused.Add(SourceLine.Create(number, line, QuestionParts.None));
            }
            else if (trimmed.Length > 0)
            {
                lines.Add((number, line));
            }
            else if (lines.Count > 0)
            {
                string item = string.Join('\n', lines.Select(written => written.Text));
                var source = Describe(lines);
                string? comment = innerComment;
                innerComment = null;
                lines.Clear();
                var location = SourceItem.AtLine(source[0].Number);
                yield return new(location, builder => Build(builder, HideEscapes(item).Trim(), comment)) { Lines = source };
            }
        }
    }

    private static List<SourceLine> Describe(List<(int Number, string Text)> lines)
    {
        var source = new List<SourceLine>();
        bool isInKey = false;
        bool hasChoices = lines.Exists(line => HideEscapes(line.Text).Contains('~', StringComparison.Ordinal));
        foreach (var (number, text) in lines)
        {
            string line = HideEscapes(text).Trim();
            int open = isInKey ? -1 : line.IndexOf('{', StringComparison.Ordinal);
            int close = line.IndexOf('}', StringComparison.Ordinal);
            bool hasKeyText = isInKey || open >= 0;
            string key = hasKeyText ? line[(open + 1)..(close > open ? close : line.Length)].Trim() : "";
            isInKey = hasKeyText && close <= open;

            bool hasStem = !hasKeyText || open > 0 || (close >= 0 && close < line.Length - 1);
            var parts = hasStem || key.Length == 0 ? QuestionParts.Stem : QuestionParts.None;
            if (key.StartsWith("####", StringComparison.Ordinal))
                parts |= QuestionParts.Explanation;
            else if (key.Length > 0 && hasChoices)
                parts |= RightSign().IsMatch(key) ? QuestionParts.Choice | QuestionParts.Key : QuestionParts.Choice;
            else if (key.Length > 0)
                parts |= QuestionParts.Key;
            source.Add(SourceLine.Create(number, text, parts));
        }

        return source;
    }

    private static void Build(QuestionBuilder builder, string item, string? comment)
    {
        // Within a question, such a line may have been meant as a part of its Java code.
        if (comment is not null)
            builder.Lose($"//로 시작하는 줄은 GIFT 주석이므로 제외했습니다: {comment}", $"A line is left out as a GIFT comment: {comment}");
        if (Title().Match(item) is { Success: true } title)
        {
            builder.Title = Restore(title.Groups[1].Value);
            item = item[title.Length..];
        }

        string format = TakeFormat(ref item, "moodle");
        int open = item.IndexOf('{', StringComparison.Ordinal);
        int close = item.IndexOf('}', StringComparison.Ordinal);
        if (builder.Title.Length == 0)
            builder.Title = Text(open > 0 ? item[..open] : item, format).ToPlain();
        if (open < 0 && close < 0)
        {
            builder.SourceKind = "description";
            throw ImportException.Description();
        }

        if (open < 0 || close < open || item.AsSpan().Count('{') > 1 || item.AsSpan().Count('}') > 1)
        {
            throw new ImportException(
                @"답을 감싸는 { }가 정확히 한 쌍이어야 합니다. 문제 사이에는 빈 줄을 넣고, 중괄호 문자는 \{, \}로 쓰세요.",
                @"There must be exactly one pair of { } around the answers. Put an empty line between questions, and write other braces as \{ and \}.");
        }

        string after = item[(close + 1)..];
        bool isMissingWord = Text(after, format).ToPlain().Length > 0;
        builder.Ask(Text(item[..open] + (isMissingWord ? QuestionBuilder.Gap : "") + after, format));

        string[] parts = item[(open + 1)..close].Split("####", 2);
        BuildKey(builder, parts[0].Trim(), format);
        if (parts.Length > 1)
            builder.Explain(Text(parts[1], format));
    }

    private static void BuildKey(QuestionBuilder builder, string key, string format)
    {
        string[] head = key.Split('#');
        if (key.Length == 0)
        {
            builder.SourceKind = "essay";
            builder.Essay();
        }
        else if (OrderingOptions().Match(key) is { Success: true } options)
        {
            var items = key[options.Length..].Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            builder.SourceKind = "ordering";
            builder.Ordering(items.Select(item => new WeightedAnswer(Text(item, format), 0)));
            builder.MoodleOrderingOptions(options.Groups["grading"].Value, options.Groups["selection"].Value);
        }
        else if (key[0] == '#')
        {
            builder.SourceKind = "numerical";
            var answers = Answers(key[1..], format);
            if (answers.Any(answer => answer.Text.IsEmpty && !answer.Feedback.IsEmpty))
                builder.Lose("그 밖의 모든 답에 대한 피드백은 가져오지 않습니다.", "The feedback for any other answer is left out.");
            builder.Numeric([.. answers.Where(answer => !answer.Text.IsEmpty).Select(Number)]);
        }
        else if (head[0].Trim().ToUpperInvariant() is ("T" or "TRUE" or "F" or "FALSE") and var truth)
        {
            // The first feedback is for a wrong answer, the second for the right one.
            var ifWrong = Text(head.ElementAtOrDefault(1) ?? "", format);
            var ifRight = Text(head.ElementAtOrDefault(2) ?? "", format);
            bool isTrue = truth[0] == 'T';
            builder.SourceKind = "true-false";
            builder.TrueFalse(isTrue, isTrue ? ifRight : ifWrong, isTrue ? ifWrong : ifRight);
        }
        else if (key.Contains('~', StringComparison.Ordinal))
        {
            var answers = Answers(key, format);
            bool isSingle = answers.Any(answer => answer.IsRight);
            builder.SourceKind = isSingle ? "single-choice" : "multiple-choice";
            RefuseUnescapedSigns(key, answers, isChoice: true);
            CheckNumberSigns(builder, key);
            if (answers.TrueForAll(answer => answer.Percent <= 0))
                throw new ImportException("정답이 없습니다. 정답 앞에는 ~ 대신 =를 쓰세요.", "No choice is marked as correct. Write = instead of ~ before the correct one.");
            if (isSingle)
                builder.SingleChoice(answers);
            else
                builder.MultipleChoice(answers, allOrNothing: false);
        }
        else if (key.Contains("->", StringComparison.Ordinal) && key[0] == '=')
        {
            builder.SourceKind = "matching";
            builder.Matching([.. key.Split('=').Skip(1).Select(pair => Pair(pair, format))]);
        }
        else
        {
            var answers = Answers(key, "plain", format);
            builder.SourceKind = "short-answer";
            if (key[0] != '=' && Code().IsMatch(key))
            {
                throw new ImportException(
                    @"{ } 안의 내용이 답이 아니라 코드로 보입니다. 중괄호 문자는 \{, \}로 쓰고, 답이라면 앞에 =를 붙이세요.",
                    @"The text in { } looks like code. Write its braces as \{ and \}, or put = before it if it is the answer.");
            }

            RefuseUnescapedSigns(key, answers, isChoice: false);
            CheckNumberSigns(builder, key);
            builder.ShortText(answers, caseMatters: false, wildcards: true);
        }
    }

    // {=Broker #2} is valid GIFT for the answer "Broker" with the feedback "2".
    private static void CheckNumberSigns(QuestionBuilder builder, string key)
    {
        foreach (Match sign in NumberSignInAnswer().Matches(key))
        {
            string words = Restore(sign.Value.Trim());
            string ko = $"'{words}'의 #부터는 답이 아니라 피드백으로 읽힙니다. 답에 들어가는 #은 \\#으로 쓰세요.";
            string en = $"The # in '{words}' ends the answer and starts its feedback. Write \\# within an answer.";
            if (sign.Groups["end"].Success)
                throw new ImportException(ko, en);
            builder.Lose(ko, en);
        }
    }

    // {=acks=all ~acks=1} is valid GIFT for four choices, three of them right, and {=acks=all} accepts "acks". Nobody means that.
    // A sign within a word is taken as a separator only where the whole key is written without spaces before its signs: {~a~b=c}.
    private static void RefuseUnescapedSigns(string key, List<WeightedAnswer> answers, bool isChoice)
    {
        var sign = SignInWord().Match(key);
        bool isCompact = isChoice && !SignAfterSpace().IsMatch(key) && answers.Count(answer => answer.IsRight) <= 1;
        if (!sign.Success || isCompact)
            sign = FindSignBetweenSpaces(key, isChoice);
        if (!sign.Success)
            return;
        int right = answers.Count(answer => answer.IsRight);
        string word = Restore(sign.Value);
        throw new ImportException(
            $"'{word}'의 =나 ~가 답의 구분자로 읽혀 답 {answers.Count}개 중 {right}개가 정답이 됩니다. 답에 들어가는 문자는 \\=, \\~로 쓰세요.",
            $"The = or ~ in '{word}' starts a new answer, which gives {answers.Count} answers, {right} of them right. Write \\= and \\~ within an answer.");
    }

    // {=acks = all} accepts "acks", and the line "=0 ~ 2" is two choices. Such a sign is a separator only where the others look the same.
    private static Match FindSignBetweenSpaces(string key, bool isChoice)
    {
        bool hasOneAnswerPerLine = SignAtLineStart().Count(key) > 1;
        bool hasAttachedSign = key is ['=' or '~', var next, ..] && !char.IsWhiteSpace(next);
        if (hasOneAnswerPerLine || (hasAttachedSign && !isChoice))
            return SignBetweenSpaces().Match(key);
        return hasAttachedSign ? RangeOfNumbers().Match(key) : Match.Empty;
    }

    private static List<WeightedAnswer> Answers(string key, string format, string? feedbackFormat = null)
    {
        var answers = new List<WeightedAnswer>();
        foreach (string written in BeforeSign().Split(key.Trim()).Where(part => part.Length > 0))
        {
            string rest = written[0] is '=' or '~' ? written[1..].TrimStart() : written;
            decimal percent = written[0] == '~' ? 0 : 100;
            if (Weight().Match(rest) is { Success: true } weight)
            {
                percent = QuestionBuilder.ParseNumber(weight.Groups[1].Value);
                rest = rest[weight.Length..];
            }

            string[] parts = rest.Split('#', 2);
            answers.Add(new(Text(parts[0], format), percent, Text(parts.ElementAtOrDefault(1) ?? "", feedbackFormat ?? format)));
        }

        return answers;
    }

    private static WeightedNumber Number(WeightedAnswer answer)
    {
        string text = answer.Text.ToPlain();
        if (text.Split("..") is [var from, var to])
        {
            decimal low = QuestionBuilder.ParseNumber(from);
            decimal high = QuestionBuilder.ParseNumber(to);
            return new((low + high) / 2, Math.Abs(high - low) / 2, answer.Percent, answer.Feedback);
        }

        string[] parts = text.Split(':', 2);
        decimal tolerance = parts.Length > 1 ? QuestionBuilder.ParseNumber(parts[1]) : 0;
        return new(QuestionBuilder.ParseNumber(parts[0]), tolerance, answer.Percent, answer.Feedback);
    }

    private static (SourceText Left, SourceText Right, SourceText Feedback) Pair(string pair, string format)
    {
        if (pair.Split("->", 2) is [var left, var right])
            return (Text(left, format), Text(right, "moodle"), default);
        string shown = Restore(pair.Trim());
        throw new ImportException($"'{shown}'에 ->가 없습니다. 답에 들어가는 =는 \\=로 쓰세요.", $"'{shown}' has no ->. Write \\= for an = within a pair.");
    }

    private static SourceText Text(string text, string format)
    {
        format = TakeFormat(ref text, format);
        return SourceText.FromMoodle(Restore(text).Trim(), format);
    }

    private static string TakeFormat(ref string text, string otherwise)
    {
        var format = Format().Match(text);
        text = text[format.Length..];
        return format.Success ? format.Groups[1].Value : otherwise;
    }

    private static string HideEscapes(string text)
    {
        var hidden = new StringBuilder(text.Length);
        for (int at = 0; at < text.Length; at++)
        {
            int index = text[at] == '\\' && at + 1 < text.Length ? Escapable.IndexOf(text[at + 1], StringComparison.Ordinal) : -1;
            hidden.Append(index < 0 ? text[at] : (char)(FirstHidden + index));
            at += index < 0 ? 0 : 1;
        }

        return hidden.ToString();
    }

    private static string Restore(string text)
    {
        for (int index = 0; index < Escapable.Length; index++)
            text = text.Replace((char)(FirstHidden + index), Escapable[index] == 'n' ? '\n' : Escapable[index]);
        return text;
    }

    [GeneratedRegex(@"\A::(.*?)::", RegexOptions.Singleline)]
    private static partial Regex Title();

    [GeneratedRegex(@"\A\s*\[(html|markdown|plain|moodle)\]")]
    private static partial Regex Format();

    [GeneratedRegex(@"\A%(-?[0-9.]+)%")]
    private static partial Regex Weight();

    [GeneratedRegex(@"=|~\s*%[0-9]*[1-9]")]
    private static partial Regex RightSign();

    [GeneratedRegex("(?=[=~])")]
    private static partial Regex BeforeSign();

    [GeneratedRegex(@"[^\s=~]{1,40}[=~][^\s=~]{0,40}")]
    private static partial Regex SignInWord();

    [GeneratedRegex(@"\s[=~]")]
    private static partial Regex SignAfterSpace();

    [GeneratedRegex(@"^[ \t]*[=~]", RegexOptions.Multiline)]
    private static partial Regex SignAtLineStart();

    [GeneratedRegex(@"[^\s=~]{1,40}[ \t]{1,8}[=~][ \t]{1,8}[^\s=~]{1,40}")]
    private static partial Regex SignBetweenSpaces();

    [GeneratedRegex(@"[0-9]{1,20} ~ [0-9]{1,20}")]
    private static partial Regex RangeOfNumbers();

    [GeneratedRegex(@"(?<=[=~])([^=~#\n]{0,200}#[0-9]+|([^=~#\n]{0,200} )?[CF]#(?!\w))(?<end>(?=\s*([=~#]|\z)))?")]
    private static partial Regex NumberSignInAnswer();

    [GeneratedRegex(@"""\s*:|;|\(\)")]
    private static partial Regex Code();

    [GeneratedRegex("""
        \A>\s*[0-9]+
        ([ ]+(?<selection>ALL|EXACT|RANDOM|REL|CONTIGUOUS|CONTIG)\b)?
        ([ ]+(HORIZONTAL|HORI|H|VERTICAL|VERT|V|0|1)\b)?
        ([ ]+(?<grading>(ALL_OR|ABS|REL|LONGEST)[A-Z_]*))?
        ([ ]+(SHOW|TRUE|YES|HIDE|FALSE|NO|0|1)\b)?
        ([ ]+(none|123|abc|ABCD|iii|IIII)\b)?
        (?=\s)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex OrderingOptions();
}
