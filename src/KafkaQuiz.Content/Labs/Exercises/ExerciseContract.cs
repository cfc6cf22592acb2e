using KafkaQuiz.Content.Labs.Programs;

namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>The end of an exercise's page. It is written from the lab itself, so learners are told all that a run requires.</summary>
public static class ExerciseContract
{
    private const int MinExamples = 2;
    private const int MaxExamples = 6;
    private const int MaxWholeExample = 30;

    /// <summary>Markdown.</summary>
    public static LocalizedText Write(ProgramScript script)
    {
        var exercise = script.Exercise ?? throw new ArgumentException("Not an exercise.", nameof(script));
        List<LocalizedText> lines = [new("**프로그램의 조건**\n", "**The contract**\n")];
        var terms = ListClientTerms(exercise).Concat(ListTerms(script, exercise));
        lines.AddRange(terms.Select(term => term.Select(text => "- " + text)));

        var failures = script.Rounds.Distinct().Select(DescribeFailure).OfType<LocalizedText>().ToList();
        if (failures.Count > 0) lines.Add(new("\n**실행 중에 일어나는 장애**\n", "\n**Failures during a run**\n"));
        lines.AddRange(failures.Select(failure => failure.Select(text => "- " + text)));

        if (exercise.IsRecorded)
        {
            // An indented code block, which no record can end.
            lines.Add(new("\n**예시**\n", "\n**Examples**\n"));
            lines.AddRange(ListExamples(exercise).Select(line => line.Select(text => "    " + text)));
        }

        return Join("\n", lines);
    }

    /// <returns>Null for a round without a failure, or one that no exercise can have.</returns>
    public static LocalizedText? DescribeFailure(ProgramRound round) => round switch
    {
        ProgramRound.StallWrite => new("쓰기 하나가 7초쯤 지연됩니다.", "A write is stalled for about 7 seconds."),
        ProgramRound.RefuseWrite => new("쓰기 하나가 재시도할 수 있는 오류로 거부됩니다.", "A write is rejected with a retriable error."),
        ProgramRound.LoseRequest => new("쓰기가 저장되기 전에 연결이 끊깁니다.", "The connection closes before a write is stored."),
        ProgramRound.LoseAck => new("쓰기는 저장되지만 그 응답이 유실됩니다.", "A write is stored, but its acknowledgement is lost."),
        ProgramRound.KillLeader => new("쓰기가 복제되기 전에 리더 브로커가 죽습니다.", "The leader dies before it has replicated a write."),
        ProgramRound.Rebalance => new("다른 컨슈머가 그룹에 들어왔다가 나갑니다.", "Another consumer joins the group and leaves it."),
        ProgramRound.Malformed => new("데드 레터의 쓰기가 지연됩니다.", "The write of a dead letter is stalled."),
        ProgramRound.AbortedOrders => new("입력에 중단된 트랜잭션의 레코드가 섞입니다.", "The input has records of an aborted transaction."),
        ProgramRound.FailTransaction => new("프로그램의 트랜잭션 하나가 거부됩니다.", "One of the program's transactions is rejected."),
        ProgramRound.StallTwice => new("쓰기 두 개가 잇달아 지연됩니다.", "Two writes in a row are stalled."),
        ProgramRound.LongStall => new("쓰기 하나가 12초 넘게 지연된 뒤 거부됩니다.", "A write is held for over 12 seconds, and then rejected."),
        ProgramRound.LateAck => new("쓰기의 응답이 12초 늦게 옵니다.", "Acknowledgements arrive 12 seconds late."),
        ProgramRound.RefuseRetries => new("쓰기 하나와 그 재시도 다섯 번이 거부됩니다.", "A write and its next five retries are rejected."),
        _ => null,
    };

    /// <summary>The words that results must contain, although their input does not.</summary>
    public static IEnumerable<string> ListAddedWords(Exercise exercise) =>
        ListCases(exercise).SelectMany(entry => ListAddedWords(entry, exercise)).Distinct();

    internal static List<ExerciseCase> ChooseExamplesByRecord(Exercise exercise) =>
        ChooseExamples(exercise with { Inputs = HiddenResults.ListRunInputs(exercise) }, MaxExamples);

    private static IEnumerable<LocalizedText> ListClientTerms(Exercise exercise)
    {
        var sentences = exercise.Required.Select(trait => trait.Ask()).ToList();
        if (sentences.Count == 0) yield break;
        if (!exercise.Required.All(trait => trait.WorksInPage()))
        {
            sentences.Add(new(
                "페이지 편집기의 KafkaJS로는 할 수 없으니 Java, Python, C# 시작 프로젝트를 쓰세요.",
                "KafkaJS in the page's editor cannot do this, so use the Java, Python or C# starter."));
        }

        yield return Join(" ", [new("**클라이언트:**", "**Clients:**"), .. sentences]);
    }

