using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Components;

/// <summary>Proposes the state and the settings of the connectors that a task created, changed or deleted.</summary>
internal static partial class ConnectorProposals
{
    private const int MaxValueLength = 500;

    public static IEnumerable<ProposedCheck> For(StateChange change)
    {
        var (before, after) = (change.Before.Components ?? new(), change.After.Components!);
        foreach (var deleted in before.Connectors.Where(old => old.StatusTopic is not null && after.Connector(old.Name) is null))
        {
            yield return new(
                StateCheck(deleted with { State = ConnectorState.Absent }),
                new($"{Code(deleted.Name)} 커넥터가 삭제되었습니다", $"Connector {Code(deleted.Name)} is deleted"));
        }

        foreach (var connector in after.Connectors)
        {
            var old = before.Connector(connector.Name);
            var settings = ProposeSettings(connector, old).ToList();
            bool isChanged = settings.Count > 0 || connector.State != old?.State;
            foreach (var check in isChanged ? ProposeState(connector).Concat(settings) : []) yield return check;
        }
    }

    /// <summary>These are transient: a learner keeps the task after stopping the worker.</summary>
    private static IEnumerable<ProposedCheck> ProposeState(RecordedConnector connector)
    {
        if (connector.State is null) yield break;
        var (name, shown) = (Code(connector.Name), connector.State.ToUpperInvariant());
        var inState = new ProposedCheck(
            StateCheck(connector),
            new($"{name} 커넥터가 {shown} 상태입니다(태스크 포함)", $"Connector {name} is {shown}, counting its tasks"));
        yield return inState with { IsTransient = true };

        if (connector.Tasks > 1)
        {
            var tasks = new ProposedCheck(
                StateCheck(connector) with { Tasks = new(EqualTo: connector.Tasks) },
                new($"{name} 커넥터의 태스크가 {connector.Tasks}개입니다", $"Connector {name} has {connector.Tasks} tasks"));
            yield return tasks with { IsTransient = true, IsRecommended = false };
        }

        if (connector is { State: "failed", Exception: { Length: > 0 } exception })
        {
            var cause = new ProposedCheck(
                StateCheck(connector) with { Cause = exception },
                new($"{name} 커넥터의 실패 원인이 {Code(exception)}입니다", $"Connector {name} failed with {Code(exception)}"));
            yield return cause with { IsTransient = true };
        }
    }

    private static ConnectorState StateCheck(RecordedConnector connector) =>
        new(connector.StatusTopic!, connector.Name, [connector.State!]);

    private static IEnumerable<ProposedCheck> ProposeSettings(RecordedConnector connector, RecordedConnector? old)
    {
        string name = Code(connector.Name);
        foreach (string key in connector.Settings.Keys.Union(old?.Settings.Keys ?? []).Where(key => !AliasSetting().IsMatch(key)))
        {
            string? value = connector.Settings.GetValueOrDefault(key);
            if (value == old?.Settings.GetValueOrDefault(key)) continue;

            // Learners choose their own aliases.
            string pattern = Alias().Replace(key, "*");
            string shown = Code(pattern);
            if (value is null)
            {
                yield return Propose(new(pattern) { Exists = false }, $"{shown} 설정이 없습니다", $"has no {shown}");
            }
            else if (value.Contains(CredentialMask.Mask, StringComparison.Ordinal) || value.Length > MaxValueLength)
            {
                var isSet = Propose(new(pattern), $"{shown} 설정이 있습니다", $"sets {shown}");
                yield return isSet with { IsRecommended = false };
            }
            else
            {
                var equals = Propose(
                    new(pattern) { Text = EqualTo(value) }, $"{shown} 설정이 {Code(value)}입니다", $"sets {shown} to {Code(value)}");
                yield return equals with { IsRecommended = PortableSetting().IsMatch(key) || (old is not null && key == "tasks.max") };
            }
        }

        ProposedCheck Propose(FieldCondition setting, string ko, string en) => new(
            new ConnectorConfig(connector.ConfigTopic, connector.Name, [setting]),
            new($"{name} 커넥터의 {ko}", $"Connector {name} {en}"));
    }

    [GeneratedRegex(@"(?<=\A(transforms|predicates)\.)[^.]+")]
    private static partial Regex Alias();

    [GeneratedRegex(@"\A(name|transforms|predicates|transforms\..+\.predicate)\z")]
    private static partial Regex AliasSetting();

    /// <summary>
    /// Connect's own settings that mean the same on every computer. A plugin's may be a path, an address or an unrecognised secret, and
    /// converters may be set on the worker instead.
    /// </summary>
    [GeneratedRegex(
        @"\A((connector\.class|topics?|topics\.regex|errors\.(tolerance|deadletterqueue\.topic\.name))\z|(transforms|predicates)\.)")]
    private static partial Regex PortableSetting();
}
