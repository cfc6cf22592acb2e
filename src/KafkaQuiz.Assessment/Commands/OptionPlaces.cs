namespace KafkaQuiz.Assessment.Commands;

/// <summary>
/// Tools with sub-commands refuse an option that stands on the wrong side of the sub-command: what all of its tool's sub-commands share comes before it,
/// everything else after it. Found out from the tools of Kafka 4.3.
/// </summary>
internal static class OptionPlaces
{
    // Of kafka-cluster and kafka-storage every sub-command has its options for itself.
    private static readonly string[] sharing = ["kafka-features", "kafka-metadata-quorum", "kafka-transactions"];

    private static readonly string[] shared = ["--bootstrap-server", "--bootstrap-controller", "--command-config"];

    /// <summary>Why the tool refuses the option where it stands; null where it does not.</summary>
    /// <param name="tool">Whose option it is.</param>
    /// <param name="option">Its first spelling.</param>
    /// <param name="isBehind">Whether the sub-command stands before it.</param>
    public static LocalizedText? Fault(KafkaTool tool, string option, bool isBehind)
    {
        if (tool.SubCommands.Count == 0 || option is "--help" or "--version") return null;
        bool comesFirst = sharing.Contains(tool.Name) && shared.Contains(option);
        return comesFirst == isBehind ? CommandFaults.Misplaced(option, comesFirst) : null;
    }
}
