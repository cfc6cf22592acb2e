using System.Text;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Sheets.Tests.Rosters;

/// <summary>Files without known titles, whose columns the user chooses.</summary>
public sealed class MissingTitlesTests
{
    private static readonly RosterOptions numberAndName = new()
    {
        Mapping = new Dictionary<RosterField, string> { [RosterField.Number] = "A", [RosterField.Name] = "B" },
    };

    [Theory]
    [InlineData("as2041,\"Student, A\"\nbr3170,\"Student, B\"\ncl4408,\"Student, C\"")]
    [InlineData("20230001,학생 가\n20230002,학생 나\n20230003,학생 다")]
    [InlineData("1;학생 가\n2;학생 나\n3;학생 다")]
    [InlineData("ga,학생 가,ga@example.com\nna,학생 나,na@example.com\nda,학생 다,da@example.com")]
    [InlineData("a1,학생 가\nb2,학생 나,1조\nc3,학생 다,2조")]
    [InlineData("a1,학생 가,Student\nb2,학생 나,Student\nc3,학생 다,Student")]
    [InlineData("20230001,학생 가,수강생\n20230002,학생 나,조교\n20230003,학생 다,조교")]
    public void The_first_row_is_a_person_if_it_is_like_the_others(string csv) =>
        Assert.Equal([1, 2, 3], Read(csv, numberAndName).Rows.Where(row => row.Verdict == RosterVerdict.Taken).Select(row => row.Number));

    [Theory]
    [InlineData("Code,Person\na1,학생 가\nb2,학생 나")]
    [InlineData("코드,사람,Quiz 1\na1,학생 가,7\nb2,학생 나,9")]
    public void A_word_above_numbers_is_a_title(string csv) =>
        Assert.Equal(["1 Skipped Titles", "2 Taken a1 학생 가", "3 Taken b2 학생 나"], Sample.Lines(Read(csv, numberAndName)));

    [Fact]
    public void A_first_row_that_may_be_either_is_left_to_the_user() => Assert.Equal(
        ["1 Doubtful ga 학생 가 MayBeTitles", "2 Taken na 학생 나"], Sample.Lines(Read("ga,학생 가\nna,학생 나", numberAndName)));

    [Fact]
    public void The_columns_are_offered_with_the_values_of_the_first_person() => Assert.Equal(
        [new("A", "", "20230001"), new("B", "", "학생 가")],
        Read("20230001,학생 가\n20230002,학생 나", new() { AllowsUnknownTitles = true }).AllColumns);

    [Fact]
    public void The_first_person_keeps_their_grade()
    {
        var roster = Read("a1,학생 가,7\nb2,학생 나,9", numberAndName with { WithOthers = true });

        Assert.Equal("C", new Sheets.Grades.GradeFile(roster).Find("C")?.Column.Letter);
        Assert.Equal(["7", "9"], roster.Rows.Select(row => row.Others.Single()));
    }

    private static Roster Read(string csv, RosterOptions options) => Sample.Roster(Encoding.UTF8.GetBytes(csv), options);
}
