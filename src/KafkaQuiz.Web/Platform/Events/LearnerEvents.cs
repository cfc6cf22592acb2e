using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Platform.Events;

/// <summary>
/// What other systems are told of learners. Each method is called in the transaction that writes the fact; where no system is told, it does nothing and costs nothing. What an instructor only
/// tries is no work of a learner, and not told. Nor is a mock exam.
/// </summary>
internal sealed class LearnerEvents(EventOutbox outbox, CurrentCourse course)
{
    /// <summary>Whether any system is told.</summary>
    public bool IsOn => outbox.IsOn;

    /// <summary>An attempt was submitted, which may pass its chapter.</summary>
    /// <param name="database">In the transaction that submits it, after it did.</param>
    /// <param name="attempt">The attempt as it was before.</param>
    /// <param name="points">What it earned, an exact fraction.</param>
    /// <param name="at">When it was submitted.</param>
    public async ValueTask SubmittedAsync(IWriteTransaction database, Attempt attempt, string points, DateTimeOffset at)
    {
        if (!outbox.IsOn || IsPrivate(attempt)) return;
        var place = await PlaceAsync(database, attempt);
        bool mayTell = MayTell(place, at);
        var submitted = new AttemptSubmitted(
            attempt.Id, AttemptNames.Of(attempt.Kind), attempt.Scope, Title(attempt), attempt.StartedAt, mayTell ? Score(attempt, points) : null, Of(place));
        await outbox.AddAsync(database, attempt.LearnerId, submitted, at);
        if (mayTell) await PassAsync(database, attempt, points, at);
    }

    /// <summary>A submitted attempt was graded again, or its result is no longer held back.</summary>
    /// <param name="database">In the transaction that does it.</param>
    /// <param name="attempt">As it is now.</param>
    /// <param name="before">The points that were told until now, an exact fraction; null where none were.</param>
    /// <param name="reason">Which of the two.</param>
    /// <param name="at">When.</param>
    public async ValueTask PointsChangedAsync(IWriteTransaction database, Attempt attempt, string? before, GradeChangeReason reason, DateTimeOffset at)
    {
        if (!outbox.IsOn || IsPrivate(attempt) || attempt.Points is not { } points || points == before) return;
        var place = await PlaceAsync(database, attempt);
        if (!MayTell(place, at)) return;
        var changed = new GradeChanged(
            reason, AttemptNames.Of(attempt.Kind), attempt.Scope, Title(attempt), Score(attempt, points).Share, Excused: false, attempt.Id, Of(place));
        await outbox.AddAsync(database, attempt.LearnerId, changed, at);
        if (before is null || !Passes(before, attempt.MaxPoints)) await PassAsync(database, attempt, points, at);
    }

    /// <summary>The score of an attempt is no longer withheld. <see cref="ResultEvents"/> publishes the assignment's result.</summary>
    /// <param name="database">In the transaction that lets it into the learner's progress, after it did.</param>
    /// <param name="id">The attempt.</param>
    /// <param name="at">When.</param>
    public async ValueTask ReleasedAsync(IWriteTransaction database, Guid id, DateTimeOffset at)
    {
        if (outbox.IsOn) await PointsChangedAsync(database, await AttemptReads.GetAsync(database, id), before: null, GradeChangeReason.Release, at);
    }

    /// <summary>What events call an assignment.</summary>
    public FactTitle TitleOf(Assignment assignment) =>
        assignment.Kind == AssignmentKind.Offline ? new FactTitle("오프라인 과제", "Offline assignment") : Title(assignment.Scope);

    /// <summary>A lab was completed for the first time.</summary>
    /// <param name="database">In the transaction that notes it.</param>
    /// <param name="session">The learner's session.</param>
    /// <param name="evaluation">The grading that it rests on.</param>
    public ValueTask LabPassedAsync(IWriteTransaction database, LabSession session, LabEvaluation evaluation) => outbox.AddAsync(
        database, session.LearnerId, new LabPassed(session.LabId, Title(session.LabId), evaluation.Id, evaluation.VerifiedBy), evaluation.TakenAt);

    /// <summary>The course was completed.</summary>
    /// <param name="database">In the transaction that records it.</param>
    /// <param name="completed">What is recorded.</param>
    public ValueTask CourseCompletedAsync(IWriteTransaction database, CompletedCourse completed) => outbox.AddAsync(
        database, completed.LearnerId, new CourseCompleted(completed.Id, new FactTitle(completed.TitleKo, completed.TitleEn), completed.CourseVersion), completed.CompletedAt);

    /// <summary>
    /// Whether the results of an attempt may be told. Learners may read what their organisation's Kafka has, so that nothing leaves before they know it from us;
    /// <see cref="ReleasedAsync"/> then tells what was held back.
    /// </summary>
    private static bool MayTell(AssignedPlace? place, DateTimeOffset at) => place is null || !(place.IsStillToTell || place.HoldsResults(at));

    private static async ValueTask<AssignedPlace?> PlaceAsync(IWriteTransaction database, Attempt attempt) =>
        attempt.Kind.IsQuiz() ? await AssignedPlace.FindAsync(database, attempt.Id) : null;

    private static bool IsPrivate(Attempt attempt) => attempt.Kind is AttemptKind.Trial or AttemptKind.MockExam;

    private static FactAssignment? Of(AssignedPlace? place) => place is null ? null : new(place.ClassId, place.AssignmentId);

    private static FactScore Score(Attempt attempt, string points) => FactScore.Of(Fraction.Parse(points), Fraction.Parse(attempt.MaxPoints));

    private bool Passes(string points, string maxPoints) => GradeRounding.Reaches(
        Fraction.Parse(points) / Fraction.Parse(maxPoints), Fraction.Of(course.Content.Course.Completion.ChapterPass));

    /// <summary>Once passed, passed: only the first quiz that does it is told.</summary>
    private async ValueTask PassAsync(IWriteTransaction database, Attempt attempt, string points, DateTimeOffset at)
    {
        if (attempt.Kind != AttemptKind.ChapterQuiz || !Passes(points, attempt.MaxPoints) || ChapterScope.Find(course.Content, attempt.Scope) is not { } chapter) return;
        var others = await AttemptReads.OtherScoresAsync(database, attempt);
        if (others.Exists(other => Passes(other.Points, other.MaxPoints))) return;
        await outbox.AddAsync(database, attempt.LearnerId, new ChapterPassed(chapter.Number, FactTitle.Of(chapter.Title), attempt.Id, Score(attempt, points)), at);
    }

    private FactTitle Title(Attempt attempt) => attempt.Kind == AttemptKind.Review ? new("복습", "Review") : Title(attempt.Scope);

    /// <summary>Of a chapter, a section or a lab, as the course has it today. What an instructor calls a quiz of their own is not told.</summary>
    private FactTitle Title(string scope)
    {
        if (scope.Length == 0) return new("수업 퀴즈", "Class quiz");
        var content = course.Content;
        var title = ChapterScope.Find(content, scope)?.Title ?? content.FindSection(scope)?.Title ?? content.Lab(scope)?.Title;
        return title is null ? new(scope, scope) : FactTitle.Of(title);
    }
}
