using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Gift;
using KafkaQuiz.Exchange.Importing.Moodle;
using KafkaQuiz.Exchange.Importing.Qti;
using KafkaQuiz.Exchange.Importing.Tables;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>Reads questions from GIFT, Moodle XML, QTI 1.2, our YAML and spreadsheets. The format is recognised by the content.</summary>
public static partial class QuestionImporter
{
    /// <summary>Reads a file. A bad file never throws, nothing is fetched, and the same item always gets the same id.</summary>
    /// <param name="file">The whole file.</param>
    /// <param name="answerColumn">For spreadsheets: how the answer column names a choice.</param>
    /// <param name="bankKey">The bank that the questions are for.</param>
    /// <param name="secret">That bank's secret. An id is a keyed hash of its item, so that a learner cannot test guesses of the key against it.</param>
    public static ImportReport Read(byte[] file, AnswerColumn answerColumn = default, string bankKey = OwnQuestion.BankPrefix + "file", string secret = "")
    {
        ArgumentNullException.ThrowIfNull(file);
        try
        {
            var table = new TableReader(answerColumn);
            var (format, found) = FindItems(file, table);
            var sources = found.Take(ImportLimits.MaxItems + 1).ToList();
            if (sources.Count > ImportLimits.MaxItems)
                throw new ImportException($"문제가 {ImportLimits.MaxItems}개를 넘습니다. 파일을 나눠 주세요.", $"The file has more than {ImportLimits.MaxItems} items. Split it.");
            if (sources.Count == 0)
                throw new ImportException("파일에 문제가 없습니다.", "The file has no questions.");

            var numbersById = new Dictionary<string, int>(StringComparer.Ordinal);
            var items = sources.Select((source, index) => Build(source, index + 1, bankKey, secret, numbersById)).ToList();
            return new(format, items) { NeedsAnswerColumn = table.NeedsAnswerColumn };
        }
        catch (ImportException refused)
        {
            return new("", []) { Refusal = refused.Reason };
        }
    }

    private static (string Format, IEnumerable<SourceItem> Items) FindItems(byte[] file, TableReader table)
    {
        if (file.Length > ImportLimits.MaxFileBytes)
        {
            const int megabytes = ImportLimits.MaxFileBytes / 1024 / 1024;
            throw new ImportException($"파일이 {megabytes} MB를 넘습니다. 파일을 나눠 주세요.", $"The file is larger than {megabytes} MB. Split it.");
        }

        if (file.Length == 0)
            throw new ImportException("파일이 비어 있습니다.", "The file is empty.");
        if (file is [0xD0, 0xCF, 0x11, 0xE0, ..])
            return ("spreadsheet", table.Read(TableFiles.ReadWorkbook(file)));
        if (file is [0x50, 0x4B, 3 or 5, ..])
        {
            var entries = SafeArchive.Unpack(file);
            return entries.ContainsKey("[Content_Types].xml")
                ? ("spreadsheet", table.Read(TableFiles.ReadWorkbook(file)))
                : ("qti", QtiPackage.ReadArchive(entries));
        }

        if (file is [0x89, 0x50, 0x4E, 0x47, ..] or [0xFF, 0xD8, 0xFF, ..] or [0x25, 0x50, 0x44, 0x46, ..])
            throw UnknownFormat(); // PNG, JPEG, PDF

        string text = SafeXml.Decode(file);
        if (XmlStart().IsMatch(text))
        {
            var root = SafeXml.Parse(text);
            return root.Name.LocalName switch
            {
                "quiz" => ("moodle-xml", MoodleReader.Read(root)),
                "questestinterop" => ("qti", QtiPackage.ReadDocument(root)),
                "manifest" => throw new ImportException(
                    "QTI 패키지의 매니페스트 파일입니다. 압축을 풀지 말고 zip 파일 전체를 선택하세요.",
                    "This is only the manifest of a QTI package. Choose the whole zip file."),
                _ => throw UnknownFormat(),
            };
        }

        if (TableFiles.ReadText(text) is { } sheet)
            return ("spreadsheet", table.Read([sheet]));

        // A question may quote other YAML, such as `kind: KafkaTopic`, so that key alone does not decide.
        if (YamlBankStart().IsMatch(text) || (YamlKind().IsMatch(text) && YamlIdOrAsk().IsMatch(text)))
            return ("yaml", YamlBankReader.Read(text));
        if (TableFiles.LacksAnswer(text))
            throw TableReader.NoAnswerColumn();
        bool isGift = text.Contains('{', StringComparison.Ordinal) || GiftMarker().IsMatch(text);
        return isGift ? ("gift", GiftReader.Read(text)) : throw UnknownFormat();
    }

    private static ImportedItem Build(SourceItem source, int number, string bankKey, string secret, Dictionary<string, int> numbersById)
    {
        var builder = new QuestionBuilder();
        try
        {
            source.Build(builder);
            var tree = builder.Finish();
            byte[] fingerprint = HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(tree.ToJsonString()));
            tree["id"] ??= "q-" + Convert.ToHexStringLower(fingerprint)[..12];
            string yaml = QuestionYaml.Write(tree);
            var reading = OwnQuestion.Read(yaml, bankKey, secret);
            if (reading.Question is not { } question)
                throw new ImportException(reading.Problems.First(problem => problem.IsError).Text);
            if (!numbersById.TryAdd(question.Id, number))
                throw new ImportException($"{numbersById[question.Id]}번 항목과 중복입니다.", $"This duplicates item {numbersById[question.Id]}.");
            return new(number, source.Location, builder.Title, builder.SourceKind)
            {
                Question = question,
                Yaml = yaml,
                Image = builder.Image,
                Losses = builder.Losses,
            };
        }
        catch (ImportException skipped)
        {
            return new(number, source.Location, builder.Title, builder.SourceKind) { SkipReason = skipped.Reason };
        }
        catch (OverflowException)
        {
            var reason = new LocalizedText("너무 큰 숫자가 있습니다.", "A number is too large.");
            return new(number, source.Location, builder.Title, builder.SourceKind) { SkipReason = reason };
        }
    }

    private static ImportException UnknownFormat() => new(
        "파일 형식을 알 수 없습니다. GIFT, Moodle XML, QTI 1.2, YAML 또는 '문제'와 '정답' 열이 있는 스프레드시트를 가져올 수 있습니다.",
        "The format is not recognised. Use GIFT, Moodle XML, QTI 1.2, YAML, or a spreadsheet with the columns 'Question' and 'Answer'.");

    [GeneratedRegex(@"\A\s*<(\?xml|!DOCTYPE|!--|quiz\b|questestinterop\b)")]
    private static partial Regex XmlStart();

    [GeneratedRegex(@"^questions:[ \t]*(\[|#|\r?$)", RegexOptions.Multiline)]
    private static partial Regex YamlBankStart();

    [GeneratedRegex(@"^(- |  )?kind: ", RegexOptions.Multiline)]
    private static partial Regex YamlKind();

    [GeneratedRegex(@"^(- |  )?(id|ask):\s", RegexOptions.Multiline)]
    private static partial Regex YamlIdOrAsk();

    [GeneratedRegex(@"^(::|\$CATEGORY:|\[(html|markdown|plain|moodle)\])", RegexOptions.Multiline)]
    private static partial Regex GiftMarker();
}
