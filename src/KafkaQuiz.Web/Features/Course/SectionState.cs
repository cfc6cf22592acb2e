using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>How a section stands with a learner: its sign, its words. Colour never says it alone.</summary>
internal sealed record SectionState(string Style, string Sign, string Words)
{
    public static string Known => T("익힘", "Known");

    /// <summary>The answers that a section lacks to be called known or weak. Skipped questions stand in its way too.</summary>
    public static int CountMissingAnswers(SectionProgress section) =>
        section.IsKnown || section.IsWeak ? 0 : Math.Max(section.StillToKnow, section.Skipped);

    public static SectionState Of(SectionProgress section, bool next) => section switch
    {
        { Questions: 0 } => new("none", "clock", T("준비 중", "Coming soon")),
        { IsWeak: true } => new("weak", "redo", T("보완 필요", "Needs work")),
        { IsKnown: true } => new("done", "check", Known),
        _ when next => new("next", "arrow-right", T("다음 할 일", "Next")),
        { Started: true } => new("started", "dot", T("진행 중", "In progress")),
        _ => new("new", "dot", T("시작 전", "Not started")),
    };
}
