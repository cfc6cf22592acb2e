using System.Globalization;
using System.Text.Json;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>A grade as the LMS holds it (Assignment and Grade Services 2.0, section 3.3).</summary>
/// <param name="Subject">The learner's id in the LMS.</param>
/// <param name="Score">Null if the cell was cleared. Canvas reports an excuse this way.</param>
/// <param name="Maximum">What the score is out of.</param>
internal sealed record PlatformResult(string Subject, double? Score, double Maximum)
{
    private const double FullMarks = 1_000_000;

    /// <summary>An LMS may round to hundredths of a point.</summary>
    private const double Tolerance = 0.0051;

    public int? Millionths =>
        Score is { } score ? (int)Math.Clamp(Math.Round(score / Maximum * FullMarks), int.MinValue, int.MaxValue) : null;

    /// <returns>Null for an entry that cannot be read.</returns>
    public static PlatformResult? Parse(JsonElement result)
    {
        if (result.MemberText("userId") is not { } subject) return null;
        if (ReadNumber(result, "resultScore") is not { } score) return new PlatformResult(subject, Score: null, Maximum: 1);
        double maximum = ReadNumber(result, "resultMaximum") ?? 1;
        return maximum > 0 ? new PlatformResult(subject, score, maximum) : null;
    }

    public static double? ReadNumber(JsonElement parent, string name)
    {
        bool isNumber = double.TryParse(parent.MemberText(name), NumberStyles.Float, CultureInfo.InvariantCulture, out double number);
        return isNumber && double.IsFinite(number) ? number : null;
    }

    public bool Matches(int? millionths)
    {
        if (Score is not { } score) return millionths is null;
        return millionths is { } other && Math.Abs(score - (other / FullMarks * Maximum)) <= Tolerance;
    }
}
