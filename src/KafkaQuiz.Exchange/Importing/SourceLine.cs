namespace KafkaQuiz.Exchange.Importing;

/// <summary>A line of a text, or a cell of a sheet, and what the import made of it.</summary>
/// <param name="Number">The line or row, from 1.</param>
/// <param name="Text">As it is written, cut off after 1,000 characters. A cell begins with its column's header.</param>
/// <param name="Parts">The parts of the question that it went into.</param>
public sealed record SourceLine(int Number, string Text, QuestionParts Parts)
{
    private const int MaxLength = 1000;

    /// <summary>The names of its parts in lower case, as the API and the command line print them; empty if it is unused.</summary>
    public IReadOnlyList<string> PartNames =>
    [
        .. from part in Enum.GetValues<QuestionParts>()
           where part != QuestionParts.None && Parts.HasFlag(part)
           select part.ToString().ToLowerInvariant(),
    ];

    // One row of an answer table is listed with each of its questions, so its length would multiply.
    internal static SourceLine Create(int number, string text, QuestionParts parts)
    {
        if (text.Length <= MaxLength)
            return new(number, text, parts);
        int end = char.IsHighSurrogate(text[MaxLength - 1]) ? MaxLength - 1 : MaxLength;
        return new(number, text[..end] + "…", parts);
    }
}

/// <summary>The parts of a question. One line may hold several.</summary>
[Flags]
public enum QuestionParts
{
    /// <summary>The line is unused.</summary>
    None = 0,

    /// <summary>What is asked, with its passage.</summary>
    Stem = 1,

    /// <summary>One or more choices.</summary>
    Choice = 2,

    /// <summary>The right answer.</summary>
    Key = 4,

    /// <summary>The explanation, or feedback for a choice.</summary>
    Explanation = 8,

    /// <summary>The question's points, kind or source.</summary>
    Setting = 16,
}
