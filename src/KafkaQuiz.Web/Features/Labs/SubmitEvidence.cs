using System.Text.Json;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Clusters;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>
/// Takes evidence that <c>./kafkaquiz lab check</c> collected on a machine that this server cannot reach, and grades it as its own looks. It is stored as
/// self-reported. The first is the lab's start. Times are the server's, so that what must hold for seconds is measured here.
/// </summary>
internal sealed class SubmitEvidence(LabSessions sessions, LabGrading grading, TimeProvider time)
{
    /// <summary>Most bytes taken: evidence is bounded by its collector, and this is above what it may grow to.</summary>
    public const int MostBytes = 4 * 1024 * 1024;

    /// <summary>A little more: what is above is refused here, with a word on why.</summary>
    public static readonly BodyLimit Limit = new(MostBytes + (64 * 1024));

    /// <summary>Between two submissions of one run: looks of before are not told to be older.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(10);

    /// <summary>What is missing is refused here, not met by a check.</summary>
    private static readonly JsonSerializerOptions Strict = new(EvidenceJson.Options) { RespectNullableAnnotations = true };

    internal readonly union Result(LabVerdict, Refusal, Missing);

    public async Task<Result> HandleAsync(Guid learner, Guid sessionId, Stream body, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return new Missing();
        if (OwnLab.IsOwn(run.Session.LabId))
        {
            // Its checks are private, and lab check would need them on the learner's computer.
            return new Refusal(new(
                "강사가 만든 실습은 lab check로 제출할 수 없습니다. 실습 화면에서 클러스터를 고르세요.",
                "An instructor's lab cannot be submitted with lab check. Choose a cluster on the lab's page."));
        }

        if (run.Lab.Incident is not null) return new Refusal(ConnectCluster.WhyOnlyPractice(run.Lab.Definition));
        // A history is recorded by the server. One that is sent in could say anything.
        if (run.Lab.Program is not null) return new Refusal(ConnectCluster.WhyOnlyPractice(run.Lab.Definition));
        // The command line knows nothing of the rules, so it collects no evidence for them.
        if (run.Lab.Tasks.Any(task => task.Id == AttachedRules.TaskId))
            return new Refusal(ConnectCluster.WhyOnlyPractice(run.Lab.Definition));
        if (run.Cluster.CanCollect)
        {
            return new Refusal(new(
                "이 세션은 서버가 직접 또는 릴레이로 클러스터를 읽어 채점하므로 lab check가 필요 없습니다. 그래도 쓰려면 실습 화면에서 연결을 끊은 뒤 다시 보내세요.",
                "The server reads this session's cluster itself, directly or through the relay, so you do not need lab check. "
                    + "To use it anyway, disconnect the cluster on the lab page, then submit again."));
        }
        if (await ReadAsync(body, cancellationToken) is not { } text)
        {
            return new Refusal(
                new(
                    $"채점 근거가 {MostBytes / 1024 / 1024} MiB를 넘어 받을 수 없습니다. 파티션과 컨슈머가 더 적은 새 클러스터에서 다시 실행하세요.",
                    $"The evidence exceeds the limit of {MostBytes / 1024 / 1024} MiB. Run it again on a fresh cluster with fewer partitions and consumers."),
                StatusCodes.Status413PayloadTooLarge);
        }
        if (Parse(text) is not { } evidence || !CanBeGraded(run, evidence))
        {
            return new Refusal(new(
                "채점 근거를 읽을 수 없습니다. 서버와 같은 버전의 kafkaquiz로 `lab check`를 다시 실행하세요.",
                "The evidence cannot be read. Run `lab check` again with the same kafkaquiz version as the server."));
        }
        var verdict = await grading.JudgeAsync(run, Timed(evidence), LabEvaluationBy.SelfReported, null, cancellationToken);
        return verdict is null ? new Missing() : verdict;
    }

    /// <summary>At the server's time; looks that were taken since the last submission keep their distance from this one.</summary>
    private ClusterEvidence Timed(ClusterEvidence evidence)
    {
        var now = time.GetUtcNow();
        return evidence with
        {
            TakenAt = now,
            Earlier = evidence.Earlier is { } earlier
                ? [.. earlier.Select(look => look with { TakenAt = now.AddTicks(-Math.Clamp((evidence.TakenAt - look.TakenAt).Ticks, 0, LongestPause.Ticks)) })]
                : null,
        };
    }

    /// <summary>Grades once without storing: what was made up may lack what checks rely on.</summary>
    private static bool CanBeGraded(LabRun run, ClusterEvidence evidence)
    {
        try
        {
            LabGrader.Grade(run.Elsewhere, run.Baseline ?? evidence, run.Memory, evidence with { Answers = run.Answers });
            return true;
        }
        catch (Exception fault) when (fault is NullReferenceException or ArgumentException or InvalidOperationException or KeyNotFoundException or OverflowException or FormatException)
        {
            return false;
        }
    }

    /// <returns>Null where it is too large.</returns>
    private static async Task<ReadOnlyMemory<byte>?> ReadAsync(Stream body, CancellationToken cancellationToken)
    {
        var text = new MemoryStream();
        var buffer = new byte[16 * 1024];
        while (await body.ReadAsync(buffer, cancellationToken) is > 0 and var read)
        {
            if (text.Length + read > MostBytes) return null;
            text.Write(buffer, 0, read);
        }
        return text.GetBuffer().AsMemory(0, (int)text.Length);
    }

    private static ClusterEvidence? Parse(ReadOnlyMemory<byte> text)
    {
        try
        {
            var evidence = JsonSerializer.Deserialize<ClusterEvidence>(text.Span, Strict);
            return evidence is { Cluster: not null, Earlier: null or { Count: <= EvidenceLimits.EarlierLooks } } ? evidence : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
