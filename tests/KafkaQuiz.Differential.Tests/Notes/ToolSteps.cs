namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>Runs Kafka's tools and asserts how they end.</summary>
internal static class ToolSteps
{
    public const string ClusterId = "MkU3OEVBNTcwNTJENDM2Qg";

    /// <summary>The file that a broker leaves in each data folder when it shuts down cleanly.</summary>
    public const string CleanShutdownMarker = ".kafka_cleanshutdown";

    /// <summary>Settings with which a node neither gives up nor is fenced on a busy machine.</summary>
    public static readonly string[] PatientNode =
        ["broker.session.timeout.ms=3600000", $"initial.broker.registration.timeout.ms={Patience.Milliseconds}"];

    /// <summary>The console producer's own defaults give up after three retries and 1.5 seconds, which a busy machine can exceed.</summary>
    public static readonly string[] PatientProducer =
        ["--command-property", "retries=2147483647", "--command-property", "request.timeout.ms=30000"];

    /// <returns>Its standard output.</returns>
    public static async Task<string> SucceedAsync(this KafkaTools tools, string[] words, string? input = null)
    {
        var run = await tools.RunAsync(words, input);
        Assert.True(run.Code == 0, run.Output + run.Errors);
        return run.Output;
    }

    /// <summary>Repeats a command until it prints a text: nodes need a moment to learn of each other and of changes.</summary>
    public static async Task UntilAsync(this KafkaTools tools, string[] words, string text)
    {
        using var limit = new CancellationTokenSource(Patience.Limit);
        string printed;
        do
        {
            var run = await tools.RunAsync(words);
            printed = run.Output + run.Errors;
        }
        while (!printed.Contains(text, StringComparison.Ordinal) && !limit.IsCancellationRequested);

        Assert.True(printed.Contains(text, StringComparison.Ordinal), $"'{text}' is not in this:\n{printed}");
    }
}
