using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;
using static KafkaQuiz.Authoring.Recording.ProposedCheck;
using static KafkaQuiz.Authoring.Recording.RecordJson;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>
/// Checks of the records that a task wrote. They allow further records, because a learner cannot take back a mistyped one.
/// By default learners choose their own keys and values, except those that stand in the text.
/// </summary>
internal sealed class RecordProposals(StateChange change, TopicView topic, TopicView? old)
{
    private readonly List<RecordSeen> _written = [.. change.NewRecords(topic)];
    private readonly long _needed = RecordNeeds.Needed(change, topic);

    private string Name => topic.Name;

    private bool IsCompacted => topic.IsCompacted;

    private RecordCount AnyRecords => Records(Name);

    public IEnumerable<ProposedCheck> List() => Total(change, topic) is { } total
        ? [total, .. Destinations(), .. Keys(), .. Values(), .. Keyless(), .. Spread(), .. Size(), .. Fields(), .. Headers(), .. Delivery()]
        : Delivery();

    /// <summary>The row that counts the records; null if the task wrote none.</summary>
    public static ProposedCheck? Total(StateChange change, TopicView topic) => CountAll(change, topic) is { } total
        ? TextDefaults.ForRecords(total with { ValueName = RecordsName }, change, topic)
        : null;

    private static ProposedCheck? CountAll(StateChange change, TopicView topic)
    {
        var (name, old) = (topic.Name, change.Old(topic));
        if (topic.End <= (old?.End ?? 0)) return null;
        if (old is not null && change.SpareBefore(topic) > 0 && change.PreviousTask is not null)
        {
            // Each learner has another total by now, so only the growth shows this task's work.
            long written = topic.End - old.End;
            return new(
                new EndOffset(name, null, new Since(change.PreviousTask), Adjustable),
                Amount.AtLeast(written),
                new($"`{name}` 토픽에 새 레코드가 {Slot}개 기록되었습니다", $"`{name}` has received {Counted(written, "new record")}"));
        }
        else if (topic.Start > 0 || topic.IsCompacted || topic.Config.ContainsKey("retention.ms"))
        {
            return new(
                new EndOffset(name, null, null, Adjustable),
                Amount.AtLeast(topic.End),
                new($"`{name}` 토픽에 지금까지 레코드가 {Slot}개 기록되었습니다", $"`{name}` has received {Counted(topic.End, "record")} in total"));
        }
        else
        {
            return new(
                Records(name),
                Amount.AtLeast(topic.Count),
                new($"`{name}` 토픽에 레코드가 {Slot}개 있습니다", $"`{name}` has {Counted(topic.Count, "record")}"));
        }
    }

    /// <summary>The partitions to which the text says to send. Otherwise the learner's keys decide.</summary>
    private IEnumerable<ProposedCheck> Destinations()
    {
        long CountNew(PartitionView log) => log.End - (old?.Partition(log.Index)?.End ?? 0);
        if (topic.Partitions.Count == 1) yield break;

        var named = topic.Partitions.Where(log => CountNew(log) > 0 && change.SendsToPartition(log.Index)).Take(MaxParts).ToList();
        foreach (var log in named)
        {
            // Learners' own earlier records may be in this partition, even if the author's are not.
            var since = old is { End: > 0 } ? new Since(change.PreviousTask) : null;
            long count = named.Count == 1 ? Math.Clamp(_needed, 1, CountNew(log)) : CountRequired(CountNew(log));
            yield return new(
                new EndOffset(Name, log.Index, since, Adjustable),
                Amount.AtLeast(count),
                new($"`{Name}` 토픽의 {log.Index}번 파티션에 새 레코드가 {Slot}개 기록되었습니다",
                    $"Partition {log.Index} of `{Name}` has received {Counted(count, "new record")}"))
            { IsStated = true };
        }
    }

