using KafkaQuiz.Basics;

namespace KafkaQuiz.Protocol.Tests.Basics;

/// <summary>As Kafka's Uuid writes and reads them.</summary>
public sealed class KafkaIdTests
{
    private static readonly Guid id = new("00000001-0001-0001-0000-0000000000fb");

    [Fact]
    public void An_id_is_22_characters_that_need_no_escape_in_an_address()
    {
        Assert.Equal("AAAAAQABAAEAAAAAAAAA-w", KafkaId.Text(id));
        Assert.Equal(id, KafkaId.Read("AAAAAQABAAEAAAAAAAAA-w"));
        Assert.Equal(id, KafkaId.Read("AAAAAQABAAEAAAAAAAAA-w=="));
    }

    [Theory]
    [InlineData("MkU3OEVBNTcwNTJENDM2Qk")]
    [InlineData("MkU3OEVBNTcwNTJENDM2Qv==")]
    public void The_spare_bits_of_the_last_character_are_ignored_as_in_Java(string text) =>
        Assert.Equal("MkU3OEVBNTcwNTJENDM2Qg", KafkaId.Text(KafkaId.Read(text)!.Value));

    [Theory]
    [InlineData("orders", "Input string `orders` decoded as 4 bytes, which is not equal to the expected 16 bytes of a base64-encoded UUID")]
    [InlineData("order", "Last unit does not have enough valid bits")]
    [InlineData("AAAAAQABAAEAAAAAAAAA+w", "Illegal base64 character 2b")]
    [InlineData("AAAAAQABAAEAAAAAAAAAAAAAAA", "Input string with prefix `AAAAAQABAAEAAAAAAAAAAAAA` is too long to be decoded as a base64 UUID")]
    public void A_text_that_is_no_id_is_refused_in_Kafkas_words(string text, string fault)
    {
        Assert.Null(KafkaId.Read(text));
        Assert.Equal(fault, KafkaId.Fault(text));
    }
}
