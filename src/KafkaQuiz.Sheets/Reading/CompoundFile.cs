using System.Buffers.Binary;
using System.Text;

namespace KafkaQuiz.Sheets.Reading;

/// <summary>
/// Reads the streams of a compound file ([MS-CFB]), the container of .xls and .hwp. Its methods throw <see cref="InvalidDataException"/>
/// for a damaged file. Why not with a library: docs/contributing/features.md.
/// </summary>
public sealed class CompoundFile
{
    private const int HeaderBytes = 512;
    private const int EntryBytes = 128;
    private const int MiniSectorBytes = 64;
    private const int MiniStreamLimit = 4096;
    private const int TableSectorsInHeader = 109;
    private const int MaxEntries = 2000;
    private const byte StreamEntry = 2;

    private readonly byte[] file;
    private readonly int sectorBytes;
    private readonly int[] nextSectors;
    private readonly int[] nextMiniSectors;
    private readonly byte[] miniStream;
    private readonly Dictionary<string, (int Start, int Length)> streams = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Reads the tables and the directory of a file.</summary>
    public CompoundFile(byte[] file)
    {
        this.file = file;
        if (file.Length < HeaderBytes || file[30] is not (9 or 12)) throw Damaged();
        sectorBytes = 1 << file[30];
        nextSectors = [.. FindTableSectors().SelectMany(sector => ToIntegers(GetSector(sector)))];
        nextMiniSectors = ToIntegers(ReadChain(ReadInteger(file, 60), nextSectors, GetSector));

        // The directory is a tree, but Hangul gives its streams unique names, and Excel lists its own before those of embedded files.
        var entries = ReadChain(ReadInteger(file, 48), nextSectors, GetSector).Chunk(EntryBytes)
            .Where(entry => entry.Length == EntryBytes).Take(MaxEntries).ToList();
        if (entries is not [var root, ..]) throw Damaged();
        miniStream = ReadChain(ReadInteger(root, 116), nextSectors, GetSector);
        foreach (byte[] entry in entries.Where(entry => entry[66] == StreamEntry))
            streams.TryAdd(Encoding.Unicode.GetString(entry, 0, 64).Split('\0')[0], (ReadInteger(entry, 116), ReadInteger(entry, 120)));
    }

    /// <summary>Null if it has no stream of that name.</summary>
    public byte[]? Read(string name)
    {
        if (!streams.TryGetValue(name, out var stream)) return null;
        byte[] bytes = stream.Length < MiniStreamLimit
            ? ReadChain(stream.Start, nextMiniSectors, sector => Slice(miniStream, (long)sector * MiniSectorBytes, MiniSectorBytes))
            : ReadChain(stream.Start, nextSectors, GetSector);
        return stream.Length >= 0 && stream.Length <= bytes.Length ? bytes[..stream.Length] : throw Damaged();
    }

    /// <summary>The records of an .xls file. Given the container instead, ExcelDataReader would follow a looping chain for ever.</summary>
    public byte[] ReadWorkbook() => (Read("Workbook") ?? Read("Book")) is [0x09, ..] records ? records : throw Damaged();

    private static InvalidDataException Damaged() => new("The compound file is damaged.");

    private static int ReadInteger(byte[] bytes, int offset) => BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(offset));

    private static int[] ToIntegers(byte[] bytes) =>
        [.. Enumerable.Range(0, bytes.Length / 4).Select(index => ReadInteger(bytes, index * 4))];

    // The last sector of a file may be cut short.
    private static byte[] Slice(byte[] bytes, long start, int length) =>
        start < bytes.Length ? bytes[(int)start..(int)Math.Min(bytes.Length, start + length)] : throw Damaged();

    // The numbers that end a chain or mark a free sector are negative.
    private static byte[] ReadChain(int first, int[] next, Func<int, byte[]> getSector)
    {
        using var bytes = new MemoryStream();
        var seen = new HashSet<int>();
        for (int sector = first; sector >= 0; sector = next[sector])
        {
            if (sector >= next.Length || !seen.Add(sector)) throw Damaged();
            bytes.Write(getSector(sector));
        }

        return bytes.ToArray();
    }

    private byte[] GetSector(int sector) => Slice(file, (sector + 1L) * sectorBytes, sectorBytes);

    private IEnumerable<int> FindTableSectors()
    {
        int needed = (file.Length / sectorBytes / (sectorBytes / 4)) + 1;
        List<int> sectors = [.. ToIntegers(file[(HeaderBytes - (4 * TableSectorsInHeader))..HeaderBytes])];
        for (int next = ReadInteger(file, 68); next >= 0 && sectors.Count < needed;)
        {
            if (ToIntegers(GetSector(next)) is not [_, .., var following] more) throw Damaged();
            sectors.AddRange(more[..^1]);
            next = following;
        }

        return sectors.Take(needed).TakeWhile(sector => sector >= 0);
    }
}
