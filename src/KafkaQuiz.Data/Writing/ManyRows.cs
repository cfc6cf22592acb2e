namespace KafkaQuiz.Data.Writing;

/// <summary>
/// A statement about several rows at once: on SQLite each statement costs as much as the row that it writes, on a server a way there and back. There is one text for each number of rows,
/// always the same, so that an engine prepares it once.
/// </summary>
/// <param name="before">What comes before the rows.</param>
/// <param name="row">What stands for one row, by the number of its first value: <c>@p1</c>, <c>@p2</c>, ….</param>
/// <param name="after">What comes after them.</param>
/// <param name="columns">Values of a row.</param>
internal sealed class ManyRows(string before, Func<int, string> row, string after, int columns)
{
    /// <summary>Rows in one statement at most: as many as a quiz has questions.</summary>
    public const int Most = 20;

    private readonly string?[] _texts = new string?[Most + 1];

    /// <summary>Rows of an <c>INSERT</c>.</summary>
    public ManyRows(string before, string after, int columns)
        : this(
            before + " VALUES ",
            first => $"({string.Join(", ", Enumerable.Range(first, columns).Select(number => $"@p{number}"))})",
            after,
            columns)
    {
    }

    /// <summary>The statement about so many rows, 1 to <see cref="Most"/>.</summary>
    public string Of(int rows) =>
        _texts[rows] ??= before + string.Join(", ", Enumerable.Range(0, rows).Select(at => row((at * columns) + 1))) + after;
}
