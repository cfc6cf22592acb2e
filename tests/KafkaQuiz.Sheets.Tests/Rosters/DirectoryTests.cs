using System.Text;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Sheets.Tests.Rosters;

/// <summary>Lists of accounts as a company's directory exports them.</summary>
public sealed class DirectoryTests
{
    private const string Key = "11111111-aaaa-4bbb-8ccc-00000000000";

    [Theory]
    [InlineData("userPrincipalName,displayName,objectId,accountEnabled", Key, "True", "False")]
    [InlineData("userPrincipalName,displayName,id,accountEnabled", Key, "True", "False")]
    [InlineData("User principal name,Display name,Object Id,Block credential", Key, "False", "True")]
    [InlineData("UserPrincipalName,Name,SID,Enabled", "S-1-5-21-1111111111-2222222222-110", "True", "False")]
    [InlineData("Primary email,Name,User Id,Status", "00u1234567890abcdef", "ACTIVE", "DEPROVISIONED")]
    public void An_account_is_taken_by_its_address_unless_it_is_switched_off(string titles, string key, string on, string off)
    {
        var roster = Sample.Roster($"{titles}\namy@example.org,Amy Lee,{key}1,{on}\ncal@example.org,Cal Roe,{key}2,{off}\n");

        Assert.Equal(new(null, "Amy Lee", "amy@example.org"), Assert.Single(roster.People));
        Assert.Equal(RosterCause.NotEnrolled, Assert.Single(roster.Rows[2].Notes).Cause);
    }

    [Fact]
    public void The_reason_names_the_column_that_says_no() => Assert.Equal(
        "The account is disabled (accountEnabled: False).", Sample.Row("mail,accountEnabled", "cal@example.org,False").Notes[0].Text.En);

    [Theory]
    [InlineData("ben@example.org,", "ben@example.org")]
    [InlineData("ben@example.org,b.cho@example.org", "b.cho@example.org")]
    [InlineData("ben_example.com#EXT#@example.org,", null)]
    public void The_login_stands_in_for_a_missing_address_unless_it_is_a_guests(string values, string? email) =>
        Assert.Equal(email, Sample.Row("displayName,userPrincipalName,mail", "Ben Cho," + values).Person!.Email);

    [Fact]
    public void The_login_is_not_read_if_the_user_wants_no_addresses()
    {
        byte[] file = Encoding.UTF8.GetBytes("displayName,userPrincipalName,mail\nBen Cho,ben@example.org,\n");
        var options = new RosterOptions { Mapping = new Dictionary<RosterField, string> { [RosterField.Email] = "" } };
        Assert.Null(Sample.Roster(file, options).Rows[1].Person!.Email);
    }

    [Fact]
    public void The_number_of_a_submission_is_no_student_number() =>
        Assert.Equal("20260001", Sample.Row("SID,Submission ID", "20260001,439100001").Person!.Number);
}
