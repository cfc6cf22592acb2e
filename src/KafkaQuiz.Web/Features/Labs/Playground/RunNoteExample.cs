using KafkaQuiz.Content;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Playground;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>Runs an example in the playground of its note. Examples build on each other, so those that were skipped run first.</summary>
internal sealed class RunNoteExample(PlaygroundSessions playgrounds, TimeProvider time)
{
    private const string ReachedAnswer = "examples";

    private static readonly TimeSpan SkippedExampleTimeout = TimeSpan.FromSeconds(30);

    private static readonly LocalizedText Stuck = new(
        "앞의 예제가 끝나지 않아 이 예제를 실행하지 못했습니다. ‘노트 처음부터’를 눌러 새 클러스터에서 다시 해 보세요.",
        "An earlier example did not finish, so this one was not run. Press “Restart this note” to get a fresh cluster.");

    /// <summary>Whether the note has an example with this index.</summary>
    public static bool Exists(SectionNote? note, int? index) => index >= 0 && index < note?.In(ContentLanguage.Chosen).Commands.Count;

    public async Task<PlaygroundOutcome> HandleAsync(
        Guid user, PlaygroundSession playground, LabEnvironment bench, int index, CancellationToken cancellationToken)
    {
        var examples = playground.Note!.In(ContentLanguage.Chosen).Commands;
        var row = playgrounds.Query(user).Where(session => session.Id == playground.Id);
        int reached = await CountReachedAsync(row, cancellationToken);
        for (int next = Math.Min(reached, index); ; next++)
        {
            var outcome = await NoteDriver.RunAsync(bench, examples[next]);
            if (outcome.Problem is not null) return outcome;
            if (next >= reached) await SaveReachedAsync(row, next + 1);
            if (next == index) return outcome;
            if (!await TrySettleAsync(bench, cancellationToken)) return new(null, Stuck);
        }
    }

    /// <summary>How many of the note's examples have been entered.</summary>
    private static async Task<int> CountReachedAsync(IQueryable<LabSession> row, CancellationToken cancellationToken) =>
        await row.Select(session => session.Answers).SingleOrDefaultAsync(cancellationToken) is { } answers
            ? (int)(VerdictJson.ReadAnswers(answers).GetValueOrDefault(ReachedAnswer)?.Number ?? 0)
            : 0;

    private Task<int> SaveReachedAsync(IQueryable<LabSession> row, int count)
    {
        string answers = VerdictJson.Write(new Dictionary<string, AnswerSeen> { [ReachedAnswer] = new("", count, time.GetUtcNow()) });
        return row.ExecuteUpdateAsync(set => set.SetProperty(session => session.Answers, answers), CancellationToken.None);
    }

    private static async Task<bool> TrySettleAsync(LabEnvironment bench, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(SkippedExampleTimeout);
        try
        {
            await NoteDriver.SettleAsync(bench, timeout.Token);
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
