using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Platform.Messages;

/// <summary>What the staff of a class wrote to a learner who is at work, for that learner alone (<see cref="StaffMessages"/>).</summary>
internal sealed class OwnMessages(IDatabaseReader reader, IDurableWriter writer, TimeProvider time)
{
    /// <summary>What the learner of an attempt has not read yet.</summary>
    public ValueTask<List<StaffMessage>> AtAttemptAsync(Guid learner, Guid attempt, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return reader.ReadLatestAsync(state => StaffMessages.AtAttemptAsync(state, learner, attempt, now), cancellationToken);
    }

    /// <summary>What a learner in an exam's waiting room has not read yet.</summary>
    public ValueTask<List<StaffMessage>> AtAssignmentAsync(Guid learner, Guid assignment, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return reader.ReadLatestAsync(state => StaffMessages.AtAssignmentAsync(state, learner, assignment, now), cancellationToken);
    }

    /// <summary>What a learner who does a lab has not read yet; null where no class has assigned it.</summary>
    public ValueTask<List<StaffMessage>?> AtLabAsync(Guid learner, string lab, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return reader.ReadLatestAsync(state => StaffMessages.AtLabAsync(state, learner, lab, now), cancellationToken);
    }

    /// <summary>The learner has read a message.</summary>
    /// <returns>False where there is none of that id for them.</returns>
    public Task<bool> NoteReadAsync(Guid learner, Guid message, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return writer.WriteForLearnerAsync(
            learner, database => StaffMessages.NoteReadAsync(database, learner, message, now), cancellationToken);
    }
}
