using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Workbench.Playground;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>Carries out a press of a button in the user's playground.</summary>
internal sealed class ActInPlayground(
    PlaygroundSessions playgrounds, PracticeBenches benches, RunNoteExample examples, StartPlayground start)
{
    private static readonly TimeSpan CommandWait = TimeSpan.FromSeconds(3);

    /// <returns>Null if the user has no such playground. A request with the same <c>sent</c> id is carried out once.</returns>
    public async Task<PlaygroundOutcome?> HandleAsync(
        Guid user, Guid session, PlaygroundAction request, Guid? sent, CancellationToken cancellationToken)
    {
        if (await playgrounds.FindAsync(user, session, cancellationToken) is not { } playground) return null;
        var action = request.Parse(playground.Scene);
        bool isExample = request.Action == PlaygroundAction.RunExample && RunNoteExample.Exists(playground.Note, request.Step);
        if (action is null && !isExample) return new(null, request.DescribeError());
        int? typedStep = request.Action == PlaygroundAction.TypeStep ? request.Step : null;
        if (typedStep is { } index && action is SceneAction.Run run
            && LevelMistakes.FindBeforeRunning(playground.Scene!.Steps[index].Parts, run.Command) is { } mistake)
            return new(null, mistake);
        if (await benches.FindAsync(session, makesRoom: true, cancellationToken) is not { } bench) return new(null, StartPlayground.NoRoom);

        // The previous button's command is usually about to end.
        await WaitForPromptAsync(bench, cancellationToken);
        if (!bench.Take(sent)) return new(null, null);
        if (typedStep is { } tried && !playground.DoneSteps.Contains(tried))
        {
            if (playground.TriedSteps.Contains(tried))
            {
                var retried = await RetryAsync(user, playground, request, sent, cancellationToken);
                if (retried?.Problem is not null) bench.Release(sent);
                return retried;
            }

            // Before it runs, because a command whose request is abandoned changes the cluster too.
            await playgrounds.MarkStepTriedAsync(user, session, tried, cancellationToken);
        }

        try
        {
            var outcome = action is null
                ? await examples.HandleAsync(user, playground, bench.Bench, request.Step.GetValueOrDefault(), cancellationToken)
                : await ActAsync(playground.Scene, bench, request, action, cancellationToken);
            if (outcome.Problem is not null) bench.Release(sent);
            else if (request is { Action: "step" or PlaygroundAction.TypeStep, Step: { } step })
                await playgrounds.MarkStepDoneAsync(user, playground, step, CancellationToken.None);
            return outcome;
        }
        catch (ObjectDisposedException) when (!ReferenceEquals(benches.FindAwake(session), bench))
        {
            // The bench went to sleep at this moment. The next lookup wakes it.
            return await HandleAsync(user, session, request, sent, cancellationToken);
        }
    }

    /// <summary>A command that missed its goal may have done anything, so the next gets a new cluster, at the same step.</summary>
    private async Task<PlaygroundOutcome?> RetryAsync(
        Guid user, PlaygroundSession spoiled, PlaygroundAction request, Guid? sent, CancellationToken cancellationToken)
    {
        if (await start.HandleAsync(user, spoiled.Scene, null) is { } problem) return new(null, problem);
        var fresh = await playgrounds.FindCurrentAsync(user, CancellationToken.None);
        if (fresh is null || fresh.Id == spoiled.Id || fresh.Scene?.Id != spoiled.Scene?.Id) return null;

        if (spoiled.Prediction is { } choice) await playgrounds.PredictAsync(user, fresh.Id, choice, CancellationToken.None);
        foreach (int done in spoiled.DoneSteps) await HandleAsync(user, fresh.Id, new("step", Step: done), null, CancellationToken.None);
        return await HandleAsync(user, fresh.Id, request, sent, cancellationToken);
    }

    private static Task<PlaygroundOutcome> ActAsync(
        PlaygroundScene? scene, PracticeBench bench, PlaygroundAction request, SceneAction action, CancellationToken cancellationToken)
    {
        if (scene?.Level is null) return PlaygroundDriver.ActAsync(bench.Bench, action);
        if (request.Action == PlaygroundAction.Flow) return LevelDriver.FlowAsync(bench.Bench, cancellationToken);

        var step = request.Action is "step" or PlaygroundAction.TypeStep ? scene.Steps[request.Step.GetValueOrDefault()] : null;
        return LevelDriver.PlayAsync(bench.Bench, bench.Policy, action, step, cancellationToken);
    }

    /// <summary>Waits a moment for the running command, but not for one that goes on.</summary>
    public static Task WaitForPromptAsync(PracticeBench bench, CancellationToken cancellationToken) =>
        Task.WhenAny(bench.Bench.Terminal.WhenIdle, Task.Delay(CommandWait, cancellationToken));
}
