using KafkaQuiz.Exchange.Importing.Texts;
using UglyToad.PdfPig.Annotations;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Graphics;
using UglyToad.PdfPig.Graphics.Colors;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>Works out the formatting of a page's letters. A PDF stores none: struck-out text is text with a line drawn over it.</summary>
internal sealed class PdfPaint
{
    private const int MaxShapes = 5000;

    // In points.
    private const double MaxRuleThickness = 2;
    private const int MaxRuleDistance = 20;

    // TeX calls its bold fonts "bold extended".
    private static readonly string[] boldNames = ["Bold", "CMBX", "SFBX"];

    private readonly Page page;
    private readonly PdfLayers? layers;
    private readonly List<PdfRectangle> backgrounds;
    private readonly List<PdfRectangle> highlights;
    private readonly HashSet<Letter> struck = [];
    private readonly HashSet<Letter> underlined;
    private readonly bool isRecognisedScan;

    /// <param name="images">Where it has images, of any size.</param>
    /// <param name="layers">Null if nothing on it can cover a letter.</param>
    public PdfPaint(Page page, List<PdfRectangle> images, PdfLayers? layers)
    {
        this.page = page;
        bool hasScan = images.Exists(image => image.Area > page.Width * page.Height / 2);
        this.layers = hasScan && layers is { IsMostlyCovered: true } ? null : layers;
        var painted = page.Paths.Where(path => IsFilled(path) || IsStroked(path)).Take(MaxShapes).ToList();
        backgrounds = [.. painted.Where(IsFilled).Select(path => path.GetBoundingRectangle()).OfType<PdfRectangle>(), .. images];
        var rules = painted.SelectMany(FindRules).Concat(images).Take(MaxShapes).ToList();
        VerticalRules = rules.FindAll(rule => rule.Width <= MaxRuleThickness && rule.Height > MaxRuleThickness);
        HorizontalRules = rules.FindAll(rule => rule.Height <= MaxRuleThickness && rule.Width > MaxRuleThickness);

        var byBaseline = page.Letters.ToLookup(letter => (int)letter.StartBaseLine.Y);
        struck.UnionWith(HorizontalRules.SelectMany(rule => FindRuled(rule, byBaseline, 0.15, 0.5)));
        underlined = [.. HorizontalRules.SelectMany(rule => FindRuled(rule, byBaseline, -0.3, 0))];
        var annotations = ReadAnnotations(page);
        var strikeOuts = FindMarkedAreas(annotations, AnnotationType.StrikeOut);
        struck.UnionWith(page.Letters.Where(letter => Covers(strikeOuts, letter)));
        highlights = FindMarkedAreas(annotations, AnnotationType.Highlight);
        Overlays = [.. annotations.Where(IsOverlay).Select(annotation => annotation.Rectangle)];

        // Text recognition lays its result invisibly over the scan.
        isRecognisedScan = page.Letters.Count(IsUnpainted) * 2 > page.Letters.Count;
    }

    /// <summary>The borders between the columns of tables.</summary>
    public List<PdfRectangle> VerticalRules { get; }

    /// <summary>Borders, underlining and the bars of fractions. Some programs paint them as images.</summary>
    public List<PdfRectangle> HorizontalRules { get; }

    /// <summary>Where a text, a drawing or a cover was added to the finished PDF.</summary>
    public List<PdfRectangle> Overlays { get; }

    /// <summary>Null for a pattern.</summary>
    public static Colour? ToColour(IColor? colour)
    {
        if (colour is null || colour.ColorSpace == ColorSpace.Pattern) return null;
        var (red, green, blue) = colour.ToRGBValues();
        return new((int)(red * 255), (int)(green * 255), (int)(blue * 255));
    }

    public RunFormat GetFormat(Letter letter)
    {
        var colour = ToColour(letter.Color);
        var emphasis = colour?.Emphasis ?? Emphasis.None;
        if (letter.FontDetails?.IsBold == true || boldNames.Any(name => letter.FontName?.Contains(name, StringComparison.Ordinal) == true))
            emphasis |= Emphasis.Bold;
        if (letter.RenderingMode == TextRenderingMode.FillThenStroke) emphasis |= Emphasis.Bold;
        if (underlined.Contains(letter)) emphasis |= Emphasis.Underline;
        if (Covers(highlights, letter)) emphasis |= Emphasis.Highlight;
        return new(emphasis, TextPosition.Baseline, GetVisibility(letter, colour));
    }

