using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Console.Files;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>
/// Turns what a person did in two terminals into steps that run one after another. A consumer that ran while something else happened
/// goes to the background. A producer that stayed open is started again for each run of typed lines.
/// </summary>
internal sealed partial class RecordedSteps
{
    private const int SlowMilliseconds = 500;
    private const int StoppedToolSeconds = 2;

    private readonly List<UserAction> _log;
    private readonly List<int> _partAt;
    private readonly List<RecordedCommand> _commands;
    private readonly SortedDictionary<int, LabStep> _steps = [];
    private readonly string? _allServers;
    private int _backgroundSteps;

    /// <param name="parts">The actions of consecutive parts. A command may run through several of them.</param>
    /// <param name="brokers">The size of the cluster.</param>
    public RecordedSteps(IReadOnlyList<IReadOnlyList<UserAction>> parts, int brokers)
    {
        _log = [.. parts.SelectMany(actions => actions)];
        _partAt = [.. parts.SelectMany((actions, part) => actions.Select(_ => part))];
        _commands = RecordedCommand.Parse(_log).FindAll(command => command.IsKept);

        // In another cluster, the leader that is stopped may be the one broker that a command names.
        if (_log.Exists(action => action.Kind == UserActionKind.Broker)) _allServers = string.Join(',', NodeProperties.Servers(brokers));

        foreach (var (position, action) in _log.Index())
        {
            if (FromButton(action) is { } step) _steps[position] = step;
        }

        foreach (var command in _commands)
        {
            if (command.IsTypedInto) AddTypedLines(command);
            else Add(command);
        }
    }

    /// <summary>The steps of a part, with concrete names.</summary>
    public List<LabStep> InPart(int part) =>
        [.. _steps.Where(step => _partAt[step.Key] == part).Select(step => step.Value)];

    /// <summary>The command of a console step; null for any other step.</summary>
    public static string? CommandOf(LabStep step) => (step as ConsoleStep)?.Run;

    /// <summary>The values of a console step's <c>--topic</c> options.</summary>
    public static IEnumerable<string> TopicsOf(LabStep step) =>
        TopicOption().Matches(ToolOptions.WithTwoDashes(CommandOf(step) ?? "")).Select(match => match.Groups[1].Value);

    public static ConsoleStep Command(string run) => new(run, null, Background: false, StepWriter.DefaultSeconds);

    /// <summary>The step that writes a file. <c>file</c> takes only simple paths below the home folder.</summary>
    public static LabStep WriteFile(string path, string text)
    {
        bool isBlank = string.IsNullOrWhiteSpace(text);
        if (!isBlank && HomePath().Match(path) is { Success: true } match)
            return new WriteFile(match.Groups[1].Value, text);
        return Command($"cat > '{path.Replace("'", @"'\''", StringComparison.Ordinal)}'") with { Input = isBlank ? null : text };
    }

    private static LabStep? FromButton(UserAction action) => action switch
    {
        { Kind: UserActionKind.Saved, Path: { } path } => WriteFile(path, action.Text),
        { Kind: UserActionKind.Advanced } => new Advance(TimeSpan.FromSeconds(action.Number)),
        { Kind: UserActionKind.Broker } => new BrokerStep(
            LabEnvironment.Actions[action.Text],
            action.Number,
            null,
            TimeSpan.FromMilliseconds(action.Text == "slow" ? SlowMilliseconds : 0)),
        _ => null,
    };

    private void AddTypedLines(RecordedCommand producer)
    {
        List<int> lines = [];
        foreach (int line in producer.Inputs)
        {
            if (lines.Count > 0 && HasOtherWork(lines[^1], line))
            {
                _steps[lines[0]] = ToStep(producer, lines);
                lines = [];
            }

            lines.Add(line);
        }

        // A producer that fails, as on a line without the key separator, has sent the lines before it.
        _steps[lines[0]] = ToStep(producer, lines) with { MayFail = producer.HasFailed };
    }

    private void Add(RecordedCommand command)
    {
        bool overlaps = command.End is not { } end || HasOtherWork(command.Start, end);
        if (overlaps && (command.IsConsumer || (command.IsJob && (command.End is null || command.WasStopped))))
        {
            _steps[command.Start] = ToStep(command, []) with { Background = true, UntilIdle = command.IsConsumer };
            _backgroundSteps++;
            if (command.End is { } stopped) _steps[stopped] = new Interrupt(_backgroundSteps);
            return;
        }

        bool waitsInVain = command.WasStopped || (!command.IsCompound && command.Text.Contains("-timeout-ms", StringComparison.Ordinal));
        bool isCutShort = command is { WasStopped: true, IsConsumer: false, Inputs.Count: 0 };
        _steps[command.Start] = ToStep(command, command.Inputs) with
        {
            UntilIdle = command.IsConsumer && waitsInVain,
            Seconds = isCutShort ? StoppedToolSeconds : StepWriter.DefaultSeconds,
            MayFail = command.HasFailed,
        };
    }

    /// <summary>Whether a part ended, or anything else that becomes a step happened, strictly between two positions.</summary>
    private bool HasOtherWork(int from, int to)
    {
        bool IsBetween(int position) => from < position && position < to;
        return _partAt[from] != _partAt[to]
            || _steps.Keys.Any(IsBetween)
            || _commands.Exists(other => other.IsTypedInto
                ? other.Inputs.Exists(IsBetween)
                : IsBetween(other.Start) || IsBetween(other.End ?? -1));
    }

    private ConsoleStep ToStep(RecordedCommand command, List<int> lines)
    {
        string run = _allServers is null ? command.Text : Servers().Replace(command.Text, _allServers);
        string input = string.Concat(lines.Select(line => _log[line].Text + "\n"));
        return Command(run) with { Input = string.IsNullOrWhiteSpace(input) ? null : input };
    }

    [GeneratedRegex(@"\A" + VirtualFiles.Home + @"/(?!.*\.\.)([A-Za-z0-9][A-Za-z0-9._/-]{0,99})\z")]
    private static partial Regex HomePath();

    [GeneratedRegex("""--topic[=\s\\]+['"]?([^\s'";|&<>]+)""")]
    private static partial Regex TopicOption();

    [GeneratedRegex(@"(?<=-bootstrap-server[= ]+)[\w.:,$-]+(?=\s|\z)")]
    private static partial Regex Servers();
}
