using System.Data;
using System.Data.Common;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage;

namespace KafkaQuiz.Operations;

/// <summary>One table as an engine keeps it, read and written row by row without its entities: what is copied is what is stored.</summary>
internal sealed class TableCopy
{
    /// <summary>Rows in one statement: enough that the way to a server costs little, few enough for the parameters that SQLite and PostgreSQL take.</summary>
    private const int RowsAtOnce = 50;

    /// <summary>
    /// What the web nodes of one database server tell each other, and the practice clusters that they share. Those are in no backup, as the files of a single node are not, and outlive a
    /// restore; see <see cref="PracticeFiles"/> for the way to another engine.
    /// </summary>
    private static readonly string[] OfNodes = ["PracticeLeases", "PracticePieces", "WebNodes"];

    /// <summary>The earlier names of columns, which the backup of an older schema must use.</summary>
    private static readonly Dictionary<string, string> EarlierNames = new() { ["LabSessions.ExamId"] = "RetakenExamId" };

    private readonly ITable _table;
    private readonly IColumn[] _columns;

    private TableCopy(ITable table, IEnumerable<IColumn> columns, Func<IColumn, string> nameOf)
    {
        (_table, _columns) = (table, [.. columns.OrderBy(column => column.Name, StringComparer.Ordinal)]);
        Names = string.Join(", ", _columns.Select(column => $"\"{nameOf(column)}\""));
    }

    public string Name => _table.Name;

    /// <summary>All tables but those of the nodes; those that others refer to come first.</summary>
    public static List<TableCopy> Of(KafkaQuizDbContext database)
    {
        var waiting = database.Model.GetRelationalModel().Tables.Where(table => !OfNodes.Contains(table.Name))
            .OrderBy(table => table.Name, StringComparer.Ordinal).ToList();
        List<ITable> sorted = [];
        while (waiting.Count > 0)
        {
            var next = waiting.First(table => table.ForeignKeyConstraints.All(key => key.PrincipalTable == table || sorted.Contains(key.PrincipalTable)));
            waiting.Remove(next);
            sorted.Add(next);
        }

        return [.. sorted.Select(table => new TableCopy(table, table.Columns, column => column.Name))];
    }

    /// <summary>The tables of an older schema. No migration has dropped a column, so today's model knows their types.</summary>
    /// <param name="columns">The columns of that schema, as <c>Table.Column</c>.</param>
    /// <exception cref="InvalidDataException">The model no longer has one of the columns, so a copy would lose its data.</exception>
    public static List<TableCopy> ForColumns(KafkaQuizDbContext database, IReadOnlySet<string> columns)
    {
        string NameOf(IColumn column) =>
            EarlierNames.TryGetValue($"{column.Table.Name}.{column.Name}", out string? earlier)
            && columns.Contains($"{column.Table.Name}.{earlier}") ? earlier : column.Name;
        string FullName(IColumn column) => $"{column.Table.Name}.{NameOf(column)}";

        var known = database.Model.GetRelationalModel().Tables.SelectMany(table => table.Columns).Select(FullName);
        if (columns.Except(known).FirstOrDefault() is { } unknown)
            throw new InvalidDataException($"This version cannot copy the column {unknown}. Use the version that created the database.");

        return Of(database)
            .Select(copy => new TableCopy(copy._table, copy._columns.Where(column => columns.Contains(FullName(column))), NameOf))
            .Where(copy => copy._columns.Length > 0)
            .ToList();
    }

