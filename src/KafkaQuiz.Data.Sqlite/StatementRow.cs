using System.Buffers.Text;
using System.Collections;
using System.Data.Common;
using System.Globalization;
using System.Text;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>
/// The row at which a statement stands, for those who read rows of every engine. Columns are read as Microsoft.Data.Sqlite reads them, without its texts in between. What only
/// whoever runs a statement may do, such as going on to the next row, is not to be had here.
/// </summary>
internal sealed class StatementRow(sqlite3_stmt statement) : DbDataReader
{
    public override int FieldCount => raw.sqlite3_column_count(statement);

    public override bool HasRows => true;

    public override bool IsClosed => false;

    public override int Depth => 0;

    public override int RecordsAffected => -1;

    public override object this[int ordinal] => GetValue(ordinal);

    public override object this[string name] => GetValue(GetOrdinal(name));

    public override bool IsDBNull(int ordinal) => raw.sqlite3_column_type(statement, ordinal) == raw.SQLITE_NULL;

    public override string GetString(int ordinal)
    {
        var text = Text(ordinal);
        return text.Length > 0 || !IsDBNull(ordinal) ? Encoding.UTF8.GetString(text) : throw Missing(ordinal);
    }

    public override long GetInt64(int ordinal)
    {
        long number = raw.sqlite3_column_int64(statement, ordinal);
        return number != 0 || !IsDBNull(ordinal) ? number : throw Missing(ordinal);
    }

    public override int GetInt32(int ordinal) => checked((int)GetInt64(ordinal));

    public override short GetInt16(int ordinal) => checked((short)GetInt64(ordinal));

    public override byte GetByte(int ordinal) => checked((byte)GetInt64(ordinal));

    public override bool GetBoolean(int ordinal) => GetInt64(ordinal) != 0;

    public override double GetDouble(int ordinal)
    {
        double number = raw.sqlite3_column_double(statement, ordinal);
        return number != 0 || !IsDBNull(ordinal) ? number : throw Missing(ordinal);
    }

    public override float GetFloat(int ordinal) => (float)GetDouble(ordinal);

    public override decimal GetDecimal(int ordinal) => decimal.Parse(GetString(ordinal), CultureInfo.InvariantCulture);

    public override Guid GetGuid(int ordinal) =>
        Utf8Parser.TryParse(Text(ordinal), out Guid id, out _) ? id : throw new FormatException($"Column {ordinal} holds no id.");

    /// <summary>A time as <see cref="PreparedStatement"/> and EF Core write it: <c>2026-12-24 09:30:00.123456</c>, where zeros at the end are left out.</summary>
    public override DateTime GetDateTime(int ordinal)
    {
        var text = Text(ordinal);
        if (text.Length is < 19 or 20 or > 27 || text[10] != ' ') return DateTime.Parse(GetString(ordinal), CultureInfo.InvariantCulture);
        long ticks = 0;
        for (int at = 20; at < 27; at++) ticks = (ticks * 10) + (at < text.Length ? text[at] - '0' : 0);
        return new DateTime(Number(text[..4]), Number(text[5..7]), Number(text[8..10]), Number(text[11..13]), Number(text[14..16]), Number(text[17..19])).AddTicks(ticks);
    }

    public override object GetValue(int ordinal) => raw.sqlite3_column_type(statement, ordinal) switch
    {
        raw.SQLITE_INTEGER => GetInt64(ordinal),
        raw.SQLITE_FLOAT => GetDouble(ordinal),
        raw.SQLITE_BLOB => Text(ordinal).ToArray(),
        raw.SQLITE_NULL => DBNull.Value,
        _ => GetString(ordinal),
    };

    public override T GetFieldValue<T>(int ordinal)
    {
        var type = Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T);
        if (type == typeof(Guid)) return (T)(object)GetGuid(ordinal);
        if (type == typeof(DateTimeOffset)) return (T)(object)new DateTimeOffset(GetDateTime(ordinal), TimeSpan.Zero);
        if (type.IsEnum) return (T)Enum.ToObject(type, GetInt64(ordinal));

        object stored = GetValue(ordinal);
        return stored is T value ? value : (T)Convert.ChangeType(stored, type, CultureInfo.InvariantCulture);
    }

    public override int GetValues(object[] values)
    {
        int count = Math.Min(values.Length, FieldCount);
        for (int i = 0; i < count; i++) values[i] = GetValue(i);
        return count;
    }

    public override string GetName(int ordinal) => raw.sqlite3_column_name(statement, ordinal).utf8_to_string();

    public override int GetOrdinal(string name)
    {
        for (int i = 0; i < FieldCount; i++)
            if (GetName(i) == name) return i;
        throw new ArgumentOutOfRangeException(nameof(name), name, "The statement has no such column.");
    }

    public override bool Read() => throw Refused();

    public override bool NextResult() => throw Refused();

    public override char GetChar(int ordinal) => throw Refused();

    public override long GetBytes(int ordinal, long dataOffset, byte[]? buffer, int bufferOffset, int length) => throw Refused();

    public override long GetChars(int ordinal, long dataOffset, char[]? buffer, int bufferOffset, int length) => throw Refused();

    public override string GetDataTypeName(int ordinal) => throw Refused();

    public override Type GetFieldType(int ordinal) => throw Refused();

    public override IEnumerator GetEnumerator() => throw Refused();

    /// <summary>The bytes of a text or a blob, until the statement goes on; none for NULL.</summary>
    private ReadOnlySpan<byte> Text(int ordinal) => raw.sqlite3_column_blob(statement, ordinal);

    private static int Number(ReadOnlySpan<byte> digits)
    {
        int number = 0;
        foreach (byte digit in digits) number = (number * 10) + digit - '0';
        return number;
    }

    private static InvalidOperationException Missing(int ordinal) => new($"Column {ordinal} is NULL.");

    private static NotSupportedException Refused() => new("Only the columns of this row can be read here.");
}
