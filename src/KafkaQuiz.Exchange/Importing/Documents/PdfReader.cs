using System.Text;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>Takes the letters and pictures of a PDF file with PdfPig. <see cref="PdfLayout"/> puts them in reading order.</summary>
internal static class PdfReader
{
    private const int MaxGlyphs = 2_000_000;
    private const int MaxPicturesOnPage = 200;

    // In points. Anything smaller is a bullet or a rule.
    private const double MinPictureSize = 12;

    // A scanner or a printer may stamp a line of text on a scanned page.
    private const int MaxLettersOnScan = 40;

    public static DocumentText Read(byte[] file)
    {
        var filters = new BoundedPdfFilters();
        try
        {
            using var document = PdfDocument.Open(file, new ParsingOptions { FilterProvider = filters });
            const int maxPages = ImportLimits.MaxPages;
            if (document.NumberOfPages > maxPages)
                throw new ImportException($"PDF가 {maxPages}쪽을 넘습니다. 파일을 나눠 주세요.", $"The PDF has more than {maxPages} pages. Split it.");

            var pages = new List<PdfPage>();
            var scans = new List<int>();
            foreach (var page in document.GetPages())
            {
                filters.EndPage();
                var glyphs = ReadLetters(page);
                var pictures = FindPictures(page).Take(MaxPicturesOnPage).ToLookup(bounds => bounds.Area > page.Width * page.Height / 2);
                if (glyphs.Count <= MaxLettersOnScan && pictures[true].Any()) scans.Add(page.Number);
                else pages.Add(new(page.Width, page.Height, [.. glyphs, .. pictures.SelectMany(same => same).Select(ToGlyph)]));
                if (pages.Sum(read => read.Glyphs.Count) > MaxGlyphs) throw DocumentText.TooLarge();
            }

            return new(PdfLayout.ToText(pages), scans);
        }
        catch (Exception error) when (error is not ImportException)
        {
            // PdfPig reports a malformed file with exceptions of many types.
            throw filters.IsExceeded ? DocumentText.TooLarge() : DocumentText.Damaged();
        }
    }

    // Slanted text is a watermark.
    private static List<PdfGlyph> ReadLetters(Page page) =>
    [
        .. page.Letters.Where(letter => letter.TextOrientation == TextOrientation.Horizontal && !letter.Value.All(char.IsControl))
            .Select(letter => new PdfGlyph(
                letter.Value is [>= 'ﬀ' and <= 'ﬆ'] ? letter.Value.Normalize(NormalizationForm.FormKC) : letter.Value,
                letter.StartBaseLine.X,
                letter.EndBaseLine.X,
                letter.StartBaseLine.Y,
                Math.Max(1, letter.PointSize))),
    ];

    private static PdfGlyph ToGlyph(PdfRectangle picture)
    {
        const double lineHeight = 10;
        return new(DocumentText.Picture, picture.Left, picture.Right, picture.Bottom, lineHeight);
    }

    private static IEnumerable<PdfRectangle> FindPictures(Page page)
    {
        var drawings = page.Paths.Where(path => path.IsStroked || path.IsFilled).SelectMany(path => path).Where(IsDrawing)
            .Select(path => path.GetBoundingRectangle()).OfType<PdfRectangle>().Where(bounds => bounds.Width > 2 * MinPictureSize);
        return page.GetImages().Select(image => image.BoundingBox).Concat(drawings)
            .Where(bounds => Math.Min(bounds.Width, bounds.Height) >= MinPictureSize);
    }

    /// <summary>Tables and frames have neither diagonals nor shapes that consist only of curves.</summary>
    private static bool IsDrawing(PdfSubpath path)
    {
        var lines = path.Commands.OfType<PdfSubpath.Line>().ToList();
        return lines.Count == 0
            || lines.Exists(line => Math.Min(Math.Abs(line.From.X - line.To.X), Math.Abs(line.From.Y - line.To.Y)) >= MinPictureSize);
    }
}