    /// <summary>Every row, as values that every engine takes.</summary>
    public async IAsyncEnumerable<object?[]> ReadAsync(KafkaQuizDbContext database, [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var command = Command(database, $"SELECT {Names} FROM \"{Name}\"");
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        while (await rows.ReadAsync(cancellationToken))
        {
            var row = new object?[_columns.Length];
            for (int i = 0; i < row.Length; i++) row[i] = rows.IsDBNull(i) ? null : Read(rows, i, _columns[i].ProviderClrType);
            yield return row;
        }
    }

    public async Task ClearAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        await using var command = Command(database, $"DELETE FROM \"{Name}\"");
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    /// <returns>How many rows there were.</returns>
    public async Task<long> WriteAsync(KafkaQuizDbContext database, IAsyncEnumerable<object?[]> rows, CancellationToken cancellationToken)
    {
        long count = 0;
        await using var many = Insert(database, RowsAtOnce);
        await using var single = Insert(database, 1);
        var group = new List<object?[]>(RowsAtOnce);
        await foreach (var row in rows.WithCancellation(cancellationToken))
        {
            count++;
            group.Add(row);
            if (group.Count < RowsAtOnce) continue;
            await RunAsync(many, group, cancellationToken);
            group.Clear();
        }

        foreach (var row in group) await RunAsync(single, [row], cancellationToken);
        return count;
    }

    /// <summary>A number for all rows together, whatever their order: equal where every row of one side is on the other.</summary>
    public async Task<(long Rows, UInt128 Sum)> DigestAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        long count = 0;
        UInt128 sum = 0;
        var text = new StringBuilder();
        await foreach (var row in ReadAsync(database, cancellationToken))
        {
            count++;
            text.Clear();
            for (int i = 0; i < row.Length; i++) Append(text, row[i], IsJson(_columns[i]));
            var hash = SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString()));
            unchecked
            {
                sum += new UInt128(BitConverter.ToUInt64(hash, 0), BitConverter.ToUInt64(hash, 8));
            }
        }

        return (count, sum);
    }

    /// <summary>On PostgreSQL: where the server counts a column up, goes on behind the highest number that is there.</summary>
    public async Task CountOnAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var counted = _columns.FirstOrDefault(column => (column.ProviderClrType == typeof(int) || column.ProviderClrType == typeof(long))
            && column.PropertyMappings.Any(mapping => mapping.Property.ValueGenerated == ValueGenerated.OnAdd && mapping.Property.IsPrimaryKey()));
        if (counted is null) return;
        await using var command = Command(
            database, $"SELECT setval(pg_get_serial_sequence('\"{Name}\"', '{counted.Name}'), COALESCE((SELECT MAX(\"{counted.Name}\") FROM \"{Name}\"), 0) + 1, false)");
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    private string Names { get; }

    /// <summary>An object that EF Core keeps in one column as a document.</summary>
    private static bool IsJson(IColumn column) => column.PropertyMappings.Count == 0;

    private static object Read(DbDataReader row, int at, Type type) => Type.GetTypeCode(type) switch
    {
        TypeCode.Int32 => row.GetInt32(at),
        TypeCode.Int64 => row.GetInt64(at),
        TypeCode.Boolean => row.GetBoolean(at),
        TypeCode.Double => row.GetDouble(at),
        TypeCode.DateTime => DateTime.SpecifyKind(row.GetDateTime(at), DateTimeKind.Utc),
        _ when type == typeof(Guid) => row.GetGuid(at),
        _ when type == typeof(byte[]) => row.GetFieldValue<byte[]>(at),
        // An older version on SQLite may have stored what PostgreSQL refuses.
        _ => StoredText.From(row.GetString(at)),
    };

    private static void Append(StringBuilder text, object? value, bool json)
    {
        var written = value switch
        {
            null => null,
            DateTime time => time.Ticks.ToString(CultureInfo.InvariantCulture),
            byte[] bytes => Convert.ToHexString(bytes),
            // One engine keeps the text, another the meaning.
            string document when json => Sorted(JsonNode.Parse(document))?.ToJsonString(),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture),
        };
        if (written is null) text.Append("-;");
        else text.Append(written.Length).Append(':').Append(written).Append(';');
    }

    private static JsonNode? Sorted(JsonNode? node) => node switch
    {
        JsonObject fields => new JsonObject(fields.OrderBy(field => field.Key, StringComparer.Ordinal).Select(field => KeyValuePair.Create(field.Key, Sorted(field.Value)))),
        JsonArray items => new JsonArray([.. items.Select(Sorted)]),
        _ => node?.DeepClone(),
    };

    private static DbCommand Command(KafkaQuizDbContext database, string sql)
    {
        var command = database.Database.GetDbConnection().CreateCommand();
        command.CommandText = sql;
        command.CommandTimeout = 0;
        command.Transaction = database.Database.CurrentTransaction?.GetDbTransaction();
        return command;
    }

    private DbCommand Insert(KafkaQuizDbContext database, int rows)
    {
        int number = 0;
        // The type is named, for a row may hold nothing in a column that tells it.
        var values = Enumerable.Range(0, rows).Select(_ => $"({string.Join(", ", _columns.Select(column => $"CAST(@p{++number} AS {column.StoreType})"))})").ToList();
        var command = Command(database, $"INSERT INTO \"{Name}\" ({Names}) VALUES {string.Join(", ", values)}");
        for (int i = 1; i <= number; i++)
        {
            var parameter = command.CreateParameter();
            parameter.ParameterName = $"@p{i}";
            // After a null, Npgsql would send this parameter's times without a zone, and the server would take them for its local time.
            if (_columns[(i - 1) % _columns.Length].ProviderClrType == typeof(DateTime)) parameter.DbType = DbType.DateTime;
            command.Parameters.Add(parameter);
        }

        return command;
    }

    private async Task RunAsync(DbCommand command, List<object?[]> rows, CancellationToken cancellationToken)
    {
        for (int row = 0, at = 0; row < rows.Count; row++)
            for (int column = 0; column < _columns.Length; column++) command.Parameters[at++].Value = rows[row][column] ?? DBNull.Value;
        await command.ExecuteNonQueryAsync(cancellationToken);
    }
}