    private static IEnumerable<LocalizedText> ListFreeTerms(Exercise exercise, bool hasOutput)
    {
        var comparer = ResultComparer.For(exercise);
        if (comparer.KeyField is { } keyField)
            yield return new($"**키:** 그 결과의 `{keyField}` 항목과 같아야 합니다.", $"**Keys:** A result's key must equal its `{keyField}`.");

        var types = comparer.RequiredTypes;
        var freeParts = exercise.Free.Except(types.Keys).Where(part => hasOutput || part != ResultComparer.Partition);
        if (string.Join(", ", freeParts.Select(part => $"`{part}`")) is { Length: > 0 } free)
            yield return new($"**어떤 값이어도 되는 항목:** {free}", $"**May have any value:** {free}");
        if (types.Count == 0) yield break;

        var (ko, en) = Join(", ", [.. types.Select(part => part.Value.Describe().Select(type => $"`{part.Key}` ({type})"))]);
        yield return new($"**값은 자유지만 꼭 있어야 하는 항목:** {ko}", $"**Required, with a value of your choice:** {en}");
    }

    internal static LocalizedText Join(string separator, List<LocalizedText> texts) =>
        new(string.Join(separator, texts.Select(text => text.Ko)), string.Join(separator, texts.Select(text => text.En)));

    private static IEnumerable<LocalizedText> ListTerms(ProgramScript script, Exercise exercise)
    {
        if (exercise.HasInput)
        {
            var (ko, en) = Name([script.Input]);
            LocalizedText read = exercise.AcceptsAnyStart
                ? new($"{ko} 토픽을 읽으세요. 레코드는 컨슈머가 읽기 시작한 뒤에 도착합니다.", $"Read {en} as UTF-8 text. It is empty until your consumer is reading.")
                : new($"{ko} 토픽을 처음부터 읽으세요.", $"Read {en} from its beginning, as UTF-8 text.");
            yield return new($"**입력:** {read.Ko} 키와 값은 UTF-8 텍스트이고, 내용은 실행마다 다를 수 있습니다.",
                $"**Input:** {read.En} Its records may differ from run to run.");
        }

        bool hasOutput = exercise.IsRecorded
            ? exercise.AllResults.Any(result => result.Topic != script.DeadLetters)
            : script.Output.Name != Exercise.NoOutput;
        if (hasOutput)
        {
            var (ko, en) = Name([script.Output, .. exercise.MoreOutputs]);
            var comparison = Describe(exercise.Comparison);
            yield return new($"**결과:** {ko} 토픽에 쓰세요. {comparison.Ko}", $"**Results:** Write to {en}. {comparison.En}");
            yield return new(
                "**형식:** 예시에 나온 항목을 비교합니다. JSON의 필드 순서와 공백은 상관없고, 숫자만 있는 값은 Kafka의 Long, Integer, Double 형식이어도 됩니다.",
                "**Format:** What the examples show is compared. In JSON, field order and spacing do not matter. "
                + "A value that is just a number may also be Kafka's Long, Integer or Double.");
            if (exercise.HasTextKeys) yield return new("**키 형식:** 키는 문자열로 직렬화하세요.", "**Key format:** Serialize keys as strings.");
        }

        if (hasOutput && exercise.HasInput && !HiddenResults.AreLacking(exercise))
            yield return new("**채점:** 정답을 공개하지 않는 입력으로도 채점합니다.", "**Grading:** Each run has input whose expected results are hidden.");
        foreach (var term in ListFreeTerms(exercise, hasOutput)) yield return term;
        if (script.DeadLetters is { } deadLetters)
        {
            yield return new(
                $"**데드 레터:** 처리할 수 없는 레코드는 `{deadLetters}` 토픽에 쓰세요. 값만 비교합니다.",
                $"**Dead letters:** Write records that cannot be processed to `{deadLetters}`. Only their values are compared.");
        }

        if (script.Group is { } group)
        {
            LocalizedText id = exercise.AcceptsAnyGroup
                ? new("그룹 ID는 자유입니다.", "Use any group id.")
                : new($"`{group}` 그룹을 쓰세요.", $"Use the group `{group}`.");
            yield return Join(" ", [new("**커밋:**", "**Commits:**"), id, DescribeCommits(exercise)]);
        }

        if (!exercise.HasInput) yield break;
        yield return new(
            "**실행:** 채점 결과가 나올 때까지 프로그램을 켜 두세요. 매번 빈 상태로 시작해야 합니다(Kafka Streams는 `cleanUp()`).",
            "**Runs:** Keep the program running until the verdict appears. Start without old state (`cleanUp()` in Kafka Streams).");
    }

    internal static LocalizedText DescribeCommits(Exercise exercise) => exercise.RecordsPerCommit is { } count
        ? new(
            $"처리한 레코드가 {count}건 쌓이면 오프셋을 커밋해야 합니다. 종료할 때 나머지를 커밋하는지는 채점하지 않습니다.",
            $"A commit is due once {count} records have been processed. Committing the rest on exit is not graded.")
        : new(
            "결과가 없는 레코드를 포함해, 처리한 레코드의 오프셋을 30초 안에 커밋하세요.",
            "Commit each processed record within 30 seconds, also one that has no result.");

