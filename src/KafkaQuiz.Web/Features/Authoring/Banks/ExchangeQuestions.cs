using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Exporting;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Web.Features.Authoring.Notes;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Web.Platform.Uploads;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>Imports a file into a bank, and exports a bank's published questions and notes.</summary>
internal sealed class ExchangeQuestions(
    KafkaQuizDbContext database, BankWrites writes, PublishedBanks published, ILargeImportGuard guard, UploadReader uploads,
    ExchangeNotes notes)
{
    private static readonly LocalizedText NotesLeftOut = new(
        "노트는 내보내지 않습니다. 노트까지 내보내려면 ZIP을 선택하세요.", "Notes are left out. To export them too, choose ZIP.");

    private static readonly LocalizedText TooLarge = new(
        "이 파일은 가져올 수 있는 크기를 넘습니다. 그림을 줄이거나 문제 은행을 나누세요.",
        "This file is too large to be imported again. Use smaller pictures, or split the bank.");

    private static readonly LocalizedText Known = new("이미 이 문제 은행에 있는 문제입니다. 바꾸지 않았습니다.", "This bank already has this question. It was not changed.");
    private static readonly LocalizedText Full = new("문제 은행이 가득 찼습니다.", "The bank is full.");

    /// <summary>The options of an import, from the form or the query; null if one of them is not valid.</summary>
    public static ImportOptions? ParseOptions(
        string? answerColumn, string? firstChoice, string? columns, bool hasNoHeader, string? readAs, string? confirm)
    {
        if (firstChoice is not (null or "" or "0" or "1") || ImportOptions.ParseColumns(columns) is not { } roles) return null;
        if (readAs is not (null or "" or "sheet" or "text") || Confirmation.Parse(confirm) is not { } confirmed) return null;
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
            ReadAs = readAs switch
            {
                "sheet" => TextReading.Sheet,
                "text" => TextReading.Text,
                _ => TextReading.Detect,
            },
            Confirmed = confirmed,
        };
    }

    /// <inheritdoc cref="UploadReader.ReadBytesAsync"/>
    public static Task<byte[]> ReadUploadAsync(Stream upload, int limit, CancellationToken cancellationToken) =>
        UploadReader.ReadBytesAsync(upload, limit, cancellationToken);

    /// <summary>The text of a file or of a document, for the user to edit; else why the file cannot be read.</summary>
    public async Task<(string Text, LocalizedText? Refusal)> ReadTextAsync(OpenBank bank, byte[] file, CancellationToken cancellationToken)
    {
        var report = await uploads.ReadQuestionsAsync(file, new(), bank.Key, bank.Bank.Secret, cancellationToken);
        string? text = report.ExtractedText ?? (QuestionImporter.IsContainer(file) ? null : SavedText.Read(file, out _));
        return (text ?? "", text is null ? report.Refusal : null);
    }

    /// <summary>What an import would do with each item. Nothing is written.</summary>
    public async Task<ImportReport> ReviewAsync(OpenBank bank, byte[] file, ImportOptions options, CancellationToken cancellationToken)
    {
        var read = await uploads.ReadQuestionsAsync(file, options, bank.Key, bank.Bank.Secret, cancellationToken);
        return await SkipKnownAsync(bank, read, await FindWaitingAsync(bank, read, cancellationToken), cancellationToken);
    }

    /// <summary>
    /// Imports all items that can be, in one transaction. An item that the bank has is skipped, so importing again adds nothing.
    /// A doubtful item stays a draft until an import confirms it or it is published in the editor.
    /// </summary>
    /// <returns>What the file holds, and why nothing was imported if it has to wait until an exam ends.</returns>
    public async Task<(ImportReport Report, FormErrors? Errors)> ImportAsync(
        OpenBank bank, byte[] file, ImportOptions options, bool publish, CancellationToken cancellationToken)
    {
        // Reading the file and describing its questions is done before the transaction, which other writers wait for.
        var read = await uploads.ReadQuestionsAsync(file, options, bank.Key, bank.Bank.Secret, cancellationToken);
        var rows = read.Items.Where(item => item.Question is not null).ToDictionary(item => item.Number, item => ToRow(bank, item));
        return await database.InOneTransactionAsync<(ImportReport, FormErrors?)>(
            async () =>
            {
                var waiting = await FindWaitingAsync(bank, read, cancellationToken);
                var report = await SkipKnownAsync(bank, read, waiting, cancellationToken);
                int count = report.Items.Count(item => item.Question is not null);
                if (await guard.CheckImportAsync(count, cancellationToken) is { } refusal) return (report, refusal);
                if (report.Notes is not null && await notes.CheckRoomAsync(bank, report.Notes, cancellationToken) is { } full)
                    return (report, full);

                int position = await writes.GetLastPositionAsync(bank, cancellationToken);
                foreach (var item in report.Items.Where(item => item.Question is not null))
                {
                    bool publishes = publish && item is { IsIncomplete: false, NeedsConfirmation: false };
                    if (waiting.GetValueOrDefault(NameOf(bank, item.Question!)) is { } draft)
                    {
                        if (publishes) await PublishDraftAsync(bank, draft, item, cancellationToken);
                        continue;
                    }

                    var row = rows[item.Number];
                    row.Position = ++position;
                    row.PublishedVersion = 0;
                    database.Add(row);
                    if (item.Image is not null) await writes.AddImageAsync(bank, item.Image, cancellationToken);
                    if (publishes) await writes.PublishAsync(bank, row, item.Question!, item.Image, cancellationToken);
                }

                await writes.CommitAsync(bank, publish, cancellationToken);
                if (report.Notes is not null) await notes.ImportAsync(bank, report.Notes, publish, cancellationToken);
                return (report, null);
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
            "yaml" or "archive" => ExportFormat.Yaml,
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
        var result = QuestionExporter.Write(questions, options with { Variants = variants ?? options.Variants });
        var others = await notes.CollectAsync(bank, images, cancellationToken);
        if (formatName != "archive")
            return others.Notes.Count == 0 ? result : result with { Omissions = [.. result.Omissions, NotesLeftOut] };

        var figures = questions.Select(question => images.GetValueOrDefault(question.Info.Figure ?? "")).OfType<QuestionImage>();
        var pictures = others.Images.Concat(figures).DistinctBy(image => image.Hash);
        byte[] file = BankArchive.Write(result.File, others with { Images = [.. pictures] });
        return new(file, ".zip", "application/zip", [.. result.Questions.Select(question => question with { Losses = [] })])
        {
            Omissions = file.Length > ImportLimits.MaxFileBytes ? [TooLarge] : [],
        };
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

    /// <summary>The drafts that an earlier import made of this file's doubtful items, and that nobody has touched since.</summary>
    private async Task<Dictionary<string, BankQuestion>> FindWaitingAsync(
        OpenBank bank, ImportReport report, CancellationToken cancellationToken)
    {
        var doubtful = report.Items.Where(item => item.Doubts.Count > 0)
            .ToDictionary(item => NameOf(bank, item.Question!), item => item.Yaml);
        if (doubtful.Count == 0) return [];
        string[] names = [.. doubtful.Keys];
        var drafts = await database.Set<BankQuestion>().AsNoTracking()
            .Where(row => row.BankKey == bank.Key && row.PublishedVersion == 0 && row.Revision == 1 && names.Contains(row.Name))
            .ToListAsync(cancellationToken);
        return drafts.Where(row => row.Yaml == doubtful[row.Name]).ToDictionary(row => row.Name);
    }

    private Task PublishDraftAsync(OpenBank bank, BankQuestion draft, ImportedItem item, CancellationToken cancellationToken)
    {
        database.Attach(draft);
        draft.Revision++;
        return writes.PublishAsync(bank, draft, item.Question!, item.Image, cancellationToken);
    }

    private async Task<ImportReport> SkipKnownAsync(
        OpenBank bank, ImportReport report, Dictionary<string, BankQuestion> waiting, CancellationToken cancellationToken)
    {
        var names = await database.Set<BankQuestion>().Where(row => row.BankKey == bank.Key).Select(row => row.Name).ToHashSetAsync(cancellationToken);
        int room = BankWrites.MaxQuestions - await writes.GetLastPositionAsync(bank, cancellationToken);
        var items = new List<ImportedItem>();
        foreach (var item in report.Items)
        {
            LocalizedText? reason = null;
            if (item.Question is { } question && names.Contains(NameOf(bank, question)))
                reason = waiting.ContainsKey(NameOf(bank, question)) ? null : Known;
            else if (item.Question is not null && room-- <= 0) reason = Full;
            var skipped = new ImportedItem(item.Number, item.Location, item.Title, item.SourceKind);
            items.Add(reason is null ? item : skipped with { SkipReason = reason, Source = item.Source, FirstLine = item.FirstLine });
        }

        return report with { Items = items, Notes = await notes.SkipKnownAsync(bank, report.Notes, cancellationToken) };
    }
}
