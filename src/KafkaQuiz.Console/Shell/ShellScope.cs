using System.Globalization;
using System.Threading.Channels;
using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Console.Jobs;

namespace KafkaQuiz.Console.Shell;

/// <summary>What the commands of one line share: the session, its variables (a background job has a copy), how they are stopped.</summary>
internal sealed record ShellScope(ConsoleSession Session, IDictionary<string, string> Variables, ProcessSignals Signals)
{
    public required CommandProcess Process { get; init; }

    /// <summary>Pays for the variables of a pipeline's stage, of which there can be thousands; null outside a pipeline.</summary>
    public MemoryLease? VariableMemory { get; init; }

    /// <summary>A person types what no pipe or file gives.</summary>
    public bool IsInteractive { get; init; }

    /// <summary>How many command substitutions this is inside of.</summary>
    public int Depth { get; init; }

    /// <summary>Lines that a person types, for a foreground command.</summary>
    public ChannelReader<string>? Typed { get; init; }

    /// <summary>It runs beside other commands of the session, in a pipeline or as a job.</summary>
    public bool IsConcurrent { get; init; }

    /// <summary>A copy with the assignments in front of the running command, which only a new shell sees; null if there are none.</summary>
    public ShellScope? Environment { get; init; }

    /// <summary>Shared by the commands of one shell.</summary>
    public ShellExit Exit { get; init; } = new();

    /// <summary>A subshell: what it sets, it sets for itself.</summary>
    public ShellScope Copy() => this with { Variables = new Dictionary<string, string>(Variables, StringComparer.Ordinal), Exit = new() };

    /// <summary>Sets <c>$?</c>.</summary>
    public void SetExitCode(int code) => Variables["?"] = code.ToString(CultureInfo.InvariantCulture);
}

/// <summary>A command's input and output. <paramref name="In"/> is null where it would be the terminal's.</summary>
internal sealed record ShellIo(ChannelReader<string>? In, TextWriter Out, TextWriter Error);
