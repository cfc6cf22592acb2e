using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Reads <see cref="WorkHistory"/>. That is costly, and only a new completion and the auditor's export need it.</summary>
internal sealed class WorkHistories(KafkaQuizDbContext database, ContextReader reader, TimeProvider time)
{
    /// <param name="classroom">The class.</param>
    /// <param name="members">Learners of it who have an account.</param>
    /// <param name="requirements">Those that are to be described.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>By member.</returns>
    public async Task<Dictionary<Guid, WorkHistory>> ReadAsync(
        Classroom classroom, List<ClassMember> members, IEnumerable<Requirement> requirements, CancellationToken cancellationToken)
    {
        if (members.Count == 0) return [];
        var classId = classroom.Id;
        var roster = database.Set<ClassMember>().Where(member => member.ClassId == classId);
        if (members.Count <= JudgeClass.Few)
        {
            var ids = members.ConvertAll(member => member.Id);
            roster = roster.Where(member => ids.Contains(member.Id));
        }

        var assignments = await database.Published().AsNoTracking().Where(row => row.ClassId == classId).ToListAsync(cancellationToken);
        var standings = await (
            from member in roster
            join standing in database.Set<AssignmentStanding>() on member.Id equals standing.MemberId
            select standing).AsNoTracking().ToListAsync(cancellationToken);
        var quizzes = await (
            from member in roster
            join quiz in database.Set<Attempt>() on member.UserId equals quiz.LearnerId
            where quiz.SubmittedAt != null && (quiz.Kind == AttemptKind.ChapterQuiz || quiz.Kind == AttemptKind.ClassQuiz)
            join link in database.Set<AssignedAttempt>() on quiz.Id equals link.AttemptId into links
            from link in links.DefaultIfEmpty()
            orderby quiz.SubmittedAt, link.Number
            select new
            {
                member.Id,
                Work = new PastWork(quiz.Id, quiz.Scope, quiz.SubmittedAt!.Value, (Guid?)link.AssignmentId),
                Points = quiz.Kind == AttemptKind.ChapterQuiz ? quiz.Points : null,
                quiz.MaxPoints,
            }).ToListAsync(cancellationToken);
        var labs = await (
            from member in roster
            join session in database.Set<LabSession>() on member.UserId equals session.LearnerId
            orderby session.StartedAt
            select new { member.Id, Work = new PastWork(session.Id, session.LabId, session.StartedAt, null) })
            .ToListAsync(cancellationToken);

        var standingsByMember = standings.ToLookup(standing => standing.MemberId);
        var quizzesByMember = quizzes.ToLookup(row => row.Id, row => row.Work with
        {
            Percent = row.Points is null ? null : GradeRounding.ToPercent(Fraction.Parse(row.Points) / Fraction.Parse(row.MaxPoints)),
        });
        var labsByMember = labs.ToLookup(row => row.Id, row => row.Work);
        var histories = members.ToDictionary(member => member.Id, member => new WorkHistory(
            member,
            assignments,
            standingsByMember[member.Id].ToDictionary(standing => standing.AssignmentId),
            [.. quizzesByMember[member.Id]],
            [.. labsByMember[member.Id]],
            time.GetUtcNow())
        {
            Class = classroom,
        });
        await AddTimelinesAsync(histories, roster, SelectDeciding(assignments, requirements), cancellationToken);
        return histories;
    }

    /// <summary>Describes the requirements of learners in progress. A completion keeps its stored results and supervision.</summary>
    public async Task<ClassCompletionTable> DescribeAsync(ClassCompletionTable table, CancellationToken cancellationToken) =>
        table with { Rows = await DescribeAsync(table.Seat.Class, table.Rows, _ => true, cancellationToken) };

    /// <summary>A completion from an earlier version may only seem late, because it is dated by its evaluation.</summary>
    public Task<List<ClassCompletionRow>> DateLateCompletionsAsync(
        Classroom classroom, IReadOnlyList<ClassCompletionRow> rows, CancellationToken cancellationToken) =>
        DescribeAsync(classroom, rows, row => row.IsLate(classroom), cancellationToken);

    private static List<Assignment> SelectDeciding(List<Assignment> assignments, IEnumerable<Requirement> requirements)
    {
        var met = requirements.Where(requirement => requirement.IsMet).ToList();
        if (met.Exists(requirement => requirement.Kind == RequirementKind.Total)) return assignments;
        var ids = met.Select(RequirementDates.FindAssignment).ToHashSet();
        return assignments.FindAll(assignment => ids.Contains(assignment.Id));
    }

    private async Task<List<ClassCompletionRow>> DescribeAsync(
        Classroom classroom, IReadOnlyList<ClassCompletionRow> rows, Func<ClassCompletionRow, bool> isWanted,
        CancellationToken cancellationToken)
    {
        var undated = rows
            .Where(row => row.Entry.Member.UserId is not null && isWanted(row))
            .Where(row => row.Completion is null || !OwnClassCompletion.ReadOrEmpty(row.Completion).HasWorkDates)
            .ToList();
        var histories = await ReadAsync(
            classroom, undated.ConvertAll(row => row.Entry.Member), undated.SelectMany(row => row.Details), cancellationToken);
        return [.. rows.Select(Describe)];

        ClassCompletionRow Describe(ClassCompletionRow row)
        {
            if (!histories.TryGetValue(row.Entry.Member.Id, out var history)) return row;
            var details = row.Completion is null ? row.Details.Select(history.Describe) : row.Details.Select(history.Date);
            return row with { Details = [.. details] };
        }
    }

    private async Task AddTimelinesAsync(
        Dictionary<Guid, WorkHistory> histories, IQueryable<ClassMember> roster, List<Assignment> assignments,
        CancellationToken cancellationToken)
    {
        var results = histories.Values.SelectMany(history => history.Standings.Values)
            .Where(standing => standing.InForce is not null)
            .ToLookup(standing => standing.AssignmentId);
        foreach (var assignment in assignments.Where(assignment => results.Contains(assignment.Id)))
        {
            var standings = results[assignment.Id].ToList();
            var changes = database.Set<GradeChange>().AsNoTracking()
                .Where(change => change.AssignmentId == assignment.Id && roster.Any(member => member.Id == change.MemberId))
                .OrderBy(change => change.At);
            var decisions = standings.Exists(standing => standing.Given is not null) ? await changes.ToListAsync(cancellationToken) : [];
            var timelines = await reader.ReadLearnersAsync(
                standings.Count,
                state => ResultTimeline.ReadAsync(state, assignment, standings, decisions.ToLookup(change => change.MemberId)),
                cancellationToken);
            foreach (var (member, timeline) in timelines) histories[member].Timelines[assignment.Id] = timeline;
        }
    }
}
