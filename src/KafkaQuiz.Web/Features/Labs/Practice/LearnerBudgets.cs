using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>Gives all terminals of a learner on this node the same budget, and logs the commands that fail or do not stop.</summary>
internal sealed class LearnerBudgets
{
    /// <summary>The share of the cores that long computations get. The rest is for grading, pages and exams.</summary>
    private const double CpuShare = 1.0 / 6;

    private readonly ConsoleHost _host;

    /// <summary>A budget lives as long as a terminal or a command refers to it.</summary>
    private readonly Dictionary<Guid, WeakReference<ConsoleBudget>> _budgets = [];

    public LearnerBudgets(OpenFileReserve files, LabQueues queues, ILogger<LearnerBudgets> log)
    {
        _host = new(ProcessLimits.Current.CommandMemory, Environment.ProcessorCount * CpuShare)
        {
            AllowsConnection = tools => files.HasRoom(tools * OpenFileReserve.FilesPerTool),
            IsOverloaded = () => queues.IsOverloaded,
        };
        _host.CommandFailed += failure =>
        {
            if (failure.Error is null)
                log.LogError("The command {Command} of learner {Learner} did not stop and was abandoned", failure.Command, failure.Owner);
            else
                log.LogError(failure.Error, "The command {Command} of learner {Learner} failed", failure.Command, failure.Owner);
        };
    }

    public int StuckCommands => _host.StuckCommands;

    public ConsoleBudget Get(Guid learner)
    {
        lock (_budgets)
        {
            if (_budgets.TryGetValue(learner, out var known) && known.TryGetTarget(out var budget)) return budget;
            foreach (var unused in _budgets.Where(entry => !entry.Value.TryGetTarget(out _))) _budgets.Remove(unused.Key);
            budget = new ConsoleBudget { Host = _host, Owner = learner.ToString() };
            _budgets[learner] = new(budget);
            return budget;
        }
    }
}
