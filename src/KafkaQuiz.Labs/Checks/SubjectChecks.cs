using Avro;
using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Decoding;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The checks of a schema registry's subjects.</summary>
internal static class SubjectChecks
{
    public static Phrase GivenSchema { get; } = new("실습에서 제공한 스키마", "the lab's schema");

    public static RecordQuestion Question(SubjectVersions check) => new SchemasQuestion(check.Topic, check.Subject);

    public static RecordQuestion Question(SubjectCompatibility check) => new SchemasQuestion(check.Topic, check.Subject);

    public static RecordQuestion Question(SubjectSchema check) => new SchemasQuestion(check.Topic, check.Subject, WithSchemas: true);

    public static CheckVerdict Evaluate(SubjectVersions check, Scene scene)
    {
        var expected = new Phrase(
            $"{check.Subject} 서브젝트에 버전이 {Words.MustExist(check.Count)}",
            $"Subject {check.Subject} {Must} have {Words.Counted(check.Count, "개", "version").En}.");
        return RecordDigests.JudgeState(scene, Question(check), expected, digest =>
        {
            int count = digest.Subject?.Versions.Count ?? 0;
            return new(Of(check.Subject).Number(Quantities.Versions, count, check.Count), DescribeCount(check.Subject, count));
        });
    }

    public static CheckVerdict Evaluate(SubjectCompatibility check, Scene scene)
    {
        var levels = new TextCondition(OneOf: [.. check.Is.Select(NameLevel)]);
        var wanted = Words.Condition(levels);
        var expected = new Phrase(
            $"{check.Subject} 서브젝트의 호환성 설정이 {Words.MustBe(wanted.Ko)}",
            $"The compatibility level of subject {check.Subject} {Must} be {wanted.En}.");
        return RecordDigests.JudgeState(scene, Question(check), expected, digest =>
        {
            string level = digest.Subject?.Compatibility ?? SchemaCatalog.DefaultCompatibility;
            var observed = new Phrase(
                $"{check.Subject} 서브젝트의 호환성 설정은 {level}입니다.", $"The compatibility level of subject {check.Subject} is {level}.");
            return new(Of(check.Subject).Text(Quantities.CompatibilityLevel, level, levels), observed);
        });
    }

    public static CheckVerdict Evaluate(SubjectSchema check, Scene scene) =>
        RecordDigests.JudgeState(scene, Question(check), DescribeExpected(check), digest => Judge(check, digest.Subject?.Versions ?? []));

    public static Judgement Judge(SubjectSchema check, IReadOnlyList<SchemaVersion> versions)
    {
        var subject = Of(check.Subject);
        if (versions.Count == 0) return new(subject.Missing(), DescribeCount(check.Subject, 0));
        if (versions.LastOrDefault(version => version.Version == (check.Version ?? version.Version)) is not { } chosen)
        {
            var noVersion = Words.Text($"서브젝트에 {check.Version}번 버전이 없습니다.", $"The subject has no version {check.Version}.");
            return new(subject.Missing(Quantities.Schema), noVersion);
        }

        var name = NameVersion(chosen.Version);
        var whole = subject.Condition(Quantities.Schema, chosen.Schema, isMet: false);
        if (AvroSchemas.Parse(chosen.Schema) is not { } schema) return new(whole, DescribeUnusable(name));

        var earlier = versions.Where(version => version.Version < chosen.Version).Reverse();
        var incompatibility = FindIncompatibilities(check, schema, name, earlier).Take(1).Select(error => new Judgement(whole, error));
        List<Judgement> errors = [.. FindFieldErrors(check, schema), .. incompatibility];
        if (errors.Count > 0)
            return new([.. errors.SelectMany(error => error.Measurements)], Words.Join(errors.Select(error => error.Report)));

        var fits = Words.Sentence($"{check.Subject} 서브젝트의 {name.Ko}가 조건에 맞습니다.", $"{name.En} of subject {check.Subject} is as required.");
        return new(whole with { IsMet = true }, fits);
    }

    public static Phrase DescribeUnusable(Phrase schema) => Words.Sentence(
        $"{schema.Ko}는 올바른 Avro 스키마가 아니거나, 다른 스키마를 참조하거나, 너무 큽니다.",
        $"{schema.En} is not valid Avro, refers to another schema, or is too large.");

    /// <summary>A level as a registry writes it: <c>FULL_TRANSITIVE</c>.</summary>
    public static string NameLevel(string level) => level.ToUpperInvariant().Replace('-', '_');

    private static Subject Of(string subject) => new(SubjectKind.Schema, subject);

