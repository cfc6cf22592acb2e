namespace KafkaQuiz.Console.Producer;

/// <summary>Kafka's tools print an error for every failed record. Here the first few of a kind are printed, and the rest counted.</summary>
internal sealed class FailedRecords(ToolContext context) : IDisposable
{
    /// <summary>Enough for each record of a small experiment.</summary>
    private const int MaxShown = 20;

    /// <summary>A practice cluster refuses with POLICY_VIOLATION at its own limits, which teach nothing about a record.</summary>
    private const int MaxShownOfLimit = 1;

    private readonly Dictionary<string, long> _counts = [];
    private readonly Dictionary<string, long> _hidden = [];

    /// <summary>Counts a failed record.</summary>
    /// <returns>Whether to print its error.</returns>
    public bool Add(JavaException error)
    {
        string kind = error.ClassName;
        long count = _counts[kind] = _counts.GetValueOrDefault(kind) + 1;
        if (count <= (error.Error == ErrorCode.PolicyViolation ? MaxShownOfLimit : MaxShown))
            return true;
        _hidden[kind] = _hidden.GetValueOrDefault(kind) + 1;
        return false;
    }

    /// <summary>Reports those that were not printed.</summary>
    public void Dispose()
    {
        foreach (var (kind, count) in _hidden)
        {
            string name = kind[(kind.LastIndexOf('.') + 1)..];
            context.ErrorLine(context.Session.Text(
                $"레코드 {count:N0}개가 더 실패했습니다({name}). 이 콘솔은 반복되는 오류를 생략합니다.",
                $"Further records that failed with {name}: {count:N0}. This console leaves out repeated errors."));
        }
    }
}
