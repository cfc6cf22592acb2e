using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Basics;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>The words of a console step with their positions, so that one can be changed while the rest stays as it was typed.</summary>
internal sealed partial class CommandLine
{
    public CommandLine(string text)
    {
        Text = text.Trim();
        HereDocument = HereDocumentPattern().Match(Text).Groups["body"];
        string code = HereDocument.Success ? Replace(HereDocument, new string(' ', HereDocument.Length)) : Text;
        Tokens = [.. ShellText.Split(code.Replace("\\\n", "  ", StringComparison.Ordinal), "|;&<>()\n#").SelectMany(SplitOffValue)];
    }

    public string Text { get; }

    /// <summary>The lines of its first here-document, if it has one.</summary>
    public Group HereDocument { get; }

    /// <summary>Words and operators.</summary>
    public IReadOnlyList<ShellToken> Tokens { get; }

    /// <summary>Whether it is one command without pipes or redirections.</summary>
    public bool IsSimple => !Tokens.Any(token => token.IsOperator);

    /// <summary>Whether it is one command, whose output may go to a file.</summary>
    public bool IsOneCommand => Tokens.Where(token => token.IsOperator).All(token => token.Value.Contains('>', StringComparison.Ordinal));

    public static bool IsTool(ShellToken token, string tool) => Path.GetFileNameWithoutExtension(token.Value) == tool;

    public bool Runs(string tool) => Tokens.Any(token => IsTool(token, tool));

    public bool Has(string word) => Tokens.Any(token => ToolOptions.WithTwoDashes(token.Value) == word);

    public string? WordAfter(string word) => Tokens.SkipWhile(token => token.Value != word).ElementAtOrDefault(1)?.Value;

    public string Replace(Capture part, string replacement) => Replace(part.Index, part.Index + part.Length, replacement);

    public string Replace(ShellToken token, string replacement) => Replace(token.Index, token.End, replacement);

    public string Replace(int start, int end, string replacement) => Text[..start] + replacement + Text[end..];

    // In --partitions=3 the value changes on its own, as it does after a blank.
    private static ShellToken[] SplitOffValue(ShellToken token) => OptionBeforeValue().Match(token.Value) is { Success: true } option
        ? [new(token.Index, option.Value), new(token.Index + option.Length, token.Value[option.Length..])]
        : [token];

    [GeneratedRegex("^-[a-z.-]{4,}=(?=.)")]
    private static partial Regex OptionBeforeValue();

    [GeneratedRegex("""\A(?>.*?<<-? *['"]?(?<end>\w+)[^\n]*\n)(?<body>.*?\n)\t*\k<end>(?:\n|\z)""", RegexOptions.Singleline)]
    private static partial Regex HereDocumentPattern();
}
