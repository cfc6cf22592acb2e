using System.Globalization;
using System.Text;
using KafkaQuiz.Statistics;
using KafkaQuiz.Statistics.Items;
using KafkaQuiz.Web.Platform.Markdown.Figures;
using Microsoft.AspNetCore.Components;

namespace KafkaQuiz.Web.Features.Insights.Analysis.Pages;

/// <summary>A line of the chart.</summary>
/// <param name="Name">What stands at its end.</param>
/// <param name="Curve">Shares, 0 to 1, by fifth.</param>
/// <param name="IsMain">Drawn thick and with its intervals.</param>
internal sealed record CurveLine(string Name, IReadOnlyList<Estimate> Curve, bool IsMain);

/// <summary>Draws how a question fares with learners of different strength. Lines are told apart by their names, not by colour.</summary>
internal static class CurveSvg
{
    private const double Left = 40;
    private const double Right = 300;
    private const double Top = 10;
    private const double Bottom = 190;

    /// <summary>Least distance of two names.</summary>
    private const double NameHeight = 14;

    /// <summary>What a fifth is called.</summary>
    public static string Group(int group) => group switch
    {
        0 => T("하위 20%", "Lowest 20%"),
        ItemStatistics.Groups - 1 => T("상위 20%", "Highest 20%"),
        _ => T($"{group * 20}~{(group + 1) * 20}%", $"{group * 20} to {(group + 1) * 20}%"),
    };

    /// <param name="lines">The main line first.</param>
    /// <param name="label">What the picture shows, for who cannot see it.</param>
    public static MarkupString Draw(IReadOnlyList<CurveLine> lines, string label)
    {
        var svg = new StringBuilder();
        svg.Append(CultureInfo.InvariantCulture, $"<svg viewBox=\"0 0 360 214\" role=\"img\" aria-label=\"{FigureHtml.Text(label)}\">");
        for (int percent = 0; percent <= 100; percent += 25)
        {
            double y = Y(percent / 100.0);
            svg.Append(CultureInfo.InvariantCulture, $"<path class=\"grid\" d=\"M{Left} {y:0.#}H{Right}\"/><text class=\"scale\" x=\"{Left - 6}\" y=\"{y + 4:0.#}\">{percent}%</text>");
        }

        svg.Append(CultureInfo.InvariantCulture, $"<text class=\"first\" x=\"{Left}\" y=\"{Bottom + 18}\">{FigureHtml.Text(Group(0))}</text>")
            .Append(CultureInfo.InvariantCulture, $"<text class=\"last\" x=\"{Right}\" y=\"{Bottom + 18}\">{FigureHtml.Text(Group(ItemStatistics.Groups - 1))}</text>");
        // The main line lies above the others.
        foreach (var line in lines.Reverse()) Line(svg, line);
        Names(svg, lines);
        return new MarkupString(svg.Append("</svg>").ToString());
    }

    private static double X(int group) => Left + 12 + (group * (Right - Left - 24) / (ItemStatistics.Groups - 1));

    private static double Y(double share) => Bottom - (share * (Bottom - Top));

    private static void Line(StringBuilder svg, CurveLine line)
    {
        var points = line.Curve.Index().Where(point => point.Item.Value is not null).Select(point => (X: X(point.Index), Y: Y(point.Item.Value!.Value), point.Item.Between)).ToList();
        string name = line.IsMain ? "main" : "option";
        if (line.IsMain)
        {
            foreach (var (x, _, between) in points)
                if (between is { } ends) svg.Append(CultureInfo.InvariantCulture, $"<path class=\"interval\" d=\"M{x:0.#} {Y(ends.Low):0.#}V{Y(ends.High):0.#}\"/>");
        }

        svg.Append(CultureInfo.InvariantCulture, $"<path class=\"{name}\" d=\"");
        foreach (var (at, (x, y, _)) in points.Index()) svg.Append(CultureInfo.InvariantCulture, $"{(at == 0 ? 'M' : 'L')}{x:0.#} {y:0.#}");
        svg.Append("\"/>");
        foreach (var (x, y, _) in points) svg.Append(CultureInfo.InvariantCulture, $"<circle class=\"{name}\" cx=\"{x:0.#}\" cy=\"{y:0.#}\" r=\"{(line.IsMain ? 4 : 2.5)}\"/>");
    }

    // At the ends of the lines, pushed apart from the top down; what then leaves the picture is pushed back from the bottom up.
    private static void Names(StringBuilder svg, IReadOnlyList<CurveLine> lines)
    {
        var ends = lines.Where(line => line.Curve[^1].Value is not null).Select(line => (Line: line, Y: Y(line.Curve[^1].Value!.Value))).OrderBy(end => end.Y).ToArray();
        for (int at = 1; at < ends.Length; at++) ends[at].Y = Math.Max(ends[at].Y, ends[at - 1].Y + NameHeight);
        for (int at = ends.Length - 1; at >= 0; at--) ends[at].Y = Math.Min(ends[at].Y, at == ends.Length - 1 ? Bottom : ends[at + 1].Y - NameHeight);
        foreach (var (line, y) in ends)
            svg.Append(CultureInfo.InvariantCulture, $"<text class=\"{(line.IsMain ? "name main" : "name")}\" x=\"{Right + 2}\" y=\"{y + 4:0.#}\">{FigureHtml.Text(line.Name)}</text>");
    }
}
