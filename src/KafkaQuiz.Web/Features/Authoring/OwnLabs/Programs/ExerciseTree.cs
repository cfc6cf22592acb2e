using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Json;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;

/// <summary>Puts an exercise into a lab, and keeps what the author has added there, such as hints.</summary>
internal static class ExerciseTree
{
    /// <summary>What <see cref="ProgramRule.SameResults"/> asks of a program that writes nothing.</summary>
    private static readonly LocalizedText readEverything = new("입력 토픽의 레코드를 처음부터 모두 읽으세요.", "Read every record of the input topic.");
    private static readonly LocalizedText readArrivals =
        new("입력 토픽에 도착하는 레코드를 모두 읽으세요.", "Read every record that arrives in the input topic.");

    /// <summary>The texts that differ for a producer without input.</summary>
    private static readonly Dictionary<ProgramRule, LocalizedText> producerAsks = new()
    {
        [ProgramRule.SameResults] = new("설명에 맞는 레코드를 보내세요.", "Send the described records."),
        [ProgramRule.Complete] = new("보낸 레코드가 빠짐없이 저장되게 하세요.", "Lose nothing: make sure that every record is stored."),
        [ProgramRule.NoDuplicates] = new("요구한 개수보다 많은 레코드가 저장되지 않게 하세요.", "Store no more records than required."),
    };

    /// <summary>The rules that an author can tick, each with the text of its task.</summary>
    public static IReadOnlyDictionary<ProgramRule, LocalizedText> Asks { get; } = new OrderedDictionary<ProgramRule, LocalizedText>
    {
        [ProgramRule.SameResults] = new("설명대로 입력을 처리하고, 요구한 결과만 쓰세요.", "Produce the described results, and no others."),
        [ProgramRule.Complete] = new("어떤 레코드도 빠뜨리지 말고 끝까지 처리하세요.", "Lose nothing: finish every record."),
        [ProgramRule.SafeCommits] = new("결과가 저장된 뒤에만 커밋해, 도중에 죽어도 유실이 없게 하세요.", "Lose nothing in a crash: commit only what is stored."),
        [ProgramRule.NoDuplicates] = new("같은 결과가 두 번 저장되지 않게 하세요.", "Store no result twice."),
        [ProgramRule.InOrder] = new("키가 같은 결과는 한 파티션에 순서대로 쓰세요.", "Keep the results of each key in one partition, in order."),
        [ProgramRule.DeadLetters] = new("처리할 수 없는 레코드만 데드 레터 토픽으로 보내세요.", "Set bad records, and only those, aside as dead letters."),
        [ProgramRule.Atomic] = new("결과와 오프셋을 한 트랜잭션으로 커밋하세요.", "Commit results and offsets in one transaction."),
        [ProgramRule.CommittedInput] = new("중단된 트랜잭션의 레코드는 처리하지 마세요.", "Skip the records of aborted transactions."),
        [ProgramRule.Clients] = new("클라이언트 조건:", "Client requirements:"),
    };

    /// <summary>A new exercise.</summary>
    public static string Example => $$$"""
        kind: program
        title: {{{T("큰 주문 골라내기", "Pick out large orders")}}}
        section: "4.1"
        minutes: 30
        cluster: { brokers: 1, simple: true }
        page: |
          {{{T("`amount`가 100 이상인 주문만 키와 값 그대로 전달하세요.", "Forward orders with an `amount` of 100 or more, keys included.")}}}
        tasks:
          - id: same-results
            points: 3
            ask: { ko: "{{{Asks[ProgramRule.SameResults].Ko}}}", en: "{{{Asks[ProgramRule.SameResults].En}}}" }
            check: { program-rule: same-results }
          - id: complete
            points: 1
            ask: { ko: "{{{Asks[ProgramRule.Complete].Ko}}}", en: "{{{Asks[ProgramRule.Complete].En}}}" }
            check: { program-rule: complete }
        program:
          input: { topic: orders, partitions: 3 }
          output: { topic: large-orders, partitions: 1 }
          group: my-app
          teaches: [ { rule: same-results } ]
          rounds: [ plain, plain ]
          exercise:
            compare: each
            any-group: true
            free: [ partition ]
            samples: |
              c${1..6} => {"id": ${n}, "item": "${book|pen|lamp}", "amount": ${101..900}}
              c${1..6} => {"id": ${n}, "item": "book", "amount": 100}
              c${1..6} => {"id": ${n}, "item": "pen", "amount": ${1..99}}

        """;