    private static IEnumerable<Judgement> FindFieldErrors(SubjectSchema check, Schema schema)
    {
        foreach (var condition in check.Fields)
        {
            string path = condition.Name;
            string? type = AvroSchemas.FindField(schema, path) is { } field ? AvroSchemas.NameType(field.Schema) : null;
            if (condition.MapTexts(AvroSchemas.SortUnion).Holds(type, isNumber: false)) continue;
            var measured = Of(check.Subject).Condition(Quantities.FieldType(path), type, isMet: false);
            var report = type is null ? NoField(path) : new($"{path} 필드의 타입은 {type}입니다.", $"Field {path} has the type {type}.");
            yield return new(measured, report);
        }

        foreach (var condition in check.Defaults)
        {
            string path = condition.Name;
            var field = AvroSchemas.FindField(schema, path);
            var value = field is null ? null : AvroSchemas.ReadDefault(field);
            if (JsonFields.Holds(condition, value)) continue;

            string shown = Excerpt.Cut(value?.GetRawText() ?? "");
            var report = field is null ? NoField(path)
                : value is null ? new($"{path} 필드에 기본값이 없습니다.", $"Field {path} has no default.")
                : new Phrase($"{path} 필드의 기본값은 {shown}입니다.", $"The default of field {path} is {shown}.");
            string quantity = field is null ? Quantities.FieldType(path) : Quantities.FieldDefault(path);
            yield return new(Of(check.Subject).Condition(quantity, value?.GetRawText(), isMet: false), report);
        }

        static Phrase NoField(string path) => new($"스키마에 {path} 필드가 없습니다.", $"The schema has no field {path}.");
    }

    private static IEnumerable<Phrase> FindIncompatibilities(
        SubjectSchema check, Schema schema, Phrase name, IEnumerable<SchemaVersion> newestFirst)
    {
        if (check.Compatible?.Split('-') is not [var direction, .. var transitive]) yield break;
        List<(Phrase Name, string? Text)> others = check.EarlierSchema is { } given
            ? [(GivenSchema, given)]
            : [.. newestFirst.Select(version => (NameVersion(version.Version), version.Schema))];
        if (others.Count == 0) yield return new($"{name.Ko}와 비교할 이전 버전이 없습니다.", $"There is no earlier version to compare {name.En} with.");

        foreach (var (otherName, text) in transitive.Length > 0 ? others : others.Take(1))
        {
            if (AvroSchemas.Parse(text) is not { } other)
                yield return DescribeUnusable(otherName);
            else if (direction != "forward" && AvroResolution.FindObstacle(reader: schema, writer: other) is { } backward)
                yield return Words.Join(CannotRead(name, otherName), backward);
            else if (direction != "backward" && AvroResolution.FindObstacle(reader: other, writer: schema) is { } forward)
                yield return Words.Join(CannotRead(otherName, name), forward);
        }

        static Phrase CannotRead(Phrase reader, Phrase writer) =>
            Words.Sentence($"{reader.Ko}는 {writer.Ko}로 쓴 레코드를 읽지 못합니다.", $"{reader.En} cannot read records written with {writer.En}.");
    }

    private static Phrase DescribeExpected(SubjectSchema check)
    {
        var version = check.Version is { } number ? NameVersion(number) : new("최신 스키마", "the latest version");
        Phrase wanted = new($"Avro 형식이어{Must}", "an Avro schema");
        if (check.Compatible is { } level)
        {
            Phrase earlier = level.Contains('-', StringComparison.Ordinal)
                ? new("모든 이전 스키마", "all earlier versions")
                : new("직전 스키마", "the previous version");
            var other = check.EarlierSchema is null ? earlier : GivenSchema;
            wanted = new($"{other.Ko}와 {NameLevel(level)} 호환이어{Must}", $"{NameLevel(level)} compatible with {other.En}");
        }

        return Words.Join(
        [
            Words.Sentence(
                $"{check.Subject} 서브젝트의 {version.Ko}가 {wanted.Ko}", $"{version.En} of subject {check.Subject} {Must} be {wanted.En}."),
            .. check.Fields.Select(field => RecordWords.Require(
                field.Text is null
                    ? new($"{field.Name} 필드가", $"Field {field.Name}")
                    : new($"{field.Name} 필드의 타입이", $"The type of field {field.Name}"),
                field)),
            .. check.Defaults.Select(field =>
                RecordWords.Require(new($"{field.Name} 필드의 기본값이", $"The default of field {field.Name}"), field)),
        ]);
    }

    private static Phrase NameVersion(int number) => new($"버전 {number} 스키마", $"version {number}");

    private static Phrase DescribeCount(string subject, int count) =>
        new($"{subject} 서브젝트에 버전이 {Words.Exist(count)}", $"Subject {subject} has {Words.ManyOrNo(count, "version")}.");
}
