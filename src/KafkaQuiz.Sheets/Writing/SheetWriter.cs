using CsvHelper;

namespace KafkaQuiz.Sheets.Writing;

/// <summary>Writes tables as files that open rightly in Excel, Korean versions included. Nothing is written to the stream but asynchronously, so it may be a response.</summary>
public static class SheetWriter
{
    /// <summary>Content type of a CSV file.</summary>
    public const string CsvType = "text/csv; charset=utf-8";

    /// <summary>Content type of a workbook (.xlsx).</summary>
    public const string WorkbookType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /// <summary>Writes a CSV file: UTF-8 with a mark, by which Excel knows it, commas, and every text in quotes.</summary>
    /// <param name="file">Where to. It stays open.</param>
    /// <param name="zone">The zone of all times.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public static async Task WriteCsvAsync(Stream file, SheetTable table, TimeZoneInfo zone, CancellationToken cancellationToken = default)
    {
        await using var csv = CsvWriter.Create(file, new CsvWriterOptions { WriteByteOrderMark = true }, leaveOpen: true);
        foreach (string title in table.Titles) Write(csv, title, table.IsForUpload);
        await csv.EndRecordAsync(cancellationToken);
        await foreach (var row in table.Rows.WithCancellation(cancellationToken))
        {
            foreach (var value in row)
            {
                if (value.Number is { } number) csv.WriteField(number, "0.############################");
                else if (value.Time is { } time) csv.WriteField(Local(time, zone), "yyyy-MM-dd HH:mm:ss");
                else Write(csv, value.Text ?? "", table.IsForUpload);
            }

            await csv.EndRecordAsync(cancellationToken);
        }

        await csv.FlushAsync(cancellationToken);
    }

    /// <summary>Writes a workbook with a sheet for each table.</summary>
    /// <param name="file">Where to. It stays open.</param>
    /// <param name="tables">At least one table.</param>
    /// <param name="zone">The zone of all times.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public static Task WriteWorkbookAsync(Stream file, IReadOnlyList<SheetTable> tables, TimeZoneInfo zone, CancellationToken cancellationToken = default)
    {
        ArgumentOutOfRangeException.ThrowIfZero(tables.Count);
        return WorkbookWriter.WriteAsync(file, tables, zone, WorkbookWriter.LastRowOfExcel, cancellationToken);
    }

    /// <summary>The time of the zone, to the second.</summary>
    internal static DateTime Local(DateTimeOffset time, TimeZoneInfo zone)
    {
        var local = TimeZoneInfo.ConvertTime(time, zone).DateTime;
        return local.AddTicks(-(local.Ticks % TimeSpan.TicksPerSecond));
    }

    private static void Write(CsvWriter csv, string text, bool isForUpload)
    {
        if (text.Length == 0) csv.WriteField("");
        else if (isForUpload && ExcelText.ReadingOf(text) == ExcelReading.Value) csv.WriteField(text, CsvQuoting.Always);
        else csv.WriteField(ExcelText.ForCsv(text), CsvQuoting.Always);
    }
}
