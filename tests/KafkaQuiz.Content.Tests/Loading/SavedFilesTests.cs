using System.Text;
using KafkaQuiz.Content.Faults;

namespace KafkaQuiz.Content.Tests.Loading;

/// <summary>Files as people save them read as they are meant.</summary>
public sealed class SavedFilesTests
{
    private const string Bank = "section: \"4.3\"\nquestions:\n" + Samples.TrueFalse;

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-8 with a mark")]
    [InlineData("utf-16")]
    [InlineData("utf-16 big endian")]
    [InlineData("cp949")]
    [InlineData("decomposed")]
    [InlineData("no-break spaces")]
    public void A_bank_reads_the_same_however_it_was_saved(string way)
    {
        byte[] saved = way switch
        {
            "utf-8 with a mark" => [0xEF, 0xBB, 0xBF, .. Encoding.UTF8.GetBytes(Bank)],
            "utf-16" => [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(Bank)],
            "utf-16 big endian" => [0xFE, 0xFF, .. Encoding.BigEndianUnicode.GetBytes(Bank)],
            "cp949" => CodePagesEncodingProvider.Instance.GetEncoding(949)!.GetBytes(Bank),
            "decomposed" => Encoding.UTF8.GetBytes(Bank.Normalize(NormalizationForm.FormD)),
            "no-break spaces" => Encoding.UTF8.GetBytes(Bank.Replace("kind: ", "kind:\u00A0", StringComparison.Ordinal)),
            _ => Encoding.UTF8.GetBytes(Bank),
        };
        Assert.Equal(Read(Encoding.UTF8.GetBytes(Bank)), Read(saved));
    }

    [Theory]
    [InlineData("utf-16LE", "section: 4.3")]
    [InlineData("utf-16BE", "section: 4.3")]
    [InlineData("utf-16LE", Bank)]
    [InlineData("utf-16BE", Bank)]
    public void Utf16_without_a_mark_is_refused(string encoding, string text) =>
        Assert.Null(SavedText.Read(Encoding.GetEncoding(encoding).GetBytes(text), out _));

    [Fact]
    public void A_file_that_ends_within_a_letter_is_refused()
    {
        Assert.Null(SavedText.Read([0xFF, 0xFE, .. Encoding.Unicode.GetBytes("복제")[..^1]], out _));
        Assert.Null(SavedText.Read([0xEF, 0xBB, 0xBF, .. Encoding.UTF8.GetBytes("복제")[..^1]], out _));
    }

    [Fact]
    public void A_truth_may_be_written_in_capitals()
    {
        var question = Assert.Single(Repository.Bank(Samples.SingleChoice.Replace("correct: true", "correct: TRUE", StringComparison.Ordinal)).Questions);
        Assert.Single(((Content.Questions.Kinds.SingleChoiceQuestion)question).Choices, choice => choice.Correct);
    }

    private static string Read(byte[] bytes)
    {
        var faults = new FaultList("4.3-test.yaml");
        var bank = Content.Questions.BankReader.Read(ContentText.Read(bytes, faults)!, "ch04", ["4.3"], _ => null, faults);
        Assert.Equal(0, faults.Errors);
        return Assert.Single(bank.Questions).Question.ContentHash;
    }
}
