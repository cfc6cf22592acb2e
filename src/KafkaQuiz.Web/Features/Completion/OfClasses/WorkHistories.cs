using KafkaQuiz.Data;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Reads <see cref="WorkHistory"/> in four queries. Only a new completion and the auditor's export need it.</summary>
internal sealed class WorkHistories(KafkaQuizDbContext database, TimeProvider time)
{
    /// <param name="classId">The class.</param>
    /// <param name="members">Learners of it who have an account.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>By member.</returns>
    public async Task<Dictionary<Guid, WorkHistory>> ReadAsync(Guid classId, List<ClassMember> members, CancellationToken cancellationToken)
    {
        if (members.Count == 0) return [];
        var roster = database.Set<ClassMember>().Where(member => member.ClassId == classId);
        if (members is [{ Id: var single }]) roster = roster.Where(member => member.Id == single);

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
            select new { member.Id, Work = new PastWork(quiz.Id, quiz.Scope, quiz.SubmittedAt!.Value, (Guid?)link.AssignmentId) })
            .ToListAsync(cancellationToken);
        var labs = await (
            from member in roster
            join session in database.Set<LabSession>() on member.UserId equals session.LearnerId
            orderby session.StartedAt
            select new { member.Id, Work = new PastWork(session.Id, session.LabId, session.StartedAt, null) })
            .ToListAsync(cancellationToken);

        var standingsByMember = standings.ToLookup(standing => standing.MemberId);
        var quizzesByMember = quizzes.ToLookup(row => row.Id, row => row.Work);
        var labsByMember = labs.ToLookup(row => row.Id, row => row.Work);
        return members.ToDictionary(member => member.Id, member => new WorkHistory(
            member,
            assignments,
            standingsByMember[member.Id].ToDictionary(standing => standing.AssignmentId),
            [.. quizzesByMember[member.Id]],
            [.. labsByMember[member.Id]],
            time.GetUtcNow()));
    }

    /// <summary>Describes the requirements of learners in progress. A completion keeps what was stored with it.</summary>
    public async Task<ClassCompletionTable> DescribeAsync(ClassCompletionTable table, CancellationToken cancellationToken)
    {
        var inProgress = table.Rows.Where(row => row is { Completion: null, Entry.Member.UserId: not null })
            .Select(row => row.Entry.Member);
        var histories = await ReadAsync(table.Seat.Class.Id, [.. inProgress], cancellationToken);
        var rows = table.Rows.Select(row => histories.TryGetValue(row.Entry.Member.Id, out var history)
            ? row with { Details = [.. row.Details.Select(history.Describe)] }
            : row);
        return table with { Rows = [.. rows] };
    }
}
