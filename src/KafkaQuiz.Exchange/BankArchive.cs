using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Exchange.Notes;

namespace KafkaQuiz.Exchange;

/// <summary>A note, or a lab that a note leads to.</summary>
/// <param name="Id">The note's name within its bank, or the lab's id.</param>
/// <param name="Title">What lists call it.</param>
/// <param name="Text">Markdown for a note, YAML for a lab.</param>
/// <param name="Section">The section of the course beside which a note stands; otherwise empty.</param>
public sealed record ArchivedText(string Id, string Title, string Text, string Section = "");

/// <summary>What a bank has besides its questions.</summary>
/// <param name="Notes">Its published notes.</param>
/// <param name="Labs">The instructors' labs that they lead to.</param>
/// <param name="Images">The pictures. An export has those of the questions too.</param>
public sealed record BankNotes(IReadOnlyList<ArchivedText> Notes, IReadOnlyList<ArchivedText> Labs, IReadOnlyList<QuestionImage> Images);

/// <summary>
/// A whole bank as a ZIP file: <c>questions.yaml</c>, <c>notes/NAME.md</c>, <c>labs/ID.yaml</c>, <c>figures/HASH</c>, and an index with
/// the titles.
/// </summary>
public static partial class BankArchive
{
    /// <summary>Maximum number of notes in a bank.</summary>
    public const int MaxNotes = 200;

    internal const string IndexFile = "kafkaquiz-bank.json";

    private const string QuestionsFile = "questions.yaml";
    private const int MaxLabLength = 512 * 1024;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    /// <summary>Writes the file.</summary>
    /// <param name="questions">The questions as an export in YAML.</param>
    /// <param name="content">All else.</param>
    public static byte[] Write(byte[] questions, BankNotes content)
    {
        using var file = new MemoryStream();
        using (var archive = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            var index = new ArchiveIndex([.. content.Notes.Select(ToEntry)], [.. content.Labs.Select(ToEntry)]);
            Add(archive, IndexFile, JsonSerializer.SerializeToUtf8Bytes(index, Json));
            Add(archive, QuestionsFile, questions);
            foreach (var note in content.Notes)
                Add(archive, NotePath(note.Id), Encoding.UTF8.GetBytes(note.Text));
            foreach (var lab in content.Labs)
                Add(archive, LabPath(lab.Id), Encoding.UTF8.GetBytes(lab.Text));
            foreach (var image in content.Images)
                Add(archive, image.Path, image.Bytes);
        }

        return file.ToArray();
    }

    internal static SourceFile Read(SortedDictionary<string, byte[]> entries)
    {
        var index = ReadIndex(entries[IndexFile]);
        var notes = ReadTexts(index.Notes, entries, NotePath, OwnNoteText.MaxLength);
        var labs = ReadTexts(index.Labs, entries, LabPath, MaxLabLength);
        var images = notes.SelectMany(note => OwnNoteReader.Read(note.Text).ListTargets(NotePartKind.Picture)).Distinct()
            .Select(hash => QuestionImage.FromBytes(entries.GetValueOrDefault(QuestionImage.PathPrefix + hash) ?? []))
            .OfType<QuestionImage>()
            .DistinctBy(image => image.Hash);
        var questions = entries.TryGetValue(QuestionsFile, out byte[]? yaml) ? YamlBankReader.Read(SafeXml.Decode(yaml), entries) : [];
        return new("archive", questions) { Notes = notes.Count == 0 ? null : new(notes, labs, [.. images]) };
    }

    private static string NotePath(string name) => $"notes/{name}.md";

    private static string LabPath(string id) => $"labs/{id}.yaml";

    private static Entry ToEntry(ArchivedText text) => new(text.Id, text.Title, text.Section);

    private static void Add(ZipArchive archive, string path, byte[] bytes)
    {
        using var stream = archive.CreateEntry(path).Open();
        stream.Write(bytes);
    }

    private static ArchiveIndex ReadIndex(byte[] json)
    {
        try
        {
            return JsonSerializer.Deserialize<ArchiveIndex>(SafeXml.Decode(json), Json) ?? throw Damaged(IndexFile);
        }
        catch (JsonException)
        {
            throw Damaged(IndexFile);
        }
    }

    private static List<ArchivedText> ReadTexts(
        List<Entry?>? listed, SortedDictionary<string, byte[]> entries, Func<string, string> getPath, int maxLength)
    {
        if (listed?.Count > MaxNotes)
            throw new ImportException($"노트나 실습이 {MaxNotes}개를 넘습니다.", $"The archive has more than {MaxNotes} notes or labs.");
        var texts = new List<ArchivedText>();
        foreach (var entry in listed ?? [])
        {
            if (entry is not { Id: { } id, Title: { } title } || !Name().IsMatch(id) || texts.Exists(text => text.Id == id))
                throw Damaged(IndexFile);
            string path = getPath(id);
            string text = SafeXml.Decode(entries.GetValueOrDefault(path) ?? throw Damaged(path)).ReplaceLineEndings("\n");
            if (text.Length > maxLength)
                throw new ImportException($"{path} 파일이 {maxLength:N0}자를 넘습니다.", $"{path} has more than {maxLength:N0} characters.");
            texts.Add(new(id, title, text, entry.Section ?? ""));
        }

        return texts;
    }

    private static ImportException Damaged(string path) => new(
        $"압축 파일 안의 {path} 파일이 없거나 손상되었습니다. 문제 은행을 다시 내보내세요.",
        $"The archive's {path} is missing or damaged. Export the bank again.");

    [GeneratedRegex(@"\A(?=.{1,40}\z)[a-z0-9]+(-[a-z0-9]+)*\z")]
    private static partial Regex Name();

    private sealed record ArchiveIndex(List<Entry?>? Notes, List<Entry?>? Labs);

    private sealed record Entry(string? Id, string? Title, string? Section);
}
