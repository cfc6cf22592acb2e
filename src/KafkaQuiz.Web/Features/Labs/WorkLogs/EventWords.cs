using KafkaQuiz.Basics;

namespace KafkaQuiz.Web.Features.Labs.WorkLogs;

/// <summary>What a practice cluster saw during a step, and from whom, in words.</summary>
internal static class EventWords
{
    public static string Describe(JournalEvent seen)
    {
        string?[] parts =
        [
            DescribeAction(seen),
            seen.Principal,
            seen.Client is null ? null : $"client.id={seen.Client}",
            seen.Group is null ? null : $"group.id={seen.Group}",
            seen.ReadCommitted switch { true => "read_committed", false => "read_uncommitted", null => null },
            seen.Acks switch { null => null, -1 => "acks=all", var acks => $"acks={acks}" },
        ];
        return string.Join(" · ", parts.OfType<string>());
    }

    private static string DescribeAction(JournalEvent seen)
    {
        string log = seen.Partition is { } partition ? $"{seen.Topic}-{partition}" : seen.Topic ?? "";
        string offsets = $"{seen.From}–{seen.To - 1}";
        return seen switch
        {
            { Kind: JournalKind.Read } => T($"{log} 오프셋 {offsets} 읽기", $"Read offsets {offsets} of {log}"),
            { Kind: JournalKind.Shown } => T($"{log} 레코드 출력(print.{seen.What})", $"Printed records of {log} with print.{seen.What}"),
            { Kind: JournalKind.Written } => T($"{log} 오프셋 {offsets} 쓰기", $"Wrote offsets {offsets} of {log}"),
            { Kind: JournalKind.Refused } => T($"{log} 쓰기 {seen.To}회 거부({seen.What})", $"{log} refused writes: {seen.What} × {seen.To}"),
            { Kind: JournalKind.Committed, What: "deleted" } => T($"{log}의 커밋 삭제", $"Deleted the commit of {log}"),
            { Kind: JournalKind.Committed } => T($"{log} 오프셋 {seen.To} 커밋", $"Committed offset {seen.To} of {log}"),
            { Kind: JournalKind.TransactionEnded } => T($"트랜잭션 {seen.Id} 종료({seen.What})", $"Transaction {seen.Id} ended: {seen.What}"),
            { Kind: JournalKind.Node } => T($"노드 {seen.Broker}: {seen.What}", $"Node {seen.Broker}: {seen.What}"),
            { Kind: JournalKind.Elected, Topic: null } => T($"활성 컨트롤러: 노드 {seen.Broker}", $"Node {seen.Broker} is the active controller"),
            { Kind: JournalKind.Elected } => T($"{log}의 새 리더: 브로커 {seen.Broker}", $"Broker {seen.Broker} now leads {log}"),
            { Kind: JournalKind.Topic } => DescribeTopic(seen.Topic, seen.What),
            { Kind: JournalKind.Deleted } => T($"{log} 오프셋 {seen.To} 앞의 레코드 삭제", $"Deleted the records of {log} before {seen.To}"),
            { Kind: JournalKind.Login } => T($"{seen.Id} 로그인({seen.What})", $"{seen.Id} logged in with {seen.What}"),
            { Kind: JournalKind.PasswordSet } => T($"{seen.Id} 비밀번호 설정({seen.What})", $"Set the {seen.What} password of {seen.Id}"),
            { Kind: JournalKind.Acl, What: "deleted" } => T($"{seen.Id}의 ACL 삭제", $"Removed an ACL of {seen.Id}"),
            { Kind: JournalKind.Acl } => T($"{seen.Id}의 ACL 추가", $"Added an ACL for {seen.Id}"),
            _ => $"{seen.Kind} {seen.What}",
        };
    }

    private static string DescribeTopic(string? topic, string? change) => change switch
    {
        "deleted" => T($"{topic} 토픽 삭제", $"Deleted the topic {topic}"),
        "partitions" => T($"{topic} 토픽에 파티션 추가", $"Added partitions to {topic}"),
        "configs" => T($"{topic} 토픽의 설정 변경", $"Changed the settings of {topic}"),
        "reassigned" => T($"{topic} 토픽의 복제본 재할당", $"Reassigned replicas of {topic}"),
        "auto-created" => T($"{topic} 토픽 자동 생성", $"The topic {topic} was created automatically"),
        _ => T($"{topic} 토픽 생성", $"Created the topic {topic}"),
    };
}
