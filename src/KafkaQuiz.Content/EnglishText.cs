using System.Globalization;

namespace KafkaQuiz.Content;

/// <summary>English grammar for messages that contain a number.</summary>
public static class EnglishText
{
    /// <summary>A number with a noun that has a regular plural: <c>1 account</c>, <c>2.5 points</c>.</summary>
    public static string Plural(decimal count, string noun)
    {
        string number = count.ToString("0.##", CultureInfo.InvariantCulture);
        return number == "1" ? $"1 {noun}" : $"{number} {noun}s";
    }
}
