using System.Buffers.Text;
using System.Globalization;
using System.Text.Json.Nodes;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>Collects one imported question in the form of our YAML, together with what is lost on the way.</summary>
internal sealed class QuestionBuilder
{
    /// <summary>Shows where a word is missing in a sentence.</summary>
    public const string Gap = "＿＿＿＿";

    private const int MaxTitleLength = 80;

    // Private-use characters, which pass through the conversion to Markdown unchanged.
    private const char MarkStart = '\uE000';
    private const char MarkEnd = '\uE001';

    private readonly List<LocalizedText> losses = [];
    private readonly List<LocalizedText> doubts = [];
    private readonly List<LocalizedText> doubtsAboutText = [Importing.Doubts.OnlyTypedAnswer];
    private readonly List<string> marks = [];
    private readonly List<string> explanations = [];
    private readonly JsonObject blanks = [];
    private readonly Dictionary<string, byte[]> embeddedFiles = [];

    public JsonObject Tree { get; } = [];

    public string Title
    {
        get;
        set => field = Shorten(value);
    } = "";

    public string SourceKind { get; set; } = "";

    public QuestionImage? Image { get; private set; }

    /// <inheritdoc cref="ImportedItem.IsIncomplete"/>
    public bool IsIncomplete { get; set; }

    public Decision Needs { get; set; }

    /// <summary>The kind that the user has chosen for it, if any.</summary>
    public QuestionKind? ChosenKind { get; init; }

    /// <inheritdoc cref="ImportedItem.Kinds"/>
    public SortedSet<QuestionKind> Kinds { get; } = [];

    /// <summary>The key of a question without choices as a person wrote it; null in formats that list the accepted answers.</summary>
    public string? WrittenKey { get; set; }

    /// <summary>Finds a file of the import by the address that an <c>img</c> gives; null if the import has no such file.</summary>
    public Func<string, byte[]?> FindFile { get; set; } = _ => null;

    /// <summary>Applied to every text before it is converted; formats with variables replace them by marks here.</summary>
    public Func<string, string> Prepare { get; set; } = text => text;

    public IReadOnlyList<LocalizedText> Losses => losses;

    public IReadOnlyList<LocalizedText> Doubts => doubts;

