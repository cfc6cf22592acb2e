using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.Replays.Replay;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>The course from its first quiz to its completion, in a browser: somebody who knows the answers gets there with what the pages offer.</summary>
[Trait("Category", "External")]
public sealed class WholeCourseTests(Chromium chromium, SharedServer shared)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Nine_quizzes_and_the_required_labs_complete_the_course()
    {
        var content = ContentLoader.Load(Repository.Root).Content!;
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync();
        var page = await profile.NewPageAsync();

        Assert.Equal(9, content.Course.Chapters.Count);
        foreach (var chapter in content.Course.Chapters) await NamedAsync($"chapter {chapter.Number}", PassQuizAsync(page, server, shared.Data, content, $"{chapter.Number}"));
        await page.GotoAsync($"{server.Address}");
        await Expect(page.Locator("main")).Not.ToContainTextAsync("코스를 완료했습니다");

        Assert.Equal(21, content.Course.Completion.RequiredLabs.Count);
        foreach (var lab in content.Course.Completion.RequiredLabs) await NamedAsync(lab, DoLabAsync(page, server, shared.Data, content.Labs.Single(one => one.Id == lab)));
        await page.GotoAsync($"{server.Address}");
        await Expect(page.Locator("main")).ToContainTextAsync("코스를 완료했습니다");
        await page.AssertNoViolationsAsync();
        await GetCertificateAsync(page);

        await page.GotoAsync($"{server.Address}attempts");
        await Expect(page.Locator(".history > li")).ToHaveCountAsync(content.Course.Chapters.Count);
        await page.LookOnPhonesAsync();
    }

    /// <summary>A guest signs up with all that was done, confirms a name and has a certificate that a stranger can check.</summary>
    private static async Task GetCertificateAsync(IPage page)
    {
        await page.GetByRole(AriaRole.Link, new() { Name = "수료증 보기" }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "가입하고 수료증 받기" }).ClickAsync();
        await page.Locator("[name=email]").FillAsync(SharedServer.NewEmail("graduate"));
        await page.Locator("[name=name]").FillAsync("홍길동");
        await page.Locator("[name=password]").FillAsync("맑은 물이 흐르는 골짜기 27");
        await page.Locator("[name=consent]").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "가입하기" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "이 이름으로 수료증 발급" }).ClickAsync();
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByRole(AriaRole.Link, new() { Name = "수료증 내려받기(PDF)" }).ClickAsync());
        Assert.EndsWith(".pdf", download.SuggestedFilename, StringComparison.Ordinal);
        await page.AssertNoViolationsAsync();
        await page.Locator("#certificate dd a").ClickAsync();
        await Expect(page.Locator("main")).ToContainTextAsync("유효한 수료증입니다");
        await page.AssertNoViolationsAsync();
    }

    /// <summary>A failure says where in the course it happened.</summary>
    private static async Task NamedAsync(string part, Task work)
    {
        try
        {
            await work;
        }
        catch (Exception fault)
        {
            throw new InvalidOperationException($"{part}: {fault.Message}", fault);
        }
    }

    private static async Task PassQuizAsync(IPage page, ServerProcess server, string data, CourseContent content, string chapter)
    {
        await page.GotoAsync($"{server.Address}chapters/{chapter}");
        await page.GetByRole(AriaRole.Button, new() { Name = "퀴즈 시작" }).ClickAsync();
        await page.WaitForURLAsync("**/attempts/*");
        var shown = await ShownToLearner.QuestionsAsync(data, Guid.Parse(new Uri(page.Url).Segments[^1]));
        foreach (var (at, (question, seed)) in shown.Index()) await AnswerAsync(page, at + 1, content.Questions.Single(one => one.Id == question).Vary(seed));
        await page.GetByRole(AriaRole.Button, new() { Name = "검토하고 제출하기" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "제출" }).ClickAsync();
        await Expect(page.Locator("main")).ToContainTextAsync("100%");
    }

    /// <summary>Fills in a right answer, field by field as it stands in the page.</summary>
    private static async Task AnswerAsync(IPage page, int position, QuestionVariant variant)
    {
        var right = variant.RightResponse();
        if (variant is OrderingVariant ordering)
        {
            var items = page.Locator($"#q{position} [data-order] > li");
            foreach (var (place, item) in ordering.InOrder.Index())
            {
                var mine = items.Filter(new() { Has = page.Locator($"select[name='q{position}.position.{item.Key}']") });
                while (await mine.EvaluateAsync<int>("li => [...li.parentElement.children].indexOf(li)") > place) await mine.Locator("[data-move=up]").ClickAsync();
            }
            if (await page.Locator($"#q{position} [data-keep-order]").IsVisibleAsync()) await page.Locator($"#q{position} [data-keep-order]").ClickAsync();
            return;
        }
        foreach (var field in right.Names)
        {
            foreach (var (slot, value) in right[field].Index())
            {
                var inputs = page.Locator($"[name=\"q{position}.{field}\"]");
                if (await inputs.First.GetAttributeAsync("type") is "radio" or "checkbox") await page.Locator($"[name=\"q{position}.{field}\"][value=\"{value}\"]").CheckAsync();
                else if (await inputs.First.EvaluateAsync<string>("input => input.tagName") == "SELECT") await inputs.Nth(slot).SelectOptionAsync(value);
                else await inputs.First.FillAsync(value);
            }
        }
    }

    private static async Task DoLabAsync(IPage page, ServerProcess server, string data, LabDefinition definition)
    {
        await page.GotoAsync($"{server.Address}labs/{definition.Id}");
        await page.GetByRole(AriaRole.Button, new() { Name = "연습 클러스터로 시작" }).ClickAsync();
        await Expect(page.Locator("#line")).ToBeVisibleAsync();
        var action = await page.Locator("form[action$='/evaluate']").First.GetAttributeAsync("action");
        var session = Guid.Parse(action!.Split('/')[^2]);
        var lab = definition.For(await ShownToLearner.LabAsync(data, session));
        await using var cluster = new PracticeInBrowser(page, session, lab);
        await using var look = new LabLook(lab, cluster);
        await look.GradeAsync(Cancel);
        await using (var runner = new StepRunner(cluster, look))
        {
            foreach (var step in lab.Solution)
            {
                await DoAsync(step, page, lab, cluster, look, runner);
                // People leave the page time to see what they did; whoever is as quick as this asks for it.
                await page.GradeAsync();
            }
        }
        await Expect(page.Locator("#verdict")).ToContainTextAsync("실습을 완료했습니다");
    }

    private static Task DoAsync(LabStep step, IPage page, Lab lab, PracticeInBrowser cluster, LabLook look, StepRunner runner) => step switch
    {
        // A practice cluster's journal knows it, so that its page does not ask.
        Answer answer when lab.Answers.Any(one => one.Id == answer.Id && one.OnlyOwn) => Task.CompletedTask,
        Answer answer => WriteAnswerAsync(page, lab, answer, look),
        // On a machine of one's own the addresses are the machine's: only its terminal knows them.
        WaitFor when lab.Servers.Count > 0 => cluster.UntilRunningAsync(lab.Solution.OfType<ConsoleStep>().Count(started => started.Run.StartsWith("kafka-server-start", StringComparison.Ordinal)), Cancel),
        CreateTopic topic when lab.Servers.Count > 0 =>
            cluster.TypeAsync($"kafka-topics.sh --bootstrap-server {lab.Servers[0]} --create --topic {topic.Topic} --partitions {topic.Partitions} --replication-factor {topic.ReplicationFactor}", Cancel),
        Produce records when lab.Servers.Count > 0 => cluster.TypeAsync($"echo {records.Value} | kafka-console-producer.sh --bootstrap-server {lab.Servers[0]} --topic {records.Topic}", Cancel),
        _ => runner.RunAsync(step, Cancel),
    };

    private static async Task WriteAnswerAsync(IPage page, Lab lab, Answer answer, LabLook look)
    {
        var value = answer.Value ?? await look.FindAsync(answer.Fact!, answer.Plus, Cancel);
        var name = $"#answers [name=\"answer-{answer.Id}\"]";
        if (lab.Answers.Single(one => one.Id == answer.Id).Kind == AnswerKind.Choice) await page.Locator($"{name}[value=\"{value}\"]").CheckAsync();
        else await page.Locator(name).FillAsync(value);
        await page.GetByRole(AriaRole.Button, new() { Name = "답 저장" }).ClickAsync();
        await Expect(page.Locator("#answers")).ToContainTextAsync("저장됨");
    }
}
