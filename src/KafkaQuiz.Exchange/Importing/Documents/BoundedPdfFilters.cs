using System.IO.Compression;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Tokens;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>PdfPig's stream filters, with limits on what a file and each of its pages unpack to. PdfPig has none of its own.</summary>
internal sealed class BoundedPdfFilters : IFilterProvider
{
    // Each byte of a page's content may become a letter, which takes hundreds of bytes in memory.
    private const int MaxPageBytes = 4 * 1024 * 1024;
    private const int ZlibHeaderBytes = 2;

    // LZW cannot be measured without unpacking it, and expands over a thousand times.
    private const int MaxOtherInputBytes = 256 * 1024;

    private long fileBytes;
    private long pageBytes;

    public bool IsExceeded => fileBytes > ImportLimits.MaxUnpackedBytes || pageBytes > MaxPageBytes;

    /// <summary>PdfPig may skip a stream that fails, so the limits are checked again after each page.</summary>
    public void EndPage()
    {
        if (IsExceeded) throw DocumentText.TooLarge();
        pageBytes = 0;
    }

    public IReadOnlyList<IFilter> GetFilters(DictionaryToken dictionary) => Wrap(DefaultFilterProvider.Instance.GetFilters(dictionary));

    public IReadOnlyList<IFilter> GetNamedFilters(IReadOnlyList<NameToken> names) =>
        Wrap(DefaultFilterProvider.Instance.GetNamedFilters(names));

    public IReadOnlyList<IFilter> GetAllFilters() => Wrap(DefaultFilterProvider.Instance.GetAllFilters());

    private static long MeasureInflated(Memory<byte> input)
    {
        using var packed = new MemoryStream(input[Math.Min(ZlibHeaderBytes, input.Length)..].ToArray());
        using var stream = new DeflateStream(packed, CompressionMode.Decompress);
        Span<byte> buffer = stackalloc byte[4096];
        long length = 0;
        try
        {
            while (length <= ImportLimits.MaxUnpackedBytes && stream.Read(buffer) is > 0 and var count)
                length += count;
        }
        catch (InvalidDataException)
        {
            // PdfPig decides what a broken stream means.
        }

        return length;
    }

    private List<IFilter> Wrap(IReadOnlyList<IFilter> filters) => [.. filters.Select(filter => new BoundedFilter(filter, this))];

    private void Count(long bytes, DictionaryToken stream)
    {
        bool isFont = stream.ContainsKey(NameToken.Length1)
            || (stream.TryGet(NameToken.Subtype, out var type) && !NameToken.Form.Equals(type));
        fileBytes += bytes;
        if (!isFont) pageBytes += bytes;
        if (IsExceeded) throw DocumentText.TooLarge();
    }

    private sealed class BoundedFilter(IFilter inner, BoundedPdfFilters limits) : IFilter
    {
        public bool IsSupported => inner.IsSupported;

        public Memory<byte> Decode(Memory<byte> input, DictionaryToken streamDictionary, IFilterProvider filterProvider, int filterIndex)
        {
            if (inner is FlateFilter) limits.Count(MeasureInflated(input), streamDictionary);
            if (inner is LzwFilter or RunLengthFilter && input.Length > MaxOtherInputBytes) limits.Count(int.MaxValue, streamDictionary);
            var output = inner.Decode(input, streamDictionary, filterProvider, filterIndex);
            if (inner is not FlateFilter) limits.Count(output.Length, streamDictionary);
            return output;
        }
    }
}
