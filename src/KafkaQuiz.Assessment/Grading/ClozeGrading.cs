using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Grading;

/// <summary>Grades the blanks of a text. A blank left empty, or one that cannot be read, is wrong; the others still count.</summary>
internal static class ClozeGrading
{
    public static GradedResponse Grade(ClozeVariant question, Response response)
    {
        JudgedBlank[] blanks = [.. question.Blanks.Select(blank => Judge(question, blank, response.Typed(blank.Field)))];
        PartVerdict[] parts = [.. blanks.Select(blank => blank.Verdict)];
        if (question.Blanks.All(blank => response.Typed(blank.Field) is null)) return Verdicts.Unanswered(question, parts);
        var graded = Verdicts.Graded(question, question.Scoring == ClozeScoring.PerBlank ? Verdicts.Share(parts) : Verdicts.All(parts), parts);
        var readings = blanks.Select((blank, index) => DescribeReading(index + 1, blank.ReadAs)).OfType<LocalizedText>().ToList();
        return graded with
        {
            Problem = blanks.Select((blank, at) => Of(at + 1, blank.Problem)).FirstOrDefault(problem => problem is not null),
            Reading = readings.Count == 0 ? null : readings.Aggregate((all, next) => new($"{all.Ko} · {next.Ko}", $"{all.En} · {next.En}")),
        };
    }

    private static LocalizedText? DescribeReading(int blank, string? readAs) =>
        Verdicts.ReadAs(readAs) is { } reading ? new($"빈칸 {blank}에서 {reading.Ko}", $"Blank {blank}: {reading.En}") : null;

    private static LocalizedText? Of(int blank, LocalizedText? problem) =>
        problem is null ? null : new($"빈칸 {blank}: {problem.Ko}", $"Blank {blank}: {problem.En}");

    private static JudgedBlank Judge(ClozeVariant question, VariantBlank blank, string? typed)
    {
        if (typed is null) return new(Part(blank, false, null));
        var context = new Lazy<QuestionContext>(() => QuestionContext.For(question, blank));
        return blank switch
        {
            MenuBlank menu => Judge(menu, typed),
            NumberBlank number => Judge(number, typed, context),
            TextBlank text => Judge(text, typed, context),
        };
    }

    private static JudgedBlank Judge(MenuBlank blank, string typed)
    {
        var option = blank.Options.FirstOrDefault(option => option.Key == typed);
        return new(Part(blank, option is { Correct: true }, option?.Text), option is null ? Verdicts.StalePage : null);
    }

    private static JudgedBlank Judge(NumberBlank blank, string typed, Lazy<QuestionContext> context)
    {
        var (value, problem, readAs) = new NumberAnswer(context, null, null).Read(typed);
        bool isRight = value is { } given && blank.Tolerance.Accepts(blank.Answer, given);
        return new(Part(blank, isRight, LocalizedText.Same(typed.Trim())), problem, readAs);
    }

    private static JudgedBlank Judge(TextBlank blank, string typed, Lazy<QuestionContext> context)
    {
        var reading = new TextReading(typed, context);
        return new(Part(blank, reading.Means(blank.Matches), LocalizedText.Same(typed.Trim())), ReadAs: reading.ReadAs);
    }

    private static PartVerdict Part(VariantBlank blank, bool right, LocalizedText? given) => new(blank.Name, right, blank.Why)
    {
        Given = given,
        Expected = blank is MenuBlank menu ? menu.Options.First(option => option.Correct).Text : LocalizedText.Same(blank.RightValue),
    };

    private sealed record JudgedBlank(PartVerdict Verdict, LocalizedText? Problem = null, string? ReadAs = null);
}