    /// <summary>An even spread gives each partition its share of the records that are required.</summary>
    private IEnumerable<ProposedCheck> Spread()
    {
        int partitions = topic.Partitions.Count;
        if (partitions is 1 or > MaxParts) yield break;
        long share = change.Ran("RoundRobin") ? Math.Max(1, _needed / partitions) : 1;
        if (topic.Partitions.Any(log => log.End < share)) share = 1;

        // Where older records meet it already, only the new ones show this task's work.
        bool countsNew = topic.Partitions.All(log => old?.Partition(log.Index)?.End >= share);
        long Count(PartitionView log) => log.End - (countsNew ? old?.Partition(log.Index)?.End ?? 0 : 0);
        if (topic.Partitions.Any(log => Count(log) < share)) share = 1;

        Check Reaches(PartitionView log) =>
            new EndOffset(Name, log.Index, countsNew ? new Since(change.PreviousTask) : null, new(AtLeast: share));
        LocalizedText records = countsNew ? new("새 레코드", "new records") : new("레코드", "records");
        int empty = topic.Partitions.Count(log => countsNew || old?.Partition(log.Index)?.End is not > 0);
        yield return new(
            All(topic.Partitions.Select(Reaches)),
            share == 1
                ? new($"`{Name}` 토픽의 모든 파티션에 {records.Ko}가 있습니다", $"Every partition of `{Name}` has {records.En}")
                : new($"`{Name}` 토픽의 모든 파티션에 {records.Ko}가 {share}개 이상 있습니다",
                    $"Every partition of `{Name}` has at least {share} {records.En}"))
        {
            IsRecommended = change.Ran("RoundRobin"),
            Caveat = empty <= Math.Max(1, _needed) ? null : new(
                $"이 조건을 채우려면 레코드를 {empty}개 이상 보내야 합니다. 더 적어도 된다면 선택을 해제하세요. 그러면 파티셔너는 검사하지 않습니다.",
                $"This takes at least {empty} records. Untick it to accept fewer; any partitioner then passes."),
        };
    }

    /// <summary>At least as many matching records as there are now, less those that a learner need not have written.</summary>
    private ProposedCheck Matching(LocalizedText which, Func<RecordSeen, bool> matches, RecordCount check)
    {
        var found = topic.Records.Where(matches);
        int fresh = _written.Count(matches);
        long count = Math.Max(0, found.Count() - fresh - change.SpareBefore(topic)) + CountRequired(fresh);
        if (IsCompacted) count = 1;
        return new(
            check,
            Amount.AtLeast(count),
            new($"`{Name}` 토픽에 {which.Ko} 레코드가 {Slot}개 있습니다", $"`{Name}` has {Counted(count, "record")} {which.En}"));
    }

    /// <summary>Of some of the author's new records, how many a learner must write too.</summary>
    private long CountRequired(long fresh) => Math.Max(1, fresh - Math.Max(0, RecordNeeds.Written(change, topic) - _needed));

    private static ProposedCheck Together(List<ProposedCheck> parts, LocalizedText sentence) =>
        new(All(parts.Select(part => part.Check)), sentence);

    private ProposedCheck IfInText(ProposedCheck check, List<string> contents) =>
        check with { Contents = contents, IsRecommended = change.WithoutExamples().Dictates(contents) };

    /// <summary>All of the author's items, and before them those that the text quotes, if it leaves the rest to the learner.</summary>
    private IEnumerable<List<T>> WithQuoted<T>(List<T> items, Func<T, IEnumerable<string>> listValues)
    {
        var quoted = items.FindAll(item => listValues(item).All(change.Quotes));
        if (quoted.Count > 0 && !change.Dictates(items.SelectMany(listValues))) yield return quoted;
        yield return items;
    }

