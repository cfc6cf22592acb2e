using System.Net;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Grades.Marking;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Classes;

/// <summary>Changes to many grades, marks or questions during an exam on SQLite.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class LargeChangeTests(MarkingPeople people) : LongWriteGuardTests(people), IClassFixture<MarkingPeople>
{
    [Fact]
    public async Task More_than_1000_grades_are_saved_only_after_the_exam()
    {
        TestSite.SkipOnServer();
        var term = await CreateLargeClassAsync();
        Guid[] assignments = [await term.AddOfflineAsync("중간"), await term.AddOfflineAsync("기말")];
        var cells = (await ListLearnersAsync(term))
            .SelectMany(_ => assignments, (member, assignment) => new { assignment, member, grade = "80" })
            .Take(1001).ToList();
        await StartExamAsync();

        Assert.Contains(Refusal, await term.RefusedAsync(HttpMethod.Put, "/grades", new { cells }), StringComparison.Ordinal);
        var saved = await term.CallAsync(HttpMethod.Put, "/grades", new { cells = cells.Skip(1) });
        Assert.Equal(1000, saved.GetProperty("changed").GetInt32());

        EndExam();
        Assert.Equal(1, (await term.CallAsync(HttpMethod.Put, "/grades", new { cells })).GetProperty("changed").GetInt32());
    }

    [Fact]
    public async Task An_import_of_more_than_1000_questions_stays_on_its_review_page_until_the_exam_ends()
    {
        TestSite.SkipOnServer();
        var instructor = People[Who.Instructor];
        string bank = await instructor.CreateBankAsync();
        string address = $"/banks/{bank}/import";
        string text = string.Join("\n\n", Enumerable.Range(0, 1001).Select(number => $"Who stores topic t{number}? {{=broker ~producer}}"));
        await StartExamAsync();

        await instructor.ImportAsync(bank, "Who reads records? {=consumer ~producer}");
        await instructor.OpenAsync(address);
        await instructor.SubmitAsync(address, ("text", text));
        await instructor.SubmitAsync(address, ("do", "publish"));
        Assert.Contains("1,000개 이하로 나누면", instructor.Text, StringComparison.Ordinal);
        Assert.Contains(Refusal, instructor.Text, StringComparison.Ordinal);
        Assert.Equal(1, await CountAsync());

        EndExam();
        await instructor.SubmitAsync(address, ("do", "publish"));
        Assert.Equal(1002, await CountAsync());

        Task<int> CountAsync() =>
            People.Site.DatabaseAsync(database => database.Set<BankQuestion>().CountAsync(row => row.BankKey == bank, Token));
    }

    [Fact]
    public async Task A_rubric_item_of_more_than_1000_marks_changes_only_after_the_exam()
    {
        TestSite.SkipOnServer();
        var essay = await EssayExam.CreateAsync((MarkingPeople)People);
        var attempt = await essay.HandInAsync(Who.Learner);
        await essay.MarkAsync(attempt, 1, 2);
        await CopyMarkAsync(attempt, copies: 1000);
        await StartExamAsync();

        var status = await People[Who.Instructor].StatusAsync(HttpMethod.Put, essay.Marking + "/rubric", EssayExam.Rubric(2, revision: 0));
        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Equal((100m, false), await essay.ResultAsync(Who.Learner));

        EndExam();
        await essay.ChangeFirstItemAsync(2);
        Assert.Equal((70m, false), await essay.ResultAsync(Who.Learner));
    }

    /// <summary>Adds marks at further positions of the same attempt, which is much quicker than as many submissions.</summary>
    private Task<int> CopyMarkAsync(Guid attempt, int copies) => People.Site.DatabaseAsync(async database =>
    {
        var mark = await database.Set<EssayMark>().SingleAsync(row => row.AttemptId == attempt, Token);
        var item = await database.Set<AttemptItem>().SingleAsync(row => row.AttemptId == attempt && row.Position == mark.Position, Token);
        foreach (int position in Enumerable.Range(mark.Position + 1, copies))
        {
            var markCopy = (EssayMark)database.Entry(mark).CurrentValues.ToObject();
            var itemCopy = (AttemptItem)database.Entry(item).CurrentValues.ToObject();
            markCopy.Position = itemCopy.Position = position;
            database.AddRange(itemCopy, markCopy);
        }

        return await database.SaveChangesAsync(Token);
    });
}
