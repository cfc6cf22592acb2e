using System.Linq.Expressions;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Grades;

namespace KafkaQuiz.Web.Features.Completion.Reports;

/// <summary>
/// Deadline states for the report of all classes. They come from each class's own report, and only for a class with a deadline. A whole
/// class is read at most once in a request, and only for a filter or a chart that needs everybody. The caller has checked access.
/// </summary>
internal sealed class ReportedDeadlines(
    ClassCompletionRows completions, WorkHistories histories, Gradebook gradebook, ClassMembers members, PendingApprovals approvals,
    KafkaQuizDbContext database)
{
    private readonly Dictionary<Guid, ClassReport?> _reports = [];
    private readonly Dictionary<Guid, (Classroom Class, ClassCompletionRow Row)> _shown = [];
    private Dictionary<Guid, Classroom>? _classes;

    public async Task<ClassPace?> ReadPaceAsync(Guid? classId, CancellationToken cancellationToken) =>
        (await ReadAsync(classId, cancellationToken))?.Pace;

    /// <summary>A learner's pace; null if they have none.</summary>
    public async Task<LearnerPace?> FindPaceAsync(Guid? classId, Guid memberId, CancellationToken cancellationToken)
    {
        var report = await ReadAsync(classId, cancellationToken);
        return report?.Rows.GetValueOrDefault(memberId)?.Pace;
    }

    /// <summary>The ids of the late completions of some classes.</summary>
    public async Task<List<Guid>> FindLateAsync(IEnumerable<Guid?> classIds, CancellationToken cancellationToken)
    {
        var late = new List<Guid>();
        foreach (var classId in classIds)
        {
            if (await ReadAsync(classId, cancellationToken) is { } report)
                late.AddRange(report.Rows.Where(pair => pair.Value.IsLate(report.Pace.Class)).Select(pair => pair.Key));
        }

        return late;
    }

    /// <summary>Reads the learners of one class whom the report shows, for <see cref="FindShownPace"/> and <see cref="AddTo"/>.</summary>
    /// <param name="classId">The class.</param>
    /// <param name="count">How many they are.</param>
    /// <param name="isShown">Finds them among its members.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task ReadShownAsync(
        Guid classId, int count, Expression<Func<ClassMember, bool>> isShown, CancellationToken cancellationToken)
    {
        var report = count > CompletionReport.PageSize || _reports.ContainsKey(classId)
            ? await ReadAsync(classId, cancellationToken)
            : await ReadSomeAsync(classId, isShown, cancellationToken);
        if (report is null) return;
        foreach (var (id, row) in report.Rows) _shown[id] = (report.Pace.Class, row);
    }

    /// <summary>Null if the member has none.</summary>
    public LearnerPace? FindShownPace(Guid memberId) => _shown.TryGetValue(memberId, out var shown) ? shown.Row.Pace : null;

    /// <summary>Adds the deadline and the state to a row, given the id of its completion or, without one, of its member.</summary>
    public CompletionRow AddTo(CompletionRow row, Guid id)
    {
        if (!_shown.TryGetValue(id, out var shown)) return row;
        var (classroom, own) = shown;
        row = row with { Member = own.Entry.Member.Id, CompleteBy = own.GetDeadline(classroom), Late = own.IsLate(classroom) };
        if (own.Pace is not { State: var state }) return row;
        return row with { Pace = PaceTexts.Key(state), Badge = DeadlineTexts.DescribeState(state, row.Late, classroom) };
    }

    private async Task<ClassReport?> ReadAsync(Guid? classId, CancellationToken cancellationToken)
    {
        if (classId is not { } id) return null;
        if (_reports.TryGetValue(id, out var known)) return known;
        if (await FindClassAsync(id, cancellationToken) is not { } classroom) return null;
        return _reports[id] = await JudgeAsync(await gradebook.ReadClassAsync(classroom, cancellationToken), cancellationToken);
    }

    private async Task<ClassReport?> ReadSomeAsync(
        Guid classId, Expression<Func<ClassMember, bool>> isShown, CancellationToken cancellationToken)
    {
        if (await FindClassAsync(classId, cancellationToken) is not { } classroom) return null;

        var shown = database.Set<ClassMember>().Where(member => member.ClassId == classId).Where(isShown);
        var entries = await approvals.FlagAsync(classId, await members.ReadAsync(shown, cancellationToken), cancellationToken);
        return await JudgeAsync(await gradebook.ReadSomeAsync(classroom, entries, cancellationToken), cancellationToken);
    }

    /// <returns>Null for a class without a deadline.</returns>
    private async Task<Classroom?> FindClassAsync(Guid id, CancellationToken cancellationToken)
    {
        _classes ??= await database.Set<Classroom>().AsNoTracking()
            .Where(row => row.CompleteBy != null || row.CompleteWithinDays != null || row.DepartmentDeadlines != null)
            .ToDictionaryAsync(row => row.Id, cancellationToken);
        return _classes.GetValueOrDefault(id);
    }

    /// <returns>Null for a class without completion.</returns>
    private async Task<ClassReport?> JudgeAsync(ClassGrades grades, CancellationToken cancellationToken)
    {
        var read = await completions.ReadAsync(grades, cancellationToken);
        if (read.Rule is { NoCompletion: true }) return null;
        var rows = await histories.DateLateCompletionsAsync(grades.Class, read.Rows, cancellationToken);
        return new(read.Pace, rows.ToDictionary(GetId));

        static Guid GetId(ClassCompletionRow row) =>
            row is { Facts.IsRecorded: true, Completion: { RevokedAt: null } recorded } ? recorded.Id : row.Entry.Member.Id;
    }

    private sealed record ClassReport(ClassPace Pace, Dictionary<Guid, ClassCompletionRow> Rows);
}
