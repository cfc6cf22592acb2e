using System.CommandLine;
using KafkaQuiz.Cli.Content;

namespace KafkaQuiz.Cli.Labs;

/// <summary><c>lab lint [PATH…]</c>: the faults of labs, each with its place and its fix.</summary>
internal static class LabLintCommand
{
    public static Command Make(Speech say)
    {
        var paths = new Argument<string[]>("paths")
        {
            Description = say.Of("검사할 실습 폴더. 생략하면 모두 검사합니다.", "Lab folders to check. Default: all."),
            Arity = ArgumentArity.ZeroOrMore,
        };
        var command = new Command("lint", say.Of("실습 파일을 검사합니다", "Checks lab files")) { paths };
        command.SetAction(parsed => LintCommand.Run(say, parsed.GetValue(paths) ?? [], "labs"));
        return command;
    }
}