    private IEnumerable<ProposedCheck> Keys()
    {
        var keys = _written.Select(record => record.Key).OfType<string>().Where(IsWritable).Distinct().ToList();
        if (keys.Count == 0) yield break;
        var hasKey = Matching(new("키가 있는", "with a key"), record => record.Key is not null, AnyRecords with { HasKey = true });
        yield return hasKey;

        foreach (var check in new KeyRelations(change, topic, change.Decide(hasKey).IsTicked).List()) yield return check;
        foreach (var check in keys.Count > MaxParts ? [] : CertainKeys(keys)) yield return check;
        foreach (string key in keys.Where(key => _written.Exists(record => record.Key == key && record.Value is null)).Take(MaxParts))
        {
            string? told = change.Asks(key) ? key : null;
            var which = told is null
                ? new LocalizedText("툼스톤", "with no value (a tombstone)")
                : new LocalizedText($"키가 {Code(key)}인 툼스톤", $"with the key {Code(key)} and no value (a tombstone)");
            var tombstone = Matching(
                which,
                record => (told is null || record.Key == key) && record.Value is null,
                AnyRecords with { Key = EqualTo(told), IsTombstone = true });

            // The cleaner removes it after delete.retention.ms, which must not reopen the task.
            yield return tombstone with { IsTransient = IsCompacted };
        }
    }

    /// <summary>It sets a minimum and forbids no keys, so neither a slip nor an earlier task's records keep the task open.</summary>
    private IEnumerable<ProposedCheck> Keyless()
    {
        int fresh = _written.Count(record => record.Key is null);
        if (fresh == 0) yield break;
        var keyless = Matching(new("키가 없는", "without a key"), record => record.Key is null, AnyRecords with { HasKey = false });

        // The older records count only if every learner still has them, and had no choice about their keys.
        bool mayExpire = topic.Config.ContainsKey("retention.ms") || topic.Config.ContainsKey("retention.bytes");
        long? older = change.EarlierChecks.LastOrDefault(check => check.Id == keyless.Id)?.Amount?.Min
            ?? change.Start.Topic(Name)?.Records.Count(record => record.Key is null);
        long count = Math.Min(keyless.Amount!.Number, (mayExpire ? 0 : older ?? 0) + CountRequired(fresh));

        // The author of a load test or of a real program's output made no decision about keys.
        bool isDeliberate = topic.IsComplete && !change.Ran("perf-test") && change.After.Components is null;
        keyless = keyless with
        {
            Amount = Amount.AtLeast(count),
            IsRecommended = fresh < _written.Count || (isDeliberate && _needed > 0),
            IsTransient = mayExpire,
            IsUpsetBy = later => later.Reconfigured(Name) && later.Ran("retention.", "cleanup.policy"),
        };
        yield return keyless.OnlyIf(change.Text.AsksForKeyless, change);
    }

    private IEnumerable<ProposedCheck> CertainKeys(List<string> keys)
    {
        ProposedCheck With(string key) => Matching(
            new($"키가 {Code(key)}인", $"with the key {Code(key)}"), record => record.Key == key, AnyRecords with { Key = EqualTo(key) });
        ProposedCheck WithAll(List<string> listed) => Together(
            listed.ConvertAll(key => With(key) with { Amount = Amount.AtLeast(1) }),
            new($"`{Name}` 토픽에 다음 키가 모두 있습니다: {Codes(listed)}", $"`{Name}` has the keys {Codes(listed)}"));

        if (keys is [var only]) return [IfInText(With(only), keys)];
        var present = WithQuoted(keys, key => [key]).Select(listed => IfInText(WithAll(listed), listed));

        // How often the author happened to use a key matters only if the text has that number.
        bool IsCounted(string key) =>
            change.WithoutExamples().Dictates(keys) && change.Asks($"{_written.Count(record => record.Key == key)}");
        return present.Concat(
            keys.Select(key => With(key) with { IsRecommended = IsCounted(key) }).Where(check => check.Amount!.Number > 1));
    }

