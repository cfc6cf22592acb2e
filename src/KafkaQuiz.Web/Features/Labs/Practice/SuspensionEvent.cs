using System.Net.ServerSentEvents;
using System.Text.Json;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>Tells an open workspace whether its cluster is suspended. The data is JSON: the notice, or null while it runs.</summary>
internal static class SuspensionEvent
{
    public static SseItem<string> Running { get; } = Create(null);

    public static SseItem<string> Explain(PracticeBenches benches, Guid owner)
    {
        const int Limit = PracticeBenches.MostOfALearner;
        bool isAtLimit = benches.Awake.Count(bench => bench.Learner == owner) >= Limit;
        string cause = isAtLimit
            ? T($"다른 연습 클러스터를 열어 이 클러스터가 일시 중지되었습니다(계정당 동시에 {Limit}개).",
                $"This cluster is paused because you opened others (an account can run {Limit} at a time).")
            : T("이 클러스터가 일시 중지되었습니다.", "This cluster is paused.");
        string effect = T("데이터는 그대로 있지만, 실행 중이던 명령과 프로그램은 다시 실행해야 합니다.",
            "Its data is kept, but commands and programs that were running must be started again.");
        return Create($"{cause} {effect}");
    }

    private static SseItem<string> Create(string? notice) => new(JsonSerializer.Serialize(notice), "suspension");
}
