using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>What the plans of one class are made of. The readers for one learner and for the whole class share it.</summary>
/// <param name="classroom">The class.</param>
/// <param name="rule">Null if the class is completed with the course.</param>
internal sealed class PlanScope(Classroom classroom, ClassRule? rule, CourseContent content)
{
    /// <summary>
    /// Whether the instructor asks for completion, by setting requirements or a deadline. Otherwise a workshop with three labs would have
    /// the whole course in its plan.
    /// </summary>
    public bool HasRequirements => rule is null ? classroom.HasDeadline : !rule.NoCompletion;

    /// <summary>A company has no use for a grade, unless its rule asks for a total.</summary>
    public bool CountsOnlyRequirements => classroom.IsCompany && rule is { NoCompletion: false, LeastTotal: null };

    /// <summary>A lab that was opened earlier than this was not opened for the class.</summary>
    public DateTimeOffset CountsFrom => classroom.NeedsNewWork ? classroom.TermStartsAt ?? classroom.CreatedAt : DateTimeOffset.UnixEpoch;

    /// <summary>A lab that was opened before joining was private practice, and the staff can see a learner's plan.</summary>
    public DateTimeOffset GetLabsFrom(ClassMember member) => member.AddedAt > CountsFrom ? member.AddedAt : CountsFrom;

    /// <summary>Whether any practice counts as a start. It does not where the plan is only assignments.</summary>
    public bool CountsPractice(int assignments) => HasRequirements || assignments == 0;

    /// <param name="member">The learner.</param>
    /// <param name="assignments">Those that are meant for them.</param>
    /// <param name="requirements">How they stand with the class's rule.</param>
    /// <param name="total">Their current total of released results, in millionths.</param>
    public PlanFacts CreateFacts(ClassMember member, IReadOnlyList<PlanItem> assignments, IEnumerable<Requirement> requirements, int? total)
    {
        var pace = CompletionDeadline.For(classroom, member);
        return new(HasRequirements ? pace : pace with { CompleteBy = null })
        {
            Assignments = assignments,
            IsClassFinished = classroom.FinishedAt is not null && rule is not { NoCompletion: true },
            EnrolledAt = HasRequirements ? member.ListedAt ?? member.AddedAt : null,
            Requirements = HasRequirements ? [.. requirements] : [],
            CountsOnlyRequirements = CountsOnlyRequirements,
            Total = total is { } current ? GradeRounding.ToPercent(current) : null,
        };
    }

    /// <summary>The class's list, as far as it is meant for a learner who has these assignments.</summary>
    public List<WorkItem> CreateList(IEnumerable<Assignment> assignments) =>
        ClassWorkList.Create(classroom, HasRequirements ? rule ?? ClassRule.Of(content) : null, assignments, content);
}
