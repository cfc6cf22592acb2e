namespace KafkaQuiz.TestKit;

/// <summary>Counts the expensive things that tests start. <c>./test</c> prints the counts, so that a new fixture's cost shows.</summary>
public static class StartCounter
{
    private static readonly string? LogFile = Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_STARTS");
    private static readonly Lock Gate = new();

    /// <param name="kind">In the plural, as it is printed: <c>hosts</c> in the test process, or <c>servers</c> in their own.</param>
    public static void Record(string kind)
    {
        if (string.IsNullOrEmpty(LogFile)) return;
        lock (Gate) File.AppendAllText(LogFile, kind + "\n");
    }
}
