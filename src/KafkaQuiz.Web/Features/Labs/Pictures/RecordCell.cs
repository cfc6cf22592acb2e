using System.Globalization;
using KafkaQuiz.Practice;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>How a record looks in its partition's row.</summary>
/// <param name="Label">Its value, or up to four characters of its key, so that colour is not all that tells keys apart.</param>
/// <param name="Classes">CSS classes.</param>
/// <param name="Description">Its tooltip.</param>
internal sealed record RecordCell(string Label, string Classes, string Description)
{
    /// <summary>What fits on the two lines of a cell.</summary>
    private const int MaxValueLength = 12;

    /// <summary>Begins with the label if that is an abbreviation, because voice control goes by the visible text (WCAG 2.5.3).</summary>
    public string AccessibleName =>
        Label.Any(char.IsLetterOrDigit) && !Description.Split(' ', ',').Contains(Label) ? $"{Label}: {Description}" : Description;

    public static RecordCell From(RecordPreview record, long highWatermark, KeyColours colours)
    {
        var cell = FromContent(record, colours);
        cell = cell with { Description = T($"오프셋 {record.Offset}", $"Offset {record.Offset}") + cell.Description };
        if (record.Kind == StoredRecordKind.Tombstone) cell = cell.With("tombstone", T("툼스톤", "tombstone"));
        if (record.Transaction == RecordTransaction.Aborted) cell = cell.With("aborted", T("중단된 트랜잭션", "aborted transaction"));
        if (record.Transaction == RecordTransaction.Open) cell = cell.With("pending", T("진행 중인 트랜잭션", "open transaction"));
        if (record.Offset >= highWatermark) cell = cell.With("pending", T("복제 대기 중", "not yet replicated"));
        return cell;
    }

    /// <summary>Keys tend to differ at the start of a name (alice, bob) or in a number at the end (user-7, user-12).</summary>
    public static string Abbreviate(string key)
    {
        if (key.Length == 0) return "\"\"";
        if (key.Length <= 4 && key.All(char.IsAscii)) return key;
        string digits = key[(key.AsSpan().LastIndexOfAnyExceptInRange('0', '9') + 1)..];
        if (digits.Length == key.Length) return digits[^3..];

        string first = StringInfo.GetNextTextElement(key);
        if (digits.Length > 0) return first + digits[Math.Max(0, digits.Length - 2)..];
        return key.Take(3).All(char.IsAscii) ? key[..3] : first + StringInfo.GetNextTextElement(key, first.Length);
    }

    /// <summary>A short value in full. A longer one keeps both ends, because values tend to differ in a number at the end.</summary>
    public static string Shorten(string value)
    {
        if (string.IsNullOrWhiteSpace(value)) return value.Length == 0 ? "\"\"" : "…";

        // Other scripts are twice as wide.
        int room = value.All(char.IsAscii) ? MaxValueLength : MaxValueLength / 2;
        var text = new StringInfo(value);
        int length = text.LengthInTextElements;
        if (length <= room) return value;
        int end = (room - 1) / 2;
        return $"{text.SubstringByTextElements(0, room - 1 - end)}…{text.SubstringByTextElements(length - end)}";
    }

    private static RecordCell FromContent(RecordPreview record, KeyColours colours)
    {
        if (record.Kind == StoredRecordKind.Unread) return new("", "plain", "");
        if (record.Kind == StoredRecordKind.CommitMarker) return new("✓", "marker", T(", 커밋 마커", ", commit marker"));
        if (record.Kind == StoredRecordKind.AbortMarker) return new("✕", "marker", T(", 중단 마커", ", abort marker"));
        if (record.Key is not { } bytes) return FromValue(record);

        var key = Read(bytes, record.KeyLength, isKey: true);

        // The staff see this picture too, and the key of a connector's source offset may hold a database address with its password.
        if (key.Text is ['[', '"', ..] && key.Text.IndexOf("\",{", StringComparison.Ordinal) is > 0 and var end)
            key = key with { Text = key.Text[..(end + 2)], IsCut = true };
        string label = key.IsBinary ? "x" + key.Text[^2..] : Abbreviate(key.Text);
        return new(label, colours.ClassesOf(record), T(", 키 ", ", key ") + key.Text + (key.IsCut ? "…" : ""));
    }

    /// <summary>A record without a key shows its value, so that learners recognise what they sent.</summary>
    private static RecordCell FromValue(RecordPreview record)
    {
        string noKey = T(", 키 없음", ", no key");
        var value = record.Value is { } bytes ? Read(bytes, record.ValueLength, isKey: false) : null;
        if (value is not { IsBinary: false }) return new("–", "plain", noKey);
        string label = value.IsCut ? Shorten(value.Text).Split('…')[0] + "…" : Shorten(value.Text);
        return new(label, "plain value", noKey + T(", 값 ", ", value ") + value.Text + (value.IsCut ? "…" : ""));
    }

    private static BytesText Read(ReadOnlyMemory<byte> start, int length, bool isKey) =>
        start.Length == length && ClusterRecords.DecodeWithoutSchemas(start, isKey) is { } text
            ? new(text, IsBinary: false, IsCut: false)
            : BytesText.From(start.Span, length);

    private RecordCell With(string cssClass, string remark) =>
        this with { Classes = $"{Classes} {cssClass}", Description = $"{Description}, {remark}" };
}
