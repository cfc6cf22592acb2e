using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Labs.Programs.Exercises;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>What is known of the starter of an instructor's programming lab.</summary>
public enum StarterTrial
{
    NotRun,

    /// <summary>It was run, but never joined the group or wrote.</summary>
    NoVerdict,
    Fails,
    Passes,

    /// <summary>The lab has none of its own. A skeleton does nothing of what the lab grades.</summary>
    Skeleton,
}

/// <summary>What the author's own runs have shown of a lab as it is now.</summary>
public sealed record ProgramTrials(bool ModelPasses, StarterTrial Starter);

/// <summary>Decides whether an instructor's programming lab may be published. It runs no program.</summary>
internal static class ProgramProof
{
    private const int MaxListedWords = 10;

    public static MistakeReport Judge(Lab lab, ProgramTrials trials)
    {
        if (ListFailures(lab, trials).ToList() is { Count: > 0 } failures) return new() { Failures = failures };

        string task =
            (lab.Tasks.FirstOrDefault(found => found.Check is ProgramRuleCheck { Rule: ProgramRule.SameResults }) ?? lab.Tasks[0]).Id;
        List<Mistake> mistakes = [new("nothing", task, new("아무것도 하지 않음", "Doing nothing"), MistakeOutcome.Caught)];
        if (lab.Program!.Exercise is { HasInput: true, Required: [] } && !lab.Program.WritesNothing)
            mistakes.Add(new("copy", task, new("입력을 그대로 복사함", "Copying the input"), MistakeOutcome.Caught));

        var starter = new Mistake("starter", task, new("시작 코드를 그대로 실행함", "Running the starter unchanged"), MistakeOutcome.Caught);
        mistakes.Add(trials.Starter != StarterTrial.NoVerdict ? starter : starter with
        {
            Outcome = MistakeOutcome.Undecided,
            Note = new("실행이 채점 없이 끝났습니다. 아무것도 쓰지 않는 시작 코드라면 정상입니다.", "Its run got no verdict, as is normal if it writes nothing."),
        });

        var accepted = LabDraft.Of(lab.Definition).Fine;
        mistakes.AddRange(ListUntold(lab).Select(untold =>
            new Mistake(untold.Id, task, untold.Text, accepted.Contains(untold.Id) ? MistakeOutcome.Fine : MistakeOutcome.Untold)
            {
                Requirement = new UntoldRequirement(Part: 0, CanBeDropped: false),
            }));
        var tasks = lab.Tasks.Select(found => new TestedTask(found.Id, found.Ask));
        return new() { IsOfProgram = true, Tasks = [.. tasks], Mistakes = mistakes };
    }

    /// <summary>Why a program that solves nothing would pass; null if none would.</summary>
    public static LocalizedText? FindShortcut(Lab lab)
    {
        var script = lab.Program!;

        // A program without output has to read the whole input.
        if (script.Exercise is not { } exercise || script.WritesNothing) return null;
        bool allowsRepeats = !lab.Tasks.Any(task => task.Check is ProgramRuleCheck { Rule: ProgramRule.NoDuplicates });
        IEnumerable<ExerciseOutcome> ListMatches(Func<ExerciseInput, IEnumerable<ExerciseRecord>> program) => exercise.Inputs
            .Select(input => FinalResults.Compare(exercise, input, program(input), script.DeadLetters))
            .Where(outcome => outcome.Differences.Count == 0 && (allowsRepeats || outcome.Repeated is null));

        if ((script.Group is null || exercise.AllResults.Any()) && ListMatches(_ => []).Any())
        {
            return new(
                "모범 답안이 결과를 하나도 쓰지 않은 입력이 있어, 아무것도 쓰지 않아도 통과합니다. 출력 토픽의 이름과 예시 입력을 확인하세요.",
                "Writing nothing would pass, because the model wrote no result for an input. Check the output topics and the samples.");
        }

        // To copy records with certain clients, for example in a transaction, is an exercise too.
        if (exercise.Required.Count > 0) return null;
        var copies = ListMatches(input => input.Cases.Select(entry => entry.Input with { Topic = script.Output.Name, Partition = 0 }))
            .ToList();
        if (copies.Count == 0) return null;
        if (exercise.Comparison == ResultComparison.All && copies.TrueForAll(outcome => outcome.Repeated is not null))
        {
            return new(
                "중복된 결과를 허용하고 있어 입력을 그대로 복사해도 통과합니다. '같은 결과가 두 번 저장되지 않게 하세요'를 체크하세요.",
                "Copying the input would pass, because repeated results are allowed. Tick 'Store no result twice'.");
        }

        return new(
            "입력을 그대로 복사해도 통과합니다. 걸러지거나 바뀌는 예시 입력을 넣거나, 입력과 다른 항목(키, 헤더, 파티션)을 비교하세요.",
            "Copying the input would pass. Add samples that are filtered out or changed, "
            + "or compare a part that differs from the input, such as the key, a header or the partition.");
    }

