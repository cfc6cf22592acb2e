using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Exercises;

namespace KafkaQuiz.Labs.Programs.Exercises;

/// <summary>Compares what the broker saw of a program's clients with what an exercise requires.</summary>
internal static class ClientRule
{
    public static LocalizedText Describe(IEnumerable<ClientTrait> required) => Join([.. required.Select(trait => trait.Ask())]);

    /// <summary>A requirement that was added for a regrade may not have been observed during the run.</summary>
    public static bool CanJudge(ProgramRun run, IReadOnlyList<ClientTrait> required) =>
        required.All(trait => FindSeen(run, trait) is not null);

    public static RuleViolation? FindViolation(RunHistory history, IReadOnlyList<ClientTrait> required)
    {
        var unmet = required.Where(trait => FindSeen(history.Run, trait) is { } seen && !trait.IsMetBy(seen)).ToList();

        // A run that was cut short before the first write or join has shown no settings.
        if (history.Run.Ending != RunEnding.Completed) unmet.RemoveAll(trait => FindSeen(history.Run, trait)!.Value.Length == 0);
        if (unmet.Count == 0) return null;

        var summary = Join([new("지키지 않은 조건:", "Not met:"), Describe(unmet)]);
        var cause = Join([.. unmet.Select(trait => FindSeen(history.Run, trait)!.DescribeMismatch()).Distinct()]);
        var hint = Join([.. unmet.Select(trait => Advise(trait, isKafkaJs: history.Run.Language == "node"))]);
        return history.Explain(summary, cause, [], null, history.Events.Where(entry => Shows(entry, unmet[0]))).WithHint(hint);
    }

    private static ClientTrait? FindSeen(ProgramRun run, ClientTrait required) =>
        run.Exercise?.Clients.FirstOrDefault(seen => seen.Name == required.Name);

    private static bool Shows(RunEvent entry, ClientTrait trait) => trait.Name switch
    {
        ClientTrait.Members or ClientTrait.Assignor => entry.Kind is RunEventKind.Joined or RunEventKind.Assigned or RunEventKind.Left,
        ClientTrait.Commits or ClientTrait.CommitEvery => entry.Kind is RunEventKind.Fetched or RunEventKind.Committed,
        _ => false,
    };

    private static LocalizedText Advise(ClientTrait trait, bool isKafkaJs) => trait.Name switch
    {
        _ when isKafkaJs && !trait.WorksInPage() => new("KafkaJS는 이 기능을 지원하지 않습니다.", "KafkaJS does not support this."),
        ClientTrait.Members when trait.CountMembers() == 0 => new("`subscribe` 대신 `assign`을 쓰세요.", "Call `assign` instead of `subscribe`."),
        ClientTrait.Members => new(
            "모든 컨슈머가 같은 그룹 ID로 `subscribe`를 호출하고, 동시에 계속 읽어야 합니다.",
            "Every consumer must `subscribe` with the same group id, and all must keep reading at the same time."),
        ClientTrait.Assignor => Check(trait.Value == ClientTrait.BrokerAssignor ? "group.protocol" : "partition.assignment.strategy"),
        ClientTrait.Commits => Check(isKafkaJs ? "autoCommit" : "enable.auto.commit"),
        ClientTrait.CommitEvery => new(
            "자동 커밋을 끄고, 처리한 레코드 수를 세어 커밋할 때를 정하세요.", "With auto-commit off, count the processed records to decide when to commit."),
        ClientTrait.Keys => new("레코드를 만들 때 넘기는 키를 확인하세요.", "Check the key with which you create each record."),
        ClientTrait.Acks => Check("acks"),
        ClientTrait.Idempotence => Check(isKafkaJs ? "idempotent" : "enable.idempotence"),
        ClientTrait.Compression => Check(isKafkaJs ? "compression" : "compression.type"),
        _ => Check(isKafkaJs ? "transactionalId" : "transactional.id"),
    };

    private static LocalizedText Check(string setting) => new($"`{setting}` 설정을 확인하세요.", $"Check the setting `{setting}`.");

    private static LocalizedText Join(List<LocalizedText> sentences) => ExerciseContract.Join(" ", sentences);
}
