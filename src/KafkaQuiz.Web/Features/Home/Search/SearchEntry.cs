using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Home.Search;

internal enum SearchKind
{
    Term,
    Setting,
    Note,
    Lab,
    Error,
    Help,
    Page,
}

/// <summary>Something that can be found, as plain text in both languages.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Address">Its page, which differs by language for the guides.</param>
/// <param name="Context">The section or guide that it belongs to; may be empty.</param>
/// <param name="Title">Its name or heading.</param>
/// <param name="Text">Its content.</param>
internal sealed record SearchEntry(SearchKind Kind, LocalizedText Address, LocalizedText Context, LocalizedText Title, LocalizedText Text)
{
    /// <summary>More phrases that lead to it, one per line.</summary>
    public string Keywords { get; init; } = "";

    /// <summary>Whether it belongs to an optional chapter.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Whether it is a whole chapter, which only its names find. The API reports it as a note.</summary>
    public bool IsChapter { get; init; }

    /// <summary>Whether it is a page of the instructors' manual.</summary>
    public bool IsForStaff { get; init; }
}
