using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Exporting;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Languages;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Banks;

/// <summary>Imports a file into a bank, and exports a bank's published questions.</summary>
internal sealed class ExchangeQuestions(KafkaQuizDbContext database, BankWrites writes, PublishedBanks published)
{
    private static readonly LocalizedText Known = new("이미 이 문제 은행에 있는 문제입니다. 바꾸지 않았습니다.", "This bank already has this question. It was not changed.");
    private static readonly LocalizedText Full = new("문제 은행이 가득 찼습니다.", "The bank is full.");

    /// <summary>The options of an import, from the form or the query; null if the first choice or a column's role is not valid.</summary>
    public static ImportOptions? ParseOptions(string? answerColumn, string? firstChoice, string? columns, bool hasNoHeader)
    {
        if (firstChoice is not (null or "" or "0" or "1") || ImportOptions.ParseColumns(columns) is not { } roles) return null;
        return new()
        {
            AnswerColumn = answerColumn switch
            {
                "number" => AnswerColumn.Number,
                "text" => AnswerColumn.Text,
                _ => AnswerColumn.Detect,
            },
            CountsFromZero = string.IsNullOrEmpty(firstChoice) ? null : firstChoice == "0",
            Columns = roles,
            HasNoHeader = hasNoHeader,
        };
    }

    /// <summary>Reads at most one byte more than <paramref name="limit"/>, which is enough for the file to be refused.</summary>
    public static async Task<byte[]> ReadUploadAsync(Stream upload, int limit, CancellationToken cancellationToken)
    {
        using var bytes = new MemoryStream();
        byte[] buffer = new byte[81920];
        int count;
        while (bytes.Length <= limit && (count = await upload.ReadAsync(buffer, cancellationToken)) > 0) bytes.Write(buffer, 0, count);
        return bytes.ToArray();
    }

    /// <summary>What an import would do with each item. Nothing is written.</summary>
    public Task<ImportReport> ReviewAsync(OpenBank bank, byte[] file, ImportOptions options, CancellationToken cancellationToken) =>
        SkipKnownAsync(bank, QuestionImporter.ReadWith(file, options, bank.Key, bank.Bank.Secret), cancellationToken);

    /// <summary>Imports all items that can be, in one transaction. An item that the bank has is skipped, so importing again changes nothing.</summary>
    public Task<ImportReport> ImportAsync(
        OpenBank bank, byte[] file, ImportOptions options, bool publish, CancellationToken cancellationToken)
    {
        // Reading the file and describing its questions is done before the transaction, which other writers wait for.
        var read = QuestionImporter.ReadWith(file, options, bank.Key, bank.Bank.Secret);
        var rows = read.Items.Where(item => item.Question is not null).ToDictionary(item => item.Number, item => ToRow(bank, item));
        return database.InOneTransactionAsync(
            async () =>
            {
                var report = await SkipKnownAsync(bank, read, cancellationToken);
                int position = await writes.GetLastPositionAsync(bank, cancellationToken);
                foreach (var item in report.Items.Where(item => item.Question is not null))
                {
                    var row = rows[item.Number];
                    row.Position = ++position;
                    row.PublishedVersion = 0;
                    database.Add(row);
                    if (item.Image is not null) await writes.AddImageAsync(bank, item.Image, cancellationToken);
                    if (publish && !item.IsIncomplete) await writes.PublishAsync(bank, row, item.Question!, item.Image, cancellationToken);
                }

                await writes.CommitAsync(bank, publish, cancellationToken);
                return report;
            },
            cancellationToken);
    }

    /// <summary>The file in the reader's language; null if there is no format of that name.</summary>
    public async Task<ExportResult?> ExportAsync(
        OpenBank bank, string? formatName, int? variants, bool withTitles, CancellationToken cancellationToken)
    {
        ExportFormat? format = formatName switch
        {
            null or "moodle" => ExportFormat.Moodle,
            "qti" => ExportFormat.Qti,
            "yaml" => ExportFormat.Yaml,
            _ => null,
        };
        if (format is null) return null;
        var questions = (await published.ReadAsync(bank.Key, cancellationToken)).Questions;
        var images = await database.Set<BankImage>().AsNoTracking().Where(image => image.BankKey == bank.Key).ToDictionaryAsync(
            image => QuestionImage.PathPrefix + image.Hash, image => new QuestionImage(image.MediaType, image.Bytes), cancellationToken);
        // A program finds a question in the file by its id, and a person by its title.
        var titles = withTitles ? await ReadTitlesAsync(bank, cancellationToken) : [];
        var options = new ExportOptions(format.Value, bank.Bank.Name, ContentLanguage.Chosen)
        {
            FindImage = question => images.GetValueOrDefault(question.Info.Figure!),
            FindTitle = question => titles.GetValueOrDefault(NameOf(bank, question), question.Id),
        };
        return QuestionExporter.Write(questions, options with { Variants = variants ?? options.Variants });
    }

    /// <summary>The titles of a bank's questions, by their id within it.</summary>
    public Task<Dictionary<string, string>> ReadTitlesAsync(OpenBank bank, CancellationToken cancellationToken) =>
        database.Set<BankQuestion>().Where(row => row.BankKey == bank.Key).Select(row => new { row.Name, row.Title })
            .ToDictionaryAsync(row => row.Name, row => row.Title, cancellationToken);

    private static string NameOf(OpenBank bank, Question question) => question.Id[(bank.Key.Length + 1)..];

    private static BankQuestion ToRow(OpenBank bank, ImportedItem item)
    {
        var row = new BankQuestion { BankKey = bank.Key, Name = NameOf(bank, item.Question!), Yaml = item.Yaml, Revision = 1, HasDraft = true };
        QuestionTexts.Describe(row, item.Title == row.Name ? "" : item.Title);
        return row;
    }

    private async Task<ImportReport> SkipKnownAsync(OpenBank bank, ImportReport report, CancellationToken cancellationToken)
    {
        var names = await database.Set<BankQuestion>().Where(row => row.BankKey == bank.Key).Select(row => row.Name).ToHashSetAsync(cancellationToken);
        int room = BankWrites.MaxQuestions - await writes.GetLastPositionAsync(bank, cancellationToken);
        var items = new List<ImportedItem>();
        foreach (var item in report.Items)
        {
            LocalizedText? reason = null;
            if (item.Question is { } question && names.Contains(NameOf(bank, question))) reason = Known;
            else if (item.Question is not null && room-- <= 0) reason = Full;
            items.Add(reason is null ? item : new(item.Number, item.Location, item.Title, item.SourceKind) { SkipReason = reason });
        }

        return report with { Items = items };
    }
}
