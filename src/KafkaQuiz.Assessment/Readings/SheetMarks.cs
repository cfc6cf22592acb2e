using KafkaQuiz.Assessment.Grading;

namespace KafkaQuiz.Assessment.Readings;

/// <summary>How far the answers of a reader, who saw no key, agree with the keys of the questions.</summary>
/// <param name="Answers">Every answer to what a question asks today. Those to an earlier text of it do not count.</param>
/// <param name="Unread">The questions that have none, in their order.</param>
public sealed record SheetMarks(IReadOnlyList<MarkedAnswer> Answers, IReadOnlyList<Question> Unread)
{
    /// <summary>Least share of the answers that must earn every point: 99 %.</summary>
    private static readonly Fraction least = new(99, 100);

    /// <summary>Number of answers that earn every point.</summary>
    public int Agreed => Answers.Count(answer => answer.Agrees);

    /// <summary>Their share; 0 where there is no answer.</summary>
    public Fraction Agreement => Answers.Count == 0 ? Fraction.Zero : new(Agreed, Answers.Count);

    /// <summary>Whether so many agree that the rest may be the reader's slips.</summary>
    public bool IsEnough => Agreement >= least;

    /// <summary>Grades the answers as learners' are graded.</summary>
    /// <param name="questions">The questions of today.</param>
    /// <param name="answers">From one sheet or several.</param>
    public static SheetMarks Of(IReadOnlyList<Question> questions, IEnumerable<SheetAnswer> answers)
    {
        var known = questions.ToDictionary(question => question.Id, StringComparer.Ordinal);
        var marked = new List<MarkedAnswer>();
        foreach (var answer in answers)
        {
            if (known.TryGetValue(answer.QuestionId, out var question) && question.ContentHash.StartsWith(answer.Hash, StringComparison.Ordinal))
                marked.Add(Mark(question, answer));
        }

        var read = marked.Select(answer => answer.Answer.QuestionId).ToHashSet(StringComparer.Ordinal);
        return new(marked, [.. questions.Where(question => !read.Contains(question.Id))]);
    }

    private static MarkedAnswer Mark(Question question, SheetAnswer answer)
    {
        var variant = question.Vary(QuestionSheet.Seed);
        string right = ShortAnswer.Write(variant, variant.RightResponse());
        if (ShortAnswerReader.Read(variant, answer.Text, out var problem) is not { } response)
            return new(answer, question.Kind, right, false, problem);
        var graded = Grader.Grade(variant, response);
        return new(answer, question.Kind, right, graded.IsRight, graded.Problem);
    }
}

/// <summary>An answer of a sheet, graded.</summary>
/// <param name="Answer">What was written.</param>
/// <param name="Right">A right answer in the same form.</param>
/// <param name="Agrees">Whether it earns every point.</param>
/// <param name="Problem">Why it could not be read, or null.</param>
public sealed record MarkedAnswer(SheetAnswer Answer, QuestionKind Kind, string Right, bool Agrees, LocalizedText? Problem);