    private IEnumerable<ProposedCheck> Values()
    {
        // Compaction may remove the older values of a key at any moment.
        var lasting = IsCompacted ? _written.GroupBy(record => record.Key, (_, same) => same.Last()) : _written;
        var records = lasting.Where(record => IsWritable(record.Value)).Select(WithoutFreeKey)
            .DistinctBy(record => (record.Key, record.Value)).ToList();
        if (records.Count == 0 || change.Ran("--record-size")) yield break;

        // The first and the last lines of a long file stand for all of it.
        if (records.Count > MaxParts) records = [.. records.Take(2), .. records.TakeLast(2)];
        foreach (var wanted in WithQuoted(records, ListContents))
        {
            string listed = Codes(wanted.Select(record => record.Key is null ? record.Value! : $"{record.Key} → {record.Value}"));
            var check = Together(
                wanted.ConvertAll(SameRecord), new($"`{Name}` 토픽에 다음 레코드가 있습니다: {listed}", $"`{Name}` has the records {listed}"));

            // A learner's later value for the same key may replace one of them.
            yield return IfInText(check, [.. wanted.SelectMany(ListContents)]) with { IsTransient = IsCompacted };
        }
    }

    private static IEnumerable<string> ListContents(RecordSeen record) => ListValues(record.Value!).Append(record.Key).OfType<string>();

    private RecordSeen WithoutFreeKey(RecordSeen record) =>
        record.Key is { } key && !change.Tells(key) && ListValues(record.Value!).All(change.Tells)
            ? record with { Key = null }
            : record;

    private ProposedCheck SameRecord(RecordSeen wanted)
    {
        var fields = ReadFields(wanted.Value);
        string? key = IsWritable(wanted.Key) ? wanted.Key : null;
        bool Matches(RecordSeen record) => (key is null || record.Key == key) && record.Value == wanted.Value;
        var same = fields is null ? AnyRecords with { Value = EqualTo(wanted.Value) } : AnyRecords with { Json = FieldsEqualTo(fields) };
        var check = Matching(LocalizedText.Same(""), Matches, same with { Key = EqualTo(key) });

        // The author may have typed a line twice.
        int earlier = old?.Records.Count(Matches) ?? 0;
        return check with { Amount = Amount.AtLeast(Math.Min(check.Amount!.Number, earlier + 1)) };
    }

    private IEnumerable<ProposedCheck> Size()
    {
        if (!change.Ran("--record-size") || _written is not [{ Value.Length: var size }, ..]) yield break;

        ProposedCheck sized = new(
            AnyRecords with { ValueBytes = new(EqualTo: size), Count = OneOrMore },
            Amount.Exactly(size),
            new($"`{Name}` 토픽에 값이 {Slot}바이트인 레코드가 있습니다", $"`{Name}` has a record of {Slot} bytes"));
        yield return sized.OnlyIf(change.Text.Has(size) || change.Text.Count(Noun.Unit).Count > 0, change);
    }

    private IEnumerable<ProposedCheck> Fields()
    {
        var objects = _written.ConvertAll(record => ReadFields(record.Value));
        var names = objects.FirstOrDefault()?.Keys.Where(name => objects.TrueForAll(fields => fields?.ContainsKey(name) == true)).ToList();
        if (names is not { Count: > 0 }) yield break;

        var check = Matching(
            new($"JSON 필드({Codes(names)})가 있는", $"with the JSON fields {Codes(names)}"),
            record => ReadFields(record.Value) is { } fields && names.TrueForAll(fields.ContainsKey),
            AnyRecords with { Json = Present(names) });
        yield return IfInText(check, [.. names.SelectMany(name => name.Split('.'))]);
    }

    private IEnumerable<ProposedCheck> Headers()
    {
        var headers = _written.Where(record => record.Headers is not null).SelectMany(record => record.Headers!).Distinct()
            .GroupBy(header => header.Key, header => header.Value);
        foreach (var values in headers.Take(MaxParts))
        {
            string name = values.Key;
            yield return Matching(
                new($"{Code(name)} 헤더가 있는", $"with the header {Code(name)}"),
                record => record.Headers?.ContainsKey(name) == true,
                AnyRecords with { Headers = Present([name]) });

            foreach (string value in values.Where(IsWritable).Take(3))
            {
                var check = Matching(
                    new($"{Code(name)} 헤더가 {Code(value)}인", $"whose header {Code(name)} is {Code(value)}"),
                    record => record.Headers?.GetValueOrDefault(name) == value,
                    AnyRecords with { Headers = [new(name) { Text = EqualTo(value) }] });
                yield return IfInText(check, [name, value]);
            }
        }
    }

