using KafkaQuiz.Console;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Workbench.Security;

namespace KafkaQuiz.Workbench;

/// <summary>Runs a lab's whole setup on a new workbench: what <see cref="LabSetup"/> does, and files, commands, brokers and time.</summary>
public static class PracticeSetup
{
    private static readonly TimeSpan ScriptTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Longer than a broker's session, so that the cluster has noticed a failure or a return before the next step.</summary>
    private static readonly TimeSpan FailoverTime = TimeSpan.FromSeconds(20);

    /// <exception cref="InvalidOperationException">A step failed. The message is for the lab's author, and may hold secrets.</exception>
    /// <exception cref="NotGradableException">The cluster cannot be reached.</exception>
    public static async Task<SetupResult> RunAsync(
        Lab lab, LabEnvironment bench, ClusterTarget target, EgressPolicy policy, CancellationToken cancel)
    {
        await LabUsers.CreateAsync(bench, lab.Users);

        // The learner gets the files, but not the variables, jobs or current folder. Without a machine no server can be started.
        await using var sibling = bench.Terminal.Session.CreateSibling();
        await using var console = new ConsoleSession(sibling.Cluster)
        {
            Client = lab.Users.Count > 0 ? sibling.Client with { GraderKey = bench.GraderAccess.Key } : sibling.Client,
            Files = sibling.Files,
            Budget = sibling.Budget,
            Time = bench.Time,
            Language = sibling.Language,
        };
        await using var commands = new ConsoleSteps(bench, console);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        if (lab.HasScriptedSetup) limit.CancelAfter(ScriptTimeout);
        var clock = lab.HasScriptedSetup ? bench.Time : TimeProvider.System;
        try
        {
            return await LabSetup.RunAsync(lab, target with { Access = bench.GraderAccess }, policy, RunStepAsync, clock, limit.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new InvalidOperationException($"The setup did not end within {ScriptTimeout.TotalSeconds} s.");
        }
        catch (InvalidOperationException error) when (lab.Users.Count > 0)
        {
            // The message quotes the command and its output, and the server logs it.
            var masked = new InvalidOperationException(CredentialMask.Apply(error.Message));
            foreach (object key in error.Data.Keys) masked.Data[key] = error.Data[key];
            throw masked;
        }

        async Task RunStepAsync(LabStep step)
        {
            switch (step)
            {
                case WriteFile file:
                    console.Files.Write(file.Path, file.Text);
                    break;
                case Advance advance:
                    await bench.Machine.AdvanceAsync(advance.Span).WaitAsync(limit.Token);
                    break;
                case BrokerStep { Broker: { } broker } change:
                    await bench.ActAsync(change.Action, broker).WaitAsync(limit.Token);
                    await bench.Machine.AdvanceAsync(FailoverTime + lab.Definition.Cluster.CatchUpTime).WaitAsync(limit.Token);
                    break;
                case ConsoleStep command:
                    await RunCommandAsync(command, commands, string.Join(',', LabEnvironment.AddressesOf(lab)), limit.Token);
                    break;
                default:
                    throw new InvalidOperationException($"{step.GetType().Name} is no step of a setup.");
            }
        }
    }

    private static async Task RunCommandAsync(ConsoleStep step, ConsoleSteps commands, string servers, CancellationToken cancel)
    {
        bool isInTime = await commands.RunAsync(step, BootstrapOption.AddTo(step.Run, servers), cancel);
        cancel.ThrowIfCancellationRequested();

        // Every learner would wait for it.
        if (!isInTime) throw new InvalidOperationException($"{step.Run} did not end within {step.Seconds} s.");
    }
}
