using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Questions.Kinds;

/// <summary>A question that is answered in the learner's own words and marked by the staff of a class.</summary>
/// <param name="Info">What every kind has.</param>
/// <param name="Rubric">What markers look for; may be empty. The texts are the same for every variant, so they are no templates.</param>
/// <param name="Notes">For markers only, a Markdown template; or null.</param>
/// <param name="Lines">Height of the space for the answer, on screen and on paper.</param>
public sealed record EssayQuestion(QuestionInfo Info, IReadOnlyList<RubricItem> Rubric, LocalizedText? Notes, int Lines) : Question(Info)
{
    /// <summary>The height of the answer's space unless the question sets one.</summary>
    public const int DefaultLines = 10;

    /// <summary>Minimum of <see cref="Lines"/>.</summary>
    public const int MinLines = 2;

    /// <summary>Maximum of <see cref="Lines"/>.</summary>
    public const int MaxLines = 60;

    private static readonly MapShape rubricItem = new(
        Key.Required("text", LocalizedShape.Any),
        Key.Required("points", new NumberShape(-RubricItem.MaxPoints, RubricItem.MaxPoints)));

    internal static MapShape Shape { get; } = QuestionShapes.Common("essay",
        Key.Optional("rubric", new ListShape(rubricItem, 1, RubricItem.MaxCount)),
        Key.Optional("notes", LocalizedShape.Any),
        Key.Optional("lines", NumberShape.Whole(MinLines, MaxLines)));

    public override QuestionKind Kind => QuestionKind.Essay;

    internal static Question Read(ItemReader read, YamlNode node, QuestionInfo info)
    {
        if (!info.IsOwn)
        {
            read.Faults.Error(
                node["kind"]!,
                "bad-form",
                "서술형 문제는 강사의 문제 은행에만 넣을 수 있습니다. 코스의 연습과 퀴즈에는 채점할 사람이 없습니다.",
                "An essay can only be in an instructor's bank. The course's practice and quizzes have nobody to mark it.");
        }

        List<RubricItem> rubric = [.. (node["rubric"]?.Items ?? []).Select(item => ReadRubricItem(item, read.Faults))];
        return new EssayQuestion(
            info with { Points = ReadPoints(node, info.Points, rubric, read.Faults) },
            rubric,
            read.TextOrNull(node["notes"]),
            (int)ItemReader.Number(node["lines"], DefaultLines));
    }

    private protected override QuestionVariant Make(Drawn drawn) =>
        new EssayVariant(drawn.Head(), Rubric, Notes is null ? null : drawn.Fill(Notes), Lines);

    private static RubricItem ReadRubricItem(YamlNode node, FaultList faults)
    {
        var item = new RubricItem(ItemReader.Localized(node["text"]!), ItemReader.Number(node["points"], 0));
        if (Math.Max(item.Text.Ko.Length, item.Text.En.Length) > RubricItem.MaxTextLength)
        {
            faults.Error(
                node["text"]!,
                "too-long",
                $"채점 기준이 너무 깁니다({RubricItem.MaxTextLength}자 이하).",
                $"The rubric item is too long (at most {RubricItem.MaxTextLength} characters).");
        }

        if (!RubricItem.AllowsPoints(item.Points))
            faults.Error(node["points"]!, "bad-form", "점수는 소수 둘째 자리까지 쓸 수 있습니다.", "Points may have at most two decimals.");
        return item;
    }

    /// <summary>Without <c>points</c>, the question is worth what its rubric awards.</summary>
    private static decimal ReadPoints(YamlNode node, decimal points, List<RubricItem> rubric, FaultList faults)
    {
        decimal awarded = rubric.Sum(item => Math.Max(0, item.Points));
        if (awarded == 0)
            return points;
        if (node["points"] is { } written)
        {
            if (awarded != points)
            {
                faults.Warning(
                    written,
                    "bad-form",
                    FormattableString.Invariant($"채점 기준의 합({awarded:0.##}점)이 배점({points:0.##}점)과 다릅니다."),
                    FormattableString.Invariant($"The rubric adds up to {awarded:0.##}, but the question is worth {points:0.##}."));
            }

            return points;
        }

        if (awarded > RubricItem.MaxPoints)
        {
            faults.Error(
                node["rubric"]!,
                "bad-form",
                $"채점 기준의 합이 {RubricItem.MaxPoints}점을 넘습니다. 점수를 줄이거나 배점을 적으세요.",
                $"The rubric adds up to more than {RubricItem.MaxPoints}. Lower its points, or state the question's points.");
        }

        return awarded;
    }
}