    private IEnumerable<ProposedCheck> Delivery()
    {
        if (_written is [{ Codec: not "none" and { } codec }, ..])
        {
            bool IsWrite(JournalEvent entry) => entry.Kind == JournalKind.Written && entry.Topic == Name;
            RecordBatches batches = new(Name, null, change.Since(IsWrite), [codec], null, null, null, null, null, null);
            ProposedCheck compressed = new(
                batches,
                new($"`{Name}` 토픽의 새 레코드가 `{codec}` 방식으로 압축되어 있습니다", $"The new records of `{Name}` are compressed with `{codec}`"))
            {
                AnyValue = new(
                    batches with { Codecs = ["gzip", "snappy", "lz4", "zstd"] },
                    new($"`{Name}` 토픽의 새 레코드가 압축되어 있습니다", $"The new records of `{Name}` are compressed")),
            };
            bool isNamed = change.WithoutExamples().Tells(codec) || change.WithoutExamples().Asks(codec);
            compressed = compressed.OnlyIf(isNamed || change.Text.Has(codec, "compress", "codec", "압축"), change);
            bool isOpen = change.HasText && compressed.IsRecommended && !isNamed;
            yield return isOpen ? compressed.WithOpenValue(new(Comparison: CheckChoice.Any)) : compressed;
        }

        var events = change.Events.Where(entry => entry.Topic == Name && entry.Partition >= 0).ToList();
        foreach (int acks in events.Where(entry => entry.Kind == JournalKind.Written).Select(entry => entry.Acks ?? 0).Distinct())
        {
            if (acks < 0 && !change.Ran("acks")) continue;
            bool isAsked = change.Text.Has("ack", "confirm", "wait", "durab", "forget", "응답", "확인", "기다");
            yield return (SentWithAcks(acks) with { IsRecommended = change.Ran("acks") }).OnlyIf(isAsked, change);
        }

        foreach (string error in events.Where(entry => entry.Kind == JournalKind.Refused).Select(entry => entry.What!).Distinct())
        {
            bool IsRefusal(JournalEvent entry) => entry.Kind == JournalKind.Refused && entry.Topic == Name && entry.What == error;
            ProposedCheck refused = new(
                new RecordsSent(Name, null, change.Since(IsRefusal), Acks: null, Refused: true, error, OneOrMore),
                new($"`{Name}` 토픽이 `{error}` 오류로 쓰기를 거부했습니다", $"`{Name}` refused a write with `{error}`"));

            // A producer also meets errors by chance, such as a leader that has just moved.
            bool isProvoked = error is "NotEnoughReplicas" or "InvalidRecord" || error.EndsWith("TooLarge", StringComparison.Ordinal);
            yield return refused with { IsRecommended = _written.Count == 0 || isProvoked };
        }
    }

    /// <summary>It counts the records, because one stray record from a producer with the default would otherwise meet it.</summary>
    private ProposedCheck SentWithAcks(int acks)
    {
        bool IsCounted(JournalEvent entry) => entry.Kind == JournalKind.Written && entry.Topic == Name && entry.Acks == acks;
        string level = acks < 0 ? "all" : $"{acks}";
        long count = CountRequired(ReadProposals.CountOffsets(change.Events.Where(IsCounted)));
        return new(
            new RecordsSent(Name, null, change.Since(IsCounted), acks, Refused: false, Error: null, Adjustable),
            Amount.AtLeast(count),
            new($"`{Name}` 토픽에 `acks={level}` 설정으로 레코드를 {Slot}개 보냈습니다",
                $"`{Name}` has received {Counted(count, "record")} with `acks={level}`"));
    }

    /// <summary>The lab format has no blank texts.</summary>
    private static bool IsWritable(string? text) => !string.IsNullOrWhiteSpace(text);
}
