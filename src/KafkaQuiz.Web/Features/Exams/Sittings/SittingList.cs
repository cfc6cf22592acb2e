using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>The sittings of an exam, for the staff.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Exam">The exam, which holds the sittings.</param>
/// <param name="Learners">Everybody for whom the exam is meant.</param>
public sealed record SittingList(ClassSeat Seat, Assignment Exam, IReadOnlyList<SittingLearner> Learners)
{
    /// <summary>Each person once. <see cref="Learners"/> has both an account that awaits approval and its roster entry.</summary>
    internal IReadOnlyList<ExamCandidate> Candidates { get; init; } = [];

    /// <summary>The learners of one sitting; null asks for the first.</summary>
    internal IEnumerable<SittingLearner> In(Guid? sitting) => Learners.Where(learner => learner.SittingId == sitting);
}

/// <summary>A learner of an exam.</summary>
/// <param name="Entry">Who it is.</param>
/// <param name="SittingId">Null for the first sitting.</param>
/// <param name="StartedAt">When they last started the exam; null if they have not.</param>
public sealed record SittingLearner(MemberEntry Entry, Guid? SittingId, DateTimeOffset? StartedAt);
