using System.Globalization;
using System.Net;
using System.Text.Json;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Platform.Events;
using KafkaQuiz.Web.Tests.Features.Classes.Terms;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using KafkaQuiz.Web.Tests.Hosting;
using KafkaQuiz.Web.Tests.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes;

/// <summary>A whole term with all that happens in one, against a computation that shares no code with the product.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class TermTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_grades_of_two_hundred_learners_are_those_of_an_independent_computation_to_the_last_digit()
    {
        var mirror = new ResultMirror();
        await using var site = new TestSite().With(services =>
        {
            services.AddSingleton<IOutboxReader>(mirror);

            // Exams end here when the test says so.
            foreach (var timer in services.Where(one => one.ImplementationType == typeof(OverdueAttemptsTimer)).ToList())
                services.Remove(timer);
        });
        var instructor = site.Browser();
        await ClassPeople.AccountAsync(site, instructor, Roles.Instructor);
        var script = new TermScript(
            new(site.Time.GetUtcNow().UtcDateTime.Date.AddDays(-16 * 7), TimeSpan.Zero),
            site.Services.GetRequiredService<CurrentCourse>().Content
                .LabsOfKind(KafkaQuiz.Content.Labs.LabKind.Standard).Select(lab => lab.Id));
        var questions = site.Questions.OfType<SingleChoiceQuestion>().Where(question => !question.IsParameterised && question.Info.Figure is null).ToList();
        var term = await TermClass.CreateAsync(site, instructor, TermScript.Learners);
        var expected = new Dictionary<Guid, (decimal Weight, int[] Results)>();

        // Two of the lowest results are left out, but no exam.
        using (var changed = await instructor.CallAsync(HttpMethod.Put, term.Address, new { dropLowest = 2 })) Assert.Equal(HttpStatusCode.OK, changed.StatusCode);

        // Nine quizzes, late hand-ins among them, and twelve labs.
        var quizzes = new Dictionary<Guid, TermAssignment>();
        foreach (var quiz in script.Quizzes) quizzes.Add(await term.AssignAsync(quiz), quiz);
        var keyed = await term.AssignAsync(script.Keyed);
        var labs = new Dictionary<Guid, TermAssignment>();
        foreach (var lab in script.Labs) labs.Add(await term.AssignAsync(lab), lab);
        var corrected = (SingleChoiceVariant)questions[0].Vary(7);
        await term.HandInAsync(quizzes);
        await term.HandInAsync(keyed, script.Keyed, script.KeyedAnswers, corrected.BeforeCorrection(), corrected);
        await term.DoLabsAsync(script.Labs);
        foreach (var (id, assignment) in quizzes.Concat(labs).Append(new(keyed, script.Keyed)))
            expected.Add(id, (assignment.Weight, Results(learner => assignment.ResultOf(learner))));

        // One quiz had a wrong key. A learner was ill when another was due.
        await RegradeAsync(instructor, new { question = corrected.QuestionId, @class = term.Id, neverLower = true, why = "정답이 잘못되어 있었습니다" });
        var (extendedId, extended) = quizzes.Last();
        int ill = Enumerable.Range(0, TermScript.Learners).First(learner =>
            extended.Works[learner] is [.., var last] && last.After > TimeSpan.Zero && last.After < TimeSpan.FromDays(2) && last.Share.Over > 0);
        await term.DecideAsync(extendedId, ill, new { dueAt = extended.DueAt.AddDays(2), why = "진단서를 냈습니다" });
        expected[extendedId].Results[ill] = extended.ResultOf(ill, TimeSpan.FromDays(2));
        Assert.True(expected[extendedId].Results[ill] > extended.ResultOf(ill));

        // The first exam, in which one question was faulty.
        var asked = questions[1..8].Select(question => question.Id).ToList();
        var midterm = await term.AssignAsync(Exam(site, asked, 3));
        await term.EachAsync(learner => term.SitAsync(midterm, script.Midterm, asked, learner, answers: true, handsIn: true));
        await term.DecideAsync(midterm, 77, new { grade = "95.5", why = "구두시험으로 갈음했습니다" });
        await RegradeAsync(instructor, new { question = asked[2], @class = term.Id, mode = "full-marks", why = "답이 둘입니다" });
        expected.Add(midterm, (3, Results(learner => script.Midterm.ResultOf(learner, given: 2))));
        site.Time.Advance(TimeSpan.FromHours(3));

        // The second: some never hand in. One of them has half an hour more, and another one half as much again in every exam.
        asked = questions[8..14].Select(question => question.Id).ToList();
        var final = await term.AssignAsync(Exam(site, asked, 4.5m));
        int[] slow = [.. Enumerable.Range(0, TermScript.Learners).Where(learner => learner % 10 == 0 && script.Final.IsThere(learner)).Take(2)];
        await term.EachAsync(learner => term.SitAsync(final, script.Final, asked, learner, answers: !slow.Contains(learner), handsIn: learner % 10 != 0));
        await term.GiveTimeAsync(final, slow[0], 30);
        await term.SetTimeFactorAsync(slow[1], 1.5m);
        site.Time.Advance(TimeSpan.FromMinutes(65));
        await using (var scope = site.Services.CreateAsyncScope())
        {
            int open = Enumerable.Range(0, TermScript.Learners).Count(learner => learner % 10 == 0 && !slow.Contains(learner) && script.Final.IsThere(learner));
            Assert.Equal(open, await scope.ServiceProvider.GetRequiredService<OverdueAttempts>().SubmitAsync(Token));
        }

        foreach (int learner in slow) await term.SitAsync(final, script.Final, asked, learner, answers: true, handsIn: true);
        expected.Add(final, (4.5m, Results(learner => script.Final.ResultOf(learner))));
        site.Time.Advance(TimeSpan.FromHours(3));

        // Who was there stands in a list as an office has it.
        var attendance = await term.AssignAsync(new { what = "offline", title = "출석", maxPoints = TermScript.AttendanceDays, weight = 0.25m });
        await term.ImportAsync(attendance, "2027-1학기 출석부\n\n학번;이름;점수\n" + string.Concat(script.Attendance.Select((days, at) => $"{20270000 + at};학습자 {at};{days}\n")));
        expected.Add(attendance, (0.25m, Results(learner => new Share(script.Attendance[learner], TermScript.AttendanceDays).Millionths)));

        // With the one of the first exam these are three grades that the instructor decided.
        await term.DecideAsync(labs.First().Key, 40, new { grade = "66.6667", why = "클러스터가 멈춘 동안 한 것까지 셈" });
        await term.DecideAsync(final, 123, new { grade = "0", why = "대리 응시" });
        (expected[midterm].Results[77], expected[labs.First().Key].Results[40], expected[final].Results[123]) = (955_000, 666_667, 0);

        var table = await instructor.Http.GetFromJsonAsync<JsonElement>(new Uri(term.Address + "/grades", UriKind.Relative), Token);
        var columns = table.GetProperty("assignments").EnumerateArray().Select(column => column.GetProperty("id").GetGuid()).ToList();
        Assert.Equal(9 + 12 + 2 + 1, columns.Count);
        var lines = Enumerable.Range(0, TermScript.Learners).Select(learner => Line(
            columns.Select(column => expected[column].Results[learner])
                .Prepend(TermScript.TotalWithoutTwo([.. columns.Select(column => (expected[column].Weight, expected[column].Results[learner], column == midterm || column == final))]))
                .Select(result => result / 10_000m))).ToList();
        Assert.Equal(lines, table.GetProperty("learners").EnumerateArray().OrderBy(row => term.LearnerOf(row.GetProperty("member").GetGuid())).Select(row => Line(
            row.GetProperty("results").EnumerateArray().Select(cell => cell.GetProperty("result").Deserialize<decimal?>() ?? 0).Prepend(row.GetProperty("total").GetDecimal()))));

        // A reader of the outbox knows nothing of the exams before their release, and after it exactly what the gradebook has.
        await mirror.CatchUpAsync(site);
        Assert.DoesNotContain(mirror.Results.Keys, key => key.Assignment == midterm || key.Assignment == final);
        foreach (var exam in new[] { midterm, final })
        {
            using var released = await instructor.CallAsync(HttpMethod.Post, $"{term.Address}/assignments/{exam}/release");
            Assert.Equal(HttpStatusCode.OK, released.StatusCode);
        }

        await using (var scope = site.Services.CreateAsyncScope())
            await scope.ServiceProvider.GetRequiredService<ReleasedResults>().TellAsync(Token);
        await mirror.CatchUpAsync(site);
        var gradebook =
            from row in table.GetProperty("learners").EnumerateArray()
            from cell in row.GetProperty("results").EnumerateArray().Index()
            let result = cell.Item.GetProperty("result").Deserialize<decimal?>()
            where result is not null
            select (term.UserOf(row.GetProperty("member").GetGuid()), columns[cell.Index], result!.Value);
        Assert.Equal(gradebook.Order(), mirror.Results.Select(known => (known.Key.Learner, known.Key.Assignment, known.Value)).Order());

        // So says the file for the registrar: behind number, name, department, group and address, and before what was left out.
        var file = await instructor.Http.GetStringAsync(new Uri(term.Address + "/grades.csv", UriKind.Relative), Token);
        Assert.Equal(lines, file.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Skip(1).Select(line => string.Join(',', line.Split(',')[5..(6 + columns.Count)])));
    }

    private static int[] Results(Func<int, int> of) => [.. Enumerable.Range(0, TermScript.Learners).Select(of)];

    private static string Line(IEnumerable<decimal> grades) => string.Join(',', grades.Select(grade => grade.ToString("0.####", CultureInfo.InvariantCulture)));

    /// <summary>One hour for these questions, within two, with the results held back.</summary>
    private static object Exam(TestSite site, List<string> questions, decimal weight) =>
        new { what = "questions", questions = new { pick = questions }, minutes = 60, attempts = 1, dueAt = site.Time.GetUtcNow().AddHours(2), release = "by-hand", weight, alwaysCounts = true };

    private static async Task RegradeAsync(TestBrowser instructor, object regrade)
    {
        using var answer = await instructor.CallAsync(HttpMethod.Post, "/api/v1/regrades", regrade);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        // No more answers than a request waits for: nothing is left to the server's worker.
        Assert.Equal(JsonValueKind.String, (await answer.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("finishedAt").ValueKind);
    }
}
