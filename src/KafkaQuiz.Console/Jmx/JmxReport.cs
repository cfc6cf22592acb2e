using System.Globalization;

namespace KafkaQuiz.Console.Jmx;

/// <summary>What kafka-jmx prints. Its MBeans and columns are fixed by the first reading.</summary>
internal sealed class JmxReport
{
    private const string TimeColumn = "time";

    private readonly List<(string Column, string Bean, string Attribute)> _columns;
    private readonly string _format;

    /// <param name="found">The MBeans that were asked for.</param>
    /// <param name="attributes">Those to print; null for all.</param>
    public JmxReport(IEnumerable<KeyValuePair<string, IReadOnlyDictionary<string, object>>> found, string[]? attributes, string format)
    {
        var columns =
            from bean in found
            from attribute in bean.Value.Keys
            where attributes is null || attributes.Contains(attribute)
            select (Column: $"{bean.Key}:{attribute}", Bean: bean.Key, Attribute: attribute);
        _columns = [.. columns.OrderBy(column => column.Column, StringComparer.Ordinal)];
        _format = format.ToUpperInvariant();
    }

    public int ColumnCount => _columns.Count;

    /// <summary>Null unless all values are in one line.</summary>
    public string? Header => FormatPair("", "") is null ? string.Join(',', ListColumns().Select(column => $"\"{column}\"")) : null;

    /// <exception cref="JavaException">An MBean has gone since the first reading.</exception>
    public IEnumerable<string> Format(string time, IReadOnlyDictionary<string, IReadOnlyDictionary<string, object>> beans)
    {
        var values = _columns
            .Select(column => beans.TryGetValue(column.Bean, out var bean)
                ? FormatValue(bean[column.Attribute])
                : throw new JavaException("javax.management.InstanceNotFoundException", column.Bean))
            .Prepend(time)
            .ToList();
        return Header is null ? ListColumns().Zip(values, (column, value) => FormatPair(column, value)!) : [string.Join(',', values)];
    }

    private static string FormatValue(object value) =>
        value is double number ? JavaDouble.Text(number) : Convert.ToString(value, CultureInfo.InvariantCulture)!;

    private IEnumerable<string> ListColumns() => _columns.Select(column => column.Column).Prepend(TimeColumn);

    /// <summary>Null for the original format, which Kafka also uses for a name that it does not know.</summary>
    private string? FormatPair(string column, string value) => _format switch
    {
        "PROPERTIES" => $"{column}={value}",
        "CSV" => $"{column},\"{value}\"",
        "TSV" => $"{column}\t{value}",
        _ => null,
    };
}
