using System.Text;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Tallies;
using KafkaQuiz.Protocol;

namespace KafkaQuiz.Labs.Tests.Checks;

public sealed class SkippedCompressionTests
{
    [Theory]
    [InlineData(1, 1)]
    [InlineData(20, 0)]
    public void An_uncompressed_batch_is_excused_only_if_it_would_not_shrink(int repeats, int excused)
    {
        byte[] value = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat("order 17 paid ", repeats)));
        var tally = new BatchesTally(new BatchesQuestion("orders", null, Since.Start));

        tally.Add(0, RecordBatch.Split(new RecordBatchBuilder().Build([new() { Value = value }]))[0]);

        Assert.Equal(excused, tally.Digest(complete: true).Batches!.TinyUncompressed);
    }
}
