using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>What an assignment asks of the course.</summary>
/// <param name="Current">The same scopes in today's course.</param>
/// <param name="Content">To draw from; the course itself while the two are the same.</param>
internal sealed record AssignedQuestions(QuestionSnapshot Kept, QuestionSnapshot Current, CourseContent Content);

/// <summary>
/// Makes a started assignment keep its questions when the course changes. The assignment's row names them by hash, so only its first
/// start writes anything, and a node reads them only once, and only after the course has changed.
/// </summary>
internal sealed class KeptQuestions(CurrentCourse course, IDatabaseReader reader, IDurableWriter writer, ShownFigures figures)
{
    private const int MaxCached = 500;

    private readonly ConditionalWeakTable<CourseContent, ConcurrentDictionary<string, Lazy<Task<AssignedQuestions>>>> _byCourse = [];
    private readonly ConcurrentDictionary<(Guid Assignment, string Hash), Lazy<Task<bool>>> _writes = new();

    public async ValueTask<AssignedQuestions> FindAsync(Assignment assignment, QuizPlan plan)
    {
        var content = course.Content;
        var cache = _byCourse.GetOrCreateValue(content);
        var scopes = QuestionSnapshot.GetScopes(assignment, plan);
        string key = $"{assignment.ContentHash} {string.Join(' ', scopes)}";
        if (!cache.TryGetValue(key, out var loading))
        {
            if (cache.Count >= MaxCached) cache.Clear();
            loading = cache.GetOrAdd(key, _ => new(() => LoadAsync(content, assignment.ContentHash, scopes)));
        }

        try
        {
            return await loading.Value;
        }
        catch
        {
            cache.TryRemove(key, out _);
            throw;
        }
    }

    /// <summary>Stores the questions with the assignment, unless it has them. Learners who start together share one write.</summary>
    /// <returns>False if the assignment's content has changed since it was read.</returns>
    public async ValueTask<bool> KeepAsync(Assignment assignment, QuestionSnapshot questions)
    {
        if (questions.Scopes.Count == 0 || assignment.ContentHash == questions.Hash) return true;

        var key = (assignment.Id, questions.Hash);
        try
        {
            return await _writes.GetOrAdd(key, _ => new(() => StoreAsync(assignment, questions))).Value;
        }
        finally
        {
            _writes.TryRemove(key, out _);
        }
    }

    private async Task<AssignedQuestions> LoadAsync(CourseContent content, string hash, IReadOnlyList<string> scopes)
    {
        var current = QuestionSnapshot.Take(content, scopes);
        if (hash.Length == 0 || hash == current.Hash) return new(current, current, content);

        // Other requests wait for the same task, so no single request may cancel it.
        var stored = await reader.ReadAsync(state => KeptContentRows.ReadQuestionSetAsync(state, hash), CancellationToken.None);
        var kept = QuestionSnapshot.Parse(stored.Content, content).WithScopes(scopes, content);
        foreach (var question in kept.Entries.Select(entry => entry.Question).Where(question => question.Info.Figure is not null))
        {
            string version = question.ContentHash;
            var figure = await reader.ReadAsync(state => AttemptLookups.FindFiguresAsync(state, version), CancellationToken.None);
            if (figure is not null) figures.Remember(figure);
        }
        return new(kept, current, kept.Hash == current.Hash ? content : kept.ToContent(content));
    }

    private async Task<bool> StoreAsync(Assignment assignment, QuestionSnapshot questions)
    {
        // Most who get here read the assignment just before a classmate's write.
        var latest = await reader.ReadAsync(
            state => ClassLookups.FindAssignmentAsync(state, assignment.ClassId, assignment.Id), CancellationToken.None);
        if (latest?.ContentHash != assignment.ContentHash) return latest?.ContentHash == questions.Hash;

        var set = new QuestionSet { Hash = questions.Hash, Content = questions.ToJson() };
        var shown = figures.Of(questions.Entries.Select(entry => entry.Question))
            .OrderBy(figure => figure.ContentHash, StringComparer.Ordinal)
            .ToList();
        return await writer.WriteReadCommittedAsync(
            async state =>
            {
                await KeptContentRows.QuestionSets.InsertAsync(state, set);
                await AttemptRows.ShownFigures.InsertAllAsync(state, shown);
                return await KeptContentRows.KeepAsync(state, assignment, set.Hash);
            },
            CancellationToken.None);
    }
}
