using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Content.Labs;

/// <summary>An answer that is calculated correctly from the learner's own other answers, even if those are wrong.</summary>
internal sealed class FollowThrough(string answer, string formula, Tolerance tolerance)
{
    public string Answer => answer;

    /// <summary>The ids of the answers that the formula uses.</summary>
    /// <exception cref="ExpressionException">The formula cannot be parsed.</exception>
    public IEnumerable<string> Inputs => Formula.Names.Select(ToAnswerId);

    // Parsed on demand, because a collector on the learner's machine gets a formula with a secret in sealed form.
    private Expression Formula => field ??= Expression.Parse(formula);

    /// <param name="findNumber">The learner's answer with an id; null if there is none to grade.</param>
    public bool Holds(Func<string, decimal?> findNumber)
    {
        // Zeros satisfy any product, and so show nothing of the method.
        if (findNumber(answer) is not { } given || given == 0 || Calculate(findNumber) is not { } result) return false;
        try
        {
            return tolerance.Allows(result, given);
        }
        catch (OverflowException)
        {
            return false;
        }
    }

    /// <inheritdoc cref="Holds"/>
    /// <returns>Null if an input is missing or zero, or the formula has no result for the inputs.</returns>
    public decimal? Calculate(Func<string, decimal?> findNumber)
    {
        try
        {
            var values = new Dictionary<string, Value>(StringComparer.Ordinal);
            foreach (string name in Formula.Names)
            {
                if (findNumber(ToAnswerId(name)) is not { } input || input == 0) return null;
                values[name] = new Value.Number(input);
            }

            return Formula.Number(values);
        }
        catch (Exception error) when (error is ExpressionException or OverflowException)
        {
            // The learner's numbers may be too large, or lead to a division by zero.
            return null;
        }
    }

    /// <summary>In a formula, a hyphen would be a minus sign.</summary>
    private static string ToAnswerId(string name) => name.Replace('_', '-');
}
