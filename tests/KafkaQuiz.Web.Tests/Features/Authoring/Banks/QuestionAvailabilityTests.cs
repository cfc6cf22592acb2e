using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using static KafkaQuiz.Web.Tests.Features.Authoring.Banks.BankSteps;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Banks;

[Trait("Category", "Slow")]
public sealed class QuestionAvailabilityOnSqliteTests(ClassPeople people) : QuestionAvailabilityTests(people), IClassFixture<ClassPeople>;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class QuestionAvailabilityOnPostgreSqlTests(ClassPeopleOnPostgreSql people)
    : QuestionAvailabilityTests(people), IClassFixture<ClassPeopleOnPostgreSql>;

/// <summary>Who gets a question or its key when assignments, classes and instructors share a bank.</summary>
public abstract class QuestionAvailabilityTests(ClassPeople people)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestBrowser Owner => people[Who.Instructor];

    private TestBrowser Colleague => people[Who.OtherInstructor];

    private TestBrowser Learner => people[Who.Learner];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Homework_neither_draws_nor_prints_a_question_of_next_weeks_exam_and_the_staff_are_told(bool draft)
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("free", "secret");
        string homework = await Owner.AssignAsync(made, Draw(bank, 2));
        string exam = await ExamAsync(Owner, made, Pick(bank + "/secret"), opensInDays: 7, draft);

        Assert.Equal([bank + "/free"], await AskedAsync(await people.TakeAsync(Who.Learner, homework, Follower)));
        Assert.Single((await Owner.OpenAsync(homework + "/print")).QuerySelectorAll(".paper-question"));
        Assert.Equal(["broken", "overlap"], await ProblemsAsync(Owner, made.Class.Id));
        Assert.Single((await Owner.OpenAsync(exam)).QuerySelectorAll(".assignment-problem"));

        // An exam keeps its length.
        await Owner.JsonAsync(HttpMethod.Put, homework, new { minutes = 30 });
        Assert.Equal(2, (await AskedAsync(await people.TakeAsync(Who.Classmate, homework, Follower))).Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task One_sections_results_hide_the_keys_until_the_other_sections_exam_is_released(bool draws)
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("leader");
        object questions = draws ? Draw(bank, 1) : Pick(bank + "/leader");
        string first = await ExamAsync(Owner, made, questions, opensInDays: -1);
        string second = await ExamAsync(Owner, made, questions, opensInDays: 2);
        var attempt = await people.TakeAsync(Who.Learner, first, Follower);

        await Owner.JsonAsync(HttpMethod.Post, first + "/release");

        Assert.False(await ShowsKeyAsync(attempt));
        Assert.NotNull((await Learner.OpenAsync($"/attempts/{attempt}")).QuerySelector("#hidden-questions"));
        Assert.DoesNotContain("모두 맞혔습니다", Learner.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(BankSteps.Secret, Learner.Text, StringComparison.Ordinal);
        Assert.Equal(0, await CountExportedGradesAsync());
        await Owner.JsonAsync(HttpMethod.Post, second + "/release");
        Assert.True(await ShowsKeyAsync(attempt));
        Assert.Equal(1, await CountExportedGradesAsync());

        async Task<int> CountExportedGradesAsync() => (await Learner.JsonAsync(HttpMethod.Get, "/me/export"))
            .GetProperty("attempts").EnumerateArray().Single(entry => entry.GetProperty("attempt").GetProperty("id").GetGuid() == attempt)
            .GetProperty("grades").GetArrayLength();
    }

    [Fact]
    public async Task An_open_timed_exam_with_immediate_results_hides_its_banks_keys_from_whoever_can_still_sit_it()
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("leader");
        string homework = await Owner.AssignAsync(made, Draw(bank, 1));
        var own = await people.TakeAsync(Who.Learner, homework, Follower);
        var classmates = await people.TakeAsync(Who.Classmate, homework, Follower);
        string exam = await Owner.AssignAsync(made, Draw(bank, 1));
        await Owner.JsonAsync(HttpMethod.Put, exam, new { minutes = 30, attempts = 2, release = "at-once" });
        Assert.False(await ShowsKeyAsync(own));

        Assert.True(await ShowsKeyAsync(await people.TakeAsync(Who.Learner, exam, Follower)));
        Assert.False(await ShowsKeyAsync(own));
        await people.TakeAsync(Who.Learner, exam, Follower);
        Assert.Equal((true, false), (await ShowsKeyAsync(own), await ClassmateSeesKeyAsync()));

        await Owner.JsonAsync(HttpMethod.Post, exam + "/close");
        Assert.True(await ClassmateSeesKeyAsync());

        async Task<bool> ClassmateSeesKeyAsync() =>
            ShowsKey(await people[Who.Classmate].JsonAsync(HttpMethod.Get, $"/attempts/{classmates}"));
    }

    [Fact]
    public async Task Homework_does_not_draw_a_question_of_an_open_timed_exam_with_immediate_results()
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("free", "secret");
        string homework = await Owner.AssignAsync(made, Draw(bank, 2));
        await Owner.JsonAsync(HttpMethod.Put, await Owner.AssignAsync(made, Pick(bank + "/secret")), new { minutes = 30 });

        Assert.Equal([bank + "/free"], await AskedAsync(await people.TakeAsync(Who.Learner, homework, Follower)));
    }

    [Theory]
    [InlineData(7, false)]
    [InlineData(120, true)]
    public async Task A_colleagues_exam_from_the_same_bank_hides_keys_unless_it_is_next_term_or_revoked(int opensInDays, bool showsKey)
    {
        string bank = await BankAsync("leader");
        await ShareAsync(Owner, bank, "read");
        var other = await people.ClassAsync(Who.OtherInstructor);
        await ExamAsync(Colleague, other, Draw(bank, 1), opensInDays);
        string homework = await Owner.AssignAsync(await people.ClassAsync(), Draw(bank, 1));
        var attempt = (await Learner.JsonAsync(HttpMethod.Post, homework + "/start")).GetProperty("attempt").GetGuid();

        Assert.Equal(showsKey, ShowsKey(await Learner.JsonAsync(HttpMethod.Post, $"/attempts/{attempt}/submit")));
        await Owner.JsonAsync(HttpMethod.Put, $"/banks/{bank}/classes", new { @class = other.Class.Id, access = "none" });
        Assert.True(await ShowsKeyAsync(attempt));
    }

    [Fact]
    public async Task Course_questions_of_the_same_instructors_coming_exam_are_drawn_last_and_their_keys_hidden()
    {
        string[] section = [.. people.Site.Questions.Where(question => question.Section == "2.1").Select(question => question.Id)];
        await ExamAsync(Owner, await people.ClassAsync(), Pick(section[1..]), opensInDays: 2);
        string homework = await Owner.AssignAsync(await people.ClassAsync(), Draw("2.1", 2));

        var attempt = await people.TakeAsync(Who.Learner, homework, variant => variant.RightResponse());

        var items = (await Learner.JsonAsync(HttpMethod.Get, $"/attempts/{attempt}")).GetProperty("items").EnumerateArray().ToList();
        var revealed = Assert.Single(items, item => item.GetProperty("outcome").ValueKind != JsonValueKind.Null);
        Assert.Equal((2, section[0]), (items.Count, revealed.GetProperty("question").GetProperty("id").GetString()));
    }

    [Fact]
    public async Task An_examinee_who_teaches_elsewhere_cannot_read_try_or_print_the_bank_before_the_exam_opens()
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("leader");
        await ShareAsync(Owner, bank, "read");
        string own = await Colleague.AssignAsync(await people.ClassAsync(Who.OtherInstructor), Draw(bank, 1));
        await EnrolAsync(Colleague, made, ClassRole.Learner);

        await ExamAsync(Owner, made, Draw(bank, 1), opensInDays: 7);

        Assert.Equal(HttpStatusCode.Forbidden, await Colleague.StatusAsync(HttpMethod.Get, $"/banks/{bank}/questions/leader"));
        Assert.Equal(HttpStatusCode.BadRequest, await Colleague.StatusAsync(HttpMethod.Post, own + "/try"));
        Assert.Equal(HttpStatusCode.BadRequest, await Colleague.StatusAsync(HttpMethod.Post, own + "/start"));
        await Colleague.OpenAsync(own + "/print");
        Assert.Equal(HttpStatusCode.Forbidden, Colleague.Status);
    }

    [Fact]
    public async Task A_co_instructors_copy_gets_no_later_question_and_the_owner_can_revoke_or_widen_its_access()
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("old");
        await Owner.AssignAsync(made, Draw(bank, 1));
        await EnrolAsync(Colleague, made, ClassRole.Instructor);
        var copy = await CopyAsync(made.Class.Id);

        await Owner.PublishAsync(bank, "later");

        Assert.Equal(["old", "later"], await ReadableAsync(made.Class.Id));
        Assert.Equal(["old"], await ReadableAsync(copy));
        var classes = (await Owner.JsonAsync(HttpMethod.Get, $"/banks/{bank}/classes")).EnumerateArray()
            .ToDictionary(entry => entry.GetProperty("id").GetGuid(), entry => entry.GetProperty("access").GetString());
        Assert.Equal(("all", "existing"), (classes[made.Class.Id], classes[copy]));
        Assert.Equal(["old"], await ReadableAsync(await CopyAsync(copy)));

        await Owner.OpenAsync($"/banks/{bank}/settings");
        await Owner.SubmitAsync($"/banks/{bank}/classes", ("class", copy.ToString()), ("access", "none"));
        Assert.Empty(await ReadableAsync(copy));
        Assert.Empty(await ReadableAsync(await CopyAsync(copy)));
        Assert.Equal(["broken"], await ProblemsAsync(Colleague, copy));

        await Owner.JsonAsync(HttpMethod.Put, $"/banks/{bank}/classes", new { @class = copy, access = "all" });
        Assert.Equal(["old", "later"], await ReadableAsync(copy));

        async Task<Guid> CopyAsync(Guid id) =>
            (await Colleague.JsonAsync(HttpMethod.Post, $"/classes/{id}/copy", new { name = "사본" })).GetProperty("id").GetGuid();

        async Task<List<string>> ReadableAsync(Guid id)
        {
            var readable = new List<string>();
            foreach (string name in (string[])["old", "later"])
            {
                await Colleague.OpenAsync($"/classes/{id}/questions?question={bank}/{name}");
                if (Colleague.Status == HttpStatusCode.OK) readable.Add(name);
            }

            return readable;
        }
    }

    [Fact]
    public async Task A_bank_is_transferred_only_to_an_instructor_and_its_old_owner_stays_an_editor()
    {
        string bank = await BankAsync();
        var refused = await Owner.StatusAsync(HttpMethod.Put, $"/banks/{bank}/owner", new { owner = await EmailAsync(Learner) });

        await Owner.OpenAsync($"/banks/{bank}/settings");
        await Owner.SubmitAsync($"/banks/{bank}/owner", ("owner", await EmailAsync(Colleague)));

        Assert.Equal(HttpStatusCode.BadRequest, refused);
        Assert.Equal(("editor", "owner"), (await RoleAsync(Owner, bank), await RoleAsync(Colleague, bank)));
    }

    [Fact]
    public async Task A_deleted_accounts_banks_go_to_a_colleague_or_a_co_instructor_or_wait_for_an_administrator()
    {
        var leaver = people.Site.Browser();
        var leaverId = await ClassPeople.AccountAsync(people.Site, leaver, Roles.Instructor);
        string shared = await leaver.CreateBankAsync();
        await ShareAsync(leaver, shared, "read");
        var made = await people.ClassAsync();
        await EnrolAsync(leaver, made, ClassRole.Instructor);
        string coTaught = await AssignedBankAsync(made.Class.Id);
        var ownClass = await leaver.JsonAsync(HttpMethod.Post, "/classes", new { name = "내 수업", timeZone = "Asia/Seoul" });
        string alone = await AssignedBankAsync(ownClass.GetProperty("id").GetGuid());

        await people.Site.DatabaseAsync(async database =>
        {
            await database.InOneTransactionAsync(
                () => Erasure.AccountAsync(database, ResultWriter.WithoutListeners, leaverId, people.Site.Time.GetUtcNow(), Token), Token);
            return true;
        });

        Assert.Equal(("owner", "owner"), (await RoleAsync(Colleague, shared), await RoleAsync(Owner, coTaught)));
        var administrator = people[Who.Administrator];
        await administrator.OpenAsync("/admin/ownerless-banks");
        await administrator.SubmitAsync($"/admin/ownerless-banks/{alone}/owner", ("owner", await EmailAsync(Owner)));
        Assert.Equal("owner", await RoleAsync(Owner, alone));
        var takeOver = new { owner = await EmailAsync(administrator) };
        var refused = await administrator.StatusAsync(HttpMethod.Put, $"/admin/ownerless-banks/{alone}/owner", takeOver);
        Assert.Equal(HttpStatusCode.BadRequest, refused);

        async Task<string> AssignedBankAsync(Guid classId)
        {
            string bank = await leaver.CreateBankAsync();
            await leaver.PublishAsync(bank, "leader");
            var quiz = new { what = "questions", questions = Draw(bank, 1) };
            await leaver.JsonAsync(HttpMethod.Post, $"/classes/{classId}/assignments", quiz);
            return bank;
        }
    }

    [Fact]
    public async Task Retiring_a_needed_question_asks_first_and_leaves_an_attempt_in_progress_usable()
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("spare", "last");
        string homework = await Owner.AssignAsync(made, Draw(bank, 1));
        var running = (await Learner.JsonAsync(HttpMethod.Post, homework + "/start")).GetProperty("attempt").GetGuid();

        foreach (string name in (string[])["spare", "last"])
        {
            await Owner.OpenAsync($"/banks/{bank}/questions/{name}");
            await Owner.SubmitAsync($"/banks/{bank}/questions/{name}/retire", ("retired", "1"));
        }

        Assert.Contains("1문제 중 0문제만", Owner.Text, StringComparison.Ordinal);
        Assert.Empty(await ProblemsAsync(people[Who.Assistant], made.Class.Id));
        await Owner.SubmitAsync($"/banks/{bank}/questions/last/retire");
        Assert.Equal(["broken"], await ProblemsAsync(Owner, made.Class.Id));
        Assert.Equal(running, (await Learner.JsonAsync(HttpMethod.Post, homework + "/start")).GetProperty("attempt").GetGuid());
        Assert.Equal(HttpStatusCode.BadRequest, await people[Who.Classmate].StatusAsync(HttpMethod.Post, homework + "/start"));
    }

    [Fact]
    public async Task Typos_fixed_together_with_the_key_are_regraded_once_the_instructor_confirms_the_meaning()
    {
        var made = await people.ClassAsync();
        string bank = await BankAsync("leader");
        var attempt = await people.TakeAsync(Who.Learner, await Owner.AssignAsync(made, Draw(bank, 1)), Follower);
        string yaml = Yaml("leader", right: "팔로워")
            .Replace("쓰기를", "쓰기 요청을", StringComparison.Ordinal).Replace("팔로워", "팔로어", StringComparison.Ordinal);
        await Owner.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/leader", new { yaml, revision = 1, publish = true });

        var preview = await Owner.OpenAsync($"/regrades/new?class={made.Class.Id}&question={bank}/leader");
        await Owner.OpenAsync(preview.QuerySelector("#reworded")!.GetAttribute("href")!);
        await Owner.SubmitAsync("/regrades", ("why", "오타와 정답을 고쳤습니다"));

        await Learner.OpenAsync($"/attempts/{attempt}");
        Assert.Contains("모두 맞혔습니다", Learner.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("팔로어", Learner.Text, StringComparison.Ordinal);
    }

    private static Dictionary<string, object> Draw(string from, int count) => new() { ["draw"] = new[] { new { from, count } } };

    private static Dictionary<string, object> Pick(params string[] questions) => new() { ["pick"] = questions };

    private static bool ShowsKey(JsonElement attempt) =>
        attempt.GetProperty("items")[0].GetProperty("outcome").ValueKind != JsonValueKind.Null;

    private static async Task<string> EmailAsync(TestBrowser browser) =>
        (await browser.JsonAsync(HttpMethod.Get, "/me")).GetProperty("email").GetString()!;

    private static async Task<string?> RoleAsync(TestBrowser browser, string bank) => (await browser.JsonAsync(HttpMethod.Get, "/banks"))
        .EnumerateArray().Single(entry => entry.GetProperty("key").GetString() == bank).GetProperty("role").GetString();

    private static async Task<List<string>> ProblemsAsync(TestBrowser browser, Guid classId)
    {
        var problems = await browser.JsonAsync(HttpMethod.Get, $"/classes/{classId}/assignment-problems");
        return [.. problems.EnumerateArray().Select(problem => problem.GetProperty("kind").GetString()!)];
    }

    private async Task<bool> ShowsKeyAsync(Guid attempt) => ShowsKey(await Learner.JsonAsync(HttpMethod.Get, $"/attempts/{attempt}"));

    private async Task<List<string>> AskedAsync(Guid attempt) =>
        [.. (await QuizPlayer.VariantsAsync(people.Site, attempt)).Select(variant => variant.QuestionId)];

    private async Task ShareAsync(TestBrowser owner, string bank, string access) =>
        await owner.JsonAsync(HttpMethod.Put, $"/banks/{bank}/shares", new { email = await EmailAsync(Colleague), access });

    private async Task<string> BankAsync(params string[] names)
    {
        string bank = await Owner.CreateBankAsync();
        foreach (string name in names) await Owner.PublishAsync(bank, name);
        return bank;
    }

    private async Task<string> ExamAsync(TestBrowser instructor, NewClass made, object questions, int opensInDays, bool draft = false)
    {
        string address = $"/classes/{made.Class.Id}/assignments";
        var opensAt = new DateTimeOffset(people.Site.Time.GetUtcNow().Date, TimeSpan.Zero).AddDays(opensInDays);
        var body = new { what = "questions", questions, opensAt, release = "by-hand", draft };
        return $"{address}/{(await instructor.JsonAsync(HttpMethod.Post, address, body)).GetProperty("id").GetGuid()}";
    }

    private async Task EnrolAsync(TestBrowser browser, NewClass made, ClassRole role)
    {
        var user = (await browser.JsonAsync(HttpMethod.Get, "/me")).GetProperty("id").GetGuid();
        var now = people.Site.Time.GetUtcNow();
        var member = new ClassMember { Id = Guid.NewGuid(), ClassId = made.Class.Id, UserId = user, Role = role, AddedAt = now };
        await people.Site.DatabaseAsync(database => database.Add(member).Context.SaveChangesAsync(Token));
    }
}
