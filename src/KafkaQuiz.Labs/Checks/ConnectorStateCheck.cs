using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class ConnectorStateCheck
{
    private const string Failed = "FAILED";

    public static RecordQuestion Question(ConnectorState check) => new ConnectorStatusQuestion(check.Topic, check.Connector);

    public static CheckVerdict Evaluate(ConnectorState check, Scene scene) =>
        RecordDigests.JudgeState(scene, Question(check), DescribeExpected(check), digest => Judge(check, digest.Statuses ?? []));

    public static Phrase NoConnector(string name) => new($"{name} 커넥터가 없습니다.", $"Connector {name} does not exist.");

    /// <summary>The state of a connector with its tasks, as labs write it; null while they differ, or no task has started yet.</summary>
    public static string? Summarize(IReadOnlyList<ConnectStatus> statuses)
    {
        if (statuses is not [{ Task: null } connector, ..]) return ConnectorState.Absent;

        // Stopping removes the tasks, whatever they last reported.
        if (connector.State == "STOPPED") return "stopped";
        if (statuses.Any(status => status.State == Failed)) return "failed";
        if (statuses is [{ State: "RUNNING" }] || statuses.Any(status => status.State != connector.State)) return null;
        return connector.State.ToLowerInvariant();
    }

    private static Judgement Judge(ConnectorState check, IReadOnlyList<ConnectStatus> statuses)
    {
        string? state = Summarize(statuses);
        var connector = new Subject(SubjectKind.Connector, check.Connector);
        string states = state ?? "mixed:" + string.Join(',', statuses.Select(status => status.State).Distinct());
        List<Measurement> measured = [connector.Text(Quantities.State, states, new(OneOf: check.Is))];
        if (state == ConnectorState.Absent) return new(measured, NoConnector(check.Connector));

        int tasks = statuses.Count - 1;
        bool hasCause = check.Cause is null
            || statuses.SelectMany(status => status.Exceptions).Any(line => line.Contains(check.Cause, StringComparison.Ordinal));
        List<Phrase> observed =
        [
            new($"{check.Connector} 커넥터는 {statuses[0].State} 상태이고 태스크가 {Words.Exist(tasks)}",
                $"Connector {check.Connector} is {statuses[0].State} and has {Words.ManyOrNo(tasks, "task")}."),
        ];
        var notable = statuses.FirstOrDefault(status => status.State == Failed)
            ?? statuses.FirstOrDefault(status => status.State != statuses[0].State);
        if (notable?.Task is { } task) observed.Add(new($"{task}번 태스크는 {notable.State} 상태입니다.", $"Its task {task} is {notable.State}."));
        string? cause = notable?.Exceptions is [.., var last] ? last : null;
        if (cause is not null) observed.Add(new($"원인은 '{cause}'입니다.", $"The cause is '{cause}'."));

        if (check.Tasks is not null) measured.Add(connector.Number(Quantities.Tasks, tasks, check.Tasks));
        if (check.Cause is not null) measured.Add(connector.Condition(Quantities.Cause, cause, hasCause));
        return new(measured, Words.Join(observed));
    }

    private static Phrase DescribeExpected(ConnectorState check)
    {
        var states = Words.Join(check.Is.Select(NameState), " 또는 ", " or ");
        Phrase parts = check.Is switch
        {
            ["failed"] => new("나 그 태스크", " or one of its tasks"),
            ["running" or "paused" or "unassigned"] => new("와 모든 태스크", " and all its tasks"),
            _ => Words.None,
        };
        List<Phrase> sentences =
            [new($"{check.Connector} 커넥터{parts.Ko}가 {states.Ko} 상태여{Must}", $"Connector {check.Connector}{parts.En} {Must} be {states.En}.")];
        if (check.Tasks is { } tasks)
            sentences.Add(new($"태스크가 {Words.MustExist(tasks)}", $"It {Must} have {Words.Counted(tasks, "개", "task").En}."));
        if (check.Cause is { } cause)
        {
            var text = Words.Wanted(cause, Phrase.Same($"'{cause}'"), "정해진", "the required text");
            sentences.Add(new($"실패 원인에 {text.Ko} 문자열이 있어{Must}", $"The cause of the failure {Must} contain {text.En}."));
        }

        return Words.Join(sentences);
    }

    private static Phrase NameState(string state) =>
        state == ConnectorState.Absent ? new("삭제된", "deleted") : Phrase.Same(state.ToUpperInvariant());
}
