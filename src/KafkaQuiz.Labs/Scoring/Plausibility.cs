using System.Globalization;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>Tells a wrong number that a calculation may have given from one that was made up.</summary>
internal static class Plausibility
{
    private const double RoundNumberFactor = 3;
    private const double CalculatedFactor = 10;

    /// <summary>Also covers 1,024 for 1,000.</summary>
    private const double UnitTolerance = 0.03;

    private static readonly double[] unitFactors = [24, 60, 3_600, 86_400, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9];

    public static bool IsPlausible(decimal given, decimal right)
    {
        if (given == 0 || Math.Sign(given) != Math.Sign(right)) return false;
        double ratio = (double)given / (double)right;
        double factor = Math.Max(ratio, 1 / ratio);
        if (factor <= RoundNumberFactor) return true;

        // A number such as 1 or 500 is within a factor of ten of many results, and shows no calculation.
        if (CountSignificantDigits(given) < 2) return false;
        return factor <= CalculatedFactor || Array.Exists(unitFactors, unit => Math.Abs((factor / unit) - 1) <= UnitTolerance);
    }

    private static int CountSignificantDigits(decimal number) =>
        string.Concat(number.ToString(CultureInfo.InvariantCulture).Where(char.IsAsciiDigit)).Trim('0').Length;
}
