using KafkaQuiz.Content;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>
/// Ends reading from any depth. Thrown while an item is built it skips that item; anywhere else it refuses the file.
/// It never leaves <see cref="QuestionImporter"/>.
/// </summary>
internal sealed class ImportException(LocalizedText reason) : Exception(reason.En)
{
    public ImportException(string ko, string en)
        : this(new LocalizedText(ko, en))
    {
    }

    public LocalizedText Reason => reason;

    public static ImportException Description() => new("답이 없는 안내문입니다.", "This is a description without an answer.");

    public static ImportException NoKey() => new("만점을 받는 정답이 없습니다.", "No answer earns full marks.");

    public static ImportException UnknownKind(string kind) =>
        new($"지원하지 않는 문제 유형입니다: {kind}", $"This question type is not supported: {kind}");
}
