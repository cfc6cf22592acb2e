using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>One turn at sending a course's grades, under its lease.</summary>
/// <param name="Registration">The LMS.</param>
/// <param name="Course">The LMS course.</param>
/// <param name="EndsAt">No request begins after this, so that the last one ends within the lease.</param>
internal sealed record GradeRound(LtiRegistration Registration, LtiCourse Course, Classroom Class, DateTimeOffset EndsAt)
{
    /// <summary>Whether the LMS has taken any score.</summary>
    public bool HasProgressed { get; set; }

    /// <summary>True after a restore, until all grades were compared with the LMS's. Until then, none is sent unread.</summary>
    public bool IsRestored { get; set; } = Course.GradeProblem == LtiCourse.Restored;

    /// <summary>A failure to find, create or read columns, which did not stop the scores of the others.</summary>
    public LmsException? ColumnError { get; set; }

    /// <summary>When there is more to do; null if nothing is left.</summary>
    public DateTimeOffset? ContinueAt { get; private set; }

    public void ContinueBy(DateTimeOffset time) => ContinueAt = ContinueAt < time ? ContinueAt : time;
}
