using KafkaQuiz.Content;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Platform.Markdown;
using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Web.Features.Home.Search;

/// <summary>Indexes instructors' notes. Classmates have the same notes, so they share an index until one of the notes changes.</summary>
internal sealed class NoteIndexes(MarkdownHtml markdown) : IDisposable
{
    /// <summary>Characters of Markdown whose indexes are kept at most.</summary>
    private const long CacheSize = 8 * 1024 * 1024;

    /// <summary>A note that is deleted and imported again has the same key as before.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(10);

    private static readonly LocalizedText Context = new("수업 노트", "Note of your class");

    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = CacheSize });

    /// <param name="course">The index of the public content.</param>
    /// <param name="notes">What the index is to have.</param>
    /// <param name="read">Reads their texts.</param>
    public async Task<SearchIndex> GetAsync(SearchIndex course, List<NoteEntry> notes, Func<Task<List<PublishedNote>>> read)
    {
        var key = (course, string.Join('\n', notes));
        if (_cache.TryGetValue(key, out SearchIndex? known)) return known!;

        var texts = await read();
        var index = course.CreateFor([.. texts.SelectMany(ListEntries)]);
        int size = texts.Sum(note => note.Text.Markdown.Length);

        // An entry that is larger than the cache would never be kept.
        var options = new MemoryCacheEntryOptions { Size = Math.Min(size, CacheSize / 2), AbsoluteExpirationRelativeToNow = MaxAge };
        return _cache.Set(key, index, options);
    }

    public void Dispose() => _cache.Dispose();

    /// <summary>One for the top of the note, and one for each heading. Its questions are not searched.</summary>
    private IEnumerable<SearchEntry> ListEntries(PublishedNote note)
    {
        var (address, title, context) = (note.Entry.Address, note.Entry.Title, Context);
        var texts = new List<string>();
        foreach (var part in note.Text.Parts)
        {
            if (part.Kind != NotePartKind.Heading)
            {
                var html = part.Kind == NotePartKind.Html ? markdown.Note(part.Text) : markdown.Block(part.Text);
                texts.Add(part.Command?.Code ?? ToText(html.Value));
                continue;
            }

            yield return CreateEntry();
            (address, title) = ($"{note.Entry.Address}#{part.Target}", part.Title!);
            context = new($"{Context.Ko} · {note.Entry.Title}", $"{Context.En} · {note.Entry.Title}");
            texts.Clear();
        }

        yield return CreateEntry();

        SearchEntry CreateEntry() => new(
            SearchKind.Note, LocalizedText.Same(address), context, LocalizedText.Same(title), LocalizedText.Same(string.Join(' ', texts)));

        static string ToText(string html) => SearchSources.StripTags(html).Replace("\u2060", "", StringComparison.Ordinal);
    }
}
