using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Banks;

/// <summary>Deletes banks. Each method is part of a transaction of its caller.</summary>
public static class BankErasure
{
    /// <summary>Deletes a bank unless an assignment uses it, or a class has one of its notes.</summary>
    /// <returns>Whether it was deleted.</returns>
    public static async Task<bool> DeleteUnusedAsync(KafkaQuizDbContext database, string key, CancellationToken cancellationToken)
    {
        if (await database.IsBankUsedAsync(key, cancellationToken)) return false;

        // Attempts keep the images that they showed.
        string prefix = key + "/";
        var shown = database.Set<AttemptItem>().Where(item => item.QuestionId.StartsWith(prefix)).Select(item => item.ContentHash);
        var published = database.Set<BankQuestionVersion>().Where(version => version.BankKey == key).Select(version => version.ContentHash);
        await database.Set<ShownFigure>()
            .Where(figure => published.Contains(figure.ContentHash) && !shown.Contains(figure.ContentHash))
            .ExecuteDeleteAsync(cancellationToken);
        await database.Set<QuestionBank>().Where(bank => bank.Key == key).ExecuteDeleteAsync(cancellationToken);
        return true;
    }

    /// <summary>Hands the banks of an account to colleagues, and deletes the others unless a class still needs them.</summary>
    public static async Task DeleteOwnedAsync(KafkaQuizDbContext database, Guid owner, CancellationToken cancellationToken)
    {
        var keys = await database.Set<QuestionBank>().Where(bank => bank.OwnerId == owner)
            .Select(bank => bank.Key).ToListAsync(cancellationToken);
        foreach (string key in keys)
        {
            if (await BankOwnership.FindSuccessorAsync(database, key, owner, cancellationToken) is { } successor)
                await BankOwnership.TransferAsync(database, key, owner, successor, cancellationToken);
            else
                await DeleteUnusedAsync(database, key, cancellationToken);
        }
    }
}
