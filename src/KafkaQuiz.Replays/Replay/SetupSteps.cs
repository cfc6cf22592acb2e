using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Setup;

namespace KafkaQuiz.Replays.Replay;

/// <summary>Steps as an application of the learner does them, for replays on an author's cluster. Setups on a learner's cluster are <see cref="LabSetup"/>'s.</summary>
internal static class SetupSteps
{
    /// <param name="connect">Gives the client; a new one where it is told that this is another try.</param>
    /// <param name="cancel">Ends it.</param>
    public static async Task CreateAsync(Func<bool, Task<IAdminClient>> connect, CreateTopic step, CancellationToken cancel)
    {
        var topic = new TopicSpecification
        {
            Name = step.Topic,
            NumPartitions = step.Partitions,
            ReplicationFactor = (short)step.ReplicationFactor,
            Configs = step.Config.ToDictionary(),
        };
        if (step.Replicas.Count > 0)
        {
            topic.ReplicationFactor = -1;
            topic.ReplicasAssignments = step.Replicas.Index().ToDictionary(entry => entry.Index, entry => entry.Item.ToList());
        }

        // A client may ask a broker that was cut off a moment ago, and goes on asking that one. A new client learns who is there.
        var once = new CreateTopicsOptions { RequestTimeout = TimeSpan.FromSeconds(20), OperationTimeout = TimeSpan.FromSeconds(20) };
        long began = TimeProvider.System.GetTimestamp();
        for (bool isAgain = false; ; isAgain = true)
        {
            try
            {
                await (await connect(isAgain)).CreateTopicsAsync([topic], once).WaitAsync(cancel);
                return;
            }
            catch (CreateTopicsException fault) when (isAgain && fault.Results.All(result => result.Error.Code == ErrorCode.TopicAlreadyExists))
            {
                // The answer to an earlier request was lost.
                return;
            }
            catch (KafkaException fault) when (fault.Error.Code == ErrorCode.Local_TimedOut && TimeProvider.System.GetElapsedTime(began) < Patience.Longest)
            {
                // Again.
            }
        }
    }
}
