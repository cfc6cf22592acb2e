using System.CommandLine;

namespace KafkaQuiz.Cli.Labs;

/// <summary><c>kafkaquiz lab …</c>: for who writes labs, does them on a machine of their own, and grades them again. Every command exits with 0 where all is well and 1 where it is not.</summary>
internal static class LabCommands
{
    public static Command Make(Speech say) => new("lab", say.Of("실습 작성, 로컬 채점, 재채점 명령", "Commands to write labs, grade them locally and regrade them"))
    {
        LabNewCommand.Make(say),
        LabLintCommand.Make(say),
        LabTestCommand.Make(say),
        LabTryCommand.Make(say),
        LabStartCommand.Make(say),
        LabCheckCommand.Make(say),
        LabRegradeCommand.Make(say),
    };
}
