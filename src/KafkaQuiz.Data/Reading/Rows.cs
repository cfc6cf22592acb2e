using System.Data.Common;
using System.Reflection;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Reading;

/// <summary>
/// An entity's table for statements that go past EF Core: every property that holds a value is a column of its name, as EF Core has it, so that a
/// new property needs no other line than its migration. A test compares both.
/// </summary>
public sealed class Rows<T>(string table)
    where T : class, new()
{
    private static readonly Column[] All = [.. typeof(T).GetProperties().Where(property => property.CanWrite && Column.Reads(property.PropertyType)).Select(Column.Of)];

    private static readonly string Names = string.Join(", ", All.Select(column => $"\"{column.Name}\""));

    private readonly ManyRows _insert = new($"INSERT INTO \"{table}\" ({Names})", " ON CONFLICT DO NOTHING", All.Length);
    private readonly ManyRows _insertNew = new($"INSERT INTO \"{table}\" ({Names})", "", All.Length);

    /// <summary>The table's name.</summary>
    public string Table => table;

    /// <summary>Names of the columns, in the order in which <see cref="Read"/> expects them.</summary>
    public IReadOnlyList<string> Columns { get; } = [.. All.Select(column => column.Name)];

    /// <summary>The rows for which <paramref name="rest"/> (<c>WHERE … ORDER BY …</c>) holds.</summary>
    public ValueTask<List<T>> ReadAsync(IReadTransaction database, string rest, params ReadOnlySpan<object?> values) =>
        database.QueryAsync($"SELECT {Names} FROM \"{table}\" {rest}", Read, values);

    /// <summary>Adds a row unless one with its key is there.</summary>
    /// <returns>Whether it was added.</returns>
    public async ValueTask<bool> InsertAsync(IWriteTransaction database, T row) => await InsertAllAsync(database, [row]) == 1;

    /// <summary>Adds rows, without those whose key is there.</summary>
    /// <returns>How many were added.</returns>
    public async ValueTask<int> InsertAllAsync(IWriteTransaction database, IReadOnlyList<T> rows)
    {
        int added = 0;
        foreach (var some in rows.Chunk(ManyRows.Most)) added += await database.ExecuteAsync(_insert.Of(some.Length), ValuesOfAll(some));
        return added;
    }

    /// <summary>Adds rows by <see cref="IWriteTransaction.QueueAsync"/>. One whose key is there fails the transaction.</summary>
    public async ValueTask QueueNewAsync(IWriteTransaction database, IReadOnlyList<T> rows)
    {
        foreach (var some in rows.Chunk(ManyRows.Most)) await database.QueueAsync(_insertNew.Of(some.Length), ValuesOfAll(some));
    }

    /// <summary>Adds rows by <see cref="IWriteTransaction.QueueAsync"/>, without those whose key is there.</summary>
    public async ValueTask QueueMissingAsync(IWriteTransaction database, IReadOnlyList<T> rows)
    {
        foreach (var some in rows.Chunk(ManyRows.Most)) await database.QueueAsync(_insert.Of(some.Length), ValuesOfAll(some));
    }

    /// <summary><see cref="Columns"/> for a statement that joins the table under an alias.</summary>
    internal string ColumnsOf(string alias) => string.Join(", ", Columns.Select(name => $"{alias}.\"{name}\""));

    /// <summary>The statement that adds a row or overwrites the one with its key. Its parameters are <see cref="ValuesOf"/>.</summary>
    internal string Upsert(params string[] key)
    {
        var parameters = string.Join(", ", All.Select((_, index) => $"@p{index + 1}"));
        var keyColumns = string.Join(", ", key.Select(name => $"\"{name}\""));
        var updates = string.Join(", ", Columns.Except(key).Select(name => $"\"{name}\" = excluded.\"{name}\""));
        return $"INSERT INTO \"{table}\" ({Names}) VALUES ({parameters}) ON CONFLICT ({keyColumns}) DO UPDATE SET {updates}";
    }

    /// <summary>The values of a row, in the order of <see cref="Columns"/>.</summary>
    internal static object?[] ValuesOf(T row) => ValuesOfAll([row]);

    /// <summary>Whether two rows have the same value in every column.</summary>
    internal static bool AreEqual(T first, T second)
    {
        foreach (var column in All)
        {
            if (!column.AreEqual(first, second)) return false;
        }

        return true;
    }

    /// <summary>The row whose first columns are <see cref="Columns"/>.</summary>
    public T Read(DbDataReader row)
    {
        var read = new T();
        for (int i = 0; i < All.Length; i++)
            if (!row.IsDBNull(i)) All[i].Set(read, row, i);
        return read;
    }

    private static object?[] ValuesOfAll(T[] rows)
    {
        var values = new object?[rows.Length * All.Length];
        for (int i = 0; i < values.Length; i++) values[i] = All[i % All.Length].Get(rows[i / All.Length]);
        return values;
    }

    private abstract class Column(string name)
    {
        public string Name => name;

        public static bool Reads(Type type) => Nullable.GetUnderlyingType(type) is { IsEnum: true } || type.IsEnum || Values.Readers.ContainsKey(type);

        public static Column Of(PropertyInfo property) => (Column)Activator.CreateInstance(typeof(Column<>).MakeGenericType(typeof(T), property.PropertyType), property)!;

        /// <summary>As a statement takes it.</summary>
        public abstract object? Get(T row);

        public abstract bool AreEqual(T first, T second);

        public abstract void Set(T row, DbDataReader from, int at);
    }

    private sealed class Column<TValue>(PropertyInfo property) : Column(property.Name)
    {
        private readonly Func<T, TValue> _get = property.GetMethod!.CreateDelegate<Func<T, TValue>>();
        private readonly Action<T, TValue> _set = property.SetMethod!.CreateDelegate<Action<T, TValue>>();
        private readonly Func<DbDataReader, int, TValue> _read = Values.Reader<TValue>();

        public override object? Get(T row) => (object?)_get(row) is { } value ? value is Enum ? Convert.ToInt32(value, null) : value : null;

        public override bool AreEqual(T first, T second) => EqualityComparer<TValue>.Default.Equals(_get(first), _get(second));

        public override void Set(T row, DbDataReader from, int at) => _set(row, _read(from, at));
    }
}

