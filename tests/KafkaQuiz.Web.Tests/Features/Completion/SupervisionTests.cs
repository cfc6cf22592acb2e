using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Tests.Features.Exams;
using Microsoft.EntityFrameworkCore;
using Microsoft.VisualBasic.FileIO;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Completion;

[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class SupervisionTests
{
    private static readonly object Exam = new { what = "quiz:4", minutes = 30, closedBook = true };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Completing_the_course_does_not_replace_an_assigned_exam_and_the_certificate_says_that_it_had_one()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string homework = await room.AssignAsync(new { what = "quiz:4" });
        string exam = await room.AssignAsync(new { what = "quiz:4", minutes = 30, attempts = 2, closedBook = true, release = "by-hand" });
        await PassCourseAsync(room, learner);
        await room.SubmitAsync(learner, await BeginAsync(learner, homework));
        Assert.False(await HasCompletedAsync(room, learner));
        Assert.Contains("응시한 시험의 이름만 공개", learner.Browser.Text, StringComparison.Ordinal);

        await room.SubmitAsync(learner, await BeginAsync(learner, exam), knows: _ => false);
        await room.SubmitAsync(learner, await BeginAsync(learner, exam));
        Assert.False(await HasCompletedAsync(room, learner));
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/release");
        Assert.True(await HasCompletedAsync(room, learner));

        // What was recorded does not follow later changes.
        await CallAsync(room.Instructor, HttpMethod.Put, exam, new { closedBook = false });
        Assert.Equal(("시험", "2"), await ReadExportAsync(room, "4장 퀴즈 70점 이상"));
        Assert.Equal(("감독 없음", "1"), await ReadExportAsync(room, "5장 퀴즈 70점 이상"));
        Assert.Equal("시험 포함", await VerifyAsync(room, learner));
    }

    [Fact]
    public async Task Without_an_exam_it_says_unsupervised_and_an_older_certificate_says_nothing()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        await room.AssignAsync(new { what = "quiz:4", weight = 0 });
        await PassCourseAsync(room, learner);

        Assert.Equal("감독 없는 평가", await VerifyAsync(room, learner));
        Assert.Equal(("감독 없음", "1"), await ReadExportAsync(room, "4장 퀴즈 70점 이상"));

        await room.Site.DatabaseAsync(database =>
            database.Set<CompletedCourse>().ExecuteUpdateAsync(set => set.SetProperty(row => row.InExam, (bool?)null), Token));
        Assert.Null(await VerifyAsync(room, learner));
    }

    [Fact]
    public async Task An_existing_class_keeps_its_rule_and_its_staff_see_whom_the_new_one_would_affect()
    {
        await using var room = await OpenAsync();
        await room.Site.DatabaseAsync(database =>
            database.Set<Classroom>().ExecuteUpdateAsync(set => set.SetProperty(row => row.NeedsAssignedQuizzes, false), Token));
        var learner = await room.EnrolAsync();
        await room.AssignAsync(Exam);
        await PassCourseAsync(room, learner, except: 5);
        string home = $"/classes/{room.ClassId}";

        Assert.Equal(("감독 없음", "1"), await ReadExportAsync(room, "4장 퀴즈 70점 이상"));
        var notice = (await room.Instructor.OpenAsync(home + "/grades?columns=details")).QuerySelector("#any-quiz-counts")!;
        Assert.Contains("1명의 조건이", notice.TextContent, StringComparison.Ordinal);

        await room.Instructor.OpenAsync(home + "/schedule");
        await room.Instructor.SubmitAsync(home + "/schedule", ("needsAssignedQuizzes", "1"));
        Assert.Equal(("", ""), await ReadExportAsync(room, "4장 퀴즈 70점 이상"));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, true, "시험")]
    [InlineData(ExamKind.Quiz, false, "감독 없음")]
    [InlineData(ExamKind.Practical, true, "시험")]
    [InlineData(ExamKind.Practical, false, "감독 없음")]
    public async Task A_total_counts_as_an_exam_only_if_the_exams_alone_reach_it(ExamKind kind, bool passesExam, string expected)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        await room.SubmitAsync(learner, await BeginAsync(learner, await room.AssignAsync(new { what = "quiz:5", weight = 3 })));
        var exam = await TestExam.AssignAsync(room, kind, new { closedBook = true });
        await (passesExam ? exam.SitAsync(learner) : exam.SitBlankAsync(learner));

        await CallAsync(room.Instructor, HttpMethod.Put, room.Address + "/completion/rule", new { total = 60, judgedFrom = room.Minute });

        Assert.Equal((expected, ""), await ReadExportAsync(room, "최종 총점 60점 이상"));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, true, "시험")]
    [InlineData(ExamKind.Quiz, false, "감독 없음")]
    [InlineData(ExamKind.Practical, true, "시험")]
    [InlineData(ExamKind.Practical, false, "감독 없음")]
    public async Task Changing_the_conditions_after_a_submission_does_not_change_how_it_was_earned(
        ExamKind kind, bool closedBook, string expected)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind, new { title = "기말고사", closedBook });
        await exam.SitAsync(learner);

        await exam.EditAsync(new { closedBook = !closedBook });
        if (kind == ExamKind.Quiz) await PassCourseAsync(room, learner, except: 4);

        Assert.Equal((expected, "1"), await ReadExportAsync(room, await RequireAsync(room, exam)));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_grade_that_the_staff_entered_is_not_called_an_exam(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind, new { title = "기말고사", closedBook = true });

        await CallAsync(room.Instructor, HttpMethod.Put, $"{exam.Address}/members/{learner.Member}", new { grade = "90", why = "구술 평가" });

        Assert.Equal(("강사 입력", ""), await ReadExportAsync(room, await RequireAsync(room, exam)));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, "1")]
    [InlineData(ExamKind.Quiz, "2")]
    [InlineData(ExamKind.Practical, "1")]
    [InlineData(ExamKind.Practical, "2")]
    public async Task After_a_retake_the_export_names_the_attempt_that_counts(ExamKind kind, string best)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind, new { title = "기말고사", closedBook = true });
        await (best == "1" ? exam.SitAsync(learner) : exam.SitBlankAsync(learner));
        room.Site.Time.Advance(TimeSpan.FromMinutes(5));

        await exam.AddMakeUpAsync(learner, room.Minute);
        await (best == "2" ? exam.SitAsync(learner) : exam.SitBlankAsync(learner));

        Assert.Equal(("시험", best), await ReadExportAsync(room, await RequireAsync(room, exam)));
    }

    /// <summary>The quiz decides its chapter; a practical exam needs a rule that names it.</summary>
    /// <returns>The requirement's column in the export.</returns>
    private static async Task<string> RequireAsync(ExamRoom room, TestExam exam)
    {
        if (exam.Kind == ExamKind.Quiz) return "4장 퀴즈 70점 이상";
        await room.RequireScoreAsync(exam.Address, 70);
        return "과제 '기말고사' 70점 이상";
    }

    private static async Task PassCourseAsync(ExamRoom room, Examinee learner, params int[] except)
    {
        var user = (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me")).GetProperty("id").GetGuid();
        await room.Site.PassAsync(user, except);
        await learner.Browser.OpenAsync("/progress");
    }

    private static async Task<bool> HasCompletedAsync(ExamRoom room, Examinee learner)
    {
        await learner.Browser.OpenAsync($"/classes/{room.ClassId}");
        return learner.Browser.Text.Contains("이 수업을 수료했습니다", StringComparison.Ordinal);
    }

    private static async Task<string?> VerifyAsync(ExamRoom room, Examinee learner)
    {
        await CallAsync(learner.Browser, HttpMethod.Post, room.Address + "/certificate", new { name = "홍길동" });
        var certificate = await room.Site.DatabaseAsync(database => database.Set<IssuedCertificate>().SingleAsync(Token));
        var page = await room.Site.Browser().OpenAsync($"/certificates/{certificate.Number}");
        Assert.NotNull(page.QuerySelector("#valid"));
        return page.QuerySelector("#assessment")?.TextContent;
    }

    private static async Task<(string Supervision, string Attempt)> ReadExportAsync(ExamRoom room, string requirement)
    {
        var address = new Uri($"{room.Address}/completion.csv?requirements=true", UriKind.Relative);
        using var csv = new TextFieldParser(await room.Instructor.Http.GetStreamAsync(address, Token)) { Delimiters = [","] };
        var cells = csv.ReadFields()!.Zip(csv.ReadFields()!).ToDictionary();
        return (cells[$"{requirement} (평가 방식)"], cells[$"{requirement} (시도 차수)"]);
    }
}
