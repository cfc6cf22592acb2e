using System.Text.Encodings.Web;
using System.Text.Json;

namespace KafkaQuiz.Data.Marking;

/// <summary>An item of an assignment's rubric, as it is stored.</summary>
/// <param name="Id">Stays the same when the item is edited.</param>
/// <param name="Ko">The Korean text, Markdown.</param>
/// <param name="En">The English text, Markdown.</param>
/// <param name="Points">Added if the item applies; below 0 for a deduction.</param>
public sealed record RubricEntry(int Id, string Ko, string En, decimal Points)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Reads what <see cref="WriteList"/> wrote.</summary>
    public static IReadOnlyList<RubricEntry> ReadList(string json) => JsonSerializer.Deserialize<List<RubricEntry>>(json, Json)!;

    /// <summary>The stored form of some items: a JSON array.</summary>
    public static string WriteList(IEnumerable<RubricEntry> entries) => JsonSerializer.Serialize(entries, Json);
}