/// <summary>How each type of property is read from a column.</summary>
file static class Values
{
    public static readonly Dictionary<Type, Delegate> Readers = new()
    {
        [typeof(string)] = (DbDataReader row, int at) => row.GetString(at),
        [typeof(byte[])] = (DbDataReader row, int at) => row.GetFieldValue<byte[]>(at),
        [typeof(int)] = (DbDataReader row, int at) => row.GetInt32(at),
        [typeof(int?)] = (DbDataReader row, int at) => (int?)row.GetInt32(at),
        [typeof(long)] = (DbDataReader row, int at) => row.GetInt64(at),
        [typeof(long?)] = (DbDataReader row, int at) => (long?)row.GetInt64(at),
        [typeof(bool)] = (DbDataReader row, int at) => row.GetBoolean(at),
        [typeof(bool?)] = (DbDataReader row, int at) => (bool?)row.GetBoolean(at),
        [typeof(Guid)] = (DbDataReader row, int at) => row.GetGuid(at),
        [typeof(Guid?)] = (DbDataReader row, int at) => (Guid?)row.GetGuid(at),
        [typeof(DateTimeOffset)] = (DbDataReader row, int at) => row.GetInstant(at),
        [typeof(DateTimeOffset?)] = (DbDataReader row, int at) => (DateTimeOffset?)row.GetInstant(at),
    };

    public static Func<DbDataReader, int, T> Reader<T>()
    {
        if (Readers.TryGetValue(typeof(T), out var known)) return (Func<DbDataReader, int, T>)known;
        var kind = Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T);
        return (row, at) => (T)Enum.ToObject(kind, row.GetInt32(at));
    }
}
