using System.Text;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Protocol;

namespace KafkaQuiz.Bench.Programs;

/// <summary>Recognises the results and dead letters of the built-in orders. Only on the loop.</summary>
internal sealed class OrderWrites(RunRecorder run, OrderFeed feed) : WriteObserver(run, feed)
{
    private const int MaxShownBytes = 60;

    private readonly OrderFeed _feed = feed;

    protected override IEnumerable<int> FindOrders(string topic, int partition, List<Record> records) => records
        .Select(record => topic == Run.Script.DeadLetters ? _feed.MatchDeadLetter(ValueOf(record)) : _feed.MatchResult(ValueOf(record)))
        .OfType<Order>().Where(order => order.IsTracked).Select(order => order.Id);

    protected override void AddWrite(RunEvent write, string topic, List<Record> records)
    {
        if (topic == Run.Script.Output.Name) AddResults(write, records);
        else AddDeadLetters(write with { Kind = RunEventKind.DeadLettered }, records);
    }

    private void AddResults(RunEvent write, List<Record> records)
    {
        var results = records.Select(record => (Record: record, Order: _feed.MatchResult(ValueOf(record)))).ToList();
        var known = results.Where(result => result.Order is not null).ToList();
        AddIfAny(write, known.Select(result => result.Order!));
        AddIfAny(new RunEvent(RunEventKind.WorkSkipped), known.Select(result => result.Order!).Where(IsTooEarly));
        AddUnknown(RunEventKind.UnknownResult, results.Find(result => result.Order is null).Record);

        // With one partition, the key decides nothing.
        if (Run.Script.Output.Partitions == 1) return;
        var wronglyKeyed = known.Where(result =>
            Encoding.UTF8.GetString(result.Record.Key.GetValueOrDefault().Span) != result.Order!.Customer);
        AddIfAny(new RunEvent(RunEventKind.WrongKey), wronglyKeyed.Select(result => result.Order!));
    }

    private bool IsTooEarly(Order order)
    {
        if (order.Kind != InputKind.Slow) return false;
        var sent = Run.Events.First(entry => entry.Kind == RunEventKind.Sent && entry.Orders!.Contains(order.Id));
        return RunContract.IsTooQuickForSlowOrder(Run.Elapsed - TimeSpan.FromMilliseconds(sent.At));
    }

    private void AddDeadLetters(RunEvent write, List<Record> records)
    {
        var letters = records.Select(record => (Record: record, Order: _feed.MatchDeadLetter(ValueOf(record)))).ToList();
        var known = letters.Where(letter => letter.Order is not null).ToList();
        AddIfAny(write, known.Select(letter => letter.Order!));
        AddUnknown(RunEventKind.UnknownDeadLetter, records.Find(record => _feed.MatchCopy(ValueOf(record)) is null));

        var bare = known.Where(letter => !letter.Record.Headers.Any(header =>
            header is { Key: RunContract.ErrorHeader or RunContract.SpringErrorHeader, Value.Length: > 0 }));
        AddIfAny(new RunEvent(RunEventKind.MissingHeader), bare.Select(letter => letter.Order!));
    }

    private void AddIfAny(RunEvent entry, IEnumerable<Order> orders)
    {
        List<int> ids = [.. orders.Where(order => order.IsTracked).Select(order => order.Id)];
        if (ids.Count > 0) Run.Add(entry with { Orders = ids });
    }

    private void AddUnknown(RunEventKind kind, Record? record)
    {
        if (record is null) return;
        var value = ValueOf(record);
        string text = Encoding.UTF8.GetString(value[..Math.Min(value.Length, MaxShownBytes)]);
        string printable = string.Concat(text.Select(character => char.IsControl(character) ? '\uFFFD' : character));
        Run.Add(new RunEvent(kind) { Detail = $"\"{printable}{(value.Length > MaxShownBytes ? "…" : "")}\"" });
    }
}
