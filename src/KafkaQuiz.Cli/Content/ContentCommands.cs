using System.CommandLine;

namespace KafkaQuiz.Cli.Content;

/// <summary><c>kafkaquiz content …</c>: for who writes questions and labs. Every command exits with 0 where all is well and 1 where it is not.</summary>
internal static class ContentCommands
{
    public static Command Make(Speech say) => new("content", say.Of("문제와 실습 작성자를 위한 명령", "Commands for authors of questions and labs"))
    {
        LintCommand.Make(say),
        StatsCommand.Make(say),
        TestCommand.Make(say),
        PreviewCommand.Make(say),
        SheetCommand.Make(say),
        MarkCommand.Make(say),
        ImportCommand.Make(say),
        ExportCommand.Make(say),
        SchemaCommand.Make(say),
        CacheCommand.Make(say),
    };
}
