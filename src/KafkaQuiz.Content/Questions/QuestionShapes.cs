using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Questions.Solutions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Questions;

/// <summary>Shapes that several kinds use.</summary>
internal static class QuestionShapes
{
    public const string SlugPattern = "^[a-z0-9]+(-[a-z0-9]+)*$";

    public static WordShape Slug { get; } = new(SlugPattern, new("이름(소문자와 숫자를 '-'로 이은 것)", "a name (lower-case letters and digits joined by '-')"));

    public static WordShape Section { get; } = new(@"^[1-9][0-9]*\.[1-9][0-9]*$", new("절 번호", "a section number"), new("\"4.3\"처럼 따옴표로 감싸 쓰세요.", "Write it in quotes, like \"4.3\"."));

    public static EnumShape Levels { get; } = new("recall", "understand", "apply", "analyse");

    public static NumberShape Credit { get; } = new(0, 1, below: true);

    public static Shape Why => LocalizedShape.Any;

    public static Shape Tolerance { get; } = new AnyOfShape(
        node => node is YamlScalar { Type: ScalarType.Number } ? 0 : 1,
        new NumberShape(0, 1e15m),
        new WordShape(@"^[0-9]+(\.[0-9]+)?%$", new("허용 오차(0.5 또는 1%)", "a tolerance (0.5 or 1%)")));

    /// <summary>Texts, at least one.</summary>
    public static ListShape Texts { get; } = new(TextShape.Any, 1, 24);

    public static Shape OneOrManyTexts { get; } = new OneOrManyShape(TextShape.Any, 24);

    public static EnumShape Labels { get; } = new("none", "numbers", "letters");

    public static EnumShape Case { get; } = new("ignore", "exact");

    public static Shape GivenValues { get; } = new DictionaryShape(DrawsReader.NamePattern, new("매개변수 이름", "a parameter name"), TextShape.Any, 1, 12);

    /// <summary>Examples whose answer is one text.</summary>
    public static Shape Examples { get; } = new NamedShape("examples", () => new ListShape(
        AnyOfShape.ScalarOr(TextShape.Any, new MapShape(Key.Required("given", GivenValues), Key.Required("text", TextShape.Any))), 1, 40));

    public static MapShape Choice { get; } = new(Key.Required("text", LocalizedShape.Any), Key.Optional("correct", TruthShape.Any), Key.RequiredInCourse("why", Why));

    /// <summary>The key that names the objective of a question. It is not part of the canonical form.</summary>
    public const string Objective = "objective";

    /// <summary>The key of a question that is asked no more. It is not part of the canonical form either: to retire a question changes nothing of what was shown.</summary>
    public const string Retired = "retired";

    /// <summary>The key of the worked solution. It is not part of the canonical form: a better explanation asks nothing new.</summary>
    public const string Solution = "solution";

    /// <summary>The key of a question that goes beyond an introduction. It is not part of the canonical form.</summary>
    public const string Advanced = "advanced";

    /// <summary>The key of what a number is. It is not part of the canonical form: it only repeats what the text asks for.</summary>
    public const string Quantity = "quantity";

    /// <summary>The keys of every kind.</summary>
    public static MapShape Common(string kind, params Key[] keys) => new MapShape(
        Key.Required("id", Slug),
        Key.Required("kind", new EnumShape(kind)),
        Key.RequiredInCourse("level", Levels),
        Key.Optional(Objective, Slug),
        Key.Optional(Retired, TruthShape.Any),
        Key.Optional(Advanced, TruthShape.Any),
        Key.Optional("points", new RelaxedShape(new NumberShape(0.5m, 10), new NumberShape(0.01m, 100))),
        Key.Optional("given", DrawsReader.Given),
        Key.Optional("require", new ListShape(TextShape.Any, 1, 12)),
        Key.Required("ask", LocalizedShape.Any),
        Key.Optional("explain", LocalizedShape.Any),
        Key.Optional(Solution, WorkedSolution.Shape),
        Key.Optional("figure", new RelaxedShape(
            new WordShape(@"^figures/[A-Za-z0-9._-]+\.(svg|png)$", new("그림 경로(figures/….svg)", "a figure path (figures/….svg)")),
            new WordShape(@"^figures/[0-9a-f]{64}\z", new("업로드한 그림의 경로", "the path of an uploaded image")))),
        Key.Optional("figure-alt", LocalizedShape.Any),
        Key.RequiredInCourse("source", new RelaxedShape(
            new WordShape("^https://[^ ]+$", new("https 주소", "an https address"), new("https://로 시작하는 주소를 쓰세요.", "Give an address that starts with https://.")),
            TextShape.Any)))
    { Together = ["figure", "figure-alt"] }
        .And(keys);
}
