using System.Text;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>A letter or a picture. Positions are in points from the lower left corner of its page.</summary>
internal sealed record PdfGlyph(string Text, double Left, double Right, double Baseline, double Size)
{
    public bool IsSpace => string.IsNullOrWhiteSpace(Text);

    public bool IsPicture => Text == DocumentText.Picture;
}

/// <summary>The glyphs on one baseline, from left to right.</summary>
internal sealed class PdfLine
{
    // Distances, as shares of the font size.
    private const double WordGap = 0.17;
    private const double CellGap = 1.2;
    private const double SameLine = 0.55;
    private const double Raised = 0.2;
    private const double Overprint = 0.08;

    private PdfLine(List<PdfGlyph> glyphs)
    {
        Glyphs = [.. glyphs.OrderBy(glyph => glyph.Left)];
        var visible = Glyphs.FindAll(glyph => !glyph.IsSpace);
        var largest = visible.MaxBy(glyph => glyph.Size)!;
        (Left, Right, Baseline, Size) = (visible[0].Left, visible[^1].Right, largest.Baseline, largest.Size);
        Text = Write();
    }

    public List<PdfGlyph> Glyphs { get; }

    public string Text { get; }

    public double Left { get; }

    public double Right { get; }

    public double Baseline { get; }

    public double Size { get; }

    /// <summary>From top to bottom.</summary>
    public static List<PdfLine> Group(IEnumerable<PdfGlyph> glyphs)
    {
        var rows = new List<List<PdfGlyph>>();
        foreach (var glyph in glyphs.OrderByDescending(glyph => glyph.Baseline))
        {
            if (rows is [.., [var first, ..] row] && first.Baseline - glyph.Baseline <= SameLine * glyph.Size) row.Add(glyph);
            else rows.Add([glyph]);
        }

        return [.. rows.Where(row => row.Exists(glyph => !glyph.IsSpace)).Select(row => new PdfLine(row))];
    }

    public bool Crosses(double x) =>
        Glyphs.Exists(glyph => !glyph.IsSpace && glyph.Left - (glyph.Size / 3) < x && x < glyph.Right + (glyph.Size / 3));

    private bool IsRaised(PdfGlyph glyph) => glyph.Size < Size && glyph.Baseline - Baseline > Raised * Size && !glyph.IsPicture;

    private string Write()
    {
        var text = new StringBuilder();
        PdfGlyph? previous = null;
        bool hasSpace = false;
        bool printsSpaces = Glyphs.Exists(glyph => glyph.IsSpace);
        foreach (var glyph in Glyphs)
        {
            // Bold may be imitated by printing a letter twice.
            hasSpace |= glyph.IsSpace;
            if (glyph.IsSpace || (glyph.Text == previous?.Text && glyph.Left - previous.Left < Overprint * glyph.Size)) continue;
            if (previous is not null)
            {
                double gap = (glyph.Left - previous.Right) / glyph.Size;

                // Word sets Hangul a quarter of a letter apart from Latin letters and digits.
                double wordGap = (glyph.Text[0] >= '가') != (previous.Text[0] >= '가') && printsSpaces ? 2 * WordGap : WordGap;
                if (gap > CellGap) text.Append('\t');
                else if (hasSpace || gap > wordGap) text.Append(' ');
                else if (IsRaised(glyph) && !IsRaised(previous)) text.Append('^');
            }

            text.Append(glyph.Text);
            (previous, hasSpace) = (glyph, false);
        }

        return text.ToString();
    }
}
