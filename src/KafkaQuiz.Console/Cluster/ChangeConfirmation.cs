using KafkaQuiz.Console.Shell;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Console.Cluster;

/// <summary>
/// Asks before one run of a tool deletes or alters something that does not belong to the lab. It inspects requests, not the command line,
/// so patterns, variables, files and options such as <c>--all-groups</c> are covered.
/// </summary>
internal sealed class ChangeConfirmation(ToolContext context, IReadOnlySet<string> labNames)
{
    private const int MaxNamesShown = 10;

    private readonly HashSet<string> _asked = new(StringComparer.Ordinal);

    /// <summary>All questions so far, one after another. After a refusal it stays faulted, so the tool changes nothing more.</summary>
    private Task _answers = Task.CompletedTask;

    /// <exception cref="ShellFault">The learner did not agree, or cannot be asked.</exception>
    public Task RequireAsync(IRequest request, CancellationToken cancel)
    {
        var unrelated = ListAffected(request).Where(name => !labNames.Contains(name)).ToList();
        if (unrelated.Count == 0) return Task.CompletedTask;
        lock (_asked)
        {
            var names = unrelated.Where(_asked.Add).ToList();
            if (names.Count > 0) _answers = AskAsync(_answers, names, cancel);
            return _answers;
        }
    }

    private static IEnumerable<string> ListAffected(IRequest request) => request switch
    {
        DeleteTopicsRequest delete => delete.TopicNames,
        DeleteRecordsRequest delete => delete.Topics.Select(topic => topic.Name),
        CreatePartitionsRequest grow => grow.Topics.Select(topic => topic.Name),
        DeleteGroupsRequest delete => delete.GroupsNames,
        OffsetDeleteRequest delete => [delete.GroupId],
        OffsetCommitRequest { MemberId: "" } reset => [reset.GroupId],
        // A shorter retention deletes records too.
        IncrementalAlterConfigsRequest alter => alter.Resources.SelectMany(resource =>
            resource.ResourceType == ConfigResource.Broker ? resource.Configs.Select(config => config.Name) : [resource.ResourceName]),
        _ => [],
    };

    private async Task AskAsync(Task earlierAnswers, List<string> names, CancellationToken cancel)
    {
        await earlierAnswers;
        string more = names.Count > MaxNamesShown ? $" (+{names.Count - MaxNamesShown})" : "";
        string list = string.Join(", ", names.Take(MaxNamesShown)) + more;
        string korean = $"이 명령은 내 Kafka에서 이 실습과 관계없는 항목을 삭제하거나 변경합니다: {list}";
        string english = $"This command deletes or changes something on your Kafka that is not part of this lab: {list}";
        if (!context.Interactive)
        {
            throw ShellFault.Refused(
                $"{korean}\n확인이 필요해 중단했습니다. 파이프, 스크립트, & 없이 직접 실행하세요.",
                $"{english}\nIt was stopped, because you must confirm it. Run it directly, without a pipe, a script or &.");
        }

        // Written to the terminal itself, so that a redirection cannot hide the question.
        var terminal = context.Session.Terminal?.Invoke(0).Error ?? context.Error;
        terminal.Write(context.Session.Text(
            $"{korean}\n계속하려면 yes를, 취소하려면 no를 입력하세요.\n", $"{english}\nType yes to continue, or no to cancel.\n"));
        string answer = await context.Input.WaitToReadAsync(cancel) && context.Input.TryRead(out string? line) ? line : "";
        if (answer.Trim().ToUpperInvariant() is not ("YES" or "Y" or "예" or "네"))
            throw new ShellFault(1, $"취소했습니다. 변경하지 않은 항목: {list}", $"Cancelled. Left unchanged: {list}");
    }
}
