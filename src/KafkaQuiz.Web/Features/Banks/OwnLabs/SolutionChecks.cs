using KafkaQuiz.Bench;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Languages;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Banks.OwnLabs;

/// <summary>Checks the solutions of instructors' labs, one at a time on each node and each for a limited time.</summary>
internal sealed class SolutionChecks(TimeSpan timeout, EvidenceTimeouts? grading = null) : IDisposable
{
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(60);

    private readonly SemaphoreSlim _turn = new(1);

    /// <returns>Why the solution does not pass, in the reader's language; empty if it does.</returns>
    public async Task<IReadOnlyList<string>> RunAsync(LabDefinition lab, CancellationToken cancellationToken)
    {
        if (!await _turn.WaitAsync(timeout / 2, cancellationToken))
            return [T("다른 실습을 검사하고 있습니다. 잠시 후 다시 게시하세요.", "Another lab is being checked. Publish again in a minute.")];

        try
        {
            // A client that is stuck in a request notices its token late. The answer does not wait for it, but the next check does.
            var check = Task.Run(() => RunInTurnAsync(lab, cancellationToken), CancellationToken.None);
            return await check.WaitAsync(timeout, cancellationToken);
        }
        catch (Exception error) when (error is TimeoutException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            return
            [
                T($"풀이가 {timeout.TotalSeconds:0}초 안에 끝나지 않았습니다. 끝나지 않는 명령이나 성립하지 않는 `wait`가 있는지 확인하세요.",
                    $"The solution did not finish within {timeout.TotalSeconds:0} s. Look for a command or `wait` that never finishes."),
            ];
        }
    }

    public void Dispose() => _turn.Dispose();

    private async Task<IReadOnlyList<string>> RunInTurnAsync(LabDefinition lab, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(timeout);
        try
        {
            var failures = await SolutionCheck.RunAsync(lab, grading ?? EvidenceTimeouts.Default, limit.Token);
            limit.Token.ThrowIfCancellationRequested();
            return [.. failures.Select(failure => failure.Shown())];
        }
        catch (Exception error) when (limit.IsCancellationRequested)
        {
            // A step that is cut off fails with whatever its client throws.
            throw new OperationCanceledException("The check was stopped.", error);
        }
        finally
        {
            _turn.Release();
        }
    }
}
