using System.Text.Json;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

/// <summary>What the tests of instructors' labs do through the API.</summary>
internal static class OwnLabSteps
{
    public const string Id = "own-0123456789abcdef";

    /// <summary>A lab on one broker. Its solution begins at line 12.</summary>
    public static string ClusterLab(string solution) => $$"""
        title: 주문 토픽
        section: "3.1"
        minutes: 5
        cluster: { brokers: 1 }
        page: { ko: 토픽이 필요합니다. }
        tasks:
          - id: create
            points: 1
            ask: {{BankSteps.Secret}} 파티션이 3개인 orders 토픽을 만드세요.
            check: { topic-partitions: { topic: orders, equals: 3 } }
        solution:
          - {{solution}}

        """;

    /// <summary>A lab without a cluster, which is quick to check and to do.</summary>
    public static string AnswerLab(string ask = "첫째 질문") => $$"""
        title: 기본 포트
        section: "3.1"
        minutes: 5
        cluster: { brokers: 0 }
        page: {{BankSteps.Secret}}
        answers:
          - { id: port, kind: number, ask: 포트 }
        tasks:
          - { id: port, points: 1, ask: {{ask}}, check: { answer-number: { answer: port, equals: 9092 } } }
        solution:
          - answer: { answer: port, value: "9092" }

        """;

    /// <summary>Solves an <see cref="AnswerLab"/> in the learner's session of it.</summary>
    public static async Task AnswerAsync(TestBrowser learner, string lab)
    {
        string session = $"/lab-sessions/{(await learner.JsonAsync(HttpMethod.Post, $"/labs/{lab}/sessions", new { })).GetProperty("id")}";
        await learner.JsonAsync(HttpMethod.Put, session + "/answers", new { answers = new { port = "9092" } });
        await learner.JsonAsync(HttpMethod.Post, session + "/evaluations");
    }

    public static async Task<string> CreateLabAsync(this TestBrowser browser) =>
        (await browser.JsonAsync(HttpMethod.Post, "/own-labs", new { })).GetProperty("id").GetString()!;

    public static Task<JsonElement> PublishLabAsync(this TestBrowser browser, string lab, string yaml, int revision = 1) =>
        browser.JsonAsync(HttpMethod.Put, $"/own-labs/{lab}", new { yaml, revision, publish = true });

    /// <summary>Reloads the page of a lab's test until the test has ended.</summary>
    public static Task AwaitTestAsync(this TestBrowser browser, string lab) => Patience.UntilAsync(
        async () => (await browser.OpenAsync($"/own-labs/{lab}/test")).QuerySelector("[data-test-running]") is null,
        "the end of the lab's test",
        TimeSpan.FromMilliseconds(250));

    /// <returns>The assignment's address.</returns>
    public static async Task<string> AssignLabAsync(this TestBrowser browser, NewClass made, string lab, bool draft = false)
    {
        string address = $"/classes/{made.Class.Id}/assignments";
        var assignment = await browser.JsonAsync(HttpMethod.Post, address, new { what = "lab:" + lab, draft });
        return $"{address}/{assignment.GetProperty("id").GetGuid()}";
    }
}
