using System.Data.Common;
using System.Globalization;
using System.Text;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>
/// A statement that is compiled once and knows the places of its values. Microsoft.Data.Sqlite looks for every parameter by its name at every run and takes ids and times through several texts,
/// which costs more than the small statements of an attempt themselves. What is stored is the same to the letter, so that EF Core finds it.
/// </summary>
internal sealed class PreparedStatement : IDisposable
{
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;
    private readonly StatementRow _row;

    /// <summary>Where <c>@p1</c>, <c>@p2</c>, … are: SQLite counts parameters as they come in the text. 0 for one that does not come.</summary>
    private readonly int[] _places;

    /// <param name="database">An open connection.</param>
    /// <param name="sql">One statement.</param>
    /// <param name="values">How many values it is given at every run.</param>
    public PreparedStatement(sqlite3 database, string sql, int values)
    {
        _database = database;
        SqliteException.ThrowExceptionForRC(raw.sqlite3_prepare_v3(database, sql, raw.SQLITE_PREPARE_PERSISTENT, out _statement), database);
        _row = new StatementRow(_statement);
        _places = new int[values];
        for (int i = 0; i < values; i++) _places[i] = raw.sqlite3_bind_parameter_index(_statement, $"@p{i + 1}");
        if (_places.Count(place => place > 0) == raw.sqlite3_bind_parameter_count(_statement)) return;
        Dispose();
        throw new ArgumentException($"{values} values are not those of the statement: {sql}", nameof(values));
    }

    /// <summary>Whether the text is a single statement, and every value has a type that <see cref="Bind(int, object)"/> knows.</summary>
    public static bool Supports(string sql, ReadOnlySpan<object?> values)
    {
        foreach (var value in values)
        {
            bool isKnown = value
                is null or int or bool or Guid or string or DateTimeOffset or long or DateTime or double or byte[] or Enum or DBNull;
            if (!isKnown) return false;
        }

        return !sql.Contains(';', StringComparison.Ordinal);
    }

    /// <returns>Number of rows changed.</returns>
    public int Execute(ReadOnlySpan<object?> values)
    {
        try
        {
            Bind(values);
            while (Step())
            {
                // Whoever wants rows asks for them.
            }

            return raw.sqlite3_changes(_database);
        }
        finally
        {
            raw.sqlite3_reset(_statement);
        }
    }

    /// <returns>The rows, read by <paramref name="read"/>.</returns>
    public List<T> Query<T>(Func<DbDataReader, T> read, ReadOnlySpan<object?> values)
    {
        try
        {
            Bind(values);
            var rows = new List<T>();
            while (Step()) rows.Add(read(_row));
            return rows;
        }
        finally
        {
            raw.sqlite3_reset(_statement);
        }
    }

    public void Dispose()
    {
        _row.Dispose();
        _statement.Dispose();
    }

    /// <summary>Goes to the next row; false behind the last one.</summary>
    private bool Step()
    {
        int code = raw.sqlite3_step(_statement);
        SqliteException.ThrowExceptionForRC(code, _database);
        return code == raw.SQLITE_ROW;
    }

    private void Bind(ReadOnlySpan<object?> values)
    {
        // What a value left out would leave behind is that of the last run.
        if (values.Length != _places.Length) throw new ArgumentException($"The statement takes {_places.Length} values.", nameof(values));
        for (int i = 0; i < values.Length; i++)
            if (_places[i] > 0) SqliteException.ThrowExceptionForRC(Bind(_places[i], values[i]), _database);
    }

    private int Bind(int place, object? value) => value switch
    {
        null or DBNull => raw.sqlite3_bind_null(_statement, place),
        string text => raw.sqlite3_bind_text(_statement, place, StoredText.From(text)),
        Guid id => BindId(place, id),
        int number => raw.sqlite3_bind_int64(_statement, place, number),
        long number => raw.sqlite3_bind_int64(_statement, place, number),
        bool flag => raw.sqlite3_bind_int64(_statement, place, flag ? 1 : 0),
        DateTimeOffset instant => BindTime(place, UtcInstantConverter.ToStored(instant)),
        DateTime time => BindTime(place, time),
        double number => raw.sqlite3_bind_double(_statement, place, number),
        byte[] bytes => raw.sqlite3_bind_blob(_statement, place, bytes),
        Enum member => raw.sqlite3_bind_int64(_statement, place, Convert.ToInt64(member, CultureInfo.InvariantCulture)),
        _ => throw new ArgumentException($"No column holds a {value.GetType()}.", nameof(value)),
    };

    private int BindId(int place, Guid id)
    {
        Span<byte> text = stackalloc byte[36];
        id.TryFormat(text, out _);
        Ascii.ToUpperInPlace(text, out _);
        return raw.sqlite3_bind_text(_statement, place, text);
    }

    private int BindTime(int place, DateTime time)
    {
        // EF Core writes "yyyy-MM-dd HH:mm:ss.FFFFFFF". The round-trip format has the same digits, and is many times quicker than a custom one.
        Span<byte> text = stackalloc byte[27];
        DateTime.SpecifyKind(time, DateTimeKind.Unspecified).TryFormat(text, out _, "O", CultureInfo.InvariantCulture);
        text[10] = (byte)' ';
        return raw.sqlite3_bind_text(_statement, place, text.TrimEnd((byte)'0').TrimEnd((byte)'.'));
    }
}
