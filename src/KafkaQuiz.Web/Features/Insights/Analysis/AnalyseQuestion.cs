using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Statistics.Items;

namespace KafkaQuiz.Web.Features.Insights.Analysis;

/// <summary>How a version of a question fares, and why.</summary>
/// <param name="Answers">The answers behind it.</param>
/// <param name="Options">What could be answered; empty where the kind has no options.</param>
/// <param name="Open">Who answered nothing, as an option; null without answers.</param>
/// <param name="Values">The question by the values of its parameters; empty where it has none.</param>
public sealed record QuestionAnalysis(QuestionAnswers Answers, IReadOnlyList<OptionFigures> Options, ItemStatistics? Open, IReadOnlyList<ValueFigures> Values)
{
    /// <summary>Its figures, or null without answers.</summary>
    public ItemStatistics? Item => Answers.Version.Item;

    /// <summary>What guessing earns, 0 to 1; null for kinds that cannot be guessed. Of an earlier version what was shown says it.</summary>
    public double? Guess => Answers.Question is { } question ? QuestionFigures.Guess(question) : GuessOf(Answers.Given is [var first, ..] ? first.Variant : null);

    /// <summary>Its gravest fault, or null.</summary>
    public Finding? Finding => Item is null ? null : Findings.Of(Item, Guess);

    private static double? GuessOf(QuestionVariant? shown) => shown switch
    {
        SingleChoiceVariant single => RandomGuess.Score([.. single.Choices.Select(choice => choice.Correct ? 1.0 : 0.0)]),
        TrueFalseVariant => RandomGuess.Score([1, 0]),
        _ => null,
    };
}

/// <summary>An option with the figures of who chose it.</summary>
public sealed record OptionFigures(AnswerOption Option, ItemStatistics Chosen)
{
    /// <summary>Its fault, or null. A wrong answer that somebody typed is no option that an author could have left out.</summary>
    public Finding? Finding => Option.IsRight || Option.IsTyped ? null : Findings.OfWrongOption(Chosen);
}

/// <summary>The answers of those who were shown one value of a parameter.</summary>
/// <param name="Parameter">Its name.</param>
/// <param name="Value">The value, as a learner reads it.</param>
/// <param name="Item">Their figures.</param>
/// <param name="Differs">Whether it was clearly harder or easier than with the other values.</param>
public sealed record ValueFigures(string Parameter, string Value, ItemStatistics Item, bool Differs);

/// <summary>Looks at one question: its options, its parameters, its versions.</summary>
internal sealed class AnalyseQuestion(ReadQuestionAnswers reader)
{
    /// <inheritdoc cref="ReadQuestionAnswers.HandleAsync"/>
    public async Task<QuestionAnalysis?> HandleAsync(
        string questionId, AnswerSource source, AttemptRule rule, Assignment? assignment, string? version, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(questionId, source, rule, assignment, version, cancellationToken) is not { } answers) return null;
        var options = new AnswerOptions(answers.Question, answers.Given);
        if (answers.Marks is not { } marks) return new(answers, [], null, []);
        var silent = answers.Given.Where(answer => answer.Response.IsEmpty).Select(answer => answer.Attempt).ToHashSet();
        return new(
            answers,
            [.. options.All.Select((option, place) => new OptionFigures(option, marks.Choosing(attempt => options.Chose(attempt, place)).Statistics()))],
            marks.Choosing(silent.Contains).Statistics(),
            ByValue(answers, marks));
    }

    private static List<ValueFigures> ByValue(QuestionAnswers answers, ItemAnswers marks)
    {
        var figures = new List<ValueFigures>();
        // Of an earlier version nobody can tell any more which parameters followed from others.
        var parameters = answers.Question is { } question
            ? question.Info.Draws.Parameters.Where(parameter => parameter is not ComputedParameter).Select(parameter => parameter.Name)
            : answers.Given.SelectMany(answer => answer.Variant.Head.Values.Keys).Distinct(StringComparer.Ordinal);
        foreach (string parameter in parameters)
        {
            var byValue = answers.Given.Where(answer => answer.Variant.Head.Values.ContainsKey(parameter)).GroupBy(answer => answer.Variant.Head.Values[parameter], answer => answer.Attempt);
            foreach (var attempts in byValue.OrderBy(value => (value.Key as Value.Number)?.Amount).ThenBy(value => value.Key.ToString(), StringComparer.Ordinal))
            {
                var having = attempts.ToHashSet();
                var item = marks.Where(having.Contains).Statistics();
                figures.Add(new(parameter, attempts.Key.ToString()!, item, Findings.Differ(item, marks.Where(attempt => !having.Contains(attempt)).Statistics())));
            }
        }

        return figures;
    }
}
