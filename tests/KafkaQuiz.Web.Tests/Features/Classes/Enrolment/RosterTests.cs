using System.Net;
using System.Text;
using System.Text.Json;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Sheets.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Classes.Enrolment;

/// <summary>An instructor takes the members of a class from a file.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class RosterTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_roster_is_shown_row_by_row_before_its_people_are_on_the_list_and_they_take_their_places_once_approved()
    {
        var made = await people.ClassAsync();
        var (instructor, address) = (people[Who.Instructor], $"/api/v1/classes/{made.Class.Id}");
        using var file = new ByteArrayContent(Encoding.UTF8.GetBytes("2027-1학기 출석부\n학번,이름,학과\n20271001,김하나,컴퓨터공학과\n\n20271002,박둘,=1+1\n합계,2명,\n"));
        using var preview = await instructor.SendAsync(HttpMethod.Post, address + "/roster", file);
        var rows = (await preview.Content.ReadFromJsonAsync<JsonElement>(Token)).EnumerateArray().ToList();
        Assert.Equal(2, rows.Count(row => row.GetProperty("plan").GetString() == "add"));
        Assert.All(rows.Where(row => row.GetProperty("plan").GetString() == "skip"), row => Assert.NotEqual(0, row.GetProperty("notes").GetArrayLength()));

        var listed = rows.Where(row => row.GetProperty("plan").GetString() == "add").Select(row => row.GetProperty("person")).ToList();
        using (var imported = await instructor.CallAsync(HttpMethod.Post, address + "/members", new { people = listed })) Assert.Equal(HttpStatusCode.OK, imported.StatusCode);
        using (var joined = await people[Who.Stranger].CallAsync(HttpMethod.Post, "/api/v1/join/" + made.Class.JoinCode, new { studentNumber = "２０２７１００１" }))
            Assert.Equal(HttpStatusCode.NoContent, joined.StatusCode);
        var claim = (await instructor.Http.GetFromJsonAsync<JsonElement>(new Uri(address + "/members/review", UriKind.Relative), Token)).GetProperty("claims")[0];
        using (var approved = await instructor.CallAsync(HttpMethod.Post, $"{address}/members/{claim.GetProperty("member")}/merge/{claim.GetProperty("entry")}"))
            Assert.Equal(HttpStatusCode.OK, approved.StatusCode);

        var members = await instructor.Http.GetFromJsonAsync<JsonElement>(new Uri(address + "/members", UriKind.Relative), Token);
        var first = Assert.Single(members.EnumerateArray(), member => member.GetProperty("studentNumber").GetString() == "20271001");
        Assert.Equal(("김하나", "컴퓨터공학과", true), (first.GetProperty("name").GetString(), first.GetProperty("department").GetString(), first.GetProperty("hasJoined").GetBoolean()));

        // What looks like a formula stays text in the file that Excel opens.
        var csv = await instructor.Http.GetByteArrayAsync(new Uri($"/classes/{made.Class.Id}/grades.csv", UriKind.Relative), Token);
        Assert.True(csv.AsSpan().StartsWith("\uFEFF"u8));
        Assert.Contains("\"'=1+1\"", Encoding.UTF8.GetString(csv), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_same_roster_again_changes_nobody()
    {
        var made = await people.ClassAsync();
        var listed = new { people = new[] { new { name = "김하나", studentNumber = "20271001", email = "hana@example.com" } } };
        using var once = await people[Who.Instructor].CallAsync(HttpMethod.Post, $"/api/v1/classes/{made.Class.Id}/members", listed);
        using var twice = await people[Who.Instructor].CallAsync(HttpMethod.Post, $"/api/v1/classes/{made.Class.Id}/members", listed);

        Assert.Equal(1, (await once.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("added").GetInt32());
        var again = await twice.Content.ReadFromJsonAsync<JsonElement>(Token);
        Assert.Equal((0, 0), (again.GetProperty("added").GetInt32(), again.GetProperty("updated").GetInt32()));
    }

    [Fact]
    public async Task Whom_a_later_roster_leaves_out_is_named_before_it_is_taken()
    {
        var made = await people.ClassAsync();
        var (instructor, address) = (people[Who.Instructor], $"/classes/{made.Class.Id}");
        var listed = new { people = new[] { new { name = "김하나", studentNumber = "20271001" }, new { name = "박둘", studentNumber = "20271002" } } };
        using (var imported = await instructor.CallAsync(HttpMethod.Post, $"/api/v1{address}/members", listed)) Assert.Equal(HttpStatusCode.OK, imported.StatusCode);

        using var file = new MultipartFormDataContent { { new StringContent("학번,이름\n20271002,박둘\n20271003,이셋\n"), "file", "roster.csv" } };
        using var preview = await instructor.SendAsync(HttpMethod.Post, address + "/roster", file);
        Assert.Contains("20271001", await preview.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);

        await instructor.OpenAsync(address + "/grades?columns=details&added=1&updated=0");
        Assert.Contains("추가 1명", instructor.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_a_workbook_with_a_sheet_for_each_section_every_one_can_be_read()
    {
        var made = await people.ClassAsync();
        var (instructor, address) = (people[Who.Instructor], $"/classes/{made.Class.Id}/roster");
        using var book = new MemoryStream();
        SheetTable[] sheets = [new("1분반", ["학번", "이름"], [["20271001", "김하나"]]), new("2분반", ["학번", "이름"], [["20271002", "박둘"]])];
        await SheetWriter.WriteWorkbookAsync(book, sheets, TimeZoneInfo.Utc, Token);
        foreach (var (sheet, number) in new[] { ("", "20271001"), ("2분반", "20271002") })
        {
            using var file = new ByteArrayContent(book.ToArray());
            using var preview = await instructor.SendAsync(HttpMethod.Post, $"/api/v1{address}?sheet={Uri.EscapeDataString(sheet)}", file);
            var rows = (await preview.Content.ReadFromJsonAsync<JsonElement>(Token)).EnumerateArray();
            Assert.Equal(number, Assert.Single(rows, row => row.GetProperty("plan").GetString() == "add").GetProperty("person").GetProperty("studentNumber").GetString());
        }

        await instructor.OpenAsync($"{address}?sheet={Uri.EscapeDataString("2분반")}");
        Assert.Equal("2분반", instructor.Page.QuerySelector("form input[name=sheet]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task Who_joined_without_a_number_is_found_by_the_name_once_somebody_says_that_it_is_them()
    {
        var made = await people.ClassAsync();
        var (instructor, address, joined) = (people[Who.Instructor], $"/classes/{made.Class.Id}", made.Members[Who.Learner].Id);
        await people.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(member => member.Id == joined).ExecuteUpdateAsync(set => set.SetProperty(member => member.Name, "김하나"), Token));
        using var file = new ByteArrayContent(Encoding.UTF8.GetBytes("학번,이름\n20271001,김하나\n20271002,박둘\n"));
        using var preview = await instructor.SendAsync(HttpMethod.Post, $"/api/v1{address}/roster", file);
        var rows = (await preview.Content.ReadFromJsonAsync<JsonElement>(Token)).EnumerateArray().Skip(1).ToList();
        Assert.Equal(["update doubtful", "add taken"], rows.Select(row => $"{row.GetProperty("plan").GetString()} {row.GetProperty("verdict").GetString()}"));
        Assert.Contains("학번 없이 참여한", rows[0].GetProperty("notes")[0].GetString(), StringComparison.Ordinal);

        using (var imported = await instructor.CallAsync(HttpMethod.Post, $"/api/v1{address}/members", new { people = rows.Select(row => row.GetProperty("person")) }))
            Assert.Equal(HttpStatusCode.OK, imported.StatusCode);
        var member = Assert.Single(await MembersAsync(made), member => member.GetProperty("name").GetString() == "김하나");
        Assert.Equal(("20271001", joined), (member.GetProperty("studentNumber").GetString(), member.GetProperty("id").GetGuid()));
    }

    [Fact]
    public async Task A_member_who_gets_the_number_of_a_place_that_is_kept_takes_it_with_all_that_was_given_to_it()
    {
        var made = await people.ClassAsync();
        var (instructor, address) = (people[Who.Instructor], $"/api/v1/classes/{made.Class.Id}");
        using (var imported = await instructor.CallAsync(HttpMethod.Post, address + "/members", new { people = new[] { new { name = "박둘", studentNumber = "20271002", group = "2조" } } }))
            Assert.Equal(HttpStatusCode.OK, imported.StatusCode);
        var kept = Assert.Single(await MembersAsync(made), member => member.GetProperty("name").GetString() == "박둘").GetProperty("id").GetGuid();
        using (var given = await instructor.CallAsync(HttpMethod.Put, $"{address}/assignments/{made.Quiz.Id}/members/{kept}", new { grade = "80", why = "지필고사" })) Assert.Equal(HttpStatusCode.NoContent, given.StatusCode);
        using (var sent = await instructor.CallAsync(HttpMethod.Post, $"{address}/assignments/{made.Quiz.Id}/messages", new { members = new[] { kept }, text = "답안지를 찾아가세요" })) Assert.Equal(HttpStatusCode.OK, sent.StatusCode);

        using (var changed = await instructor.CallAsync(HttpMethod.Put, $"{address}/members/{made.Members[Who.Learner].Id}", new { studentNumber = "20271002" })) Assert.Equal(HttpStatusCode.NoContent, changed.StatusCode);
        var member = Assert.Single(await MembersAsync(made), member => member.GetProperty("studentNumber").GetString() == "20271002");
        Assert.Equal(("박둘", "2조", true), (member.GetProperty("name").GetString(), member.GetProperty("group").GetString(), member.GetProperty("hasJoined").GetBoolean()));
        var work = await people[Who.Learner].Http.GetFromJsonAsync<JsonElement>(new Uri($"{address}/assignments/{made.Quiz.Id}/members/{made.Members[Who.Learner].Id}", UriKind.Relative), Token);
        Assert.Equal(80m, work.GetProperty("result").GetDecimal());
        Assert.Contains(work.GetProperty("decisions").EnumerateArray(), decision => decision.GetProperty("why").GetString() == "지필고사");
        Assert.True(await people.Site.DatabaseAsync(database => database.Set<ClassMessage>().AnyAsync(message => message.MemberId == made.Members[Who.Learner].Id, Token)));
    }

    [Fact]
    public async Task A_mailed_link_leads_to_ones_place_on_the_roster_with_any_account_and_only_once()
    {
        var made = await people.ClassAsync();
        var (instructor, address) = (people[Who.Instructor], $"/classes/{made.Class.Id}");
        var listed = new { people = new[] { new { name = "이셋", studentNumber = "20271003", email = "set@example.com" }, new { name = "박둘", studentNumber = "20271002", email = "" } } };
        using (var imported = await instructor.CallAsync(HttpMethod.Post, $"/api/v1{address}/members", listed)) Assert.Equal(HttpStatusCode.OK, imported.StatusCode);
        await instructor.OpenAsync(address + "/grades?columns=details");
        Assert.Contains("서버 데이터 폴더의 mail 폴더", instructor.Text, StringComparison.Ordinal);
        await instructor.SubmitAsync(address + "/members/invite");
        Assert.Contains("1명에게 초대를 보냈습니다", instructor.Text, StringComparison.Ordinal);
        using (var again = await instructor.CallAsync(HttpMethod.Post, $"/api/v1{address}/invitations"))
        {
            var counts = await again.Content.ReadFromJsonAsync<JsonElement>(Token);
            Assert.Equal((0, 1, 1), (counts.GetProperty("sent").GetInt32(), counts.GetProperty("later").GetInt32(), counts.GetProperty("withoutAddress").GetInt32()));
        }

        var link = await people.Site.MailedLinkAsync("set@example.com");
        await people[Who.OtherInstructor].OpenAsync(link);
        Assert.Contains("이셋 님에게 온 초대", people[Who.OtherInstructor].Text, StringComparison.Ordinal);
        await people[Who.OtherInstructor].SubmitAsync(link);
        Assert.Equal(address, people[Who.OtherInstructor].Address);
        await people[Who.Stranger].OpenAsync(link);
        Assert.Equal(HttpStatusCode.NotFound, people[Who.Stranger].Status);

        var members = await instructor.Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1{address}/members", UriKind.Relative), Token);
        Assert.True(Assert.Single(members.EnumerateArray(), member => member.GetProperty("name").GetString() == "이셋").GetProperty("hasJoined").GetBoolean());
    }

    private async Task<List<JsonElement>> MembersAsync(NewClass made) =>
        [.. (await people[Who.Instructor].Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/classes/{made.Class.Id}/members", UriKind.Relative), Token)).EnumerateArray()];
}
