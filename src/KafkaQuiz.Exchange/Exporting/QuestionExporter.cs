using System.Text;
using System.Text.Json.Nodes;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Exchange.Exporting;

/// <summary>A format that questions can be exported to.</summary>
public enum ExportFormat
{
    /// <summary>Our own YAML, which holds everything but images.</summary>
    Yaml,

    /// <summary>Moodle XML.</summary>
    Moodle,

    /// <summary>A QTI 1.2 package as Canvas reads it.</summary>
    Qti,
}

/// <summary>What to export, and how.</summary>
/// <param name="Title">The name of the category or quiz in the other system.</param>
/// <param name="Language">The language of the texts; YAML keeps all.</param>
public sealed record ExportOptions(ExportFormat Format, string Title, Language Language)
{
    /// <summary>Maximum of <see cref="Variants"/>.</summary>
    public const int MaxVariants = 20;

    /// <summary>How many different variants of a parameterised question are drawn, 1 to <see cref="MaxVariants"/>. Default 5.</summary>
    public int Variants { get; init; } = 5;

    /// <summary>Gives the image of a question that has a figure; null if it is not at hand.</summary>
    public Func<Question, QuestionImage?> FindImage { get; init; } = _ => null;

    /// <summary>Gives the name of a question in the other system. Default: its id.</summary>
    public Func<Question, string> FindTitle { get; init; } = question => question.Id;
}

/// <summary>What became of one question.</summary>
/// <param name="Id">Its full id.</param>
/// <param name="Variants">How many items the file has for it; 0 if the format cannot hold it.</param>
/// <param name="Losses">What the format cannot hold.</param>
public sealed record ExportedQuestion(string Id, int Variants, IReadOnlyList<ExportLoss> Losses);

/// <summary>Something that a format cannot hold.</summary>
/// <param name="Message">What it is.</param>
/// <param name="ChangesGrading">Whether some answer earns other points because of it.</param>
public sealed record ExportLoss(LocalizedText Message, bool ChangesGrading);

/// <summary>An exported file, with one entry for each question that was given.</summary>
public sealed record ExportResult(byte[] File, string Extension, string MediaType, IReadOnlyList<ExportedQuestion> Questions)
{
    /// <summary>What the format holds of no question, where some question has it. None of it changes the grading.</summary>
    public IReadOnlyList<LocalizedText> Omissions { get; init; } = [];
}

/// <summary>Writes questions as Moodle XML, QTI 1.2 or YAML.</summary>
public static class QuestionExporter
{
    private const int SeedsTried = 64;

    /// <summary>Exports questions. The same questions and options give the same file.</summary>
    public static ExportResult Write(IReadOnlyList<Question> questions, ExportOptions options)
    {
        if (options.Format == ExportFormat.Yaml)
            return WriteYaml(questions);

        IFormatWriter writer = options.Format == ExportFormat.Moodle ? new MoodleWriter(options.Title) : new QtiWriter(options.Title);
        var entries = new List<ExportedQuestion>();
        foreach (var question in questions)
        {
            var context = new ExportContext(question, options);
            if (question.Kind is QuestionKind.Command or QuestionKind.Config or QuestionKind.Assignment)
            {
                string kind = question.Kind.Name();
                context.LoseGrading($"이 형식에는 {kind} 유형이 없습니다.", $"The format does not support the question type {kind}.");
                entries.Add(new(question.Id, 0, context.Losses));
                continue;
            }

            var variants = DrawVariants(question, options.Variants);
            writer.Add(variants, context);
            entries.Add(new(question.Id, variants.Count, context.Losses));
        }

        var (extension, mediaType) = options.Format == ExportFormat.Moodle ? (".xml", "application/xml") : (".zip", "application/zip");
        return new(writer.Finish(), extension, mediaType, entries) { Omissions = [.. FindOmissions(questions, options.Language)] };
    }

    /// <summary>The variants that an export holds of a question: up to <paramref name="count"/> with different values.</summary>
    public static IReadOnlyList<QuestionVariant> DrawVariants(Question question, int count)
    {
        var variants = Enumerable.Range(0, question.IsParameterised ? SeedsTried : 1).Select(seed => question.Vary((ulong)seed));
        var different = variants.DistinctBy(variant => string.Join('\n', variant.Head.Values.Values));
        return [.. different.Take(Math.Clamp(count, 1, ExportOptions.MaxVariants))];
    }

    private static IEnumerable<LocalizedText> FindOmissions(IReadOnlyList<Question> questions, Language language)
    {
        if (questions.Any(question => question.Info.Ask.Ko != question.Info.Ask.En))
        {
            yield return language == Language.Ko
                ? new("두 언어로 쓴 문제는 한국어만 내보냅니다.", "Only the Korean text of bilingual questions is exported.")
                : new("두 언어로 쓴 문제는 영어만 내보냅니다.", "Only the English text of bilingual questions is exported.");
        }

        var keys = questions.SelectMany(question => QuestionYaml.ToTree(question))
            .Select(entry => entry.Key).ToHashSet(StringComparer.Ordinal);
        if (keys.Contains("source"))
            yield return new("출처는 내보내지 않습니다.", "Sources are left out.");
        if (keys.Contains("level"))
            yield return new("문제의 수준은 내보내지 않습니다.", "Question levels are left out.");
        if (keys.Contains("solution"))
            yield return new("단계별 풀이는 내보내지 않습니다.", "Worked solutions are left out.");
    }

    private static ExportResult WriteYaml(IReadOnlyList<Question> questions)
    {
        var list = new JsonArray();
        var entries = new List<ExportedQuestion>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        var noImage = new ExportLoss(new("그림 파일은 포함되지 않습니다.", "The image file is not included."), ChangesGrading: false);
        foreach (var question in questions)
        {
            var tree = QuestionYaml.ToTree(question);
            // An id is unique within its section only.
            if (!ids.Add(tree["id"]!.ToString()))
                tree["id"] = question.Id.Replace('.', '-').Replace('/', '-');
            list.Add(tree);
            entries.Add(new(question.Id, 1, question.Info.Figure is null ? [] : [noImage]));
        }

        byte[] file = Encoding.UTF8.GetBytes(QuestionYaml.Write(new JsonObject { ["questions"] = list }));
        return new(file, ".yaml", "application/yaml", entries);
    }
}

/// <summary>Writes the variants of questions in one format.</summary>
internal interface IFormatWriter
{
    void Add(IReadOnlyList<QuestionVariant> variants, ExportContext context);

    byte[] Finish();
}
