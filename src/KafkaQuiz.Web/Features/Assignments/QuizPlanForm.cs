using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Web.Features.Exams;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>A composed quiz as an instructor fills it in.</summary>
/// <param name="Parts">Sections and chapters, each with a number as typed; empty ones are left out.</param>
/// <param name="Picked">Full ids of questions that everybody gets.</param>
/// <param name="Levels">Levels that are drawn; none for all.</param>
/// <param name="Kinds">Kinds that are drawn; none for all.</param>
public sealed record QuizPlanForm(
    IReadOnlyList<(string Scope, string? Count)> Parts, IReadOnlyList<string> Picked, IReadOnlyList<string> Levels, IReadOnlyList<string> Kinds)
{
    /// <summary>Name of the whole in forms and errors.</summary>
    internal const string Field = "questions";

    /// <summary>Nothing chosen yet.</summary>
    internal static readonly QuizPlanForm Empty = new([], [], [], []);

    internal const int MaxPoints = 1000;

    /// <inheritdoc cref="QuizPlan.FixedOrder"/>
    public bool FixedOrder { get; init; }

    /// <summary>Whether it draws exam-only questions; null leaves it to <see cref="ExamDefaults"/>.</summary>
    public bool? ExamPool { get; init; }

    /// <summary>Points as typed, by the id of a picked question or the scope of a part; empty ones are left out.</summary>
    public IReadOnlyDictionary<string, string?> Points { get; init; } = new Dictionary<string, string?>();

    /// <summary>All that was chosen, as one text.</summary>
    internal string Key
    {
        get
        {
            string[] chosen =
            [
                .. Parts.Where(part => !string.IsNullOrWhiteSpace(part.Count)).Select(part => $"{part.Scope}={part.Count!.Trim()}").Order(StringComparer.Ordinal), "|",
                .. Picked, "|", .. Levels.Order(StringComparer.Ordinal), "|", .. Kinds.Order(StringComparer.Ordinal), "|",
                .. TypedPoints.Select(entry => $"{entry.Key}={entry.Value}").Order(StringComparer.Ordinal), FixedOrder ? "fixed" : "shuffled",
                ExamPool switch { true => "exam-pool", false => "public", null => "automatic" },
            ];
            return string.Join(' ', chosen);
        }
    }

    private IEnumerable<KeyValuePair<string, string?>> TypedPoints => Points.Where(entry => !string.IsNullOrWhiteSpace(entry.Value));

    /// <summary>A stored quiz's plan. Public questions are a choice only in an exam that draws from the course.</summary>
    internal static QuizPlanForm From(Assignment quiz)
    {
        var plan = QuizPlan.Read(quiz.Questions);
        return quiz.IsExam() && plan.DrawsFromCourse() ? Of(plan) with { ExamPool = plan.ExamPool } : Of(plan);
    }

    /// <summary>A plan as its form shows it.</summary>
    internal static QuizPlanForm Of(QuizPlan plan) => new(
        [.. plan.Parts.Select(part => (part.Scope, (string?)part.Count.ToString(CultureInfo.InvariantCulture)))], plan.Picked, plan.Levels, plan.Kinds)
    {
        FixedOrder = plan.FixedOrder,
        ExamPool = plan.ExamPool ? true : null,
        Points = plan.Points.ToDictionary(entry => entry.Key, entry => (string?)entry.Value.ToString("0.##", CultureInfo.InvariantCulture)),
    };

    /// <summary>A chapter or section by its name, since a bare number in a message reads as the typed value.</summary>
    private static string Label(string entry) =>
        !entry.All(sign => char.IsAsciiDigit(sign) || sign == '.') ? entry
        : entry.Contains('.', StringComparison.Ordinal) ? T($"{entry}절", $"Section {entry}")
        : T($"{entry}장", $"Chapter {entry}");

    /// <summary>Reads the plan.</summary>
    /// <returns>Null where something is wrong with it, as <paramref name="errors"/> say.</returns>
    internal QuizPlan? Read(CourseContent content, FormErrors errors)
    {
        var parts = new List<QuizPart>();
        foreach (var (scope, count) in Parts.Where(part => !string.IsNullOrWhiteSpace(part.Count)))
        {
            if (TypedNumber.Whole(count!) is not { } number || number is < 0 or > QuizPlan.MostQuestions)
            {
                return Wrong(errors, T(
                    $"{Label(scope)}: 0에서 {QuizPlan.MostQuestions} 사이의 정수를 입력해 주세요.",
                    $"{Label(scope)}: enter a whole number from 0 to {QuizPlan.MostQuestions}."));
            }

            if (number > 0) parts.Add(new(scope, number));
        }

        var points = new Dictionary<string, decimal>(StringComparer.Ordinal);
        foreach (var (entry, typed) in TypedPoints)
        {
            if (!Picked.Contains(entry) && !parts.Exists(part => part.Scope == entry))
                return Wrong(errors, T($"'{entry}'에 배점을 입력했지만 퀴즈에 포함되어 있지 않습니다.", $"'{entry}' has points but is not in the quiz."));
            if (TypedNumber.Points(typed!) is not { } set || set is <= 0 or > MaxPoints || decimal.Round(set, 2) != set)
            {
                return Wrong(errors, T(
                    $"{Label(entry)}: 배점은 0.01에서 {MaxPoints} 사이이고 소수 둘째 자리까지 입력할 수 있습니다.",
                    $"{Label(entry)}: points must be a number from 0.01 to {MaxPoints}, with up to two decimal places."));
            }

            points.Add(entry, set);
        }

        var plan = new QuizPlan
        {
            Parts = parts,
            Picked = [.. Picked.Distinct(StringComparer.Ordinal)],
            Levels = Levels,
            Kinds = Kinds,
            FixedOrder = FixedOrder,
            ExamPool = ExamPool == true,
            Points = points,
        };
        if (plan.Picked.FirstOrDefault(id => content.Question(id) is null) is { } unknown)
            return Wrong(errors, T($"'{unknown}' 문제가 코스에 없습니다.", $"The course has no question '{unknown}'."));
        if (plan.Picked.FirstOrDefault(content.IsExamOnly) is { } examOnly)
        {
            return Wrong(errors, T(
                $"'{examOnly}' 문제는 시험 전용이라 직접 선택할 수 없습니다. 해당 절에서 무작위로 출제하세요.",
                $"'{examOnly}' is an exam-only question and cannot be picked. Draw from its section instead."));
        }

        if (plan.Levels.FirstOrDefault(name => !Enum.GetValues<Level>().Any(level => ComposedQuiz.Name(level) == name)) is { } level)
            return Wrong(errors, T($"'{level}' 수준은 없습니다.", $"There is no level '{level}'."));
        if (plan.Kinds.FirstOrDefault(name => !QuestionKinds.TryParse(name, out _)) is { } kind)
            return Wrong(errors, T($"'{kind}' 유형은 없습니다.", $"There is no question type '{kind}'."));
        if (plan.Count is 0 or > QuizPlan.MostQuestions)
            return Wrong(errors, T($"문제를 1개에서 {QuizPlan.MostQuestions}개까지 선택해 주세요.", $"Choose 1 to {QuizPlan.MostQuestions} questions."));
        int found = ComposedQuiz.Draw(content, plan, 0).Count;
        if (found < plan.Count)
        {
            return Wrong(errors, T(
                $"선택한 범위에서 조건에 맞는 문제는 {found}개뿐입니다. 수를 줄이거나 다른 절을 추가하세요.",
                    $"Your selection has only {Plural(found, "question")}. Reduce the number or add more sections."));
        }

        return plan;
    }

    private static QuizPlan? Wrong(FormErrors errors, string why)
    {
        errors[Field] = why;
        return null;
    }
}
