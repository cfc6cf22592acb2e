using System.Globalization;
using KafkaQuiz.Content;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// Phrases that several checks share. What a check expects and what it observed are full sentences. An expectation is written with
/// <see cref="Modal.Must"/>.
/// </summary>
internal static class Words
{
    private const int MaxListed = 8;

    private static readonly Wording copula = new([new(PartKind.Copula)]);

    public static Phrase None { get; } = Phrase.Same("");

    /// <summary>Stands for a required text that the task does not state.</summary>
    public static Phrase HiddenValue { get; } = new("직접 알아내야 하는 값", "a value that you have to find");

    public static Phrase NoAnswer { get; } = new("아직 답을 입력하지 않았습니다.", "You have not answered yet.");

    public static Phrase Text(Wording ko, Wording en) => new(ko, en);

    /// <summary>Like <see cref="Text"/>, for an English sentence that starts with a phrase in lower case.</summary>
    public static Phrase Sentence(Wording ko, Wording en) => new(ko, en.Capitalize());

    /// <summary>Sentences one after another, without repetitions.</summary>
    public static Phrase Join(params IEnumerable<Phrase> sentences) => Join(sentences, " ", " ");

    public static Phrase Join(IEnumerable<Phrase> texts, string koreanSeparator, string englishSeparator) =>
        texts.Where(text => !text.En.IsEmpty).Distinct().DefaultIfEmpty(None)
            .Aggregate((joined, next) => new(joined.Ko + koreanSeparator + next.Ko, joined.En + englishSeparator + next.En));

    /// <summary>The same for sentences that are already rendered.</summary>
    public static LocalizedText Join(params IEnumerable<LocalizedText> sentences) => Join(sentences, " ", " ");

    public static LocalizedText Join(IEnumerable<LocalizedText> texts, string koreanSeparator, string englishSeparator) =>
        TemplateReader.Author.Render(Join(texts.Select(text => (Phrase)text), koreanSeparator, englishSeparator));

    /// <summary>The end of a Korean expectation: <c>3이어야 합니다.</c>, <c>2여야 합니다.</c></summary>
    public static Wording MustBe(Wording phrase) => phrase + copula + Must;

    /// <summary>The end of a Korean expectation on a count: <c>3개 이상 있어야 합니다.</c>, <c>없어야 합니다.</c></summary>
    public static Wording MustExist(NumberCondition condition, string counter = "개")
    {
        if (condition is { EqualTo: 0, IsSecret: false }) return $"없어{Must}";
        var amount = Counted(condition, counter, "").Ko;
        if (condition is { AtMost: not null, Not: null }) return $"{amount}로 있어{Must}";
        return $"{amount} 있어{Must}";
    }

    /// <summary>The end of a Korean observation of a count: <c>3개 있습니다.</c>, <c>없습니다.</c></summary>
    public static string Exist(long count, string counter = "개") => count == 0 ? "없습니다." : $"{Number(count)}{counter} 있습니다.";

    /// <summary>The observation of a check that could not be graded.</summary>
    public static Phrase Explain(NotGradable fault) => fault is { Cause: NotGradableCause.TaskNotDone, Detail: { } task }
        ? FinishFirst(task)
        : fault.Message;

    public static Phrase FinishFirst(string task) => new(
        $"{Slot.ForTask(task)}를 먼저 마치세요. 그 뒤에 한 작업만 채점합니다.", $"Finish {Slot.ForTask(task)} first. Only work done after it counts.");

    public static Phrase NoTopic(string topic) => new($"{topic} 토픽이 없습니다.", $"Topic {topic} does not exist.");

    public static Phrase NoPartition(string topic, int partition) =>
        new($"{topic} 토픽에 {partition}번 파티션이 없습니다.", $"Topic {topic} has no partition {partition}.");

    public static Phrase NoGroup(string group) => new($"{group} 컨슈머 그룹이 없습니다.", $"Consumer group {group} does not exist.");

    public static Phrase NoBroker(int broker) => new($"{broker}번 브로커가 실행 중이 아닙니다.", $"Broker {broker} is not running.");

    public static Phrase NoCommit(string group, Phrase target) =>
        new($"{group} 그룹이 {target.Ko}에 커밋한 오프셋이 없습니다.", $"Group {group} has not committed an offset for {target.En}.");

    public static Phrase NoReplica(int broker, Phrase target) =>
        new($"{broker}번 브로커에 {target.Ko}의 복제본이 없습니다.", $"Broker {broker} has no replica of {target.En}.");

