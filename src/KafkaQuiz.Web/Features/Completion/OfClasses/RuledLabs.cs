using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>A required lab that the class assigns with company rules is completed only by a session that checks those rules.</summary>
/// <param name="assignments">Those with rules.</param>
/// <param name="members">By account.</param>
internal sealed class RuledLabs(List<Assignment> assignments, Dictionary<Guid, ClassMember> members)
{
    public bool IsEmpty => assignments.Count == 0;

    /// <summary>The published assignments of some labs, from <see cref="CompletionLookups.WithCompanyRulesAsync"/>.</summary>
    public static List<Assignment> SelectAssignments(List<Assignment> withRules, IReadOnlyList<string> labs) =>
        withRules.FindAll(assignment => !assignment.IsDraft && assignment.IsOrdinaryLab() && labs.Contains(assignment.Scope));

    public static async Task<List<Assignment>> FindAssignmentsAsync(
        ContextReader reader, Guid classId, IReadOnlyList<string> labs, CancellationToken cancellationToken)
    {
        if (labs.Count == 0) return [];
        var withRules = await reader.ReadAsync(state => CompletionLookups.WithCompanyRulesAsync(state, classId), cancellationToken);
        return SelectAssignments(withRules, labs);
    }

    public static async Task<RuledLabs> ReadAsync(
        KafkaQuizDbContext database, Guid classId, List<Assignment> ruled, IQueryable<Guid> learners, CancellationToken cancellationToken)
    {
        if (ruled.Count == 0) return new([], []);

        var members = await database.EnrolledLearners().AsNoTracking()
            .Where(member => member.ClassId == classId && member.UserId != null && learners.Contains(member.UserId.Value))
            .ToDictionaryAsync(member => member.UserId!.Value, cancellationToken);
        return new(ruled, members);
    }

    /// <summary>One assignment's rules are enough, because a session has only one set.</summary>
    public bool Accepts(Guid learner, string lab, string sessionRules)
    {
        if (!members.TryGetValue(learner, out var member)) return true;
        var own = assignments.FindAll(assignment => assignment.Scope == lab && assignment.IsFor(member));
        return own.Count == 0 || own.Exists(assignment => !assignment.HasRulesBeyond(sessionRules));
    }
}
