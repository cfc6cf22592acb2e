using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>
/// Saves answers of a running attempt. It returns when they are on disk. Any save may be sent again, late, or out of order: the answer with
/// the highest number is in force (<see cref="ResponseEntry.Sequence"/>). An answer that cannot be read is saved too, and told.
/// </summary>
internal sealed class SaveResponses(AttemptReader reader, RecentAttempts recent, IDurableWriter writer, TimeProvider time)
{
    /// <summary>An answer. <see cref="Sequence"/> is null where the client does not count its changes.</summary>
    internal sealed record Item(int Position, int? Sequence, Response Response);

    /// <param name="Outcome">What became of the answers; null where one was refused, and nothing saved.</param>
    /// <param name="Refused">A field that does not belong to its question, or an answer that is too long, in words that help.</param>
    /// <param name="Notices">By answer.</param>
    internal sealed record Result(SaveOutcome? Outcome, LocalizedText? Refused, IReadOnlyList<Notice> Notices);

    /// <summary>What to change so that an answer can be read, and how it was read. Neither depends on the key.</summary>
    internal readonly record struct Notice(LocalizedText? Problem, LocalizedText? Reading);

    public async Task<Result> HandleAsync(Guid learner, Guid attempt, IReadOnlyList<Item> items, CancellationToken cancellationToken)
    {
        // Waiting for another writer must not make an answer late.
        var arrivedAt = time.GetUtcNow();
        if (await TryAppendAsync(learner, attempt, items, arrivedAt, cancellationToken) is { } appended) return appended;

        var asked = await reader.VariantsAsync(learner, attempt, cancellationToken);
        if (asked.Count > 0) recent.Remember(attempt, asked);
        foreach (var item in items)
        {
            if (FindRefusal(item, asked.ElementAtOrDefault(item.Position - 1)) is { } refusal) return new Result(null, refusal, []);
        }

        GivenResponse[] responses = [.. items.Select(item => new GivenResponse(item.Position, item.Sequence, item.Response.Json))];
        var outcome = await writer.WriteReadCommittedAsync(
            database => AttemptWrites.SaveAsync(database, learner, attempt, responses, arrivedAt), cancellationToken);
        return new Result(outcome, null, [.. items.Select(item => GetNotice(asked.ElementAtOrDefault(item.Position - 1), item))]);
    }

    /// <summary>Saves new, numbered answers in one round trip, without reading the attempt first.</summary>
    /// <returns>Null if this is not such a save, or the node does not remember the attempt.</returns>
    private async Task<Result?> TryAppendAsync(
        Guid learner, Guid attempt, IReadOnlyList<Item> items, DateTimeOffset arrivedAt, CancellationToken cancellationToken)
    {
        if (items.Count is 0 or > NewAnswers.MaxCount) return null;
        var answers = new List<NewAnswer>(items.Count);
        var variants = new List<QuestionVariant>(items.Count);
        foreach (var item in items)
        {
            if (item.Sequence is not { } sequence || sequence < 1 || answers.Exists(other => other.Position == item.Position)) return null;
            if (recent.Find(attempt, item.Position) is not { } variant || FindRefusal(item, variant) is not null) return null;
            answers.Add(new NewAnswer(item.Position, sequence, item.Response.Json, variant.ContentHash, unchecked((long)variant.Seed)));
            variants.Add(variant);
        }

        bool areAppended = await writer.WriteReadCommittedAsync(
            database => NewAnswers.AppendAsync(database, learner, attempt, answers, arrivedAt), cancellationToken);
        if (!areAppended) return null;
        var saved = answers.ConvertAll(answer => new SavedResponse(answer.Position, answer.Sequence, ItemSave.Saved));
        var notices = variants.Zip(items, GetNotice);
        return new Result(new SaveOutcome(SaveStatus.Saved, saved), null, [.. notices]);
    }

    private static Notice GetNotice(QuestionVariant? variant, Item item)
    {
        var graded = variant is null ? null : Grader.Grade(variant, item.Response);
        return new(graded?.Problem, graded?.Reading);
    }

    /// <returns>Why the answer cannot be stored, or null.</returns>
    internal static LocalizedText? FindRefusal(Item item, QuestionVariant? variant) =>
        variant is { Fields: var fields } && item.Response.Names.FirstOrDefault(name => !fields.Contains(name)) is { } field
            ? AnswerFields.Refuse(item.Position, field, variant)
            : AnswerLength.Fault(item);
}
