using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Web.Features.Authoring.Banks.Json;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

internal enum SaveStatus
{
    Saved,

    /// <summary>It has errors and was to be published, or cannot be stored at all.</summary>
    Invalid,

    /// <summary>Somebody else has saved it since the revision that this change began from.</summary>
    Conflict,
}

/// <summary>What came of a save, with the question as it is stored now.</summary>
internal sealed record SaveResult(SaveStatus Status, BankQuestion? Stored, IReadOnlyList<QuestionProblem> Problems);

/// <summary>Validates, saves, publishes and retires the questions of a bank.</summary>
internal sealed class SaveQuestion(KafkaQuizDbContext database, BankWrites writes, ReadBank read, CurrentCourse course, ShownFigures figures)
{
    public static string ImageError => T(
        $"{QuestionImage.MaxBytes / 1024 / 1024} MB 이하의 PNG, JPEG, GIF, WebP 파일만 올릴 수 있습니다.",
        $"Only PNG, JPEG, GIF and WebP files of up to {QuestionImage.MaxBytes / 1024 / 1024} MB can be uploaded.");

    /// <summary>The validator's result, with the errors that only the bank can tell: another id, or an image that it lacks.</summary>
    public async Task<(OwnQuestionReading Reading, QuestionImage? Image)> ValidateAsync(
        OpenBank bank, string name, string yaml, CancellationToken cancellationToken)
    {
        var reading = OwnQuestion.Read(yaml, bank.Key, bank.Bank.Secret);
        if (reading.Question is not { } question) return (reading, null);
        if (question.Id != $"{bank.Key}/{name}")
            return (Refuse("id", $"id는 바꿀 수 없습니다: {name}", $"The id cannot be changed: {name}"), null);
        reading = reading with { Problems = [.. reading.Problems, .. await AdviseAsync(bank, name, question, cancellationToken)] };
        if (question.Info.Figure is not { } path) return (reading, null);
        var image = await read.FindImageAsync(bank, path[QuestionImage.PathPrefix.Length..], cancellationToken);
        return (image is null ? Refuse("figure", "이 문제 은행에 없는 그림입니다. 그림을 다시 올려 주세요.", "This bank has no such image. Upload it again.") : reading, image);
    }

    /// <param name="bank">Opened by an editor.</param>
    /// <param name="name">The question's id within the bank.</param>
    /// <param name="form">The new state.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public async Task<SaveResult> HandleAsync(OpenBank bank, string name, QuestionBody form, CancellationToken cancellationToken)
    {
        string yaml = (form.Yaml ?? "").ReplaceLineEndings("\n").Replace("\0", "", StringComparison.Ordinal);
        var (reading, image) = await ValidateAsync(bank, name, yaml, cancellationToken);
        var published = form.Publish == true ? reading.Question : null;
        if (yaml.Length is 0 or > OwnQuestion.MaxLength || (form.Publish == true && published is null))
            return new(SaveStatus.Invalid, null, reading.Problems);

        return await database.InOneTransactionAsync(
            async () =>
            {
                var row = await database.Set<BankQuestion>().FindAsync([bank.Key, name], cancellationToken);
                // The same text from an older revision is the same save sent again, and overwrites nothing.
                if (row is not null && row.Revision != form.Revision && row.Yaml != yaml) return new SaveResult(SaveStatus.Conflict, row, reading.Problems);
                row ??= await AddAsync(bank, name, cancellationToken);
                if (row is null) return new SaveResult(SaveStatus.Invalid, null, Refuse("", "문제 은행이 가득 찼습니다.", "The bank is full.").Problems);

                string? publishedYaml = await database.Set<BankQuestionVersion>()
                    .Where(version => version.BankKey == bank.Key && version.Name == name && version.Number == row.PublishedVersion)
                    .Select(version => version.Yaml).SingleOrDefaultAsync(cancellationToken);
                if (row.Yaml != yaml || row.Revision == form.Revision)
                {
                    string title = form.Title ?? row.Title;
                    if (title == row.Title && QuestionTexts.HasDerivedTitle(row)) title = "";
                    row.Yaml = yaml;
                    row.Revision++;
                    QuestionTexts.Describe(row, title);
                }

                row.HasDraft = yaml != publishedYaml;
                bool publishes = published is not null && row.HasDraft;
                if (publishes) await writes.PublishAsync(bank, row, published!, image, cancellationToken);
                await writes.CommitAsync(bank, publishes, cancellationToken);
                return new SaveResult(SaveStatus.Saved, row, reading.Problems);
            },
            cancellationToken);
    }

    /// <summary>Stores an image for questions to refer to; null if it is not a supported image.</summary>
    public async Task<QuestionImage?> UploadAsync(OpenBank bank, byte[] bytes, CancellationToken cancellationToken)
    {
        if (QuestionImage.FromBytes(bytes) is not { } image) return null;
        await StoreAsync(bank, image, cancellationToken);
        return image;
    }

