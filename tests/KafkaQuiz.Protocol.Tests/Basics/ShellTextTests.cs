using KafkaQuiz.Basics;

namespace KafkaQuiz.Protocol.Tests.Basics;

/// <summary>Words as a POSIX shell splits them.</summary>
public sealed class ShellTextTests
{
    [Theory]
    [InlineData("kafka-topics.sh  --list\t", "kafka-topics.sh|--list")]
    [InlineData("--topic 'my \"topic\"' ''", "--topic|my \"topic\"|")]
    [InlineData("a\\ b \"c \\\"d\\\" \\e\"f", "a b|c \"d\" \\ef")]
    [InlineData("--config 'a=b", "--config|a=b")]
    [InlineData("a\\", "a\\")]
    public void Quotes_and_backslashes_hold_words_together(string line, string words) => Assert.Equal(words.Split('|'), ShellText.Words(line));

    [Theory]
    [InlineData("a 'b;c'd&&e 2>&1|f", "a,'b;c'd,<&&>,e,<2>&>,1,<|>,f")]
    [InlineData("a#b # it's c\nd2>e", "a#b,<\n>,d2,<>>,e")]
    [InlineData("a\\;b \"c; d", "a\\;b,\"c; d")]
    public void Tokens_keep_their_spelling_and_place(string line, string expected) => Assert.Equal(
        expected.Split(','),
        ShellText.Split(line, "|;&>\n#").Select(token => token.IsOperator ? $"<{token.Value}>" : line[token.Index..token.End]));
}
