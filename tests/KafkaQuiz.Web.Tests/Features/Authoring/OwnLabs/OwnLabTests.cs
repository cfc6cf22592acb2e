using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Authoring.Banks.BankSteps;
using static KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs.OwnLabSteps;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

[Trait("Category", "Slow")]
public sealed class OwnLabsOnSqliteTests(ClassPeople people) : OwnLabTests(people), IClassFixture<ClassPeople>;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class OwnLabsOnPostgreSqlTests(ClassPeopleOnPostgreSql people) : OwnLabTests(people), IClassFixture<ClassPeopleOnPostgreSql>;

public abstract partial class OwnLabTests(ClassPeople people)
{
    private const string Create = "kafka-topics.sh --create --topic orders --partitions ";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestBrowser Instructor => people[Who.Instructor];

    [Fact]
    public async Task A_lab_is_copied_corrected_tried_published_assigned_and_graded()
    {
        var made = await people.ClassAsync();
        string assignments = $"/classes/{made.Class.Id}/assignments";
        await Instructor.OpenAsync("/own-labs");
        await Instructor.SubmitAsync("/own-labs", ("copyOf", "six-partitions"));
        string editor = Instructor.Address;
        string lab = editor.Split('/')[^1];
        Assert.Contains("오류가 없습니다", Instructor.Text, StringComparison.Ordinal);

        await Instructor.SubmitAsync(editor, ("yaml", ClusterLab("reboot: now")), ("do", "publish"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, Instructor.Status);
        Assert.Matches("(?s)12행.*- reboot: now", Instructor.Page.GetElementById("editor-problems")!.TextContent);

        await Instructor.SubmitAsync(editor, ("yaml", ClusterLab($"console: {Create}2")), ("do", "publish"));
        await Instructor.AwaitTestAsync(lab);
        Assert.Contains("완료되지 않은 단계: create", Instructor.Text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Post, assignments, new { what = "lab:" + lab }));

        await Instructor.OpenAsync(editor);
        await Instructor.SubmitAsync(editor, ("do", "try"));
        Assert.Equal("/labs/" + lab, Instructor.Address);
        Assert.NotNull(Instructor.Page.QuerySelector("#picture"));

        await Instructor.OpenAsync(editor);
        await Instructor.SubmitAsync(editor, ("yaml", ClusterLab($"console: {Create}3")), ("do", "publish"));
        await Instructor.AwaitTestAsync(lab);
        Assert.Contains("게시됨 · 버전 1", Instructor.Text, StringComparison.Ordinal);
        await Instructor.OpenAsync(assignments + "/new");
        Assert.NotNull(Instructor.Page.QuerySelector($"#what [value='lab:{lab}']"));
        string assignment = await Instructor.AssignLabAsync(made, lab);

        var session = await PracticeSession.StartAsync(people.Site, lab, people[Who.Learner]);
        await session.RunAsync(Create + "3 --bootstrap-server localhost:9092");
        await session.Browser.SubmitAsync(session.Path + "/evaluate");

        var id = Guid.Parse(assignment.Split('/')[^1]);
        var member = made.Members[Who.Learner].Id;
        var standing = await people.Site.DatabaseAsync(database =>
            database.Set<AssignmentStanding>().SingleAsync(row => row.AssignmentId == id && row.MemberId == member, Token));
        Assert.Equal(AssignmentStanding.Whole, standing.Earned);
        foreach (string page in (string[])[assignment + "/live", assignment + "/analysis", assignment + "/overview"])
        {
            await Instructor.OpenAsync(page);
            Assert.Contains("주문 토픽", Instructor.Text, StringComparison.Ordinal);
            Assert.Contains(Secret, Instructor.Text, StringComparison.Ordinal);
        }

        Assert.Equal(HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Delete, editor));
    }

    [Fact]
    public async Task The_example_passes_its_own_checks()
    {
        var example = await Instructor.JsonAsync(HttpMethod.Post, "/own-labs", new { });

        var published = await Instructor.PublishLabAsync(example.GetProperty("id").GetString()!, example.GetProperty("yaml").GetString()!);

        Assert.Equal(1, published.GetProperty("publishedVersion").GetInt32());
    }

    [Fact]
    public async Task A_session_keeps_its_version_and_a_draft_reaches_no_learner()
    {
        var made = await people.ClassAsync();
        string lab = await Instructor.CreateLabAsync();
        await Instructor.PublishLabAsync(lab, AnswerLab("첫째 질문"));
        await Instructor.AssignLabAsync(made, lab);
        await people[Who.Learner].JsonAsync(HttpMethod.Post, $"/labs/{lab}/sessions");

        await Instructor.PublishLabAsync(lab, AnswerLab("둘째 질문"), revision: 2);
        await Instructor.JsonAsync(HttpMethod.Put, $"/own-labs/{lab}", new { yaml = AnswerLab("셋째 질문"), revision = 3 });
        await Instructor.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial");
        await people[Who.Classmate].JsonAsync(HttpMethod.Post, $"/labs/{lab}/sessions");

        foreach (var (who, ask) in new[] { (Who.Learner, "첫째 질문"), (Who.Classmate, "둘째 질문"), (Who.Instructor, "셋째 질문") })
        {
            await people[who].OpenAsync("/labs/" + lab);
            Assert.Contains(ask, people[who].Text, StringComparison.Ordinal);
        }

        await Instructor.OpenAsync($"/own-labs/{lab}/versions");
        Assert.Equal(["게시하지 않은 초안", "버전 2", "버전 1"], Instructor.Page.QuerySelectorAll("main h2").Select(heading => heading.TextContent));
    }

    [Fact]
    public async Task Of_several_saves_from_one_revision_exactly_one_is_taken_and_the_editor_shows_the_difference()
    {
        string lab = await Instructor.CreateLabAsync();
        await Instructor.OpenAsync("/own-labs/" + lab);

        var statuses = await Task.WhenAll(Enumerable.Range(1, 3).Select(number =>
            Instructor.StatusAsync(HttpMethod.Put, "/own-labs/" + lab, new { yaml = AnswerLab($"질문 {number}"), revision = 1 })));
        await Instructor.SubmitAsync("/own-labs/" + lab, ("yaml", AnswerLab("내 질문")), ("do", "draft"));

        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.Conflict, HttpStatusCode.Conflict], statuses.Order());
        Assert.Equal(HttpStatusCode.Conflict, Instructor.Status);
        Assert.Contains("내 질문", Instructor.Page.QuerySelector("ins")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_its_owner_and_the_class_that_it_is_assigned_to_can_open_a_lab()
    {
        var made = await people.ClassAsync();
        var other = await people.ClassAsync(Who.OtherInstructor);
        string lab = await Instructor.CreateLabAsync();
        await Instructor.PublishLabAsync(lab, AnswerLab());
        Assert.Equal([Who.Instructor], await AdmittedAsync());

        string assignment = await Instructor.AssignLabAsync(made, lab, draft: true);
        Assert.Equal([Who.Assistant, Who.Instructor], await AdmittedAsync());

        await Instructor.JsonAsync(HttpMethod.Put, assignment, new { draft = false, opensAt = "2099-01-01 09:00" });
        Assert.Equal([Who.Assistant, Who.Instructor], await AdmittedAsync());

        await Instructor.JsonAsync(HttpMethod.Put, assignment, new { opensAt = "" });
        Assert.Equal([Who.Learner, Who.Classmate, Who.Assistant, Who.Instructor], await AdmittedAsync());

        // The learner is in another instructor's class too.
        var colleague = people[Who.OtherInstructor];
        var session = (await people[Who.Learner].JsonAsync(HttpMethod.Post, $"/labs/{lab}/sessions")).GetProperty("id").GetGuid();
        await Instructor.OpenAsync($"/classes/{made.Class.Id}/members/{made.Members[Who.Learner].Id}/labs/{session}");
        await colleague.OpenAsync($"/classes/{other.Class.Id}/members/{other.Members[Who.Learner].Id}/labs/{session}");
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.NotFound), (Instructor.Status, colleague.Status));
        Assert.Equal(HttpStatusCode.NotFound, await colleague.StatusAsync(HttpMethod.Post, $"/labs/{lab}/sessions"));
        Assert.Equal(
            HttpStatusCode.BadRequest,
            await colleague.StatusAsync(HttpMethod.Post, $"/classes/{other.Class.Id}/assignments", new { what = "lab:" + lab }));

        async Task<List<Who>> AdmittedAsync()
        {
            var admitted = new List<Who>();
            foreach (var who in Enum.GetValues<Who>())
            {
                using var answer = await people[who].Http.GetAsync(new Uri("/labs/" + lab, UriKind.Relative), Token);
                if (answer.StatusCode != HttpStatusCode.NotFound) admitted.Add(who);
            }

            return admitted;
        }
    }

    [Theory]
    [InlineData(Who.OtherInstructor)]
    [InlineData(Who.Administrator)]
    [InlineData(Who.Assistant)]
    [InlineData(Who.Learner)]
    public async Task Every_address_of_the_editor_refuses_everybody_but_the_owner(Who who)
    {
        string lab = await Instructor.CreateLabAsync();
        var calls = (
            from route in people.Site.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where route.RoutePattern.RawText!.Contains("/own-labs/{", StringComparison.Ordinal)
            from method in route.Metadata.GetMetadata<IHttpMethodMetadata>()!.HttpMethods
            select (Method: method, Address: Parameter().Replace(route.RoutePattern.RawText!, lab))).ToList();

        Assert.NotEmpty(calls);
        foreach (var (method, address) in calls)
        {
            bool isApi = address.StartsWith("/api/", StringComparison.Ordinal);
            using HttpContent body = isApi
                ? new StringContent("{}", Encoding.UTF8, "application/json")
                : new FormUrlEncodedContent([new("do", "draft")]);
            using var answer = await people[who].SendAsync(new(method), address, method is "GET" or "DELETE" ? null : body);
            Assert.True(
                answer.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Forbidden, $"{method} {address}: {answer.StatusCode}");
        }
    }

    [Fact]
    public async Task A_lab_of_answers_takes_no_cluster_tells_no_checks_and_counts_nothing_towards_the_course()
    {
        var made = await people.ClassAsync();
        var learner = people[Who.Classmate];
        string lab = await Instructor.CreateLabAsync();
        await Instructor.PublishLabAsync(lab, AnswerLab());
        await Instructor.AssignLabAsync(made, lab);
        var before = await CourseProgressAsync();
        string session = "/lab-sessions/" + (await learner.JsonAsync(HttpMethod.Post, $"/labs/{lab}/sessions")).GetProperty("id").GetGuid();

        using var connect = await learner.CallAsync(HttpMethod.Put, $"/api/v1{session}/cluster", new { servers = "" });
        using var evidence = await learner.CallAsync(HttpMethod.Post, $"/api/v1{session}/evidence", new { });
        foreach (var refusal in (HttpResponseMessage[])[connect, evidence])
            Assert.Contains(
                "강사가 만든 실습", (await Quizzes.QuizPlayer.ReadAsync(refusal)).GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal("", (await learner.JsonAsync(HttpMethod.Get, session + "/collecting")).GetProperty("filled").GetString());

        await learner.JsonAsync(HttpMethod.Put, session + "/answers", new { answers = new { port = "9092" } });
        await learner.JsonAsync(HttpMethod.Post, session + "/evaluations");
        await learner.OpenAsync("/labs/" + lab);
        Assert.NotNull(learner.Page.QuerySelector(".lab-done"));
        Assert.Equal(before, await CourseProgressAsync());
        Assert.DoesNotContain(lab, (await learner.JsonAsync(HttpMethod.Get, "/labs")).GetRawText(), StringComparison.Ordinal);

        // The week's active days count any work.
        async Task<string[]> CourseProgressAsync() =>
        [
            .. (await learner.JsonAsync(HttpMethod.Get, "/progress")).EnumerateObject()
                .Where(field => field.Name != "week")
                .Select(field => field.ToString()),
        ];
    }

    [Fact]
    public async Task The_refusal_to_delete_a_lab_names_its_assignments_in_the_owners_classes_and_counts_the_others()
    {
        var (made, foreign) = (await people.ClassAsync(), await people.ClassAsync());
        var owner = people[Who.Instructor];
        string lab = await owner.CreateLabAsync();
        await people.Site.DatabaseAsync(async database =>
        {
            await database.Set<ClassMember>().Where(row => row.ClassId == foreign.Class.Id && row.Role == ClassRole.Instructor)
                .ExecuteDeleteAsync(Token);
            return await database.Set<Assignment>().Where(row => row.Id == made.Lab.Id || row.Id == foreign.Lab.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.Scope, lab).SetProperty(row => row.Title, "3주차"), Token);
        });

        await owner.OpenAsync("/own-labs/" + lab);
        await owner.SubmitAsync($"/own-labs/{lab}/delete");

        Assert.Contains($"과제: ‘3주차’ ({made.Class.Name}), 다른 강사의 과제 1개", owner.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deleting_a_lab_or_its_owner_leaves_nothing_of_it_unless_it_is_assigned()
    {
        var made = await people.ClassAsync();
        var owner = people.Site.Browser();
        var ownerId = await ClassPeople.AccountAsync(people.Site, owner, Data.Accounts.Roles.Instructor);
        string[] labs = [await owner.CreateLabAsync(), await owner.CreateLabAsync(), await owner.CreateLabAsync()];
        foreach (string lab in labs)
        {
            await owner.PublishLabAsync(lab, AnswerLab());
            await owner.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial");
        }

        await owner.OpenAsync("/own-labs/" + labs[0]);
        await owner.SubmitAsync($"/own-labs/{labs[0]}/delete");
        Assert.Equal("실습을 삭제했습니다.", owner.Page.QuerySelector(".alert.good")!.TextContent);
        Assert.Equal(2, owner.Page.QuerySelectorAll(".bank-list li").Length);
        string assigned = labs[2];
        var left = await people.Site.DatabaseAsync(async database =>
        {
            await database.Set<Assignment>().Where(row => row.Id == made.Lab.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.Scope, assigned), Token);
            await database.InOneTransactionAsync(
                () => Erasure.AccountAsync(database, ResultWriter.WithoutListeners, ownerId, people.Site.Time.GetUtcNow(), Token), Token);
            return await database.Set<InstructorLab>().Select(row => row.Id).Union(database.Set<LabVersion>().Select(row => row.LabId))
                .ToListAsync(Token);
        });

        Assert.Equal([assigned], labs.Intersect(left));
        await people[Who.Learner].JsonAsync(HttpMethod.Post, $"/labs/{assigned}/sessions");
    }

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Parameter();
}