    private static bool IsFilled(PdfPath path) => path.IsFilled && ToColour(path.FillColor) is not { IsWhite: true };

    private static bool IsStroked(PdfPath path) => path.IsStroked && ToColour(path.StrokeColor) is not { IsWhite: true };

    private static bool IsUnpainted(Letter letter) => letter.RenderingMode == TextRenderingMode.Neither;

    private static bool IsOverlay(Annotation annotation) => annotation.Type
        is AnnotationType.FreeText or AnnotationType.Square or AnnotationType.Circle or AnnotationType.Polygon or AnnotationType.PolyLine
        or AnnotationType.Line or AnnotationType.Ink or AnnotationType.Stamp;

    // Some programs stroke a line, and others fill a thin rectangle.
    private static IEnumerable<PdfRectangle> FindRules(PdfPath path) => (IsStroked(path)
        ? path.SelectMany(part => part.Commands.OfType<PdfSubpath.Line>()).Select(line => line.GetBoundingRectangle())
        : path.Select(part => part.GetBoundingRectangle())).OfType<PdfRectangle>();

    private static PdfPoint GetCentre(Letter letter) =>
        new((letter.StartBaseLine.X + letter.EndBaseLine.X) / 2, letter.StartBaseLine.Y + (letter.PointSize / 3));

    private static bool Covers(List<PdfRectangle> areas, Letter letter)
    {
        var centre = GetCentre(letter);
        return areas.Exists(area => area.Left <= centre.X && centre.X <= area.Right && area.Bottom <= centre.Y && centre.Y <= area.Top);
    }

    private static List<Annotation> ReadAnnotations(Page page)
    {
        try
        {
            return [.. page.GetAnnotations().Take(MaxShapes)];
        }
        catch (Exception error) when (PdfReader.IsDamage(error))
        {
            // A broken link or form field must not cost the page its text.
            return [];
        }
    }

    private static List<PdfRectangle> FindMarkedAreas(List<Annotation> annotations, AnnotationType type)
    {
        var areas = annotations.Where(mark => mark.Type == type).SelectMany(mark => mark.QuadPoints);
        return [.. areas.Select(quad => PdfShape.Enclose([.. quad.Points]))];
    }

    /// <summary>The letters along a rule that is within a range of heights above their baseline, as shares of their size.</summary>
    private static List<Letter> FindRuled(PdfRectangle rule, ILookup<int, Letter> byBaseline, double from, double to)
    {
        double height = (rule.Top + rule.Bottom) / 2;
        bool IsAlong(Letter letter) => (height - letter.StartBaseLine.Y) / letter.PointSize is var rise && from < rise && rise < to
            && GetCentre(letter).X > rule.Left && GetCentre(letter).X < rule.Right;
        var ruled = Enumerable.Range(-MaxRuleDistance, 2 * MaxRuleDistance).SelectMany(below => byBaseline[(int)height - below])
            .Where(IsAlong).ToList();
        if (ruled.Count == 0) return [];

        // The border of a box may run behind the box's title, but it does not end where that text does.
        double margin = ruled[0].PointSize;
        double left = ruled.Min(letter => letter.StartBaseLine.X);
        double right = ruled.Max(letter => letter.EndBaseLine.X);
        return rule.Left > left - margin && rule.Right < right + margin ? ruled : [];
    }

    private Visibility GetVisibility(Letter letter, Colour? colour)
    {
        var centre = GetCentre(letter);
        bool isOffPage = Math.Min(centre.X, centre.Y) < 0 || Math.Max(centre.X, centre.Y) > Math.Max(page.Width, page.Height);
        if (isOffPage || (IsUnpainted(letter) && !isRecognisedScan)) return Visibility.Hidden;
        if (layers?.IsCovered(letter) == true) return Visibility.Invisible;
        if (struck.Contains(letter)) return Visibility.Struck;
        bool isWhite = colour is { IsWhite: true } && letter.RenderingMode == TextRenderingMode.Fill;
        return isWhite && !Covers(backgrounds, letter) ? Visibility.Invisible : Visibility.Shown;
    }
}
