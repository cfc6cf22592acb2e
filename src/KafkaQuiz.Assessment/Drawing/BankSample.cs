using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Assessment.Drawing;

/// <summary>Takes a random part of a large bank without visiting the other questions.</summary>
public static class BankSample
{
    /// <summary>The first <paramref name="count"/> questions that fit, in the seed's order; all, if there are fewer.</summary>
    /// <param name="bank">Its retired questions are never taken.</param>
    /// <param name="seed">The attempt's.</param>
    /// <param name="count">1 or more.</param>
    /// <param name="fits">Whether a question may be taken.</param>
    public static List<Question> Take(OwnBank bank, ulong seed, int count, Func<Question, bool> fits)
    {
        // Keys are spread evenly, so a limit lets through its share of the bank. It is raised until enough questions fit.
        for (long expected = count + (count / 5) + 1; ; expected *= 4)
        {
            bool isWholeBank = expected >= bank.Questions.Count;
            ulong limit = isWholeBank ? ulong.MaxValue : ulong.MaxValue / (ulong)bank.Questions.Count * (ulong)expected;
            var found = FindUpTo(bank, seed, limit, fits);
            if (found.Count < count && !isWholeBank)
                continue;

            found.Sort((first, second) => first.Key == second.Key
                ? string.CompareOrdinal(first.Question.Id, second.Question.Id)
                : first.Key.CompareTo(second.Key));
            return [.. found.Take(count).Select(entry => entry.Question)];
        }
    }

    private static List<(ulong Key, Question Question)> FindUpTo(OwnBank bank, ulong seed, ulong limit, Func<Question, bool> fits)
    {
        var found = new List<(ulong Key, Question Question)>();
        var hashes = bank.SampleHashes;
        for (int index = 0; index < hashes.Length; index++)
        {
            ulong key = SeededOrder.KeyOfHash(seed, hashes[index]);
            if (key <= limit && fits(bank.Questions[index]))
                found.Add((key, bank.Questions[index]));
        }

        return found;
    }
}