    private static LocalizedText Describe(ResultComparison comparison) => comparison switch
    {
        ResultComparison.Each => new(
            "레코드마다 결과를 비교합니다. 내용이 같은 레코드가 또 오면 새 레코드로 처리하세요.",
            "Each record's results are compared. A record with the same content as an earlier one counts as a new record."),
        ResultComparison.Last => new("키마다 마지막 값만 비교합니다.", "Only the last value of each key is compared."),
        _ => new("실행이 끝나면 결과 전체를 비교합니다.", "All results are compared at the end of the run."),
    };

    private static LocalizedText Name(IReadOnlyList<ProgramTopic> topics) => new(
        string.Join(", ", topics.Select(topic => $"`{topic.Name}`(파티션 {topic.Partitions}개)")),
        string.Join(", ", topics.Select(topic => $"`{topic.Name}` ({topic.Partitions} partition{(topic.Partitions == 1 ? "" : "s")})")));

    private static IEnumerable<LocalizedText> ListExamples(Exercise exercise) =>
        exercise.Comparison == ResultComparison.Each ? ListExamplesByRecord(exercise) : ListExamplesOfOneInput(exercise);

    private static IEnumerable<LocalizedText> ListExamplesByRecord(Exercise exercise)
    {
        foreach (var entry in ChooseExamplesByRecord(exercise))
        {
            yield return LocalizedText.Same(entry.Input.Describe());
            if (entry.Results.Count == 0) yield return new("  → 결과 없음", "  → no result");
            foreach (var result in entry.Results) yield return Describe(result, exercise);
        }
    }

    /// <summary>A result may depend on any record, so the input is complete. If a run may get it, most results are withheld.</summary>
    private static IEnumerable<LocalizedText> ListExamplesOfOneInput(Exercise exercise)
    {
        var input = HiddenResults.ChooseExample(exercise);
        foreach (var entry in input.Cases) yield return LocalizedText.Same(entry.Input.Describe());

        int total = input.Results.Count;
        var examples = ChooseExamples(exercise with { Inputs = [input] }, Math.Min(MaxExamples, (total + 2) / 3));
        var shown = examples.SelectMany(entry => entry.Results).ToList();
        if (!HiddenResults.ListRunInputs(exercise).Contains(input)) shown = [.. input.Results.Take(MaxWholeExample).Union(shown)];
        yield return exercise.Comparison == ResultComparison.Last
            ? new($"위 입력의 최종 결과 {total}건 중 {shown.Count}건:", $"Final results of this input ({shown.Count} of {total}):")
            : new($"결과 {total}건 중 {shown.Count}건:", $"Results ({shown.Count} of {total}):");
        foreach (var result in shown) yield return Describe(result, exercise);
    }

    private static LocalizedText Describe(ExerciseRecord result, Exercise exercise) =>
        LocalizedText.Same("  → " + result.Describe(showsPartition: !exercise.Free.Contains(ResultComparer.Partition)));

    /// <summary>One example of each form of result, and then, up to the limit, those with new words such as a category's name.</summary>
    private static List<ExerciseCase> ChooseExamples(Exercise exercise, int limit)
    {
        var cases = ListCases(exercise).ToList();
        var forms = cases.DistinctBy(entry => string.Join(' ', entry.Results.SelectMany(ListNames).Distinct())).ToList();
        var chosen = forms.Union(cases.DistinctBy(entry => string.Join(' ', ListAddedWords(entry, exercise)))).ToList();
        if (chosen.Count < MinExamples)
            chosen = [.. cases.DistinctBy(entry => string.Concat(entry.Results.Select(result => result.Value))).Take(MinExamples)];
        return [.. chosen.Take(Math.Clamp(forms.Count, limit, 2 * MaxExamples))];
    }

    internal static IEnumerable<string?> ListNames(ExerciseRecord result) =>
        ResultComparer.ListParts(result).Select(part => part.Split('#')[0]).Append(result.Topic);

    /// <summary>A result of a whole input is paired with the text of all its records.</summary>
    private static IEnumerable<ExerciseCase> ListCases(Exercise exercise) => exercise.Inputs.SelectMany(input =>
    {
        if (exercise.Comparison == ResultComparison.Each) return input.Cases;
        var whole = new ExerciseRecord(null, string.Join(' ', input.Cases.Select(entry => entry.Input.Describe())));
        return input.Results.Select(result => new ExerciseCase(whole, [result]));
    });

    private static IEnumerable<string> ListAddedWords(ExerciseCase entry, Exercise exercise)
    {
        string input = entry.Input.Describe();
        return entry.Results.SelectMany(ResultComparer.ForComparedParts(exercise).ListComparedTexts).SelectMany(ResultComparer.ListWords)
            .Where(word => !char.IsAsciiDigit(word[0]) && !input.Contains(word, StringComparison.OrdinalIgnoreCase))
            .Distinct();
    }
}
