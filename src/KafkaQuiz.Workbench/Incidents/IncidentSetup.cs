using KafkaQuiz.Console;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Practice.Applications;

namespace KafkaQuiz.Workbench.Incidents;

/// <summary>Plays the time before an incident's ticket on a fresh workbench, in virtual time.</summary>
public static class IncidentSetup
{
    /// <summary>Starts the service, lets the cause happen, and opens the ticket.</summary>
    /// <param name="bench">Started with <see cref="LabEnvironmentOptions.For(Lab)"/>.</param>
    /// <param name="lab">An incident.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="InvalidOperationException">A command of the incident failed, or the bench is not fresh.</exception>
    public static async Task RunAsync(LabEnvironment bench, Lab lab, CancellationToken cancel)
    {
        var (service, cause) = lab.Incident ?? throw new ArgumentException("The lab is not an incident.", nameof(lab));
        var servers = string.Join(',', LabEnvironment.AddressesOf(lab));
        foreach (var command in service.Setup)
            await RunCommandAsync(bench, command, servers, cancel);

        var plan = CreatePlan(service, unchecked((int)lab.Seed), servers);
        foreach (var application in plan.Applications)
            bench.Terminal.Session.Files.Write(IncidentBench.SettingsPath(application.Name), application.Settings);
        var simulation = await PracticeSimulation.StartAsync(bench.Machine, plan);
        bench.Incident = new IncidentBench(bench, simulation);

        var remaining = service.History;
        foreach (var timed in cause.Timeline)
        {
            if (timed.Before < remaining)
            {
                await bench.Machine.AdvanceAsync(remaining - timed.Before).WaitAsync(cancel);
                remaining = timed.Before;
            }

            await HappenAsync(bench, simulation, timed, servers, cancel);
        }

        await bench.Machine.AdvanceAsync(remaining).WaitAsync(cancel);
        await simulation.OpenTicketAsync();
    }

    /// <summary>Runs a line outside the transcript. Each of Kafka's tools that needs the cluster's address gets it.</summary>
    /// <exception cref="InvalidOperationException">It failed.</exception>
    internal static async Task RunCommandAsync(LabEnvironment bench, string command, string servers, CancellationToken cancel)
    {
        var line = BootstrapOption.AddTo(command, servers);
        await using var output = new StringWriter();
        var writer = TextWriter.Synchronized(output);
        var exitCode = await KafkaConsole.RunAsync(line, bench.Terminal.Session, new ConsoleStreams(writer, writer), cancel);
        cancel.ThrowIfCancellationRequested();
        if (exitCode != 0)
            throw new InvalidOperationException($"{command} ended with {exitCode}: {output}");
    }

    private static async Task HappenAsync(
        LabEnvironment bench, PracticeSimulation simulation, IncidentEvent timed, string servers, CancellationToken cancel)
    {
        foreach (var command in timed.Commands)
            await RunCommandAsync(bench, command, servers, cancel);
        foreach (var node in timed.Kills)
            await bench.ActAsync(BrokerAction.Kill, node);
        if (timed.Poison is { } producer)
            await simulation.SendPoisonAsync(producer);
        if (timed.Traffic is { } changed)
        {
            var traffic = new Traffic(changed.PerMinute)
            {
                HotKey = changed.HotKey,
                HotPercent = changed.HotPercent,
                LargeEvery = changed.LargeEvery,
                LargeBytes = changed.LargeBytes,
            };
            await simulation.SetTrafficAsync(changed.Application, traffic);
        }

        // The log of the last `kafka-server-start -daemon` would show which broker the incident touched.
        bench.Terminal.Session.Files.Delete(IncidentBench.LogFolder + "/kafkaServer.out");
    }

    private static SimulationPlan CreatePlan(IncidentService service, int seed, string servers) =>
        new(seed, service.Topic, [.. service.Applications.Select(application => CreatePlan(application, servers))])
        {
            MaxDelay = service.MaxDelay,
            IsOrdered = service.IsOrdered,
            IsIdempotent = service.IsIdempotent,
            Customers = service.Customers,
            BrokerCapacity = service.BrokerCapacity,
            DiskBytes = service.DiskBytes,
        };

    private static ApplicationPlan CreatePlan(IncidentApplication application, string servers)
    {
        var settings = $"bootstrap.servers={servers}\n" + string.Concat(application.Settings.Select(pair => $"{pair.Key}={pair.Value}\n"));
        var role = Enum.Parse<ApplicationRole>(application.Role, ignoreCase: true);
        return new ApplicationPlan(application.Name, role, application.Instances, settings)
        {
            ProcessingMilliseconds = application.ProcessingMilliseconds,
            Traffic = new Traffic(application.PerMinute),
        };
    }
}
