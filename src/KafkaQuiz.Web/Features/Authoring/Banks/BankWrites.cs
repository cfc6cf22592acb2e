using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Exchange;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>The steps that saving and importing share. Each is part of its caller's transaction, which ends with <see cref="CommitAsync"/>.</summary>
internal sealed class BankWrites(KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>Maximum number of questions in a bank.</summary>
    public const int MaxQuestions = 20_000;

    public async Task<int> GetLastPositionAsync(OpenBank bank, CancellationToken cancellationToken) =>
        await database.Set<BankQuestion>().Where(row => row.BankKey == bank.Key).MaxAsync(row => (int?)row.Position, cancellationToken) ?? 0;

    public async Task AddImageAsync(OpenBank bank, QuestionImage image, CancellationToken cancellationToken)
    {
        if (await database.Set<BankImage>().FindAsync([bank.Key, image.Hash], cancellationToken) is null)
            database.Add(new BankImage { BankKey = bank.Key, Hash = image.Hash, MediaType = image.MediaType, Bytes = image.Bytes });
    }

    /// <summary>Makes the working copy of a question its next version.</summary>
    public async Task PublishAsync(OpenBank bank, BankQuestion row, Question question, QuestionImage? image, CancellationToken cancellationToken)
    {
        row.PublishedVersion++;
        row.HasDraft = false;
        database.Add(new BankQuestionVersion
        {
            BankKey = bank.Key,
            Name = row.Name,
            Number = row.PublishedVersion,
            Yaml = row.Yaml,
            Canonical = question.Info.Canonical,
            Annotations = question.Info.Annotations,
            ContentHash = question.ContentHash,
            AuthorId = bank.UserId,
            PublishedAt = time.GetUtcNow(),
        });

        // Attempts find an image by the hash of their question, as they do for the course's.
        if (image is not null && await database.Set<ShownFigure>().FindAsync([question.ContentHash], cancellationToken) is null)
            database.Add(new ShownFigure { ContentHash = question.ContentHash, MediaType = image.MediaType, Bytes = image.Bytes });
    }

    /// <param name="changesPublished">Whether every node must read again the questions that this transaction has changed.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public async Task CommitAsync(OpenBank bank, bool changesPublished, CancellationToken cancellationToken)
    {
        if (changesPublished)
        {
            // The update locks the bank until the commit, so revisions become visible in their order.
            var stored = database.Set<QuestionBank>().Where(row => row.Key == bank.Key);
            await stored.ExecuteUpdateAsync(set => set.SetProperty(row => row.Revision, row => row.Revision + 1), cancellationToken);
            long revision = await stored.Select(row => row.Revision).SingleOrDefaultAsync(cancellationToken);
            foreach (var question in database.Set<BankQuestion>().Local) question.BankRevision = revision;
            await BankClassGrants.LimitBeforePublishingAsync(database, bank.Key, cancellationToken);
        }

        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();
    }
}
