using System.Globalization;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Clauses for <see cref="Words.RecordFilter"/> about null keys and values, JSON fields and headers.</summary>
internal static class RecordWords
{
    public static IEnumerable<Phrase> ListClauses(RecordCount check)
    {
        if (check.HasKey is { } hasKey) yield return Clause("키가", "key", Null(!hasKey));
        if (check.IsTombstone is { } isTombstone) yield return Clause("값이", "value", Null(isTombstone));
        foreach (var field in check.KeyJson) yield return Clause($"키의 {field.Name} 필드가", $"key field {field.Name}", Describe(field));
        if (check.Avro is { } avro)
        {
            yield return Clause("값이", "value", new("Avro 형식", "Avro"));
            if (avro.Subject is { } subject) yield return Clause("서브젝트가", "subject", Phrase.Same(subject));
            if (avro.Version is { } version) yield return Clause("스키마 버전이", "schema version", Words.Condition(version));
            if (avro.SchemaId is { } id) yield return Clause("스키마 ID가", "schema id", Words.Condition(new NumberCondition(id)));
        }

        Phrase format = check.Avro is null ? new("JSON의 ", "JSON ") : Words.None;
        foreach (var field in check.Json)
        {
            yield return field.Name == JsonFields.WholeValue
                ? Clause("값이", "value", Describe(field))
                : Clause($"{format.Ko}{field.Name} 필드가", $"{format.En}field {field.Name}", Describe(field));
        }

        foreach (var header in check.Headers) yield return Clause($"{header.Name} 헤더가", $"header {header.Name}", Describe(header));
    }

    /// <summary>Sentences about why records did not count.</summary>
    public static IEnumerable<Phrase> Explain(RecordCount check, RecordDigest digest)
    {
        if (digest.LastValue is { } last && check is { IsTopicPrepared: false, Key.IsSecret: false })
            yield return new($"이 키의 마지막 값은 '{last}'입니다.", $"The last value of that key is '{last}'.");
        if (digest.Undecoded is not var (count, error, id) || check.Avro is not { } avro) yield break;

        yield return new($"값 {Words.Number(count)}개는 Avro로 읽을 수 없습니다.", $"Avro decoding failed for {Words.Many(count, "value")}.");
        yield return error switch
        {
            AvroError.NoWireFormat => new(
                "값 앞에 매직 바이트 0과 4바이트 스키마 ID가 없습니다.", "A value does not start with the magic byte 0 and a four-byte schema id."),
            AvroError.UnknownSchema => new(
                $"{avro.SchemasTopic} 토픽에 ID가 {id}인 스키마가 없습니다.", $"Topic {avro.SchemasTopic} has no schema with the id {id}."),
            AvroError.InvalidSchema => SubjectChecks.DescribeUnusable(
                avro.Schema is null ? new($"ID가 {id}인 스키마", $"the schema with the id {id}") : SubjectChecks.GivenSchema),
            AvroError.TooLarge => new("채점기가 읽는 한도인 1 MiB보다 큰 값이 있습니다.", "A value is larger than the 1 MiB that the grader reads."),
            AvroError.TooComplex => new(
                "채점기가 읽는 한도를 넘는 값이 있습니다. 중첩이 48단계를 넘거나, JSON으로 바꾼 크기 또는 decimal의 자릿수가 너무 큽니다.",
                "A value exceeds the grader's limits: it has more than 48 levels, is too large as JSON, or has too long a decimal."),
            _ => new($"스키마 ID가 {id}인 값의 본문이 스키마와 맞지 않습니다.", $"A value with the schema id {id} does not fit the schema."),
        };
    }

    /// <summary>A sentence that requires a condition of a subject, which in Korean ends in its particle.</summary>
    public static Phrase Require(Phrase subject, FieldCondition condition)
    {
        var wanted = Describe(condition);
        var korean = condition switch
        {
            { Exists: false } => "없어" + Must,
            { Text: null, AtLeast: null, AtMost: null } => "있어" + Must,
            _ => Words.MustBe(wanted.Ko),
        };
        return new($"{subject.Ko} {korean}", $"{subject.En} {Must} be {wanted.En}.");
    }

    private static Phrase Clause(Wording ko, Wording en, Phrase wanted) =>
        new($"{ko} {wanted.Ko}", $"whose {en} is {wanted.En}");

    private static Phrase Null(bool isNull) => isNull ? Phrase.Same("null") : new("null 이외의 값", "not null");

    private static Phrase Describe(FieldCondition condition)
    {
        if (!condition.Exists) return new("없는 형태", "absent");
        var parts = new List<Phrase>();
        if (condition.Text is { } text) parts.Add(Words.Condition(text));
        if (condition.AtLeast is { } minimum) parts.Add(Limit(minimum, "이상", "at least"));
        if (condition.AtMost is { } maximum) parts.Add(Limit(maximum, "이하", "at most"));
        return parts.Count == 0 ? new("있는 형태", "present") : Words.Join(parts, "이면서 ", " and ");
    }

    private static Phrase Limit(decimal limit, string ko, string en)
    {
        string number = limit.ToString(CultureInfo.InvariantCulture);
        var amount = Slot.ForAmount(number, isSecret: false, Phrase.Same(number), hidden: new("기준값", "the required value"));
        return new($"{amount.Ko} {ko}", $"{en} {amount.En}");
    }
}