    /// <summary>A topic, or a partition of it as Kafka writes it: <c>orders-0</c>.</summary>
    public static string Of(string topic, int? partition) => partition is { } number ? $"{topic}-{number}" : topic;

    /// <summary>The same with its noun: <c>topic orders</c>, <c>partition orders-0</c>.</summary>
    public static Phrase Target(string topic, int? partition = null) =>
        partition is null
            ? new($"{topic} 토픽", $"topic {topic}")
            : new($"{Of(topic, partition)} 파티션", $"partition {Of(topic, partition)}");

    /// <summary><c>broker 1</c>, <c>brokers 1, 2</c>.</summary>
    public static Phrase Brokers(IReadOnlyCollection<int> ids) =>
        new($"{Ids(ids)}번 브로커", $"{(ids.Count == 1 ? "broker" : "brokers")} {Ids(ids)}");

    /// <summary>What something is counted from: before a Korean phrase, after an English one.</summary>
    public static Phrase From(Since? since) => since switch
    {
        null => None,
        { Task: null } => new("실습을 시작한 뒤 ", " since the lab started"),
        { Task: var task } => new(Slot.ForTask(task) + "를 마친 뒤 ", $" since {Slot.ForTask(task)} was done"),
    };

    public static string Ids(IEnumerable<int> ids) => string.Join(", ", ids);

    /// <summary>The first few of many.</summary>
    public static string Few(IEnumerable<string> many)
    {
        var list = many.Take(MaxListed + 1).ToList();
        return string.Join(", ", list.Take(MaxListed)) + (list.Count > MaxListed ? ", …" : "");
    }

    public static Phrase Few(IEnumerable<Phrase> many)
    {
        var list = many.Take(MaxListed + 1).ToList();
        return Join(list.Count > MaxListed ? [.. list.Take(MaxListed), new("…", "…")] : list, ", ", ", ");
    }

    public static string Number(long value) => value.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>So many things in English: <c>1 record</c>, <c>2 batches</c>.</summary>
    public static string Many(long count, string noun) => $"{Number(count)} {(count == 1 ? noun : Plural(noun))}";

    /// <summary>The same with <c>no records</c> for zero.</summary>
    public static string ManyOrNo(long count, string noun) => count == 0 ? $"no {Plural(noun)}" : Many(count, noun);

    public static string Times(long count) => count == 1 ? "once" : Many(count, "time");

    /// <summary><c>There is 1 record</c>, <c>There are no records</c>.</summary>
    public static string ThereAre(long count, string noun) => $"There {(count == 1 ? "is" : "are")} {ManyOrNo(count, noun)}";

    /// <summary>An observation that gives away a fact. While a task asks for the fact, the learner reads that it is withheld.</summary>
    /// <param name="check">Its kind declares the fact.</param>
    /// <param name="observed">The observation.</param>
    /// <param name="subject">What it is about.</param>
    public static Phrase Withheld(Check check, Phrase observed, Phrase subject) => Slot.ForFact(
        check, observed, Sentence($"{subject.Ko}은 직접 찾아야 하는 값이라 표시하지 않습니다.", $"{subject.En} is not shown, because a task asks for it."));

    /// <summary>A value that a task may want the learner to work out, and the words that stand for it until then.</summary>
    public static Phrase Wanted(string value, Phrase shown, string hiddenKo, string hiddenEn) =>
        Slot.ForWanted(value, isSecret: false, shown, new(hiddenKo, hiddenEn));

    public static Phrase WantedBrokers(IReadOnlyCollection<int> ids) =>
        Wanted(Ids(ids), Brokers(ids), "직접 찾아야 하는 브로커", $"the {(ids.Count == 1 ? "broker" : "brokers")} that you have to find");

    /// <summary>A condition on a number as a Korean and an English phrase: <c>6</c>, <c>40 이상</c> / <c>at least 40</c>.</summary>
    public static Phrase Condition(NumberCondition condition) => Bounds(
        condition,
        value => Phrase.Same(Number(value)),
        hiddenValue: new("올바른 값", "the correct value"),
        hiddenLimit: new("기준값", "the required value"));

    /// <summary>A condition on a count, with the Korean counter and the English noun: <c>40개 이상</c> / <c>at least 40 records</c>.</summary>
    public static Phrase Counted(NumberCondition condition, string counter, string noun)
    {
        string hidden = $"the required number of {Plural(noun)}";
        return Bounds(
            condition,
            value => new($"{Number(value)}{counter}", $"{(value == condition.EqualTo ? ManyOrNo(value, noun) : Many(value, noun))}"),
            hiddenValue: new("정해진 만큼", hidden),
            hiddenLimit: new("기준치", hidden));
    }

