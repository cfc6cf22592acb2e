using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>ExcelDataReader 3.6 reads a formula error as an empty cell, which would silently drop a choice such as "--topic".</summary>
internal static partial class ErrorCells
{
    /// <summary>The .xlsx file with each error cell as the text that Excel shows, such as <c>#NAME?</c>.</summary>
    public static byte[] ConvertToText(byte[] file, SortedDictionary<string, byte[]> entries)
    {
        if (!entries.Any(entry => MayHaveErrors(entry.Key, entry.Value)))
            return file;
        using var converted = new MemoryStream();
        using (var archive = new ZipArchive(converted, ZipArchiveMode.Create))
        {
            foreach (var (name, bytes) in entries.Where(entry => entry.Key.Length > 0))
            {
                using var stream = archive.CreateEntry(name, CompressionLevel.Fastest).Open();
                stream.Write(MayHaveErrors(name, bytes) ? ConvertSheet(bytes) : bytes);
            }
        }

        return converted.ToArray();
    }

    private static bool MayHaveErrors(string name, byte[] bytes) =>
        name.EndsWith(".xml", StringComparison.OrdinalIgnoreCase) && bytes.AsSpan().IndexOf(" t=\"e\""u8) >= 0;

    private static byte[] ConvertSheet(byte[] sheet) =>
        Encoding.UTF8.GetBytes(ErrorType().Replace(Encoding.UTF8.GetString(sheet), "${start} t=\"str\""));

    [GeneratedRegex("(?<start><([a-z0-9]{1,10}:)?c( [^<>]{0,100}?)?) t=\"e\"")]
    private static partial Regex ErrorType();
}
