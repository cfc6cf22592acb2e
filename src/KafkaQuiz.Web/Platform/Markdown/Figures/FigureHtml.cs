using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using KafkaQuiz.Content.Figures;

namespace KafkaQuiz.Web.Platform.Markdown.Figures;

/// <summary>
/// Draws a figure as HTML: text stays text, so that it wraps on a phone and takes the colours of the page. To a screen reader the figure is one
/// picture with its description.
/// </summary>
internal static class FigureHtml
{
    public static string Of(Figure figure) => figure switch
    {
        StepsFigure steps => Steps(steps),
        LogFigure log => Drawn(figure, "log", html => log.Rows.ToList().ForEach(row => Log(html, row))),
        BoxesFigure boxes => Drawn(figure, "boxes", html => Boxes(html, boxes)),
        FlowFigure flow => Drawn(figure, "flow", html => FlowSvg.Draw(html, flow)),
        BarsFigure bars => Drawn(figure, "bars", html => Bars(html, bars)),
    };

    private static string Drawn(Figure figure, string kind, Action<StringBuilder> draw)
    {
        string focus = figure is FlowFigure or LogFigure ? " tabindex=\"0\"" : "";
        var html = new StringBuilder($"<figure class=\"drawn {kind}\"><div role=\"img\" aria-label=\"{Text(figure.Alt)}\"{focus}>");
        draw(html);
        return html.Append("</div></figure>").ToString();
    }

    public static string Text(string text) => HtmlEncoder.Default.Encode(text);

    private static string Steps(StepsFigure figure)
    {
        var tabs = figure.Steps.Select((step, index) => (T($"{index + 1}단계", $"Step {index + 1}"), $"<p>{Text(step.Say)}</p>{Of(step.Figure)}"));
        return TabsHtml.Render(figure.Alt, [.. tabs]);
    }

    private static void Log(StringBuilder html, LogRow row)
    {
        html.Append(CultureInfo.InvariantCulture, $"<div class=\"row\"><span class=\"name\">{Text(row.Name)}</span><table><tr>");
        var marked = row.Marks.Select(mark => mark.Offset).ToHashSet();
        int last = marked.Contains(row.To + 1) ? row.To + 1 : row.To;
        for (int offset = row.From; offset <= last; offset++)
        {
            string state = offset > row.To ? " next" : row.Gone.Contains(offset) ? " gone" : "";
            if (marked.Contains(offset)) state += " marked";
            if (last >= 1000) state += last >= 100_000 ? " very-long" : " long";
            html.Append(CultureInfo.InvariantCulture, $"<td class=\"record{state}\">{offset}</td>");
        }

        // The last column takes the remaining width.
        html.Append("<td></td></tr>");
        foreach (var (offset, label) in row.Marks.OrderBy(mark => mark.Offset))
            LogLabel(html, Text(label), before: offset - row.From, after: last - offset);
        html.Append("</table></div>");
    }

    /// <summary>A label on a line of its own, with an arrow in the column of its record. The text goes to the side with room.</summary>
    private static void LogLabel(StringBuilder html, string label, int before, int after)
    {
        const int ColumnsForLabel = 5;
        bool isOnTheLeft = before >= ColumnsForLabel;
        html.Append("<tr class=\"marks\">");
        if (before > 0) html.Append(CultureInfo.InvariantCulture, $"<td colspan=\"{before}\">{(isOnTheLeft ? label : "")}</td>");
        html.Append("<td class=\"pointer\">↑</td>");
        html.Append(CultureInfo.InvariantCulture, $"<td colspan=\"{after + 1}\">{(isOnTheLeft ? "" : label)}</td></tr>");
    }

    private static void Boxes(StringBuilder html, BoxesFigure figure)
    {
        string group = "";
        foreach (var box in figure.Boxes)
        {
            if (box.Group != group)
            {
                if (group.Length > 0) html.Append("</div>");
                group = box.Group;
                if (group.Length > 0) html.Append(CultureInfo.InvariantCulture, $"<div class=\"group\"><span class=\"name\">{Text(group)}</span>");
            }

            Box(html, box);
        }

        if (group.Length > 0) html.Append("</div>");
    }

    private static void Box(StringBuilder html, FigureBox box)
    {
        html.Append(CultureInfo.InvariantCulture, $"<div class=\"box{(box.IsDown ? " down" : "")}\"><span class=\"name\">{Text(box.Name)}</span>");
        foreach (var item in box.Items)
        {
            string role = item.Role switch { ItemRole.Leader => T("리더", "leader"), ItemRole.Follower => T("팔로워", "follower"), ItemRole.Behind => T("뒤처짐", "behind"), _ => "" };
            html.Append(CultureInfo.InvariantCulture, $"<span class=\"item {item.Role.ToString().ToLowerInvariant()}\">{Text(item.Text)}{(role.Length == 0 ? "" : $" <small>{role}</small>")}</span>");
        }

        html.Append("</div>");
    }

    private static void Bars(StringBuilder html, BarsFigure figure)
    {
        decimal most = Math.Max(figure.Bars.Max(bar => bar.Amount), 1e-9m);
        // "60%", as in the text beside it, but "125 MB/s".
        string unit = figure.Unit.StartsWith('%') ? figure.Unit : $" {figure.Unit}";
        foreach (var (name, amount) in figure.Bars)
        {
            html.Append(CultureInfo.InvariantCulture,
                $"<div class=\"bar\"><span class=\"name\">{Text(name)}</span><svg viewBox=\"0 0 100 10\" preserveAspectRatio=\"none\"><rect width=\"{Math.Max(amount / most * 100, 0.5m):0.##}\" height=\"10\"/></svg><span class=\"amount\">{amount:#,0.##}{Text(unit)}</span></div>");
        }
    }
}
