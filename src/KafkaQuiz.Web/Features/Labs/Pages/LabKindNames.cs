using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Web.Features.Labs.Pages;

/// <summary>What lists call each kind of lab.</summary>
internal static class LabKindNames
{
    public static LocalizedText Get(LabKind kind) => kind switch
    {
        LabKind.Program => new("프로그래밍", "Programming"),
        LabKind.Incident => new("장애 대응", "Incident"),
        _ => new("단계별", "Guided"),
    };
}
