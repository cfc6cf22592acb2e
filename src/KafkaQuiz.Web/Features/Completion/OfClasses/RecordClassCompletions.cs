using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>
/// The only command that records completions of classes: once each, with the rule of that moment. Repeating it is safe, and a database
/// fault reaches the caller.
/// </summary>
internal sealed class RecordClassCompletions(
    KafkaQuizDbContext database, DecideCompletions decide, ILogger<RecordClassCompletions> log)
{
    /// <summary>How long a new rule waits before it completes anything: a completion stays, so that a slip must be mended before.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromHours(1);

    /// <summary>When a changed rule takes effect by itself; null if it is in effect.</summary>
    public static DateTimeOffset? GetWaitEnd(StoredClassRule? stored, DateTimeOffset now) =>
        stored is { AppliedAt: null } && stored.ChangedAt + Grace > now ? stored.ChangedAt + Grace : null;

    /// <summary>Records what is due in a class.</summary>
    /// <param name="classroom">The class as it is now.</param>
    /// <param name="only">One member; null for all.</param>
    /// <param name="cancellationToken">Cancels the rest.</param>
    public async Task HandleAsync(Classroom classroom, Guid? only, CancellationToken cancellationToken)
    {
        var open = decide.Open.Where(member => member.ClassId == classroom.Id);
        if (only is not null) open = open.Where(member => member.Id == only);
        await RecordDueAsync(classroom, await open.ToListAsync(cancellationToken), cancellationToken);
    }

    /// <summary>An instructor's decision that these members complete although they are excused from every requirement.</summary>
    public async Task AdmitExcusedAsync(Classroom classroom, IReadOnlyCollection<Guid> members, CancellationToken cancellationToken)
    {
        if (members.Count == 0) return;

        var open = await decide.Open.Where(member => member.ClassId == classroom.Id).ToListAsync(cancellationToken);
        var candidates = await decide.HandleAsync(classroom, open.FindAll(member => members.Contains(member.Id)), cancellationToken);
        await WriteAsync(classroom, candidates.Having(CompletionStatus.Excused), cancellationToken);
    }

    /// <param name="classroom">The class as it is now.</param>
    /// <param name="members">Learners of it without a completion.</param>
    /// <param name="cancellationToken">Cancels the rest.</param>
    /// <returns>Whether any of them has completed it.</returns>
    public async Task<bool> RecordDueAsync(Classroom classroom, List<ClassMember> members, CancellationToken cancellationToken)
    {
        var due = await decide.FindDueAsync(classroom, members, cancellationToken);
        await WriteAsync(classroom, due, cancellationToken);
        return due.Count > 0;
    }

    private async Task WriteAsync(Classroom classroom, List<Candidate> candidates, CancellationToken cancellationToken)
    {
        foreach (var completion in await decide.DescribeAsync(classroom, candidates, cancellationToken))
        {
            if (await database.InsertIfAbsentAsync(completion, cancellationToken))
                log.LogInformation("{Learner} completed the class {Class}", completion.LearnerId, classroom.Id);
        }
    }
}
