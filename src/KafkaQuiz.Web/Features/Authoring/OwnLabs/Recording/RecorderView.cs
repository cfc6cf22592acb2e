using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;

/// <summary>A recording as it is now, including what has been done in its open part.</summary>
public sealed class RecorderView
{
    internal RecorderView(InstructorLab stored, LabRecording recording, PracticeBench? bench) =>
        (Stored, Recording, Bench, Lab) = (stored, recording, bench, new RecordedLab(recording));

    internal InstructorLab Stored { get; }

    internal LabRecording Recording { get; }

    internal RecordedLab Lab { get; }

    /// <summary>Null if the cluster has expired, is a colleague's, or cannot wake now.</summary>
    internal PracticeBench? Bench { get; }

    /// <summary>Whether the cluster exists, though it may be asleep.</summary>
    internal bool IsKept { get; init; }

    /// <summary>Whether the YAML was changed outside the recorder.</summary>
    internal bool HasYamlChanges { get; init; }

    /// <summary>Those of the YAML, once it has a task.</summary>
    internal IReadOnlyList<LabProblem> Errors { get; init; } = [];

    internal string Address => RecordingAddress.Page(Stored.Id);

    internal static string NameOf(int part) => part == 0 ? T("준비", "Preparation") : T($"{part}단계", $"Task {part}");
}
