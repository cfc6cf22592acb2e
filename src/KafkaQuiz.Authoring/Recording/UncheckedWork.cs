using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Logins;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>The work that no check can see, and what an author can do about it.</summary>
internal static partial class UncheckedWork
{
    public static LocalizedText Quota { get; } = new(
        "쿼터는 `producer_byte_rate`와 `consumer_byte_rate`만 검사할 수 있습니다. 다른 쿼터는 질문으로 확인하세요.",
        "Of the quotas, only `producer_byte_rate` and `consumer_byte_rate` can be checked. Ask a question about any other.");

    public static LocalizedText File { get; } = new(
        "파일은 검사할 수 없습니다. 그 파일로 클러스터를 바꾸는 명령까지 같은 단계에 넣거나, 파일 내용에 대해 질문하세요.",
        "Files cannot be checked. Use the file to change the cluster in the same task, or ask a question about its content.");

    public static LocalizedText Host { get; } = new(
        "ACL의 호스트 조건은 검사하지 않습니다. 허용은 터미널의 주소를 기준으로, 거부는 모든 호스트를 기준으로 채점합니다.",
        "The hosts of ACLs are not checked. What is allowed is graded for the terminal's address, and what is denied for every host.");

    /// <summary>Null if all of a task's work can be checked. A file that is only a means to an end does not count.</summary>
    public static LocalizedText? Find(RecordedTask task)
    {
        if (DiffersInUncheckedQuota(task.Part.Before, task.Part.After)) return Quota;
        if (AccessProposals.ListChanged(task.Change).Any(acl => acl.Host != Acl.Wildcard)) return Host;

        var unused = task.Steps.SelectMany((step, index) => ListWrittenFiles(step).Where(name =>
            !task.Steps.Skip(index + 1).Any(later => RecordedSteps.CommandOf(later)?.Contains(name, StringComparison.Ordinal) == true)));
        return unused.Any(name => task.Checks.Count == 0 || task.Change.Asks(name)) ? File : null;
    }

    public static bool DiffersInUncheckedQuota(RecordedEvidence one, RecordedEvidence other) =>
        !one.Quotas.SequenceEqual(other.Quotas) && one.ByteRates.ToHashSet().SetEquals(other.ByteRates);

    private static IEnumerable<string> ListWrittenFiles(LabStep step) =>
        Redirection().Matches(RecordedSteps.CommandOf(step) ?? "").Select(match => match.Groups["path"].Value)
            .Append((step as WriteFile)?.Path)
            .Select(Path.GetFileName)
            .OfType<string>();

    [GeneratedRegex("""(?<![2=-])>\s*['"]?(?!/dev/)(?<path>[\w./~-]+)""")]
    private static partial Regex Redirection();
}
