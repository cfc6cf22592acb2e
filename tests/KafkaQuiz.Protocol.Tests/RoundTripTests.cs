using FsCheck;
using FsCheck.Fluent;

namespace KafkaQuiz.Protocol.Tests;

[Trait("Category", "Slow")]
public sealed class RoundTripTests
{
    [Fact]
    public void Any_message_of_any_api_and_version_survives_encode_and_decode()
    {
        var cases = from api in Gen.Elements(Api.All.AsEnumerable())
                    from version in Gen.Choose(api.MinVersion, api.MaxVersion)
                    from request in Gen.Elements(true, false)
                    from seed in Gen.Choose(0, int.MaxValue)
                    select (api, (short)version, request, seed);
        Prop.ForAll(cases.ToArbitrary(), c => RoundTrips(c.api, c.Item2, c.request, c.seed))
            .Check(PropertyRuns.Of(3000));
    }

    private static bool RoundTrips(Api api, short version, bool request, int seed)
    {
        var first = Encode(api, version, request, seed);
        var reader = new MessageReader(first);
        IMessage decoded = request ? api.ReadRequest(ref reader, version) : api.ReadResponse(ref reader, version);
        using var writer = new MessageWriter();
        decoded.Write(writer, version);
        return reader.Remaining == 0 && first.AsSpan().SequenceEqual(writer.ToArray());
    }

    private static byte[] Encode(Api api, short version, bool request, int seed)
    {
        var type = typeof(Api).Assembly.GetType($"KafkaQuiz.Protocol.Messages.{api.Name}{(request ? "Request" : "Response")}")!;
        using var writer = new MessageWriter();
        try
        {
            ((IMessage)new RandomMessage(seed, nulls: true).Fill(Activator.CreateInstance(type)!)).Write(writer, version);
        }
        catch (InvalidOperationException)
        {
            // A null that this version cannot say: the same message without nulls.
            writer.Clear();
            ((IMessage)new RandomMessage(seed, nulls: false).Fill(Activator.CreateInstance(type)!)).Write(writer, version);
        }
        return writer.ToArray();
    }
}