    /// <summary>A condition on a text as a Korean and an English phrase.</summary>
    /// <param name="required">What stands for a required value while it is hidden.</param>
    public static Phrase Condition(TextCondition condition, Phrase? required = null)
    {
        var parts = new List<Phrase>();
        required ??= HiddenValue;
        if (condition.EqualTo is { } equal) parts.Add(Quoted(equal, required));
        if (condition.OneOf?.Distinct(StringComparer.OrdinalIgnoreCase).ToList() is [var inAnyCase])
        {
            parts.Add(Quoted(inAnyCase, required));
        }
        else if (condition.OneOf is { } accepted)
        {
            var values = Join(accepted.Select(value => Phrase.Same($"'{value}'")), " 또는 ", " or ");
            parts.Add(Slot.ForWanted(string.Join(", ", accepted), condition.IsSecret, values, required));
        }
        if (condition.Contains is { } contained)
        {
            var part = Quoted(contained, new("정해진", "the required text"));
            parts.Add(new($"{part.Ko} 부분을 포함한 문자열", $"a string containing {part.En}"));
        }
        if (condition.Not is { } not) parts.Add(OtherThan(Quoted(not, new("특정 값", "a certain value"))));
        return Join(parts, "이면서 ", " and ");

        Phrase Quoted(string value, Phrase hidden) => Slot.ForWanted(value, condition.IsSecret, Phrase.Same($"'{value}'"), hidden);
    }

    public static Phrase OtherThan(Phrase value) => new($"{value.Ko} 이외의 값", $"something other than {value.En}");

    /// <summary>Which records are meant: before the Korean noun, after the English one.</summary>
    public static Phrase RecordFilter(
        TextCondition? key, TextCondition? value, NumberCondition? valueBytes = null, IEnumerable<Phrase>? otherClauses = null)
    {
        var clauses = new List<Phrase>();
        var hidden = new Phrase("정해진 문자열", "the required text");
        if (key is not null) clauses.Add(Clause("키가", "key is", Condition(key, hidden)));
        if (value is not null) clauses.Add(Clause("값이", "value is", Condition(value, hidden)));
        if (valueBytes is not null) clauses.Add(Clause("값의 크기가", "value size is", Counted(valueBytes, "바이트", "byte")));
        clauses.AddRange(otherClauses ?? []);
        if (clauses.Count == 1 && value is { Contains: { } part, EqualTo: null, OneOf: null, Not: null })
        {
            var containing = Text($"값이 '{part}' 문자열을 포함하는 ", $" whose value contains '{part}'");
            return Slot.ForWanted(part, value.IsSecret, containing, new("내용이 조건에 맞는 ", " with the required content"));
        }

        var joined = Join(clauses, "이고 ", " and ");
        return clauses.Count == 0 ? None : new(joined.Ko + "인 ", " " + joined.En);

        static Phrase Clause(string ko, string en, Phrase wanted) => new($"{ko} {wanted.Ko}", $"whose {en} {wanted.En}");
    }

    private static Phrase Bounds(
        NumberCondition condition, Func<long, Phrase> amount, Phrase hiddenValue, Phrase hiddenLimit)
    {
        var parts = new List<Phrase>();
        if (condition.EqualTo is { } equal) parts.Add(Marked(equal, hiddenValue));
        if (condition.AtLeast is { } least)
        {
            // That there is one at all is no answer.
            var minimum = least == 1 && !condition.IsSecret ? amount(least) : Marked(least, hiddenLimit);
            parts.Add(new($"{minimum.Ko} 이상", $"at least {minimum.En}"));
        }
        if (condition.AtMost is { } most)
        {
            var maximum = Marked(most, hiddenLimit);
            parts.Add(new($"{maximum.Ko} 이하", $"at most {maximum.En}"));
        }
        if (condition.Not is { } not)
        {
            var excluded = Marked(not, hiddenLimit);
            parts.Add(new($"{excluded.Ko} 초과 또는 미만", $"more or less than {excluded.En}"));
        }
        return Join(parts, " ", " and ");

        Phrase Marked(long value, Phrase hidden) => Slot.ForAmount(Number(value), condition.IsSecret, amount(value), hidden);
    }

    private static string Plural(string noun) =>
        noun.EndsWith("ch", StringComparison.Ordinal) ? noun + "es"
        : noun.EndsWith("ry", StringComparison.Ordinal) ? noun[..^1] + "ies"
        : noun + "s";
}
