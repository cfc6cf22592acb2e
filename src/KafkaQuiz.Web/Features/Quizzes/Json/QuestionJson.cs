using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Paths;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes.Json;

/// <summary>A question in the request's language, without anything that reveals the answer.</summary>
/// <param name="Id">Full id: <c>4.3/idle-consumer</c>.</param>
/// <param name="Kind">The kind of question.</param>
/// <param name="Level">Its cognitive level.</param>
/// <param name="Points">Points for a correct answer.</param>
/// <param name="Ask">Markdown.</param>
/// <param name="Figure">URL of the figure, or null.</param>
/// <param name="FigureAlt">Alternative text for the figure.</param>
internal sealed record QuestionJson(
    string Id,
    [Values(typeof(QuestionKind))] string Kind,
    [Values(typeof(Level))] string Level,
    decimal Points,
    string Ask,
    [property: SiteAddress] string? Figure,
    string? FigureAlt)
{
    /// <summary>single-choice, multiple-choice, true-false: values for <c>choice</c>.</summary>
    public IReadOnlyList<OptionJson>? Choices { get; init; }

    /// <summary>single-choice, multiple-choice: <c>numbers</c> (①) or <c>letters</c> (A) if the choices need such labels.</summary>
    [Values(typeof(ChoiceLabels), Except = ["none"])]
    public string? Labels { get; init; }

    /// <summary>cloze: Markdown in which <c>[[name]]</c> is the blank of that name.</summary>
    public string? Text { get; init; }

    /// <summary>cloze: the blanks; each takes <c>blank.NAME</c>.</summary>
    public IReadOnlyList<BlankJson>? Blanks { get; init; }

    /// <summary>ordering: values for <c>order</c>, as shown.</summary>
    public IReadOnlyList<OptionJson>? Items { get; init; }

    /// <summary>matching: each takes <c>match.KEY</c>.</summary>
    public IReadOnlyList<OptionJson>? Lefts { get; init; }

    /// <summary>matching: values.</summary>
    public IReadOnlyList<OptionJson>? Rights { get; init; }

    /// <summary>numeric: the unit asked for.</summary>
    public string? Unit { get; init; }

    /// <summary>assignment: each row takes <c>owner.ROW</c>.</summary>
    public IReadOnlyList<string>? Rows { get; init; }

    /// <summary>assignment: values.</summary>
    public IReadOnlyList<string>? Owners { get; init; }

    /// <summary>assignment: the number of values that each row takes.</summary>
    public int? Each { get; init; }

    /// <summary>essay: the suggested height of the field <c>text</c>, in lines.</summary>
    public int? Lines { get; init; }

    public static QuestionJson Of(QuestionVariant variant)
    {
        var head = variant.Head;
        var json = new QuestionJson(
            variant.QuestionId, variant.Kind.Name(), head.Level.ToString().ToLowerInvariant(), variant.Points, variant.Ask.Shown(),
            head.Figure is null ? null : "/figures/" + variant.ContentHash, head.FigureAlt?.Shown())
        {
            Labels = head.ChoiceLabels == ChoiceLabels.None ? null : head.ChoiceLabels.ToString().ToLowerInvariant(),
        };
        return variant switch
        {
            SingleChoiceVariant single => json with { Choices = [.. single.Choices.Select(Option)] },
            MultipleChoiceVariant many => json with { Choices = [.. many.Choices.Select(Option)] },
            TrueFalseVariant => json with { Choices = [new("true", "true"), new("false", "false")] },
            NumericVariant numeric => json with { Unit = numeric.Unit },
            ClozeVariant cloze => json with { Text = cloze.Text.Shown(), Blanks = [.. cloze.Blanks.Select(BlankJson.Of)] },
            OrderingVariant ordering => json with { Items = [.. ordering.Items.Select(item => new OptionJson(item.Key, item.Text.Shown()))] },
            MatchingVariant matching => json with
            {
                Lefts = [.. matching.Lefts.Select(left => new OptionJson(left.Key, left.Text.Shown()))],
                Rights = [.. matching.Rights.Select(right => new OptionJson(right.Key, right.Text.Shown()))],
            },
            AssignmentVariant assignment => json with { Rows = assignment.Items, Owners = assignment.Owners, Each = assignment.Each },
            EssayVariant essay => json with { Lines = essay.Lines },
            ShortTextVariant or CommandVariant or ConfigVariant => json,
        };
    }

    private static OptionJson Option(VariantChoice choice) => new(choice.Key, choice.Text.Shown());
}

/// <summary>An option to choose.</summary>
internal sealed record OptionJson(string Key, string Text);

/// <summary>A blank in a cloze question.</summary>
/// <param name="Name">As in <c>[[name]]</c>.</param>
/// <param name="Type">How it is filled in.</param>
/// <param name="Options">A menu's options.</param>
internal sealed record BlankJson(string Name, [Values("menu", "number", "text")] string Type, IReadOnlyList<OptionJson>? Options)
{
    public static BlankJson Of(VariantBlank blank) => blank switch
    {
        MenuBlank menu => new(blank.Name, "menu", [.. menu.Options.Select(option => new OptionJson(option.Key, option.Text.Shown()))]),
        NumberBlank => new(blank.Name, "number", null),
        TextBlank => new(blank.Name, "text", null),
    };
}
