using System.Globalization;
using KafkaQuiz.Content.Random;

namespace KafkaQuiz.Content.Labs.Steps;

/// <summary>
/// The records of a <see cref="Produce"/> by their numbers. In keys and values <c>{i}</c> is the record's number, <c>{piece}</c> a piece of a word (<c>[2/3 rom]</c>, in most
/// records nothing) and <c>{amount}</c> a number; all amounts add up to what the step says. The same step gives the same records every time.
/// </summary>
public sealed class ProducedRecords
{
    private readonly Produce _step;
    private readonly Dictionary<int, string> _pieces;
    private readonly Dictionary<int, SpecialRecord> _special;
    private readonly long[] _amounts;

    public ProducedRecords(Produce step)
    {
        _step = step;
        _special = step.Special.GroupBy(special => special.Record).ToDictionary(same => same.Key, same => same.Last());
        _pieces = step.Pieces is { } pieces ? Lay(pieces, step) : [];
        _amounts = step.Sum is { } sum ? Share(sum, step) : [];
    }

    /// <summary>The key, or null for none.</summary>
    public string? Key(int number) =>
        (_special.GetValueOrDefault(number)?.Key ?? Listed(number)?.Key ?? _step.Key) is { } key ? Text(key, number) : null;

    /// <summary>The value.</summary>
    public string Value(int number) =>
        _special.GetValueOrDefault(number)?.Value is { } special ? Text(special, number)
        : number == _step.Mark ? "poison"
        : Text(Listed(number)?.Value ?? _step.Value, number);

    /// <summary>Whether the record is written with a null value, in place of <see cref="Value"/>.</summary>
    public bool IsTombstone(int number) => Listed(number)?.IsTombstone == true;

    /// <summary>The partition, or null for the partitioner's choice.</summary>
    public int? Partition(int number) => Listed(number)?.Partition ?? _step.Partition;

    /// <summary>The headers, sorted by name: a stored lab does not keep the order of its keys.</summary>
    public IEnumerable<(string Name, string Value)> Headers(int number)
    {
        if (_step.Headers.Count == 0 && _step.Listed.Count == 0) return [];
        var headers = Listed(number)?.Headers.UnionBy(_step.Headers, header => header.Key) ?? _step.Headers;
        return headers.OrderBy(header => header.Key, StringComparer.Ordinal).Select(header => (header.Key, Text(header.Value, number)));
    }

    /// <summary>Milliseconds since 1970 UTC, or null for the time of writing.</summary>
    public long? Time(int number) => _step.Time is { } first ? first + (number * _step.Every) : null;

    private ListedRecord? Listed(int number) => number < _step.Listed.Count ? _step.Listed[number] : null;

    private string Text(string template, int number)
    {
        if (!template.Contains('{', StringComparison.Ordinal)) return template;
        var text = template.Replace("{i}", number.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        if (_amounts.Length > 0) text = text.Replace("{amount}", _amounts[number].ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        if (_step.Pieces is null) return text;
        return _pieces.TryGetValue(number, out var piece) ? text.Replace("{piece}", piece, StringComparison.Ordinal) : text.Replace("{piece}", "", StringComparison.Ordinal).TrimEnd();
    }

    /// <summary>
    /// One piece in each of as many equal stretches of the records. Records without a key go to the partitions in turn, so that each piece of as many as there are partitions
    /// lies in another one.
    /// </summary>
    private static Dictionary<int, string> Lay(Pieces pieces, Produce step)
    {
        var random = From(step, pieces.Of);
        var laid = new Dictionary<int, string>();
        for (var at = 0; at < pieces.Count; at++)
        {
            var first = (int)((long)step.Records * at / pieces.Count);
            var next = (int)((long)step.Records * (at + 1) / pieces.Count);
            var places = Enumerable.Range(first, next - first).Where(number => number % pieces.Count == at).ToList();
            var place = places.Count > 0 ? places[random.Below(places.Count)] : Math.Min(first, step.Records - 1);
            var piece = $"[{at + 1}/{pieces.Count} {pieces.Of[(pieces.Of.Length * at / pieces.Count)..(pieces.Of.Length * (at + 1) / pieces.Count)]}]";
            laid[place] = laid.TryGetValue(place, out var there) ? there + piece : piece;
        }
        return laid;
    }

    /// <summary>Every record has its even share, more or less a part of it, so that a sum is not the product of a guess.</summary>
    private static long[] Share(long sum, Produce step)
    {
        var random = From(step, sum.ToString(CultureInfo.InvariantCulture));
        var amounts = new long[step.Records];
        for (var at = 0; at < amounts.Length; at++) amounts[at] = (sum * (at + 1) / amounts.Length) - (sum * at / amounts.Length);
        for (var at = 0; at + 1 < amounts.Length; at += 2)
        {
            var moved = random.Below((int)Math.Min(int.MaxValue, (amounts[at] / 2) + 1));
            amounts[at] -= moved;
            amounts[at + 1] += moved;
        }
        return amounts;
    }

    private static SeededRandom From(Produce step, string of) => SeededRandom.For(0, step.Topic, step.Partition?.ToString(CultureInfo.InvariantCulture) ?? "", of);
}
