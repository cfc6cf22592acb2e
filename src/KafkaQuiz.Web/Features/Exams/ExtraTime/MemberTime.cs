using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>
/// The time that a member always has beyond a limit (<see cref="ClassMember.MoreTime"/>). It is set once at the member and given as minutes in each assignment with a time limit, so that
/// attempts, pages and the history find it where all other extra time stands. Each method is part of a transaction of its caller.
/// </summary>
internal sealed class MemberTime(KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    /// <summary>Gives a member whose share was changed the minutes that follow from it, in attempts that run too.</summary>
    public async Task OfMemberAsync(ClassMember member, Guid by, CancellationToken cancellationToken)
    {
        var exams = await database.Set<Assignment>().AsNoTracking().Where(one => one.ClassId == member.ClassId && one.Minutes > 0).ToListAsync(cancellationToken);
        foreach (var exam in exams) await GiveAsync(exam, new() { [member.Id] = member.MoreTime }, by);
    }

    /// <summary>The same for all members of an assignment that was made or changed.</summary>
    public async Task OfAssignmentAsync(Assignment assignment, Guid by, CancellationToken cancellationToken)
    {
        var members = await ReadSharesAsync(assignment.ClassId, cancellationToken);
        if (members.Count > 0) await GiveAsync(assignment, members, by);
    }

    /// <summary>The <see cref="ClassMember.MoreTime"/> of the members who have any.</summary>
    public Task<Dictionary<Guid, int>> ReadSharesAsync(Guid classId, CancellationToken cancellationToken) => database.Set<ClassMember>()
        .AsNoTracking()
        .Where(member => member.ClassId == classId && member.MoreTime > 0)
        .ToDictionaryAsync(member => member.Id, member => member.MoreTime, cancellationToken);

    private async Task GiveAsync(Assignment assignment, Dictionary<Guid, int> members, Guid by)
    {
        var now = time.GetUtcNow();
        await results.ApplyAsync(
            new ContextStatements(database),
            assignment,
            members.Keys,
            standing => standing.Accommodate(assignment, members[standing.MemberId], now),
            new ResultEdit(GradeChangeKind.Accommodation, by, StandardReasons.Accommodation, now));
    }
}
