using System.Globalization;
using System.Text.Json;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Platform.Host;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using static KafkaQuiz.Web.Tests.Features.Completion.Finishing.FinishSteps;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Completion.Finishing;

/// <summary>From the last submission to the download, in classes without a roster.</summary>
[Trait("Category", "BothDatabases")]
public sealed class FinishClassTests
{
    [Fact]
    public async Task A_workshop_with_a_new_rule_and_a_later_date_ends_at_once_with_one_download()
    {
        await using var room = await OpenAsync();
        var evening = room.Minute.AddHours(8);
        string quiz = await room.AssignAsync(new { what = "quiz:1", dueAt = evening, release = "when-closed" });
        await room.StaffAsync(HttpMethod.Put, "/completion/rule", new { total = 70, judgedFrom = evening });
        var (passing, absent) = (await room.EnrolAsync(), await room.EnrolAsync());
        await room.SubmitAsync(passing, await BeginAsync(passing, quiz));
        string page = $"/classes/{room.ClassId}/finish";

        await room.Instructor.OpenAsync(page);
        await room.Instructor.SubmitAsync(page + "/close");
        AssertSays(room.Instructor.Text, "2명 중 1명", "최종 총점 70점 이상: 현재 0점", "확인 링크 대신 연락처");
        Assert.False(await room.HasCompletedAsync(passing));
        await room.Instructor.DoubleClickAsync(page, ("issuer", Issuer), ("contact", Contact), ($"names.{passing.Member}", "김하나"));

        AssertSays(room.Instructor.Text, "수료증 1장");
        string number = (await room.FindCertificateAsync(passing))!;
        var files = await room.ReadPackageAsync();
        string certificate = $"수료증/김하나-{number}.pdf";
        Assert.Equal(["교육 결과 보고서.pdf", "성적.xlsx", "수료증 발급 대장.xlsx", certificate], files.Keys);
        AssertSays(files[certificate], "김하나", Issuer, Contact, "Register no. " + number);
        Assert.DoesNotContain("http", files[certificate], StringComparison.Ordinal);
        AssertSays(files["수료증 발급 대장.xlsx"], number, "김하나", "유효");
        Assert.Collection(
            files["교육 결과 보고서.pdf"].Split('\f'),
            first => AssertSays(first, "수료율 50%", "최종 총점 평균 50", "최종 총점 70점 이상 1명"),
            second => AssertSays(second, "장별 성취도", "100%", "과제별 결과", "50%"));
        Assert.False(await room.HasCompletedAsync(absent));
        Assert.Null((await passing.Browser.OpenAsync($"/classes/{room.ClassId}")).QuerySelector("#own-letter"));
        AssertSays(passing.Browser.Text, "수업이 마무리되어 지금 성적이 최종 성적입니다", "최종 총점 100");

        // Reopening brings the date back.
        await room.StaffAsync(HttpMethod.Post, "/final-grades/reopen", new { why = "추가 평가" });
        await room.EnterGradeAsync(absent, quiz, "90");
        Assert.False(await room.HasCompletedAsync(absent));
        await room.StaffAsync(HttpMethod.Post, "/finish", new { });
        Assert.Equal(Issuer, await room.VerifyAsync(await room.FindCertificateAsync(absent), "issuer"));
        Assert.Equal(number, await room.FindCertificateAsync(passing));
        AssertSays(ReadPages(await room.DownloadAsync("/finish/report.pdf"))[1], "1. Kafka란 무엇인가 95%");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_running_exam_ends_only_after_a_confirmation_and_keeps_its_work(bool practical)
    {
        await using var room = await OpenAsync();
        string exam = await room.AssignFinalAsync(practical);
        var learner = await room.EnrolAsync();
        if (practical) await room.WorkOnPracticalAsync(learner, exam);
        else await room.AnswerAsync(learner, await BeginAsync(learner, exam));
        room.Site.Time.Advance(TimeSpan.FromSeconds(70));

        await room.AssertRefusedAsync("/finish", new { blanksAsZero = true });
        await room.AssertRefusedAsync("/finish/close", new { });
        await room.StaffAsync(HttpMethod.Post, "/finish/close", new { endEarly = true });

        Assert.Empty((await room.StaffAsync(HttpMethod.Get, "/finish")).GetProperty("unfinished").EnumerateArray());
        Assert.True(await ResultAsync(learner, exam) > 0);
        await room.FinishAsync();
    }

    [Fact]
    public async Task Work_that_has_not_opened_is_closed_only_after_a_confirmation()
    {
        await using var room = await OpenAsync();
        await room.AssignAsync(new { what = "quiz:1", opensAt = room.Minute.AddDays(1), release = "by-hand" });

        await room.AssertRefusedAsync("/finish/close", new { });
        await room.StaffAsync(HttpMethod.Post, "/finish/close", new { endEarly = true });

        Assert.Empty((await room.StaffAsync(HttpMethod.Get, "/finish")).GetProperty("unfinished").EnumerateArray());
        Assert.Equal(2, ReadPages(await room.DownloadAsync("/finish/report.pdf")).Count);
    }

    [Fact]
    public async Task Refused_input_and_an_outdated_page_finalise_nothing()
    {
        await using var room = await OpenAsync();
        var (learner, work) = await room.AddPassingLearnerAsync();
        var version = (await room.StaffAsync(HttpMethod.Get, "/finish")).GetProperty("version");
        await room.EnterGradeAsync(learner, work, "86");

        await room.AssertRefusedAsync("/finish", new { issuer = Issuer, contact = Contact, version });
        await room.AssertRefusedAsync("/finish", new { issuer = Issuer });
        await room.AssertRefusedAsync("/finish", new { contact = Contact });
        await room.AssertRefusedAsync("/finish", new { issuer = Issuer, contact = Contact, names = Name(learner.Member, "카프카😀") });
        await room.AssertRefusedAsync("/finish", new { issuer = Issuer, contact = Contact, names = Name(Guid.NewGuid(), "김하나") });

        Assert.Equal(JsonValueKind.Null, (await room.StaffAsync(HttpMethod.Get, "/final-grades")).GetProperty("finalisedAt").ValueKind);
    }

    [Fact]
    public async Task Finalising_alone_or_with_an_empty_name_issues_nothing_and_a_wrong_name_is_replaced_on_request()
    {
        await using var room = await OpenAsync();
        var (learner, _) = await room.AddPassingLearnerAsync();
        await room.StaffAsync(HttpMethod.Post, "/finish", new { gradesOnly = true });
        await room.StaffAsync(HttpMethod.Post, "/finish", new { issuer = Issuer, contact = Contact, names = Name(learner.Member, "") });
        Assert.Null(await room.FindCertificateAsync(learner));

        await room.FinishAsync();
        string first = (await room.FindCertificateAsync(learner))!;
        var names = Name(learner.Member, "김하나");
        await room.AssertRefusedAsync("/finish", new { names });
        await room.StaffAsync(HttpMethod.Post, "/finish", new { names, replace = true });
        string second = (await room.FindCertificateAsync(learner))!;
        await room.StaffAsync(HttpMethod.Post, "/finish", new { names, replace = true });

        Assert.NotNull(await room.VerifyAsync(first, "revokedOn"));
        Assert.Equal("김하나", await room.VerifyAsync(second, "name"));
        AssertSays((await room.ReadPackageAsync())["수료증 발급 대장.xlsx"], first, second, "취소됨");
    }

    [Fact]
    public async Task A_configured_site_keeps_its_issuer_and_prints_its_link()
    {
        await using var room = await OpenAsync(
            site => site.With("KAFKAQUIZ_ISSUER", "한빛대학교").With("KAFKAQUIZ_PUBLIC_URL", "http://quiz.example"));
        var (learner, _) = await room.AddPassingLearnerAsync();

        await room.AssertRefusedAsync("/finish", new { issuer = Issuer });
        await room.StaffAsync(HttpMethod.Post, "/finish", new { });

        string link = "http://quiz.example/certificates/" + await room.FindCertificateAsync(learner);
        AssertSays((await room.ReadPackageAsync()).Values.Last(), "한빛대학교", link);
    }

    [Fact]
    public async Task An_instructor_cannot_put_another_name_beside_the_sites_seal()
    {
        await using var room = await OpenAsync();
        await room.AddPassingLearnerAsync();
        await room.Site.DatabaseAsync(database =>
        {
            database.Add(new CertificateDesign { Id = CertificateDesign.SingleId, Seal = [1] });
            return database.SaveChangesAsync(TestContext.Current.CancellationToken);
        });

        await room.AssertRefusedAsync("/finish", new { issuer = Issuer, contact = Contact });
        await room.StaffAsync(HttpMethod.Post, "/finish", new { contact = Contact });
    }

    [Theory]
    [InlineData("F")]
    [InlineData("I")]
    public async Task A_letter_that_does_not_pass_completes_nobody(string letter)
    {
        await using var room = await OpenAsync();
        await room.RequireAsync(new { total = 60, judgedFrom = room.Minute.AddDays(1) });
        var learner = await room.EnrolAsync();
        await room.EnterGradeAsync(learner, await room.AssignAsync(new { what = "offline", title = "발표" }), "85");
        var scale = new { method = "cutoffs", bands = new[] { new { letter = "A", limit = 60 } } };
        await room.StaffAsync(HttpMethod.Put, "/final-grades/scale", scale);
        await room.StaffAsync(HttpMethod.Put, $"/final-grades/{learner.Member}", new { letter, why = "출석 미달" });

        await room.Instructor.OpenAsync($"/classes/{room.ClassId}/finish");
        AssertSays(room.Instructor.Text, "1명 중 0명", "최종 등급 통과: 현재 " + letter);
        await room.FinishAsync();

        Assert.False(await room.HasCompletedAsync(learner));
        await learner.Browser.OpenAsync($"/classes/{room.ClassId}");
        AssertSays(learner.Browser.Text, "최종 등급 통과 현재 " + letter);
    }

    [Fact]
    public async Task A_new_certificate_keeps_the_dates_of_its_classs_zone_and_an_older_one_those_of_Korea()
    {
        await using var room = await OpenAsync();
        var now = room.Site.Time.GetUtcNow();

        // Noon in Los Angeles is tomorrow in Seoul.
        var noon = new DateTimeOffset(now.UtcDateTime.Date.AddDays(now.Hour < 20 ? 0 : 1).AddHours(20));
        room.Site.Time.Advance(noon - now);
        await room.StaffAsync(HttpMethod.Put, "", new { name = "Kafka", timeZone = "America/Los_Angeles" });
        var (learner, _) = await room.AddPassingLearnerAsync();
        await room.FinishAsync();
        await room.StaffAsync(HttpMethod.Put, "", new { name = "Kafka", timeZone = "Asia/Seoul" });

        string? number = await room.FindCertificateAsync(learner);
        foreach (string field in (string[])["completedOn", "issuedOn", "periodStart", "periodEnd"])
            Assert.Equal(Format(noon, "yyyy-MM-dd"), await room.VerifyAsync(number, field));
        string day = Format(noon, "d MMMM yyyy");
        AssertSays((await room.ReadPackageAsync()).Values.Last(), $"Completed {day} Issued {day}", $"Period {day} 수료일");

        await room.Site.DatabaseAsync(database => database.Set<IssuedCertificate>().ExecuteUpdateAsync(
            set => set.SetProperty(row => row.TimeZone, (string?)null), TestContext.Current.CancellationToken));
        Assert.Equal(Format(noon.AddDays(1), "yyyy-MM-dd"), await room.VerifyAsync(number, "issuedOn"));

        static string Format(DateTimeOffset at, string format) => at.ToString(format, CultureInfo.InvariantCulture);
    }

    [Theory]
    [InlineData(null, "on", false)]
    [InlineData(null, "off", false)]
    [InlineData("http://localhost:5080", "off", false)]
    [InlineData("http://192.168.0.7:5080", "on", false)]
    [InlineData("http://laptop.local:5080", "on", false)]
    [InlineData("http://10.0.0.7", "off", true)]
    [InlineData("https://quiz.example", "on", true)]
    public void Only_a_configured_address_that_is_not_a_laptops_is_printed(string? url, string classroom, bool isLasting)
    {
        var values = new Dictionary<string, string?> { ["KAFKAQUIZ_PUBLIC_URL"] = url, ["KAFKAQUIZ_CLASSROOM"] = classroom };
        var settings = SettingsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(values).Build()).Settings!;

        Assert.Equal(isLasting, CertificateAddress.IsLasting(settings));
    }

    private static Dictionary<Guid, string> Name(Guid member, string name) => new() { [member] = name };
}
