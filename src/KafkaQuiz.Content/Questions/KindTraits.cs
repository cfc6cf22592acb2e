namespace KafkaQuiz.Content.Questions;

/// <summary>The control with which a learner answers.</summary>
public enum AnswerControl
{
    /// <summary>Radio buttons or check boxes.</summary>
    Choices,

    /// <summary>One field, <c>text</c>, to type into.</summary>
    Text,

    /// <summary>Fields and menus inside a text.</summary>
    Blanks,

    /// <summary>A list to put in order.</summary>
    Order,

    /// <summary>A menu for each item.</summary>
    Pairs,

    /// <summary>A grid of rows and owners.</summary>
    Grid,

    /// <summary>One field, <c>text</c>, for several paragraphs.</summary>
    LongText,
}

/// <summary>
/// What a kind of question needs from the rest of the product. Every member is required, so a new kind cannot fall back to a default.
/// <c>QuestionKindContractTests</c> holds each kind to what it declares.
/// </summary>
public sealed record KindTraits
{
    /// <summary>The kind's name for readers.</summary>
    public required LocalizedText Title { get; init; }

    /// <summary>How it is answered.</summary>
    public required AnswerControl Control { get; init; }

    /// <summary>
    /// The fields of a response that hold only what the question offered; a name that ends in a point stands for all that begin with it.
    /// Every other field counts as typed, and is erased with the learner's account.
    /// </summary>
    public required IReadOnlyList<string> ChosenFields { get; init; }

    /// <summary>Whether a regrade can accept one more answer as right.</summary>
    public required bool AcceptsMoreAnswers { get; init; }

    /// <summary>Whether a practice offers a second try after a wrong answer.</summary>
    public required bool AllowsSecondTry { get; init; }

    /// <summary>Whether a person marks it. Only instructors' banks may hold such questions, since practice has nobody to mark.</summary>
    public required bool IsMarkedByHand { get; init; }

    /// <summary>The traits of a kind.</summary>
    public static KindTraits For(QuestionKind kind) => kind switch
    {
        QuestionKind.SingleChoice => Chosen(new("하나 고르기", "Single choice"), AnswerControl.Choices, "choice") with { AcceptsMoreAnswers = true },
        QuestionKind.MultipleChoice => Chosen(new("모두 고르기", "Multiple choice"), AnswerControl.Choices, "choice"),

        // Of two possibilities nothing is left to find.
        QuestionKind.TrueFalse => Chosen(new("맞다/틀리다", "True or false"), AnswerControl.Choices, "choice") with { AllowsSecondTry = false },
        QuestionKind.Numeric => Typed(new("계산", "Number")),
        QuestionKind.ShortText => Typed(new("단답", "Short answer")),

        // A blank may be a menu or a text, and a stored response does not say which.
        QuestionKind.Cloze => Typed(new("빈칸 채우기", "Fill the blanks")) with { Control = AnswerControl.Blanks, AcceptsMoreAnswers = false },
        QuestionKind.Ordering => Chosen(new("순서 맞추기", "Ordering"), AnswerControl.Order, "order", "position."),
        QuestionKind.Matching => Chosen(new("짝 맞추기", "Matching"), AnswerControl.Pairs, "match."),
        QuestionKind.Command => Typed(new("명령어", "Command")),
        QuestionKind.Config => Typed(new("설정", "Configuration")),
        QuestionKind.Assignment => Chosen(new("배정", "Assignment"), AnswerControl.Grid, "owner."),
        QuestionKind.Essay => Typed(new("서술형", "Essay")) with
        {
            Control = AnswerControl.LongText,
            AcceptsMoreAnswers = false,
            AllowsSecondTry = false,
            IsMarkedByHand = true,
        },
    };

    /// <summary>Whether a stored response may hold something that a person typed. A field that no kind declares as chosen does.</summary>
    public static bool MayHoldTypedText(string responseJson)
    {
        if (!Response.TryParse(responseJson, out var response)) return true;
        var chosen = Enum.GetValues<QuestionKind>().SelectMany(kind => For(kind).ChosenFields).ToList();
        return response.Names.Any(field => !chosen.Exists(name => Covers(name, field)));

        static bool Covers(string name, string field) => name.EndsWith('.') ? field.StartsWith(name, StringComparison.Ordinal) : field == name;
    }

    private static KindTraits Chosen(LocalizedText title, AnswerControl control, params string[] fields) =>
        new() { Title = title, Control = control, ChosenFields = fields, AcceptsMoreAnswers = false, AllowsSecondTry = true, IsMarkedByHand = false };

    private static KindTraits Typed(LocalizedText title) =>
        new() { Title = title, Control = AnswerControl.Text, ChosenFields = [], AcceptsMoreAnswers = true, AllowsSecondTry = true, IsMarkedByHand = false };
}
