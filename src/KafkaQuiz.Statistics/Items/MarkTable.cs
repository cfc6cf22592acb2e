using System.Runtime.InteropServices;

namespace KafkaQuiz.Statistics.Items;

/// <summary>What attempts earned, item by item. Different attempts may have had different items.</summary>
public sealed class MarkTable
{
    private readonly double[] _maxima;
    private readonly List<int>[] _attempts;
    private readonly List<double>[] _marks;
    private readonly List<double> _totals = [];
    private readonly List<double> _asked = [];

    /// <param name="maxima">Points of each item, above 0.</param>
    public MarkTable(IReadOnlyCollection<double> maxima)
    {
        _maxima = [.. maxima];
        _attempts = [.. maxima.Select(_ => new List<int>())];
        _marks = [.. maxima.Select(_ => new List<double>())];
    }

    /// <summary>How many attempts there are.</summary>
    public int Attempts => _totals.Count;

    /// <summary>How many items there are.</summary>
    public int Items => _maxima.Length;

    /// <summary>
    /// Whether attempts differ in length, as practices do in which questions may be left out. An item is then compared with the share of the points
    /// that an attempt earned: the sum would tell who answered more.
    /// </summary>
    public bool ComparesShares { get; init; }

    /// <summary>Whether every attempt had every item.</summary>
    public bool IsComplete => _marks.All(marks => marks.Count == Attempts);

    /// <summary>What each attempt earned in all.</summary>
    public ReadOnlySpan<double> Totals => CollectionsMarshal.AsSpan(_totals);

    /// <summary>Adds an attempt.</summary>
    /// <param name="answers">The items that it asked, each once, with the points earned: 0 for one that was left open. An item that it did not ask is not in it.</param>
    /// <returns>Its number, from 0.</returns>
    public int Add(ReadOnlySpan<(int Item, double Mark)> answers)
    {
        int attempt = Attempts;
        double total = 0, asked = 0;
        foreach (var (item, mark) in answers)
        {
            _attempts[item].Add(attempt);
            _marks[item].Add(mark);
            total += mark;
            asked += _maxima[item];
        }

        _totals.Add(total);
        _asked.Add(asked);
        return attempt;
    }

    /// <summary>What an attempt earned of the points that it could have, 0 to 1.</summary>
    public double Share(int attempt) => _asked[attempt] == 0 ? 0 : _totals[attempt] / _asked[attempt];

    /// <summary>Points of an item.</summary>
    public double Max(int item) => _maxima[item];

    /// <summary>The points that attempts earned on an item, in the order of the attempts.</summary>
    public ReadOnlySpan<double> Marks(int item) => CollectionsMarshal.AsSpan(_marks[item]);

    /// <summary>
    /// What the same attempts earned besides. An item that some attempts did not have was drawn at random: it is compared with the total, its own
    /// mark included.
    /// </summary>
    public double[] Others(int item)
    {
        var attempts = CollectionsMarshal.AsSpan(_attempts[item]);
        var marks = Marks(item);
        bool drawn = attempts.Length < Attempts;
        var others = new double[attempts.Length];
        for (int at = 0; at < others.Length; at++)
        {
            double earned = _totals[attempts[at]] - (drawn ? 0 : marks[at]), asked = _asked[attempts[at]] - (drawn ? 0 : _maxima[item]);
            others[at] = !ComparesShares ? earned : asked > 0 ? earned / asked : 0;
        }

        return others;
    }

    /// <summary>The answers to an item, to look at some of them or at its options.</summary>
    public ItemAnswers Answers(int item) => new(_maxima[item], [.. _attempts[item]], [.. _marks[item]], Others(item));
}
