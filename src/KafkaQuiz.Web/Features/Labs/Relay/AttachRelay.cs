using KafkaQuiz.Content;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Labs.Clusters;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>
/// Gets a relayed cluster ready for its first snapshot: checks the connection, and runs the lab's setup. The learner agreed to that by
/// starting the lab on their own Kafka, where the page says so.
/// </summary>
internal sealed class AttachRelay(RelayHub hub, PrepareCluster prepare)
{
    /// <returns>Why the lab cannot begin yet; null if it can.</returns>
    public async Task<NotGradable?> HandleAsync(LabRun run, CancellationToken cancellationToken)
    {
        if (hub.Find(run.Session.LearnerId) is not { } relay) return new NotGradable(NotGradableCause.NoRelay);
        if ((await CheckAsync(run, relay, cancellationToken) ?? await PrepareAsync(run, cancellationToken)) is { } problem)
        {
            relay.Problems[run.Session.Id] = problem;
            return problem.Fault;
        }

        relay.Problems.TryRemove(run.Session.Id, out _);
        return null;
    }

    private static async Task<RelayProblem?> CheckAsync(LabRun run, RelayConnection relay, CancellationToken cancellationToken)
    {
        // A relay that cannot follow this lab to its ports would have the last lab's cluster graded.
        var target = relay.Follow(run);
        if (!RelayConnection.HasPortsOf(run.Lab, target))
        {
            var fault = new NotGradable(NotGradableCause.RelayRefused, string.Join(',', run.Lab.Servers));
            var advice = new LocalizedText(
                $"릴레이가 {fault.Detail} 주소로 전달하지 않습니다. 실습 화면의 명령을 그대로 다시 실행하세요.",
                $"The relay does not forward to {fault.Detail}. Run the command on the lab's page again, as it is shown.");
            return new RelayProblem(ConnectionStep.Bootstrap, fault, advice);
        }

        var failure = await ConnectionCheck.RunAsync(target, relay.Link.Policy, run.Lab, cancellationToken);
        return failure is null ? null : new RelayProblem(failure.Step, failure.Fault, Explain(failure.Fault, run, relay));
    }

    private async Task<RelayProblem?> PrepareAsync(LabRun run, CancellationToken cancellationToken)
    {
        if (!run.NeedsSetup) return null;
        var result = await prepare.HandleAsync(run.Session.LearnerId, run.Session.Id, cancellationToken);
        return result is { Problem: { } problem }
            ? new RelayProblem(ConnectionStep.Setup, new NotGradable(NotGradableCause.NotPrepared), problem)
            : null;
    }

    /// <summary>The general messages speak of a form's fields. A relay has options instead.</summary>
    private static LocalizedText Explain(NotGradable fault, LabRun run, RelayConnection relay) => fault.Cause switch
    {
        NotGradableCause.Refused when run.Lab.Servers.Count > 0 => new(
            $"{fault.Detail} 주소에서 실행 중인 Kafka가 아직 없습니다. 이 실습에서는 서버를 직접 설정하고 실행합니다. 실행되면 채점을 시작합니다.",
            $"No Kafka runs at {fault.Detail} yet. In this lab you configure and start it, and grading begins as soon as it runs."),
        NotGradableCause.Refused when relay.Link.Containers is { Nodes: [var node, ..] } => new(
            $"{node.Name} 컨테이너의 Kafka가 응답하지 않습니다. 실행되면 자동으로 연결됩니다. 다른 클러스터를 쓰려면 명령을 다시 실행하세요.",
            $"Kafka in the container {node.Name} is not responding. The check continues once it is up. "
                + "For another cluster, run the command again."),
        NotGradableCause.Refused when relay.IsEngineDenied => new(
            $"{fault.Detail} 주소에 Kafka가 없고, Docker를 쓸 권한이 없어 컨테이너는 확인하지 못했습니다. "
                + "docker 그룹에 가입(sudo usermod -aG docker $USER)하고 다시 로그인한 뒤 명령을 실행하세요.",
            $"No Kafka runs at {fault.Detail}, and the relay has no permission to look for it in Docker. "
                + "Join the docker group (sudo usermod -aG docker $USER), log in again and repeat the command."),
        NotGradableCause.TooFewBrokers when relay.Link.Containers is { Nodes: [var node, ..] } => new(
            $"{fault.Message.Ko} 지금은 {node.Name} 컨테이너에 연결되어 있습니다. 다른 클러스터를 쓰려면 명령을 다시 실행하세요.",
            $"{fault.Message.En} The relay is connected to the container {node.Name}. For another cluster, run the command again."),
        NotGradableCause.Refused when relay.Target.BootstrapServers != RelayScript.DefaultServer => new(
            $"{fault.Detail} 주소에서 실행 중인 Kafka가 없습니다. 이 주소에서 Kafka를 실행하거나, --bootstrap-server 없이 명령을 다시 실행하세요. "
                + $"옵션을 빼면 {RelayScript.DefaultServer} 주소와 컨테이너에서 Kafka를 찾습니다.",
            $"No Kafka runs at {fault.Detail}. Start it there, or run the command again without --bootstrap-server, "
                + $"so that the relay looks at {RelayScript.DefaultServer} and in containers."),
        NotGradableCause.Refused => new(
            $"{fault.Detail} 주소에서 실행 중인 Kafka가 없습니다. Kafka를 실행하면 잠시 뒤 자동으로 연결됩니다. "
                + "컨테이너 밖의 다른 주소를 쓰려면 명령 끝에 --bootstrap-server 호스트:포트를 붙여 다시 실행하세요.",
            $"No Kafka runs at {fault.Detail}. Start it, and the check continues once it is up. "
                + "For another address outside containers, run the command again with --bootstrap-server HOST:PORT at its end."),
        NotGradableCause.Tls => new(
            $"{fault.Detail} 주소와 TLS 설정이 맞지 않습니다. TLS 리스너에는 --tls를, 사설 CA에는 --ca-file ca.pem을 붙이고, TLS가 아니면 빼세요.",
            $"The TLS settings do not match {fault.Detail}. Add --tls for a TLS listener and --ca-file ca.pem for a private CA; "
                + "leave them out for a plaintext listener."),
        NotGradableCause.Sasl => new(
            $"{fault.Detail} 주소에서 SASL 인증에 실패했습니다. --sasl-mechanism과 --sasl-user, 비밀번호를 확인하거나 --command-config client.properties를 붙이세요.",
            $"SASL authentication at {fault.Detail} failed. Check --sasl-mechanism, --sasl-user and the password, "
                + "or add --command-config client.properties."),
        _ => fault.Message,
    };
}
