using System.Globalization;
using System.Text;
using KafkaQuiz.Web.Markdown.Figures;
using Microsoft.AspNetCore.Components;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Reviews.Pages;

/// <summary>Draws how many questions fall on each of the next days, as bars with their numbers. The table beside it says the same.</summary>
internal static class AheadSvg
{
    private const double Step = 25;
    private const double Width = 18;
    private const double Top = 18;
    private const double Bottom = 118;

    public static MarkupString Draw(ReviewSchedule schedule)
    {
        var svg = new StringBuilder();
        int total = schedule.Ahead.Sum(day => day.Questions), most = Math.Max(1, schedule.Ahead.Max(day => day.Questions));
        var label = T(
            $"앞으로 {ReviewSchedule.DaysAhead}일 동안 복습할 문제 {total}개. 날짜별 문제 수는 아래 표에 있습니다.",
            $"Reviews in the next {ReviewSchedule.DaysAhead} days: {Plural(total, "question")}. The table below lists each day.");
        svg.Append(CultureInfo.InvariantCulture, $"<svg viewBox=\"0 0 {Step * ReviewSchedule.DaysAhead} 140\" role=\"img\" aria-label=\"{FigureHtml.Text(label)}\">");
        foreach (var (at, (day, questions)) in schedule.Ahead.Index())
        {
            double left = (at * Step) + ((Step - Width) / 2), height = questions * (Bottom - Top) / most, middle = (at * Step) + (Step / 2);
            svg.Append(CultureInfo.InvariantCulture, $"<rect class=\"{(at == 0 ? "today" : day == schedule.Exam ? "exam" : "day")}\" x=\"{left:0.#}\" y=\"{Bottom - height:0.#}\" width=\"{Width}\" height=\"{height:0.#}\" rx=\"2\"/>");
            if (questions > 0) svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{middle:0.#}\" y=\"{Bottom - height - 5:0.#}\">{questions}</text>");
            svg.Append(CultureInfo.InvariantCulture, $"<text class=\"date\" x=\"{middle:0.#}\" y=\"{Bottom + 16}\">{(day == schedule.Exam ? T("시험", "exam") : day.Day.ToString(CultureInfo.InvariantCulture))}</text>");
        }

        return new MarkupString(svg.Append(CultureInfo.InvariantCulture, $"<path class=\"ground\" d=\"M0 {Bottom}H{Step * ReviewSchedule.DaysAhead}\"/></svg>").ToString());
    }

    /// <summary>A day as the table and the texts write it.</summary>
    public static string Day(DateOnly day) => day.ToString(T("M월 d일", "d MMM"), CultureInfo.InvariantCulture);
}