    /// <summary>Retires a question or brings it back. One that was never published is deleted, since no attempt can have it.</summary>
    /// <returns>Whether there is such a question.</returns>
    public Task<bool> RetireAsync(OpenBank bank, string name, bool isRetired, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            if (await database.Set<BankQuestion>().FindAsync([bank.Key, name], cancellationToken) is not { } row) return false;
            row.IsRetired = isRetired;
            if (isRetired && row.PublishedVersion == 0) database.Remove(row);
            await writes.CommitAsync(bank, changesPublished: true, cancellationToken);
            return true;
        },
        cancellationToken);

    /// <summary>Copies a course question into a bank, as a draft.</summary>
    /// <returns>The copy; null if the course has no such public question or the bank is full.</returns>
    public async Task<BankQuestion?> CopyAsync(OpenBank bank, string? questionId, CancellationToken cancellationToken)
    {
        if (course.Content.Question(questionId?.Trim() ?? "") is not { } original) return null;

        // A copy could be assigned as homework.
        if (course.Content.IsExamOnly(original.Id)) return null;
        string name = QuestionTexts.NewName();
        var tree = QuestionYaml.ToTree(original);
        tree["id"] = name;
        if (figures.Of(original) is { } figure)
        {
            var image = new QuestionImage(figure.MediaType, figure.Bytes);
            await StoreAsync(bank, image, cancellationToken);
            tree["figure"] = image.Path;
        }

        return (await HandleAsync(bank, name, new(QuestionYaml.Write(tree), null, 0, false), cancellationToken)).Stored;
    }

    private static OwnQuestionReading Refuse(string path, string ko, string en) =>
        new(null, [Problem(FaultSeverity.Error, path, ko, en)]);

    private static QuestionProblem Problem(FaultSeverity severity, string path, string ko, string en) =>
        new(path, new Fault("bad-form", severity, new Place("question", 1, 1), new LocalizedText(ko, en), null));

    private async Task<List<QuestionProblem>> AdviseAsync(OpenBank bank, string name, Question question, CancellationToken cancellationToken)
    {
        var advice = new List<QuestionProblem>();
        var variant = question.Vary(0);
        if (!KindTraits.For(question.Kind).IsMarkedByHand && !Grader.Grade(variant, variant.RightResponse()).IsRight)
            advice.Add(Problem(FaultSeverity.Warning, "", "정답을 그대로 입력해도 만점이 나오지 않습니다.", "The answer key itself does not earn full marks."));
        if (ChoiceReferences.Advise(question) is { } order) advice.Add(Problem(FaultSeverity.Warning, "", order.Ko, order.En));

        // Each text of a question stands on lines of its own in the search text.
        string text = "\n" + QuestionTexts.Normalize((question as ClozeQuestion)?.Text.Ko ?? question.Info.Ask.Ko) + "\n";
        string? twin = await database.Set<BankQuestion>()
            .Where(row => row.BankKey == bank.Key && row.Name != name && !row.IsRetired && row.SearchText.Contains(text))
            .OrderBy(row => row.Position).Select(row => row.Title).FirstOrDefaultAsync(cancellationToken);
        if (twin is not null)
            advice.Add(Problem(FaultSeverity.Warning, "", $"내용이 같은 문제가 있습니다: {twin}", $"Another question has the same text: {twin}"));
        return advice;
    }

    private Task StoreAsync(OpenBank bank, QuestionImage image, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            await writes.AddImageAsync(bank, image, cancellationToken);
            await writes.CommitAsync(bank, changesPublished: false, cancellationToken);
        },
        cancellationToken);

    private async Task<BankQuestion?> AddAsync(OpenBank bank, string name, CancellationToken cancellationToken)
    {
        int last = await writes.GetLastPositionAsync(bank, cancellationToken);
        return last >= BankWrites.MaxQuestions ? null : database.Add(new BankQuestion { BankKey = bank.Key, Name = name, Position = last + 1 }).Entity;
    }
}

/// <summary>A question to save.</summary>
/// <param name="Yaml">The question, as a single YAML map whose <c>id</c> is the name in the URL.</param>
/// <param name="Title">The title shown in lists. Unchanged if omitted; if empty, the beginning of the question is used.</param>
/// <param name="Revision">The revision that the edit is based on; 0 or omitted for a new question.</param>
/// <param name="Publish">Whether to publish it as the next version. Otherwise it is saved as a draft, which may have errors.</param>
[WritesBack(typeof(BankQuestionJson))]
public sealed record QuestionBody(string? Yaml, string? Title, int? Revision, bool? Publish);
