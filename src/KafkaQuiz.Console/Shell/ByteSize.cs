using System.Globalization;

namespace KafkaQuiz.Console.Shell;

/// <summary>Sizes as df and du print them: in powers of 1024, rounded up.</summary>
internal static class ByteSize
{
    private const string Units = "KMGT";

    public static string InBlocks(long bytes, long blockSize) =>
        ((bytes + blockSize - 1) / blockSize).ToString(CultureInfo.InvariantCulture);

    /// <summary>As with <c>-h</c>: 512, 1.5K, 20M.</summary>
    public static string Abbreviate(long bytes)
    {
        if (bytes < 1024)
            return bytes.ToString(CultureInfo.InvariantCulture);

        var amount = bytes / 1024m;
        var unit = 0;
        while (amount > 1023 && unit < Units.Length - 1)
        {
            amount /= 1024;
            unit++;
        }

        var tenths = Math.Ceiling(amount * 10) / 10;
        return tenths < 10
            ? string.Create(CultureInfo.InvariantCulture, $"{tenths:0.0}{Units[unit]}")
            : string.Create(CultureInfo.InvariantCulture, $"{Math.Ceiling(amount):0}{Units[unit]}");
    }

    /// <summary>The size at the start of a line, for <c>sort -h</c>; 0 if there is none.</summary>
    public static double Parse(string line)
    {
        var text = line.TrimStart();
        var length = text.TakeWhile(character => char.IsAsciiDigit(character) || character == '.').Count();
        if (!double.TryParse(text.AsSpan(0, length), CultureInfo.InvariantCulture, out var amount))
            return 0;
        return amount * Math.Pow(1024, Units.IndexOf(text.ElementAtOrDefault(length), StringComparison.Ordinal) + 1);
    }
}
