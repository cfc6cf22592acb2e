using System.Text.Json.Serialization;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Credentials.Paper;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Web.Platform.Uploads;

/// <summary>What the server sends to a reader process. Each kind of job has its own type of result.</summary>
[JsonDerivedType(typeof(QuestionsJob), "questions")]
[JsonDerivedType(typeof(RosterJob), "roster")]
[JsonDerivedType(typeof(ImageJob), "image")]
internal closed record ReaderJob(byte[] File)
{
    public abstract Task<object> RunAsync();
}

internal sealed record QuestionsJob(byte[] File, ImportOptions Options, string BankKey, string Secret) : ReaderJob(File)
{
    public ImportReport Read() => QuestionImporter.ReadWith(File, Options, BankKey, Secret);

    public override Task<object> RunAsync() => Task.FromResult<object>(QuestionsResult.From(Read()));
}

/// <param name="Report">Its items have their questions only as YAML.</param>
/// <param name="Images">Each once, because thousands of items may share one.</param>
internal sealed record QuestionsResult(ImportReport Report, List<QuestionImage> Images)
{
    public static QuestionsResult From(ImportReport report) => new(
        report with { Items = [.. report.Items.Select(item => item with { Question = null, Image = null })] },
        [.. report.Items.Select(item => item.Image).OfType<QuestionImage>().DistinctBy(image => image.Hash)]);

    public ImportReport ToReport(QuestionsJob job, CancellationToken cancellationToken)
    {
        var images = Images.ToDictionary(image => image.Path);
        return Report with { Items = [.. Report.Items.Select(item => item.SkipReason is null ? Restore(item) : item)] };

        ImportedItem Restore(ImportedItem item)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var question = OwnQuestion.Read(item.Yaml, job.BankKey, job.Secret).Question
                ?? throw new InvalidOperationException($"Item {item.Number} was valid in the reader process, but is not in the server.");
            return item with { Question = question, Image = images.GetValueOrDefault(question.Info.Figure ?? "") };
        }
    }
}

internal sealed record RosterJob(byte[] File, RosterOptions Options) : ReaderJob(File)
{
    public async Task<RosterReading> ReadAsync()
    {
        using var content = new MemoryStream(File, writable: false);
        return await RosterReader.ReadAsync(content, Options);
    }

    public override async Task<object> RunAsync()
    {
        var reading = await ReadAsync();
        return new RosterResult(reading as Roster, reading as RefusedRoster);
    }
}

/// <summary>Exactly one of the two is set.</summary>
internal sealed record RosterResult(Roster? Roster, RefusedRoster? Refused);

internal sealed record ImageJob(byte[] File) : ReaderJob(File)
{
    public override Task<object> RunAsync() => Task.FromResult<object>(new ImageResult(CertificateImages.Check(File)));
}

internal sealed record ImageResult(ImageProblem? Problem);