    public static decimal ParseNumber(string text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            ? number / 1.000000000000000000000000000m // Division drops trailing zeros.
            : throw new ImportException($"숫자로 읽을 수 없습니다: '{text}'", $"'{text}' is not a number.");

    /// <summary>A text in which no brace is read as a parameter.</summary>
    public static string Literal(string text) => text.Replace("{", "{{", StringComparison.Ordinal);

    public void Lose(string ko, string en)
    {
        var loss = new LocalizedText(ko, en);
        if (!losses.Contains(loss))
            losses.Add(loss);
    }

    /// <summary>Holds the question back until the user has confirmed it.</summary>
    public void Doubt(LocalizedText reason)
    {
        if (!doubts.Contains(reason))
            doubts.Add(reason);
    }

    /// <summary>Adds a doubt that applies only while each line of the key is compared as a text.</summary>
    public void DoubtAsText(LocalizedText reason)
    {
        Doubt(reason);
        doubtsAboutText.Add(reason);
    }

    public void DropDoubtsAboutText() => doubts.RemoveAll(doubtsAboutText.Contains);

    public void LoseImage(string address)
    {
        const int megabytes = QuestionImage.MaxBytes / 1024 / 1024;
        string name = Shorten(address);
        byte[]? file = ReadFile(address);
        if (file is null)
            Lose($"그림을 가져오지 못했습니다: {name}", $"An image is left out: {name}");
        else if (file.Length > QuestionImage.MaxBytes)
            Lose($"그림이 {megabytes} MB를 넘어 가져오지 못했습니다: {name}", $"An image is left out because it is larger than {megabytes} MB: {name}");
        else if (QuestionImage.FindMediaType(file) is null)
            Lose($"PNG, JPEG, GIF, WebP가 아닌 그림은 가져오지 못합니다: {name}",
                $"An image is left out because it is no PNG, JPEG, GIF or WebP: {name}");
        else
            Lose($"그림은 문제 본문에 하나만 넣을 수 있습니다: {name}", $"An image is left out because a question has only one, in its text: {name}");
    }

    /// <summary>Takes the Base64 of a <c>data:</c> address, and returns a short address for that file.</summary>
    public string EmbedFile(string base64)
    {
        string address = string.Create(CultureInfo.InvariantCulture, $"embedded-image-{embeddedFiles.Count + 1}");
        embeddedFiles[address] = Base64.IsValid(base64) ? Convert.FromBase64String(base64) : [];
        return address;
    }

    /// <summary>A placeholder for a blank or a parameter, which becomes <paramref name="template"/> after the text is converted.</summary>
    public string Mark(string template)
    {
        marks.Add(template);
        return string.Create(CultureInfo.InvariantCulture, $"{MarkStart}{marks.Count - 1}{MarkEnd}");
    }

    /// <summary>A text as a Markdown template.</summary>
    public string Markdown(SourceText text) => Template(TextConversion.ToMarkdown(Prepared(text), this, isQuestionText: false));

    /// <summary>A text as a template without formatting, for menus and for answers that are compared.</summary>
    public string Plain(SourceText text) => Template(TextConversion.ToPlain(Prepared(text), this));

    /// <summary>Sets the question's text. Its first image becomes the question's figure.</summary>
    public void Ask(SourceText text)
    {
        if (Title.Length == 0)
            Title = text.ToPlain();
        string markdown = Template(TextConversion.ToMarkdown(Prepared(text), this, isQuestionText: true));
        if (markdown.Length > 0)
            Tree["ask"] = markdown;
        else if (Image is not null)
            Tree["ask"] = Both("그림을 보고 답하세요.", "Answer from the image.");
        else
            throw new ImportException("문제 내용이 비어 있습니다.", "The question has no text.");
    }

    /// <summary>Adds a blank, and returns the placeholder that stands for it in the text given to <see cref="Cloze"/>.</summary>
    public string Blank(JsonObject blank)
    {
        string name = "b" + (blanks.Count + 1).ToString(CultureInfo.InvariantCulture);
        blanks[name] = blank;
        return Mark($"[[{name}]]");
    }

    /// <summary>Reads the next blank, and names it in the reason if the question is skipped for it.</summary>
    public string ReadBlank(string written, Func<string> read)
    {
        string name = $"{blanks.Count + 1}";
        try
        {
            return read();
        }
        catch (ImportException skipped)
        {
            string shown = Shorten(written);
            throw new ImportException($"{name}번째 빈칸 {shown}: {skipped.Reason.Ko}", $"Blank {name}, {shown}: {skipped.Reason.En}");
        }
    }

    public void Cloze(SourceText text)
    {
        Ask(text);
        Tree["text"] = Tree["ask"]!.DeepClone();
        Tree["kind"] = "cloze";
        Tree["ask"] = Both("빈칸을 채우세요.", "Fill in the blanks.");
        Tree["blanks"] = blanks;
    }

    /// <summary>Makes it an essay. No format has a rubric in its questions, so it has none.</summary>
    public void Essay(SourceText markerNotes = default)
    {
        Tree["kind"] = "essay";
        if (!markerNotes.IsEmpty)
            WithReason(Tree, markerNotes, "notes");
    }

    public void Explain(SourceText text)
    {
        if (Markdown(text) is { Length: > 0 } markdown && !explanations.Contains(markdown))
            explanations.Add(markdown);
    }

    /// <summary>Sets <c>why</c>, or another key, unless the text is empty.</summary>
    public JsonObject WithReason(JsonObject part, SourceText feedback, string key = "why")
    {
        if (Markdown(feedback) is { Length: > 0 } markdown)
            part[key] = markdown;
        return part;
    }

    public void Points(string text)
    {
        if (text.Length == 0)
            return;
        decimal points = ParseNumber(text);
        if (points is < 0.01m or > 100)
            Lose($"배점 {text}점은 범위(0.01~100)를 벗어나 1점으로 바꿨습니다.", $"{text} points is out of range (0.01 to 100) and was changed to 1.");
        else if (points != 1)
            Tree["points"] = points;
        else
            Tree.Remove("points");
    }

    /// <summary>Makes an image the question's figure; false if there already is one, or the file is missing or not a supported image.</summary>
    public bool TryKeepImage(string address, string description)
    {
        if (Image is not null || ReadFile(address) is not { } bytes || QuestionImage.FromBytes(bytes) is not { } image)
            return false;
        Image = image;
        Tree["figure"] = image.Path;
        Tree["figure-alt"] = string.IsNullOrWhiteSpace(description) ? Both("문제의 그림", "Image of the question") : Literal(description);
        return true;
    }

    public JsonObject Finish()
    {
        if (explanations.Count > 0)
            Tree["explain"] = string.Join("\n\n", explanations);
        ChoiceReferences.KeepOrder(this);
        return Tree;
    }

    private static JsonObject Both(string ko, string en) => new() { ["ko"] = ko, ["en"] = en };

    public static string Shorten(string text)
    {
        string line = string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        if (line.Length <= MaxTitleLength)
            return line;
        int end = char.IsHighSurrogate(line[MaxTitleLength - 1]) ? MaxTitleLength - 1 : MaxTitleLength;
        return line[..end] + "…";
    }

    private byte[]? ReadFile(string address) => embeddedFiles.GetValueOrDefault(address) ?? FindFile(address);

    private SourceText Prepared(SourceText text) => text with { Text = Prepare(text.Text) };

    private string Template(string text)
    {
        string template = Literal(string.Concat(text.Where(letter => letter is '\n' or '\r' or '\t' || !char.IsControl(letter))));
        for (int index = 0; index < marks.Count && template.Contains(MarkStart, StringComparison.Ordinal); index++)
        {
            string placeholder = string.Create(CultureInfo.InvariantCulture, $"{MarkStart}{index}{MarkEnd}");
            template = template.Replace(placeholder, marks[index], StringComparison.Ordinal);
        }

        return template;
    }
}
