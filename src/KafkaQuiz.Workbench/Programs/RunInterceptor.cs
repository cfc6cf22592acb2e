using System.Text;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Practice.Apis;
using KafkaQuiz.Practice.Logs;
using KafkaQuiz.Practice.Network;
using KafkaQuiz.Practice.Topics;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;
using KafkaQuiz.Workbench.Programs.Exercises;

namespace KafkaQuiz.Workbench.Programs;

/// <summary>Sees the requests of a run: records commits, and passes the rest to the observers and the sources of failures.</summary>
internal sealed class RunInterceptor(
    RunRecorder run,
    FetchObserver fetches,
    WriteObserver writes,
    GroupObserver group,
    FaultInjector faults,
    RebalanceRound rebalance,
    FlushScheduler flushes,
    PreviousInstance? previous,
    ExerciseRun? exercise) : IRequestInterceptor
{
    /// <summary>The grader, and a learner who looks into a topic from the console.</summary>
    private static readonly string[] Onlookers = ["kafkaquiz", "console-consumer"];

    /// <summary>The connections that wrote or took part in the group, which a tool that only reads never does.</summary>
    private readonly HashSet<CancellationToken> _programConnections = [];

    private readonly ClientDetector _clients = new();

    private bool _acceptsAnyGroup = run.Script is { Group: not null, Exercise.AcceptsAnyGroup: true };

    public bool IsProgramConnected => fetches.HasActiveReader && _programConnections.Any(gone => !gone.IsCancellationRequested);

    public static bool IsOnlooker(string? clientId) => Onlookers.Contains(clientId);

    public void Appended(Partition partition, Batch batch) => writes.Appended(partition, batch);

    public ValueTask<IResponse?> AnswerAsync(RequestContext context, IRequest request, ApiEntry api)
    {
        if (_acceptsAnyGroup && !IsOnlooker(context.Header.ClientId) && FindGroupOfInput(request) is { } chosen)
        {
            _acceptsAnyGroup = false;
            run.UseGroup(chosen);
        }

        run.Commits.Observe(request);
        if (request is ApiVersionsRequest versions) _clients.Observe(versions, context.Version, context.Gone);
        if (exercise is not null && !IsOnlooker(context.Header.ClientId))
        {
            string? groupOfInput = FindGroupOfInput(request);
            if (groupOfInput is not null) NoteProgramConnection(context);
            exercise.Observe(request, groupOfInput, context.Gone);
        }

        string? id = run.Script.Group;
        return request switch
        {
            FetchRequest fetch when !IsOnlooker(context.Header.ClientId) => FetchAsync(context, fetch, api),
            _ when run.IsOver => api.AnswerAsync(context, request),
            ProduceRequest produce => ProduceAsync(context, produce, api),
            HeartbeatRequest beat when beat.GroupId == id => HeartbeatAsync(context, beat, api),
            OffsetCommitRequest commit when commit.GroupId == id => CommitAsync(context, commit, api),
            AddOffsetsToTxnRequest add when add.GroupId == id => AddOffsetsAsync(context, add, api),
            TxnOffsetCommitRequest commit when commit.GroupId == id => CommitInTransactionAsync(context, commit, api),
            JoinGroupRequest join when join.GroupId == id => ChangeGroupAsync(context, request, api, isLeave: false),
            SyncGroupRequest sync when sync.GroupId == id => ChangeGroupAsync(context, request, api, isLeave: false),
            LeaveGroupRequest leave when leave.GroupId == id => ChangeGroupAsync(context, request, api, isLeave: true),
            ConsumerGroupHeartbeatRequest beat when beat.GroupId == id => ChangeGroupAsync(context, request, api, beat.MemberEpoch < 0),
            _ => api.AnswerAsync(context, request),
        };
    }

    /// <summary>The group in which a request subscribes to the input or commits it. A program may have other consumers too.</summary>
    private string? FindGroupOfInput(IRequest request) => request switch
    {
        JoinGroupRequest join when join.Protocols.Any(protocol => NamesInput(protocol.Metadata.Span)) => join.GroupId,
        ConsumerGroupHeartbeatRequest beat when beat.SubscribedTopicNames?.Contains(run.Script.Input.Name) == true => beat.GroupId,
        OffsetCommitRequest commit when commit.Topics.Any(topic => run.IsInput(topic.Name, topic.TopicId)) => commit.GroupId,
        TxnOffsetCommitRequest commit when commit.Topics.Any(topic => run.IsInput(topic.Name, Guid.Empty)) => commit.GroupId,
        _ => null,
    };

    /// <summary>Every version of a subscription has each topic's name after two bytes of length.</summary>
    private bool NamesInput(ReadOnlySpan<byte> subscription)
    {
        byte[] name = [0, (byte)run.Script.Input.Name.Length, .. Encoding.ASCII.GetBytes(run.Script.Input.Name)];
        return subscription.IndexOf(name) >= 0;
    }

    private void NoteProgramConnection(RequestContext context)
    {
        if (_programConnections.Add(context.Gone)) _programConnections.RemoveWhere(gone => gone.IsCancellationRequested);
        run.Language ??= _clients.FindLanguage(context.Header.ClientId, context.Gone);
    }

    private async ValueTask<IResponse?> FetchAsync(RequestContext context, FetchRequest request, ApiEntry api)
    {
        if (previous is not null) await previous.SlowDownAsync(request);
        return await fetches.FetchAsync(context, request, api);
    }

    private ValueTask<IResponse?> ProduceAsync(RequestContext context, ProduceRequest request, ApiEntry api)
    {
        NoteProgramConnection(context);
        return faults.ProduceAsync(context, request, api);
    }

    private async ValueTask<IResponse?> HeartbeatAsync(RequestContext context, HeartbeatRequest request, ApiEntry api)
    {
        flushes.NoteHeartbeat();
        var response = await api.AnswerAsync(context, request);
        if (response is HeartbeatResponse { ErrorCode: ErrorCode.RebalanceInProgress }) await rebalance.DelayAnnouncementAsync();
        return response;
    }

    private async ValueTask<IResponse?> CommitAsync(RequestContext context, OffsetCommitRequest request, ApiEntry api)
    {
        NoteProgramConnection(context);
        group.Observe();
        var response = (OffsetCommitResponse)(await api.AnswerAsync(context, request))!;
        var inputs = request.Topics.Zip(response.Topics).Where(pair => run.IsInput(pair.First.Name, pair.First.TopicId));
        foreach (var (topic, answers) in inputs)
        {
            foreach (var (partition, answer) in topic.Partitions.Zip(answers.Partitions))
                RecordCommit(partition.PartitionIndex, partition.CommittedOffset, answer.ErrorCode, transaction: null);
        }
        return response;
    }

    private async ValueTask<IResponse?> AddOffsetsAsync(RequestContext context, AddOffsetsToTxnRequest request, ApiEntry api)
    {
        var response = await api.AnswerAsync(context, request);
        if (response is AddOffsetsToTxnResponse { ErrorCode: ErrorCode.None }) run.Commits.NoteAccepted(request, context.Gone);
        return response;
    }

    private async ValueTask<IResponse?> CommitInTransactionAsync(RequestContext context, TxnOffsetCommitRequest request, ApiEntry api)
    {
        if (faults.FailTransaction(request) is { } refusal) return refusal;
        var response = (TxnOffsetCommitResponse)(await api.AnswerAsync(context, request))!;
        foreach (var (topic, answers) in request.Topics.Zip(response.Topics).Where(pair => run.IsInput(pair.First.Name, Guid.Empty)))
        {
            foreach (var (partition, answer) in topic.Partitions.Zip(answers.Partitions))
                RecordCommit(partition.PartitionIndex, partition.CommittedOffset, answer.ErrorCode, request.ProducerId);
        }
        return response;
    }

    private void RecordCommit(int partition, long offset, ErrorCode error, long? transaction)
    {
        run.ProgramArrived();
        var commit = new RunEvent(RunEventKind.Committed) { Partition = partition, Offset = offset, Transaction = transaction };
        if (error != ErrorCode.None)
        {
            if (run.Events is not [.., { Kind: RunEventKind.CommitRefused }])
                run.Add(commit with { Kind = RunEventKind.CommitRefused, Detail = $"{error}" });
        }
        else if (run.Ledger.LastCommit(partition)?.Offset != offset)
        {
            // Clients repeat an unchanged offset at every interval, which changes nothing that a rule looks at.
            run.Add(commit);
        }
    }

    private async ValueTask<IResponse?> ChangeGroupAsync(RequestContext context, IRequest request, ApiEntry api, bool isLeave)
    {
        NoteProgramConnection(context);
        if (!isLeave) run.ProgramArrived();
        if (request is ConsumerGroupHeartbeatRequest) flushes.NoteHeartbeat();
        group.Observe();
        var answering = api.AnswerAsync(context, request);
        group.Observe(isLeave);
        var response = await answering;
        group.Observe();
        if (response is ConsumerGroupHeartbeatResponse { Assignment: not null }) await rebalance.DelayAnnouncementAsync();
        if (response is JoinGroupResponse { ErrorCode: ErrorCode.None }) await rebalance.DelayNewGenerationAsync();
        return response;
    }
}
