using KafkaQuiz.Content;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Workbench.Programs;

/// <summary>
/// Tells a client library that hangs from a program that has stopped. One call sends a transaction's offsets in two requests, and no code
/// of the program runs between them. After a lost connection, librdkafka 2.16.0 may never send the second. Only on the loop.
/// </summary>
internal sealed class TransactionalCommits
{
    /// <summary>By transactional id: the connection on which the first request was accepted.</summary>
    private readonly Dictionary<string, CancellationToken> _begun = [];

    public static LocalizedText HangNotice { get; } = new(
        "클라이언트 라이브러리가 트랜잭션의 오프셋을 보내다가 멈춰서 이번 실행은 채점하지 않습니다. "
        + "librdkafka 2.16.0의 알려진 버그입니다. 2.15.1 등 다른 버전의 클라이언트로 다시 실행하세요.",
        "The client library hung while it was sending a transaction's offsets, so the run is not graded. "
        + "This is a known bug of librdkafka 2.16.0. Run again with another version of the client, such as 2.15.1.");

    /// <summary>Whether a client that is still connected owes the second request.</summary>
    public bool IsHalfSent => _begun.Values.Any(gone => !gone.IsCancellationRequested);

    public void NoteAccepted(AddOffsetsToTxnRequest request, CancellationToken connection) => _begun[request.TransactionalId] = connection;

    public void Observe(IRequest request)
    {
        string? movedOn = request switch
        {
            TxnOffsetCommitRequest commit => commit.TransactionalId,
            EndTxnRequest end => end.TransactionalId,
            InitProducerIdRequest restart => restart.TransactionalId,
            _ => null,
        };
        if (movedOn is not null) _begun.Remove(movedOn);
    }
}
