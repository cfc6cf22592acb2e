namespace KafkaQuiz.Content.Random;

/// <summary>The hash of a name from which seeded orders are computed. It is the same on every machine and in every version.</summary>
public static class NameHash
{
    /// <summary>FNV-1a over UTF-16 code units (Fowler, Noll, Vo).</summary>
    public static ulong Compute(string name)
    {
        ulong hash = 14695981039346656037;
        foreach (char unit in name)
            hash = (hash ^ unit) * 1099511628211;
        return hash;
    }
}
