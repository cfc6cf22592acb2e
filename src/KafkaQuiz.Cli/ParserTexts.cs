using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.Globalization;
using KafkaQuiz.Content;

namespace KafkaQuiz.Cli;

/// <summary>The texts that System.CommandLine prints itself: the headings of <c>--help</c>, its built-in options and parse errors.</summary>
internal static class ParserTexts
{
    /// <summary>Selects the library's own translation, whatever the language of the operating system.</summary>
    public static void UseLanguage(Speech say)
    {
        try
        {
            CultureInfo.CurrentUICulture = say.Language == Language.Ko ? CultureInfo.GetCultureInfo("ko") : CultureInfo.InvariantCulture;
        }
        catch (CultureNotFoundException)
        {
            // In globalization-invariant mode there is no Korean culture, and these few lines stay English.
        }
    }

    /// <summary>The library's Korean is incomplete, and mistranslates "usage" in the description of <c>--help</c>.</summary>
    public static void CompleteTranslation(Speech say, RootCommand root)
    {
        var help = root.Options.OfType<HelpOption>().Single();
        help.Description = say.Of("도움말을 표시합니다", "Shows help");
        root.Options.OfType<VersionOption>().Single().Description = say.Of("버전을 표시합니다", "Shows the version");
        if (say.Language == Language.Ko) help.Action = new KoreanHelp();
    }

    private sealed class KoreanHelp : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            var configuration = parseResult.InvocationConfiguration;
            var output = configuration.Output;
            using var text = new StringWriter(CultureInfo.InvariantCulture);
            configuration.Output = text;
            int code = new HelpAction().Invoke(parseResult);
            configuration.Output = output;
            var help = text.GetStringBuilder().Replace("Description:", "설명:").Replace("[default:", "[기본값:");
            // Padded to the width of the English, so that the columns stay aligned.
            help.Replace("(REQUIRED)", "(필수)    ");
            output.Write(help);
            return code;
        }
    }
}
