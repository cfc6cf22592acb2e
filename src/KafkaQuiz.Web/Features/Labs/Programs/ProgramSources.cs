using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>A run that was started in the page.</summary>
/// <param name="StartedAt">UTC.</param>
/// <param name="Source">Its <c>app.js</c>.</param>
/// <param name="Passed">Null if it has no verdict.</param>
internal sealed record RunSourceJson(DateTimeOffset StartedAt, string Source, bool? Passed);

/// <summary>Keeps the source of each run that a page starts, and finds the source behind a verdict.</summary>
internal sealed class ProgramSources(KafkaQuizDbContext database, IDurableWriter writer, TimeProvider time)
{
    private const int MaxListed = 50;

    /// <summary>
    /// In the evidence of a finished run. <see cref="LabEvaluation.Graded"/> does not tell: a task that an earlier run has done keeps its
    /// points while the next one is in progress.
    /// </summary>
    private const string FinishedRun = "\"state\":\"finished\"";

    /// <returns>When the run started.</returns>
    public async Task<DateTimeOffset> AddAsync(Guid session, string source, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var row = new ProgramSource { Id = Guid.CreateVersion7(now), SessionId = session, Source = source, StartedAt = now };
        await writer.WriteAsync(state => ProgramWrites.AddSourceAsync(state, row), cancellationToken);
        return now;
    }

    /// <summary>Later verdicts are those of another program, which may run on the learner's computer.</summary>
    /// <param name="startedBy">Spares the sources of later runs; null for all.</param>
    public Task SupersedeAsync(Guid session, DateTimeOffset? startedBy = null)
    {
        var now = time.GetUtcNow();
        return writer.WriteAsync(
            state => ProgramWrites.SupersedeSourcesAsync(state, session, startedBy ?? now, now), CancellationToken.None);
    }

    /// <returns>Null unless the evaluation graded a program that ran in the page.</returns>
    public Task<string?> FindAsync(LabEvaluation evaluation, CancellationToken cancellationToken) => GradedRuns()
        .Where(graded => graded.Evaluation.Id == evaluation.Id)
        .Select(graded => graded.Source.Source)
        .FirstOrDefaultAsync(cancellationToken);

    /// <summary>Newest first, also from before a restart of the lab. An exam shows only its own runs.</summary>
    public Task<List<RunSourceJson>> ListAsync(LabRun run, CancellationToken cancellationToken)
    {
        var session = run.Session;
        var sources = database.Set<ProgramSource>()
            .Where(source => source.Session!.LearnerId == session.LearnerId && source.Session.LabId == session.LabId);
        if (run.Exam is not null) sources = sources.Where(source => source.SessionId == session.Id);

        return ListAsync(sources, cancellationToken);
    }

    /// <summary>The runs of these sessions, newest first.</summary>
    public Task<List<RunSourceJson>> ListAsync(List<Guid> sessions, CancellationToken cancellationToken) =>
        ListAsync(database.Set<ProgramSource>().Where(source => sessions.Contains(source.SessionId)), cancellationToken);

    private Task<List<RunSourceJson>> ListAsync(IQueryable<ProgramSource> sources, CancellationToken cancellationToken)
    {
        var gradedRuns = GradedRuns();
        return sources.OrderByDescending(source => source.StartedAt).Take(MaxListed)
            .Select(source => new RunSourceJson(
                source.StartedAt,
                source.Source,
                gradedRuns.Where(graded => graded.Source.Id == source.Id)
                    .OrderBy(graded => graded.Evaluation.TakenAt)
                    .Select(graded => (bool?)graded.Evaluation.Complete)
                    .FirstOrDefault()))
            .ToListAsync(cancellationToken);
    }

    /// <summary>Matched by time, because an open page, the run's end and "Grade now" each store an evaluation of the same run.</summary>
    private IQueryable<GradedRun> GradedRuns() =>
        from source in database.Set<ProgramSource>()
        join evaluation in database.Set<LabEvaluation>() on source.SessionId equals evaluation.SessionId
        where evaluation.Evidence.Contains(FinishedRun) && source.StartedAt <= evaluation.TakenAt
        where source.SupersededAt == null || evaluation.TakenAt < source.SupersededAt
        select new GradedRun { Source = source, Evaluation = evaluation };

    private sealed class GradedRun
    {
        public required ProgramSource Source { get; init; }

        public required LabEvaluation Evaluation { get; init; }
    }
}
