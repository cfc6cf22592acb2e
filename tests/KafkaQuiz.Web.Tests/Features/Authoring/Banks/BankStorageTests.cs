using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Authoring.Banks.BankSteps;
using static KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs.OwnLabSteps;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Banks;

/// <summary>Instructors' questions and labs are wherever the database is: on every node, in a backup, and after a move.</summary>
[Trait("Category", "Slow")]
public sealed class BankStorageTests
{
    private static readonly byte[] Png = [0x89, 0x50, 0x4E, 0x47, 0, 255];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task What_is_published_on_one_node_is_served_by_another_that_had_the_version_before()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var first = nodes.First.Browser();
        var written = await WriteAsync(nodes.First, first);
        var second = nodes.Second.Browser();
        await second.SignInAsync(written.Email);
        await AssertServedAsync(second, written, "처음");

        string yaml = QuestionWithImage(written.Figure, "고친");
        await first.JsonAsync(HttpMethod.Put, $"/banks/{written.Bank}/questions/leader", new { yaml, revision = 1, publish = true });
        await first.PublishLabAsync(written.Lab, AnswerLab("고친 과제"), revision: 2);

        await AssertServedAsync(second, written, "고친");
    }

    [Fact]
    public async Task A_backup_restores_banks_and_labs_on_another_server()
    {
        await using var source = new TestSite();
        var written = await WriteAsync(source, source.Browser());
        await using var target = new TestSite();
        string backup = Path.Combine(target.Data, "source.db");

        await ServerBackup.SaveAsync(Engine(source), backup, Token);
        await ServerBackup.RestoreAsync(Engine(target), backup, Path.Combine(target.Data, "backups"), target.Time.GetUtcNow(), Token);

        var browser = target.Browser();
        await browser.SignInAsync(written.Email);
        await AssertServedAsync(browser, written, "처음");
    }

    [Fact]
    public async Task A_running_server_serves_the_version_of_a_restored_backup()
    {
        await using var site = new TestSite();
        var browser = site.Browser();
        var written = await WriteAsync(site, browser);
        string backup = Path.Combine(site.Data, "earlier.db");
        await ServerBackup.SaveAsync(Engine(site), backup, Token);
        string yaml = QuestionWithImage(written.Figure, "고친");
        await browser.JsonAsync(HttpMethod.Put, $"/banks/{written.Bank}/questions/leader", new { yaml, revision = 1, publish = true });
        await browser.JsonAsync(HttpMethod.Post, written.Exam + "/try");

        await ServerBackup.RestoreAsync(Engine(site), backup, Path.Combine(site.Data, "backups"), site.Time.GetUtcNow(), Token);

        await AssertServedAsync(browser, written, "처음");
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task A_move_takes_banks_and_labs_to_PostgreSQL()
    {
        await using var source = new TestSite();
        var written = await WriteAsync(source, source.Browser());
        string database = await (await PostgreSqlServer.SharedAsync(Token)).CreateDatabaseAsync(Token);
        await using var target = new TestSite().With("KAFKAQUIZ_DATABASE", database);

        await DatabaseMove.RunAsync(Engine(source), Engine(target), replace: true, null, Token);

        var browser = target.Browser();
        await browser.SignInAsync(written.Email);
        await AssertServedAsync(browser, written, "처음");
    }

    private static IDatabaseEngine Engine(TestSite site) => site.Services.GetRequiredService<IDatabaseEngine>();

    private static string QuestionWithImage(string figure, string word) =>
        Yaml("leader").Replace(BankSteps.Secret, word + " 질문", StringComparison.Ordinal) + $"figure: {figure}\nfigure-alt: 브로커";

    /// <summary>Signs up an instructor, who publishes a lab and a question with an image, and makes an exam of the question.</summary>
    private static async Task<Written> WriteAsync(TestSite site, TestBrowser instructor)
    {
        await ClassPeople.AccountAsync(site, instructor, Roles.Instructor);
        string email = (await instructor.JsonAsync(HttpMethod.Get, "/me")).GetProperty("email").GetString()!;
        string bank = await instructor.CreateBankAsync();
        string figure = (await instructor.UploadToApiAsync($"/banks/{bank}/images", Png)).GetProperty("figure").GetString()!;
        await instructor.JsonAsync(
            HttpMethod.Put, $"/banks/{bank}/questions/leader", new { yaml = QuestionWithImage(figure, "처음"), publish = true });
        string lab = await instructor.CreateLabAsync();
        await instructor.PublishLabAsync(lab, AnswerLab("처음 과제"));

        var classroom = await instructor.JsonAsync(HttpMethod.Post, "/classes", new { name = "분산 시스템" });
        string assignments = $"/classes/{classroom.GetProperty("id").GetGuid()}/assignments";
        var exam = await instructor.JsonAsync(
            HttpMethod.Post, assignments, new { what = "questions", questions = new { pick = new[] { bank + "/leader" } } });
        return new(email, bank, figure, lab, $"{assignments}/{exam.GetProperty("id").GetGuid()}");
    }

    private static async Task AssertServedAsync(TestBrowser instructor, Written written, string word)
    {
        var attempt = (await instructor.JsonAsync(HttpMethod.Post, written.Exam + "/try")).GetProperty("attempt").GetGuid();
        var page = await instructor.OpenAsync($"/attempts/{attempt}");
        Assert.Contains(word + " 질문", instructor.Text, StringComparison.Ordinal);
        var image = new Uri(page.QuerySelector("figure img")!.GetAttribute("src")!, UriKind.Relative);
        Assert.Equal(Png, await instructor.Http.GetByteArrayAsync(image, Token));

        await instructor.JsonAsync(HttpMethod.Post, $"/labs/{written.Lab}/sessions", new { restart = true });
        await instructor.OpenAsync("/labs/" + written.Lab);
        Assert.Contains(word + " 과제", instructor.Text, StringComparison.Ordinal);
        await instructor.OpenAsync($"/own-labs/{written.Lab}/versions");
        Assert.Contains("버전 1", instructor.Text, StringComparison.Ordinal);
    }

    private sealed record Written(string Email, string Bank, string Figure, string Lab, string Exam);
}
