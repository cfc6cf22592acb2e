using System.Text;
using KafkaQuiz.Sheets.Grades;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Sheets.Tests.Grades;

/// <summary>Rows below the header that describe the columns, not a person.</summary>
public sealed class LabelRowTests
{
    private const string Header = "Last Name,First Name,Email Address,Midterm\n";

    [Theory]
    [InlineData("Date\nPoints,,,40")]
    [InlineData("Date,,,20-Apr-2027\nPoints,,,40")]
    [InlineData("Points,,,40")]
    [InlineData("Due date,,,2027-04-20\nMax. marks,,,40")]
    [InlineData("날짜,,,2027. 4. 20.\n점수,,,40")]
    public async Task A_row_of_points_gives_the_maximum_and_a_row_of_dates_is_nobody(string labels)
    {
        // The learner's family name is one of the labels.
        using var content = new MemoryStream(Encoding.UTF8.GetBytes($"{Header}{labels}\nDate,Taro,taro@example.com,37\n"));
        var options = new RosterOptions { WithOthers = true };
        var roster = Assert.IsType<Roster>(await RosterReader.ReadAsync(content, options, TestContext.Current.CancellationToken));

        var file = new GradeFile(roster);
        var column = file.SuggestGrades(["Midterm"])!;
        var row = Assert.Single(roster.Rows, found => found.Person is not null);
        Assert.Equal(("37", 40m), (row.Others[column.Index], file.MaximumOf(column, row)));
    }
}