    /// <summary>Rounds and tasks that the exercise cannot have are left out. The page lists them with the reason.</summary>
    public static LabDraft WithScript(LabDraft lab, ProgramScript script)
    {
        var possible = script.Exercise!.Required.Where(trait => ExerciseOptions.FindObstacle(script, trait) is null).ToList();
        var exercise = script.Exercise with { Required = possible };
        script = script with { Exercise = exercise };
        var rounds = script.Rounds.Where(round => ExerciseOptions.FindObstacle(script, round) is null).ToList();
        if (rounds.Count < 2 || rounds[^1] == ProgramRound.LoseAck) rounds.Add(ProgramRound.Plain);
        if (rounds.Contains(ProgramRound.KillLeader)) lab = lab with { Brokers = 3 };

        foreach (var rule in Enum.GetValues<ProgramRule>().Where(rule => ExerciseOptions.FindObstacle(script, rule) is not null))
            lab = WithTask(lab, rule, points: null);

        return lab with
        {
            Script = script with { Rounds = rounds, Teaches = KeepTaughtRules(lab, script.Teaches) },
            Tasks = [.. lab.Tasks.Select(task => WithFittingAsk(task, script))],
        };
    }

    /// <summary>The text of a rule's task for this kind of program.</summary>
    public static LocalizedText ChooseAsk(ProgramRule rule, ProgramScript script)
    {
        var exercise = script.Exercise!;
        if (!exercise.HasInput) return producerAsks.GetValueOrDefault(rule, Asks[rule]);
        if (rule != ProgramRule.SameResults || !script.WritesNothing) return Asks[rule];
        return exercise.AcceptsAnyStart ? readArrivals : readEverything;
    }

    /// <summary>Adds or changes the task of a rule, or without points removes it.</summary>
    public static LabDraft WithTask(LabDraft lab, ProgramRule rule, decimal? points) => (FindTask(lab, rule), points) switch
    {
        (null, null) => lab,
        (null, _) =>
            lab with { Tasks = [.. lab.Tasks, new(Names.Kebab(rule)) { Points = points, Ask = Asks[rule], Check = CheckOf(rule) }] },
        ({ } existing, null) => lab with { Tasks = [.. lab.Tasks.Where(task => task.Id != existing.Id)] },
        ({ } existing, _) => lab.WithTask(existing.Id, task => task with { Points = points }),
    };

    private static WrittenCheck CheckOf(ProgramRule rule) => WrittenCheck.Of(new ProgramRuleCheck(rule));

    private static DraftTask? FindTask(LabDraft lab, ProgramRule rule) =>
        lab.Tasks.FirstOrDefault(task => task.Check?.Fingerprint == CheckOf(rule).Fingerprint);

    /// <summary>If the last taught rule has lost its task, the results take its place, so that the lab keeps its partial credit.</summary>
    private static List<TaughtRule> KeepTaughtRules(LabDraft lab, IReadOnlyList<TaughtRule> teaches)
    {
        var kept = teaches.Where(taught => FindTask(lab, taught.Rule) is not null).ToList();
        return teaches.Count > 0 && kept.Count == 0 ? [new TaughtRule(ProgramRule.SameResults)] : kept;
    }

    /// <summary>Replaces only a generated text, so that an author's own stays.</summary>
    private static DraftTask WithFittingAsk(DraftTask task, ProgramScript script)
    {
        var generated = Asks.Concat(producerAsks)
            .Append(new(ProgramRule.SameResults, readEverything))
            .Append(new(ProgramRule.SameResults, readArrivals))
            .FirstOrDefault(ask => ask.Value == task.Ask);
        return generated.Value is null ? task : task with { Ask = ChooseAsk(generated.Key, script) };
    }
}
