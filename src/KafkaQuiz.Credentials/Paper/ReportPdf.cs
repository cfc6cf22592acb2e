using PdfSharp;
using PdfSharp.Drawing;
using PdfSharp.Pdf;
using PdfSharp.UniversalAccessibility;
using static KafkaQuiz.Credentials.Paper.PaperColours;

namespace KafkaQuiz.Credentials.Paper;

/// <summary>Prints a <see cref="Report"/> on A4. Every bar has its value as text, which screen readers get. Lengths are points.</summary>
public static class ReportPdf
{
    private const double Left = 50;
    private const double Width = 495;
    private const double Top = 36;
    private const double Bottom = 785;
    private const double LabelWidth = 245;
    private const double BarLeft = Left + LabelWidth + 12;
    private const double BarWidth = 200;
    private const double MaxBarPitch = 21;
    private const double MaxPairPitch = 29;

    /// <summary>The room for a chart's heading, three lines of summary and the legend.</summary>
    private const double MaxChartHead = 99;

    /// <summary>Returns the PDF file.</summary>
    public static byte[] Write(Report report)
    {
        using var document = new PdfDocument();
        document.Info.Title = $"{report.Kind} · {report.Title}";
        var structure = UAManager.ForDocument(document);
        structure.SetDocumentLanguage(report.Language);
        foreach (var (index, charts) in report.Pages.Index())
        {
            var page = document.AddPage();
            page.Size = PageSize.A4;
            using var canvas = XGraphics.FromPdfPage(page);
            var sheet = new Sheet(canvas, structure.StructureBuilder);
            DrawCharts(sheet, charts, index == 0 ? DrawHead(sheet, report) : Top);
            sheet.Paragraph(report.Footer, new(Left, 808), Width - 40, 8, Soft);
            sheet.Line($"{index + 1} / {report.Pages.Count}", Left + Width, 808, 8, Soft, XStringFormats.BaseLineRight);
        }

        using var file = new MemoryStream();
        document.Save(file, closeStream: false);
        return file.ToArray();
    }

    /// <returns>Where the head ends.</returns>
    private static double DrawHead(Sheet sheet, Report report)
    {
        const double gap = 9;
        const double tileHeight = 64;
        sheet.Paragraph(report.Kind, new(Left, 66), Width, 11, Accent);
        double y = sheet.Paragraph(report.Title, new(Left, 95), Width, 21, Ink, 2, PdfBlockLevelElementTag.Heading1);
        y = sheet.Paragraph(report.Subtitle, new(Left, y + 22), Width, 9.5, Soft, 3) + 18;

        double tileWidth = ((Width + gap) / report.Figures.Count) - gap;
        foreach (var (index, (label, value)) in report.Figures.Index())
        {
            double x = Left + (index * (tileWidth + gap));
            Fill(sheet, Background, new(x, y, tileWidth, tileHeight));
            sheet.Paragraph(label, new(x + 12, y + 20), tileWidth - 20, 9, Soft);
            sheet.Paragraph(value, new(x + 12, y + 49), tileWidth - 20, 22, Accent);
        }

        return y + tileHeight;
    }

    private static void DrawCharts(Sheet sheet, IReadOnlyList<ReportChart> charts, double y)
    {
        double room = Bottom - y - (charts.Count * MaxChartHead);
        double wanted = charts.SelectMany(chart => chart.Rows).Sum(GetMaxHeight);
        double scale = wanted > room ? room / wanted : 1;
        foreach (var chart in charts)
        {
            sheet.Paragraph(chart.Title, new(Left, y + 32), Width, 13, Ink, 1, PdfBlockLevelElementTag.Heading2);
            Fill(sheet, Faint, new(Left, y + 38, Width, 0.6));
            y = sheet.Paragraph(chart.Summary, new(Left, y + 53), Width, 9, Soft, 3) + 9;
            if (chart.Legend.Count > 0 && chart.Rows.Count > 0) y = DrawLegend(sheet, chart.Legend, y);
            foreach (var row in chart.Rows)
            {
                double height = GetMaxHeight(row) * scale;
                DrawRow(sheet, row, y, height);
                y += height;
            }
        }
    }

    private static double DrawLegend(Sheet sheet, IReadOnlyList<string> legend, double y)
    {
        foreach (var (index, name) in legend.Index())
        {
            double x = BarLeft + (index * BarWidth / legend.Count);
            Fill(sheet, GetColour(index, legend.Count), new(x, y + 1, 7, 7));
            sheet.Line(name, x + 11, y + 7.5, 8, Soft, XStringFormats.BaseLineLeft);
        }

        return y + 9;
    }

    private static void DrawRow(Sheet sheet, ReportRow row, double top, double height)
    {
        sheet.Paragraph(row.Label, new(Left, top + (height / 2) + 3), LabelWidth, Math.Min(8.5, height * 0.8), Ink);
        double pitch = height * 0.7 / row.Bars.Count;
        double size = Math.Min(8.5, pitch);
        foreach (var (index, (share, text)) in row.Bars.Index())
        {
            double middle = top + (height * 0.15) + ((index + 0.5) * pitch);
            var bar = new XRect(BarLeft, middle - (pitch * 0.4), BarWidth, pitch * 0.8);
            Fill(sheet, Background, bar);
            bar.Width *= Math.Clamp(share, 0, 1);
            if (bar.Width > 0) Fill(sheet, GetColour(index, row.Bars.Count), bar);
            sheet.Line(text, Left + Width, middle + (size * 0.35), size, Ink, XStringFormats.BaseLineRight);
        }
    }

    private static double GetMaxHeight(ReportRow row) => row.Bars.Count > 1 ? MaxPairPitch : MaxBarPitch;

    private static XColor GetColour(int series, int count) => series == count - 1 ? Accent : Faint;

    private static void Fill(Sheet sheet, XColor colour, XRect area) =>
        sheet.Decorate(canvas => canvas.DrawRectangle(new XSolidBrush(colour), area));
}
