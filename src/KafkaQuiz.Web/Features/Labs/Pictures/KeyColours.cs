using System.Text;
using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>
/// Gives each key in the picture a colour that no other key has. A key keeps its colour for as long as it is drawn, and after that
/// until another key needs it. Keys beyond the palette get none. Immutable.
/// </summary>
public sealed class KeyColours
{
    /// <summary>The number of <c>key-N</c> classes in picture.css, which has each of them in three shades.</summary>
    private const int Hues = 8;

    internal const int Count = 3 * Hues;

    private readonly Dictionary<Key, int> _colours;

    private KeyColours(Dictionary<Key, int> colours) => _colours = colours;

    internal static KeyColours None { get; } = new([]);

    /// <summary>The colours for the next picture, which draws these records.</summary>
    internal KeyColours For(IEnumerable<RecordPreview> records)
    {
        var drawn = records.Where(record => record.Key is not null).Select(Key.From).Distinct().ToList();
        if (drawn.TrueForAll(_colours.ContainsKey)) return this;

        var colours = new Dictionary<Key, int>(_colours);
        var unused = new Queue<Key>(_colours.Keys.Except(drawn));
        foreach (var key in drawn.Where(key => !_colours.ContainsKey(key)))
        {
            int colour = colours.Count;
            if (colour == Count)
            {
                if (!unused.TryDequeue(out var old)) break;
                colours.Remove(old, out colour);
            }
            colours[key] = colour;
        }
        return new(colours);
    }

    /// <summary>The CSS classes of a record that has a key.</summary>
    internal string ClassesOf(RecordPreview record) =>
        _colours.TryGetValue(Key.From(record), out int colour) ? $"key-{colour % Hues} shade-{colour / Hues}" : "plain";

    /// <summary>The hash alone is not enough: <c>Aa</c> and <c>BB</c> have the same.</summary>
    private readonly record struct Key(string Start, int Hash)
    {
        public static Key From(RecordPreview record) => new(Encoding.Latin1.GetString(record.Key.GetValueOrDefault().Span), record.KeyHash);
    }
}