    private static IEnumerable<LocalizedText> ListFailures(Lab lab, ProgramTrials trials)
    {
        if (lab.Program!.Exercise is { IsRecorded: false })
        {
            yield return new("먼저 모범 답안의 결과를 기록하세요.", "First record the results of your model solution.");
            yield break;
        }

        if (FindShortcut(lab) is { } shortcut) yield return shortcut;
        if (!trials.ModelPasses)
        {
            yield return new(
                "모범 답안이 지금의 조건과 장애로 통과한 적이 없습니다. 장애를 넣어 모범 답안을 실행하세요.",
                "Your model solution has not passed with the current requirements and failures. Run it under the failures.");
        }

        if (trials.Starter == StarterTrial.NotRun)
        {
            yield return new(
                "시작 코드가 그대로는 통과하지 못하는지 확인해야 합니다. '설정과 모범 답안'에서 '저장하고 시작 코드 실행'을 누르세요.",
                "Show that the starter fails unchanged: under 'Settings and model solution', press 'Save and run the starter'.");
        }

        if (trials.Starter == StarterTrial.Passes)
            yield return new("시작 코드가 그대로 통과합니다. 시작 코드를 고치거나 장애를 추가하세요.", "The starter passes unchanged. Change it, or add a failure.");
    }

    private static IEnumerable<(string Id, LocalizedText Text)> ListUntold(Lab lab)
    {
        var script = lab.Program!;
        string asks = string.Concat(lab.Tasks.Select(task => task.Ask.Ko + task.Ask.En));
        string told = lab.Page.Ko + lab.Page.En + asks;
        var required = script.Exercise is null
            ? script.WrittenTopics.Append(script.Input).Select(topic => topic.Name).Append(script.Group).OfType<string>()
            : ExerciseContract.ListAddedWords(script.Exercise);
        var words = required.Where(word => !told.Contains(word, StringComparison.OrdinalIgnoreCase)).Take(MaxListedWords).ToList();
        if (string.Join(", ", words.Select(word => $"`{word}`")) is { Length: > 0 } list)
        {
            string hash = Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(list)));
            yield return ($"untold-{hash[..8]}", new(
                $"프로그램이 써야 하지만 설명, 예시, 입력 어디에도 없는 말이 있습니다: {list}",
                $"A program must use words that are not in your text, the examples or the input: {list}"));
        }

        string own = lab.Definition.PageTemplate.Ko + lab.Definition.PageTemplate.En;
        bool speaksOfPartitions =
            own.Contains("partition", StringComparison.OrdinalIgnoreCase) || own.Contains("파티", StringComparison.Ordinal);
        if (script.Exercise?.Free.Contains(ResultComparer.Partition) == false
            && script.WrittenTopics.Any(topic => topic.Partitions > 1)
            && !speaksOfPartitions)
        {
            yield return ("untold-partition", new(
                "결과의 파티션을 비교하지만, 설명에 파티션을 고르는 방법이 없습니다.", "Partitions are compared, but your text does not say how to choose them."));
        }
    }
}
