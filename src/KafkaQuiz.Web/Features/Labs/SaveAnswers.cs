using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>
/// Keeps what a learner wrote down for a lab's questions. What can be read is kept, each answer by itself; of what cannot it is said why. Numbers are read as
/// quizzes read them. One that is not named stays; one that the lab does not ask for is told, for it would be lost. How
/// often an answer was changed is kept also when it is cleared; see <see cref="AnswerSeen.After"/>.
/// </summary>
internal sealed class SaveAnswers(
    IDurableWriter writer, LabSessions sessions, LabGrading grading, PracticeBenches benches, LabWatches watches, TimeProvider time)
{
    /// <summary>How often it is tried again because the session changed meanwhile: a watch remembers something in it.</summary>
    private const int MostTries = 8;

    /// <param name="Problems">Why an answer was not kept, by its id; empty where all were.</param>
    internal sealed record Result(IReadOnlyDictionary<string, LocalizedText> Problems);

    /// <returns>What came of it, or null where the learner has no such session.</returns>
    public async Task<Result?> HandleAsync(Guid learner, Guid sessionId, IReadOnlyDictionary<string, string?> typed, CancellationToken cancellationToken)
    {
        for (var left = MostTries; ; left--)
        {
            if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return null;
            var problems = typed.Keys.Where(id => run.Lab.Answers.All(asked => asked.Id != id)).ToDictionary(id => id, id => Unasked(id, run.Lab), StringComparer.Ordinal);
            var answers = new Dictionary<string, AnswerSeen>(run.Answers, StringComparer.Ordinal);
            foreach (var asked in run.Lab.Answers)
            {
                if (!typed.TryGetValue(asked.Id, out var text)) continue;
                if (Read(run, asked, text, time.GetUtcNow(), out var answer) is { } problem)
                {
                    problems[asked.Id] = problem;
                    continue;
                }

                // Replacing half a diagnosis, or one in a guided incident, does not count as a change.
                if (run.Lab.Incident is not null && !run.IsDiagnosisLocked) answers.Remove(asked.Id);
                if (AnswerSeen.After(answers.GetValueOrDefault(asked.Id), answer) is { } kept)
                    answers[asked.Id] = run.Exam?.IsLastChange(kept) == true ? kept with { CountsFrom = null } : kept;
            }
            var written = VerdictJson.Write(answers);
            if (written == run.Session.Answers) return new Result(problems);
            var isSaved = await writer.WriteReadCommittedAsync(
                database => LabWrites.SaveAnswersAsync(database, run.Session, written), cancellationToken);
            if (isSaved)
            {
                await GradeAsync(run, cancellationToken);
                return new Result(problems);
            }

            if (left <= 0) throw new DbUpdateConcurrencyException($"Lab session {sessionId} changes too often.");
        }
    }

    /// <returns>Why the answer cannot be kept; null if it can.</returns>
    private static LocalizedText? Read(LabRun run, LabAnswer asked, string? text, DateTimeOffset now, out AnswerSeen? answer)
    {
        var problem = TypedAnswer.Read(asked, text ?? "", now, out answer);
        if (problem is not null || !run.Answers.TryGetValue(asked.Id, out var before) || before.Text == (answer?.Text ?? ""))
            return problem;

        // An incident has few causes and its verdict shows at once, so even one change would let a learner try them in turn.
        if (run.Lab.Incident is not null)
            return run.IsDiagnosisLocked ? new("저장한 답은 바꿀 수 없습니다.", "A saved answer cannot be changed.") : null;

        return run.Exam?.IsLastChange(before) == true
            ? new LocalizedText(
                $"저장하지 않았습니다. 종료 직전에 바꾼 답({before.Text})이 이미 채점되어 다시 바꿀 수 없습니다.",
                $"Not saved. Your change just before the end ({before.Text}) has been graded and is final.")
            : null;
    }

    /// <summary>Has new answers graded without the button. A learner's own cluster is graded only while it is watched.</summary>
    private async Task GradeAsync(LabRun run, CancellationToken cancellationToken)
    {
        var sessionId = run.Session.Id;
        bool needsCluster = run.Lab.Definition.Cluster.Brokers > 0;
        if (needsCluster && (!run.Cluster.IsHosted || await benches.FindAsync(sessionId, makesRoom: true, cancellationToken) is null))
            return;

        // The watch grades a practice cluster, but may put off storing a verdict in which no task's state has changed. The page of an
        // incident shows the stored verdict on a diagnosis, and every answer of an exam must be there for a regrade.
        bool isAlwaysStored = run.Lab.Incident is not null || run.Exam is { IsRunning: true };
        if (needsCluster && !isAlwaysStored) return;
        if (await sessions.OpenAsync(sessionId, cancellationToken) is not { } saved) return;

        var verdict = isAlwaysStored
            ? await grading.LookAsync(saved, LabEvaluationBy.Watch, new StoredEvidence(), cancellationToken)
            : await grading.RefreshAsync(saved, cancellationToken);

        // A changed answer is judged after a delay, and no cluster is there to keep a watch going until then.
        if (!needsCluster && verdict is not null && StableVerdict.IsWaiting(verdict, saved.Answers.Values)) watches.Keep(sessionId);
    }

    private static LocalizedText Unasked(string id, Lab lab)
    {
        var asked = string.Join(", ", lab.Answers.Select(answer => answer.Id));
        return asked.Length == 0
            ? new("이 실습에는 적을 답이 없습니다.", "This lab has no written answers.")
            : new($"이 실습에는 '{id}' 답이 없습니다. 이 실습의 답: {asked}", $"This lab has no answer '{id}'. Its answers: {asked}");
    }

    /// <summary>Why answers cannot be kept, by their ids; those that can are not among them.</summary>
    public static IReadOnlyDictionary<string, LocalizedText> ProblemsOf(LabRun run, IReadOnlyDictionary<string, string?> typed) =>
        (from asked in run.Lab.Answers
         let problem = typed.TryGetValue(asked.Id, out var text) ? Read(run, asked, text, default, out _) : null
         where problem is not null
         select KeyValuePair.Create(asked.Id, problem)).ToDictionary(StringComparer.Ordinal);
}
