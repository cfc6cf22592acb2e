using System.Globalization;
using System.Text.Json;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>A grade as the LMS holds it (Assignment and Grade Services 2.0, section 3.3).</summary>
internal sealed record PlatformResult(string Subject, double Score, double Maximum)
{
    private const double FullMarks = 1_000_000;

    /// <summary>An LMS may round to hundredths of a point.</summary>
    private const double Tolerance = 0.0051;

    public int Millionths => (int)Math.Clamp(Math.Round(Score / Maximum * FullMarks), int.MinValue, int.MaxValue);

    /// <returns>Null for an empty cell.</returns>
    public static PlatformResult? Parse(JsonElement result)
    {
        if (result.MemberText("userId") is not { } subject || ReadNumber(result, "resultScore") is not { } score) return null;
        double maximum = ReadNumber(result, "resultMaximum") ?? 1;
        return maximum > 0 ? new PlatformResult(subject, score, maximum) : null;
    }

    public bool Matches(int? millionths) => millionths is { } other && Math.Abs(Score - (other / FullMarks * Maximum)) <= Tolerance;

    private static double? ReadNumber(JsonElement parent, string name)
    {
        bool isNumber = double.TryParse(parent.MemberText(name), NumberStyles.Float, CultureInfo.InvariantCulture, out double number);
        return isNumber && double.IsFinite(number) ? number : null;
    }
}
