using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Classes;

internal static class ClassTransaction
{
    private const string Savepoint = "all_or_nothing";

    /// <summary>Runs several use cases in one transaction, and undoes all of them unless the result is a success.</summary>
    public static Task<ClassAnswer<T>> AllOrNothingAsync<T>(
        this KafkaQuizDbContext database, Func<Task<ClassAnswer<T>>> work, CancellationToken cancellationToken)
        where T : notnull => database.InOneTransactionAsync(
            async () =>
            {
                // The transaction may be that of an idempotent request, which commits after a refusal too.
                var transaction = database.Database.CurrentTransaction!;
                await transaction.CreateSavepointAsync(Savepoint, cancellationToken);
                var answer = await work();
                if (!answer.IsDone) await transaction.RollbackToSavepointAsync(Savepoint, cancellationToken);
                database.ChangeTracker.Clear();
                return answer;
            },
            cancellationToken);
}
