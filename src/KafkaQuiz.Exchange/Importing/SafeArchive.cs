using System.IO.Compression;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>Unpacks a ZIP archive into memory, within <see cref="ImportLimits"/>. Archives inside it are not opened.</summary>
internal static class SafeArchive
{
    public static SortedDictionary<string, byte[]> Unpack(byte[] file)
    {
        try
        {
            using var archive = new ZipArchive(new MemoryStream(file, writable: false), ZipArchiveMode.Read);
            if (archive.Entries.Count > ImportLimits.MaxEntries)
                throw new ImportException($"압축 파일 안의 파일이 {ImportLimits.MaxEntries}개를 넘습니다.", $"The archive has more than {ImportLimits.MaxEntries} entries.");
            if (archive.Entries.Sum(entry => (decimal)(ulong)entry.Length) > ImportLimits.MaxUnpackedBytes)
            {
                const int megabytes = ImportLimits.MaxUnpackedBytes / 1024 / 1024;
                throw new ImportException($"압축을 풀면 {megabytes} MB를 넘습니다.", $"The archive unpacks to more than {megabytes} MB.");
            }

            var entries = new SortedDictionary<string, byte[]>(StringComparer.Ordinal);
            foreach (var entry in archive.Entries.Where(entry => entry.Length > 0))
            {
                // No more is read than the entry declares, so an entry that understates its size cannot pass the limit.
                byte[] bytes = new byte[entry.Length];
                using var stream = entry.Open();
                stream.ReadExactly(bytes);
                entries[entry.FullName.Replace('\\', '/')] = bytes;
            }

            return entries;
        }
        catch (Exception error) when (error is InvalidDataException or IOException or NotSupportedException)
        {
            throw new ImportException("압축 파일이 손상되었거나 암호가 걸려 있습니다.", "The archive is damaged or is password-protected.");
        }
    }
}
