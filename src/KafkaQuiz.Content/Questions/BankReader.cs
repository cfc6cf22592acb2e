using KafkaQuiz.Content.Courses;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Questions;

/// <summary>Reads a bank: the questions of one section.</summary>
internal static class BankReader
{
    /// <summary>The shape of a bank's file.</summary>
    public static MapShape Shape { get; } = new(
        Key.Required("section", QuestionShapes.Section),
        Key.Optional("objectives", new DictionaryShape(QuestionShapes.SlugPattern, QuestionShapes.Slug.Called, LocalizedShape.Any, 1, 12)),
        Key.Required("questions", new ListShape(QuestionReader.Shape, 1, 200)));

    /// <summary>The objectives, and the questions without an error; the faults of the others are in <paramref name="faults"/>.</summary>
    /// <param name="text">The file.</param>
    /// <param name="folder">The chapter's folder below <c>questions</c> (<c>ch04</c>).</param>
    /// <param name="sections">The sections of the course.</param>
    /// <param name="figureBytes">Bytes of a figure by its path below <c>questions</c>, or null.</param>
    /// <param name="faults">Where faults go.</param>
    public static ReadBank Read(string text, string folder, IReadOnlyCollection<string> sections, Func<string, byte[]?> figureBytes, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } node)
            return ReadBank.Empty;
        CheckTop(node, faults);
        if (node["section"] is not YamlScalar { Type: ScalarType.Text } section || node["questions"] is not YamlList list)
            return ReadBank.Empty;
        if (!sections.Contains(section.Text))
        {
            string map = OptionalChapterFolder.ContainsFile(faults.File) ? "chapter.yaml" : "course.yaml";
            var fix = DidYouMean.Fix(section.Text, sections.Where(id => id[0] == section.Text[0]));
            faults.Error(section, "unknown-section", $"{map}에 {section.Text}절이 없습니다.", $"{map} has no section {section.Text}.", fix);
            return ReadBank.Empty;
        }

        if (!Path.GetFileName(faults.File).StartsWith(section.Text + "-", StringComparison.Ordinal))
            faults.Warning(section, "wrong-file", $"파일 이름은 '{section.Text}-'로 시작해야 합니다.", $"The file name should start with '{section.Text}-'.");
        var ids = new HashSet<string>(StringComparer.Ordinal);
        var read = new List<ReadQuestion>();
        bool isExamPool = ExamPool.ContainsFile(faults.File);
        foreach (var item in list.Items)
        {
            if (item["id"] is { } id && !ids.Add(id.Text))
            {
                faults.Error(id, "duplicate-id", $"이 절에 이미 있는 id입니다: '{id.Text}'", $"The id '{id.Text}' is already in this section.", new("다른 id를 쓰세요.", "Choose another id."));
                QuestionReader.Read(item, section.Text, folder, figureBytes, faults);
            }
            else if (isExamPool && item["id"] is { } name && !name.Text.StartsWith(ExamPool.NamePrefix, StringComparison.Ordinal))
            {
                faults.Error(
                    name,
                    "bad-form",
                    $"시험 전용 문제의 id는 '{ExamPool.NamePrefix}'로 시작해야 합니다.",
                    $"The id of an exam-only question must start with '{ExamPool.NamePrefix}'.");
            }
            else if (QuestionReader.Read(item, section.Text, folder, figureBytes, faults) is { } question)
            {
                read.Add(new(question, item, faults.File));
            }
        }

        // The pool uses the objectives of the section's ordinary bank, which ExamPoolLint checks.
        return new(read, isExamPool ? [] : Objectives(node["objectives"], section.Text, read, faults));
    }

    private static List<Objective> Objectives(YamlNode? node, string section, IReadOnlyList<ReadQuestion> questions, FaultList faults)
    {
        var objectives = (node as YamlMap)?.Entries.Where(entry => entry.Value is YamlScalar || (entry.Value["ko"] is not null && entry.Value["en"] is not null))
            .Select(entry => new Objective(section, entry.Key.Text, ItemReader.Localized(entry.Value))).ToList() ?? [];
        CheckObjectives(questions, objectives, faults);
        return objectives;
    }

    /// <summary>Reports the questions that name an objective which is not among these.</summary>
    public static void CheckObjectives(IReadOnlyList<ReadQuestion> questions, IReadOnlyList<Objective> objectives, FaultList faults)
    {
        foreach (var named in questions.Select(item => item.Node[QuestionShapes.Objective]).OfType<YamlNode>().Where(named => objectives.All(objective => objective.Id != named.Text)))
        {
            faults.Error(named, "unknown-objective", $"`objectives`에 없는 목표입니다: '{named.Text}'", $"'{named.Text}' is not in `objectives`.", DidYouMean.Fix(named.Text, objectives.Select(objective => objective.Id)));
        }
    }

    // The questions are checked one by one below, so that one fault does not hide the others.
    private static void CheckTop(YamlNode node, FaultList faults) =>
        new MapShape([.. Shape.Keys.Select(key => key.Name == "questions" ? key with { Shape = AnyList.Instance } : key)]).Check(node, faults);

    private sealed class AnyList : Shape
    {
        public static AnyList Instance { get; } = new();

        public override LocalizedText Called => new("문제 목록", "a list of questions");

        public override void Check(YamlNode node, FaultList faults)
        {
            if (node is not YamlList)
                Wrong(node, faults);
            else if (node.Items.Count is 0 or > 200)
                faults.Error(node, "wrong-count", "문제는 1–200개여야 합니다.", "There must be 1 to 200 questions.");
        }

        public override System.Text.Json.Nodes.JsonObject Schema(SchemaDefinitions definitions) => new() { ["type"] = "array" };
    }
}

/// <summary>What a bank holds.</summary>
internal sealed record ReadBank(IReadOnlyList<ReadQuestion> Questions, IReadOnlyList<Objective> Objectives)
{
    public static ReadBank Empty { get; } = new([], []);
}

/// <summary>A question and where it was read, for faults that are found later.</summary>
internal sealed record ReadQuestion(Question Question, YamlNode Node, string File);
