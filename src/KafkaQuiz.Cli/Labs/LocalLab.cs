using System.Text.Json;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Cli.Labs;

/// <summary>
/// What <c>lab check</c> without a server remembers from one run to the next, in a file of the user's own: the lab's start, what happened once, the answers. A lab that changed, or another
/// cluster, begins anew.
/// </summary>
/// <param name="LabHash">Content hash of the lab.</param>
/// <param name="Baseline">Evidence of the start; null before it is known.</param>
/// <param name="Memory">What grading remembers.</param>
/// <param name="Answers">By id.</param>
internal sealed record LocalLab(string LabHash, ClusterEvidence? Baseline, LabMemory Memory, IReadOnlyDictionary<string, AnswerSeen> Answers)
{
    /// <summary>The state of a lab that has just begun.</summary>
    public static LocalLab Begin(LabDefinition lab) => new(lab.ContentHash, null, LabMemory.Empty, new Dictionary<string, AnswerSeen>());

    /// <summary>What an earlier run saved, perhaps for another version of the lab; null if there is nothing to read.</summary>
    public static LocalLab? Read(LabDefinition lab, ulong seed)
    {
        try
        {
            return JsonSerializer.Deserialize<LocalLab>(File.ReadAllText(PathOf(lab, seed)), EvidenceJson.Options);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Keeps it. Where that is not possible the next run begins anew, which is no reason to fail this one.</summary>
    public void Save(LabDefinition lab, ulong seed)
    {
        var path = PathOf(lab, seed);
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path + ".new", JsonSerializer.Serialize(this, EvidenceJson.Options));
            File.Move(path + ".new", path, overwrite: true);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine(fault.Message);
        }
    }

    private static string PathOf(LabDefinition lab, ulong seed) =>
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData), "kafkaquiz", "labs", FormattableString.Invariant($"{lab.Id}-{seed}.json"));
}
