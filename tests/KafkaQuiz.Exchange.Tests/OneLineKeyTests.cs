using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

/// <summary>Answer tables that have labels and words on one line.</summary>
public sealed class OneLineKeyTests
{
    private const string Exam = "1. Who writes?\n① x\n② y\n\n2. Which set is in sync?\n\n3. Who reads?\n① x\n② y\n\n";

    private static readonly string[] expected = ["Who writes? | x / *y", "Which set is in sync? | text: ISR", "Who reads? | *x / y"];

    [Theory]
    [InlineData("정답\n1. ② 2. ISR 3. ①")]
    [InlineData("정답: 1. ② 2. ISR 3. ①")]
    [InlineData("*Answers: 1. ② 2. ISR 3. ①*")]
    [InlineData("정답\n1.② 2.ISR 3.①")]
    [InlineData("정답\n1) ②, 2) ISR, 3) ①")]
    [InlineData("정답\n1번 ② / 2번 ISR / 3번 ①")]
    [InlineData("정답\n1-② 2-ISR 3-①")]
    [InlineData("정답\n1 ② 2 ISR 3 ①")]
    [InlineData("정답\n1. ②\t2. ISR\t3. ①")]
    [InlineData("정답\n1. ②\n2. ISR 3. ①")]
    [InlineData("## Answer key\n**Q1.** ② **Q2.** ISR **Q3.** ①")]
    public void Each_question_gets_its_own_key(string table)
    {
        var items = Read(Exam + table).Items;

        Assert.Equal(expected, items.Select(Summarize));
        Assert.Null(items[0].Question!.Info.Explain);
    }

    [Fact]
    public void The_keys_may_be_typed_so() =>
        Assert.Equal(expected, ReadWith(Exam, new() { Keys = "1. ② 2. ISR 3. ①" }).Items.Select(Summarize));

    [Fact]
    public void A_list_of_explanations_may_follow()
    {
        var items = Read(Exam + "정답\n1. ② 2. ISR 3. ①\n해설\n1. It is y.\n2. They keep up.\n3. It is x.").Items;

        Assert.Equal(expected, items.Select(Summarize));
        Assert.Equal("It is x.", items[2].Question!.Info.Explain!.En);
    }

    [Fact]
    public void A_number_in_an_explanation_starts_no_entry()
    {
        var items = Read(Exam + "정답\n1. ② - see step 2. It says so\n2. ISR\n3. ① - as in part 4. Read it").Items;

        Assert.Equal(expected, items.Select(Summarize));
        Assert.Equal(
            ["see step 2. It says so", "as in part 4. Read it"], items.Select(item => item.Question!.Info.Explain?.En).OfType<string>());
    }
}
