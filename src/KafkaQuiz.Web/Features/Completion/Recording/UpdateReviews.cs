using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Grounds;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Completion.Recording;

/// <summary>Keeps <see cref="CompletedCourse.IsUnderReview"/> equal to what <see cref="ReviewCompletions"/> finds.</summary>
internal sealed class UpdateReviews(KafkaQuizDbContext database, Gradebook gradebook, ReviewCompletions reviews, TimeProvider time)
{
    /// <returns>The members' completions that are not revoked.</returns>
    public async Task<List<CompletedCourse>> HandleAsync(
        Classroom classroom, List<ClassMember> members, CancellationToken cancellationToken)
    {
        var completions = await ReadCompletionsAsync(classroom.Id, members, cancellationToken);

        // Lists pass over a record that cannot be read. Here it has to fail, or its review would end as if nothing were unmet.
        foreach (var completion in completions) _ = OwnClassCompletion.Read(completion);
        var outdated = await FindOutdatedAsync(classroom, members, completions, cancellationToken);
        if (outdated.Count == 0) return completions;

        // Compared again in the transaction, or a slow worker could overwrite the outcome of a newer grade.
        var learners = outdated.Select(completion => (Guid?)completion.LearnerId).ToHashSet();
        var affected = members.FindAll(member => learners.Contains(member.UserId));
        await database.InOneTransactionAsync(() => StoreAsync(classroom.Id, affected, cancellationToken), cancellationToken);
        return completions;
    }

    /// <summary>The learner and anybody with the certificate see the flag, so it must not reveal a result before its release.</summary>
    private static bool IsWithheld(Requirement unmet, IEnumerable<Guid> withheld) => withheld.Any(assignment =>
        unmet.Kind is RequirementKind.Total or RequirementKind.Letter || RequirementDates.FindAssignment(unmet) == assignment);

    private async Task StoreAsync(Guid classId, List<ClassMember> members, CancellationToken cancellationToken)
    {
        var classroom = await database.ReadClassroomAsync(classId, cancellationToken);
        var completions = await ReadCompletionsAsync(classId, members, cancellationToken);
        var outdated = await FindOutdatedAsync(classroom, members, completions, cancellationToken);
        foreach (var alike in outdated.GroupBy(row => row.IsUnderReview))
        {
            var ids = alike.Select(completion => completion.Id).ToList();
            bool isUnderReview = !alike.Key;
            await database.Set<CompletedCourse>().Where(row => ids.Contains(row.Id))
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.IsUnderReview, isUnderReview), cancellationToken);
        }
    }

    private async Task<List<CompletedCourse>> ReadCompletionsAsync(
        Guid classId, List<ClassMember> members, CancellationToken cancellationToken)
    {
        var rows = database.Set<CompletedCourse>().AsNoTracking().Where(row => row.ClassId == classId && row.RevokedAt == null);
        if (members is [{ UserId: { } single }]) rows = rows.Where(row => row.LearnerId == single);

        var learners = members.Select(member => member.UserId).ToHashSet();
        return (await rows.ToListAsync(cancellationToken)).FindAll(completion => learners.Contains(completion.LearnerId));
    }

    private async Task<List<CompletedCourse>> FindOutdatedAsync(
        Classroom classroom, List<ClassMember> members, List<CompletedCourse> completions, CancellationToken cancellationToken)
    {
        if (completions.Count == 0) return [];

        var entries = members.ConvertAll(member => new MemberEntry(member, "", ""));
        var (assignments, rows) = await gradebook.OfAsync(classroom, entries, cancellationToken);
        var found = await reviews.ReadAsync(classroom, assignments, rows, completions, cancellationToken);
        var unmet = found.ToDictionary(review => review.Key, review => CompletionDecision.Decide(review.Value.Facts).Unmet);
        var outdated = completions.FindAll(completion => completion.IsUnderReview != (unmet[completion.Id].Count > 0));
        if (outdated.TrueForAll(completion => completion.IsUnderReview)) return outdated;

        var withheld = await ReadWithheldAsync(classroom.Id, assignments, cancellationToken);
        return outdated.FindAll(completion =>
            completion.IsUnderReview || unmet[completion.Id].Any(requirement => !IsWithheld(requirement, withheld[completion.LearnerId])));
    }

    /// <summary>By account: the assignments with a result that its learner may not know yet.</summary>
    private async Task<ILookup<Guid?, Guid>> ReadWithheldAsync(
        Guid classId, IReadOnlyList<Assignment> assignments, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var held = assignments.Where(assignment => assignment.HoldsResults(now)).Select(assignment => assignment.Id).ToList();
        var results = await (
            from member in database.EnrolledLearners()
            where member.ClassId == classId
            join standing in database.Set<AssignmentStanding>() on member.Id equals standing.MemberId
            where standing.AwaitsRelease || (held.Contains(standing.AssignmentId) && (standing.Earned != null || standing.Given != null))
            select new { member.UserId, standing.AssignmentId }).ToListAsync(cancellationToken);
        return results.ToLookup(result => result.UserId, result => result.AssignmentId);
    }
}
