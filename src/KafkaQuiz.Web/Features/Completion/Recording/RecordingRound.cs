using System.Data.Common;
using System.Runtime.ExceptionServices;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Engines;

namespace KafkaQuiz.Web.Features.Completion.Recording;

/// <summary>One run of the worker. It keeps an error to the class or learner that has it, and collects what is left for later.</summary>
internal sealed class RecordingRound(IDatabaseEngine engine, CancellationToken cancellationToken)
{
    private readonly HashSet<Guid?> _unfinished = [];
    private ExceptionDispatchInfo? _failure;

    /// <summary>The timed marks to store.</summary>
    public List<DueCompletion> Later { get; } = [];

    /// <summary>By learner: the errors in one learner's own data.</summary>
    public Dictionary<Guid, Exception> LearnerErrors { get; } = [];

    public bool IsDone(DueCompletion mark) => !_unfinished.Contains(mark.ClassId ?? mark.LearnerId);

    /// <summary>Throws the first error of a class or of the database. Its marks are not done.</summary>
    public void ThrowIfUnfinished() => _failure?.Throw();

    /// <param name="subjects">The class and the learners whose marks stay if it fails.</param>
    public async Task TryAsync(IEnumerable<Guid?> subjects, Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception error) when (!Stops(error))
        {
            Keep(subjects, error);
        }
    }

    /// <summary>Does repeatable work for many learners at once. After an error it halves them, down to the one who causes it.</summary>
    /// <param name="classId">Their class; null for the course.</param>
    /// <param name="items">One for each learner.</param>
    /// <param name="getLearner">The account of an item.</param>
    public async Task IsolateAsync<T>(Guid? classId, List<T> items, Func<T, Guid> getLearner, Func<List<T>, Task> work)
    {
        if (items.Count == 0) return;
        try
        {
            await work(items);
        }
        catch (Exception error) when (!Stops(error))
        {
            bool isOutage = engine.FaultOf(error) is not null;
            if (items.Count > 1 && !isOutage)
            {
                await IsolateAsync(classId, items[..(items.Count / 2)], getLearner, work);
                await IsolateAsync(classId, items[(items.Count / 2)..], getLearner, work);
            }
            else if (isOutage || error is DbException || error.InnerException is DbException)
            {
                Keep([classId, .. items.Select(item => (Guid?)getLearner(item))], error);
            }
            else
            {
                LearnerErrors.TryAdd(getLearner(items[0]), error);
            }
        }
    }

    private void Keep(IEnumerable<Guid?> subjects, Exception error)
    {
        _failure ??= ExceptionDispatchInfo.Capture(error);
        _unfinished.UnionWith(subjects);
    }

    private bool Stops(Exception error) =>
        error is OutOfMemoryException or ObjectDisposedException || cancellationToken.IsCancellationRequested;
}
