using System.Globalization;
using System.Text;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Questions.Solutions;

/// <summary>How a question is solved: the reasoning in words, then the calculation step by step with the numbers of the learner's variant.</summary>
/// <param name="Text">The reasoning, a Markdown template.</param>
/// <param name="Steps">The calculation; empty where there is nothing to calculate.</param>
internal sealed record WorkedSolution(LocalizedText Text, IReadOnlyList<SolutionStep> Steps)
{
    private static readonly MapShape stepShape = new(
        Key.Required("say", LocalizedShape.Any),
        Key.Optional("name", new WordShape(DrawsReader.NamePattern, new("단계 이름", "a step name"))),
        Key.Required("value", TextShape.Any),
        Key.Optional("unit", TextShape.Any));

    public static Shape Shape { get; } = new NamedShape("solution", () => new MapShape(
        Key.Required("text", LocalizedShape.Any),
        Key.Optional("steps", new ListShape(stepShape, 1, 10))));

    /// <summary>Reads a solution whose shape was checked. A step can use the parameters and the names of the steps before it.</summary>
    public static WorkedSolution Read(ItemReader read, YamlNode node, IReadOnlySet<string> parameters)
    {
        var names = new HashSet<string>(parameters, StringComparer.Ordinal);
        var steps = new List<SolutionStep>();
        foreach (var step in node["steps"]?.Items ?? [])
        {
            var value = ExpressionReader.Read(step["value"]!, names, read.Faults) ?? Expression.Parse("0");
            var name = step["name"];
            if (name is not null && !names.Add(name.Text))
            {
                read.Faults.Error(name, "duplicate-id", $"매개변수나 앞 단계가 이미 쓰는 이름입니다: '{name.Text}'",
                    $"A parameter or an earlier step already has the name '{name.Text}'.");
            }

            steps.Add(new(read.Text(step["say"]!), name?.Text, value, step["unit"]?.Text));
        }

        return new(read.Text(node["text"]!), steps);
    }

    /// <summary>The solution as Markdown, for the parameters of one variant.</summary>
    /// <exception cref="ExpressionException">A step cannot be computed.</exception>
    public LocalizedText Render(IReadOnlyDictionary<string, Value> parameters)
    {
        var values = Calculate(parameters);
        return new(Render(Language.Ko, values), Render(Language.En, values));
    }

    /// <summary>The result of the last step; null where there are no steps.</summary>
    /// <exception cref="ExpressionException">A step cannot be computed.</exception>
    public decimal? Result(IReadOnlyDictionary<string, Value> parameters) =>
        Steps.Count == 0 ? null : Steps[^1].Value.Number(Calculate(parameters));

    private Dictionary<string, Value> Calculate(IReadOnlyDictionary<string, Value> parameters)
    {
        var values = new Dictionary<string, Value>(parameters, StringComparer.Ordinal);
        foreach (var step in Steps)
        {
            if (step.Name is not null)
                values[step.Name] = new Value.Number(step.Value.Number(values));
        }

        return values;
    }

    private string Render(Language language, Dictionary<string, Value> values)
    {
        var markdown = new StringBuilder(Template.Fill(Text.In(language), values));
        if (Steps.Count > 0)
            markdown.Append('\n');
        foreach (var (index, step) in Steps.Index())
        {
            string label = Template.Fill(step.Say.In(language), values);
            string calculation = CalculationText.Write(step.Value, values, step.Unit, language);
            markdown.Append(CultureInfo.InvariantCulture, $"\n{index + 1}. {label}: {calculation}");
        }

        return markdown.ToString();
    }
}

/// <summary>One line of a calculation.</summary>
/// <param name="Say">What is calculated, a Markdown template.</param>
/// <param name="Name">The name by which later steps use the result, or null.</param>
/// <param name="Value">Computes the result.</param>
/// <param name="Unit">Written after the result, or null.</param>
internal sealed record SolutionStep(LocalizedText Say, string? Name, Expression Value, string? Unit);
