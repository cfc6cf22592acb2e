using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>
/// Refuses a large atomic change while a timed exam runs in any class, if the exam's saves would have to wait for it.
/// </summary>
internal sealed class LongWriteGuard(IDatabaseEngine engine, KafkaQuizDbContext database, IDatabaseReader reader, TimeProvider time)
    : ILargeImportGuard
{
    /// <summary>A class with more learners is large.</summary>
    internal const int MaxLearners = 500;

    /// <summary>The most grades, marks or questions that one change may write during an exam.</summary>
    private const int MaxItems = 1000;

    /// <summary>The most records of scores sent to an LMS that one change may delete: those of a class of 500 with 40 columns.</summary>
    internal const int MaxLmsScores = MaxLearners * 40;

    /// <summary>For a change to a whole class. Call it just before the long work.</summary>
    /// <returns>The refusal, or null if the change may go ahead.</returns>
    public Task<FormErrors?> CheckAsync(Classroom classroom, CancellationToken cancellationToken) =>
        CheckAsync(classroom, addedLearners: 0, cancellationToken);

    /// <summary>The same for a change that may be what makes the class large.</summary>
    public async Task<FormErrors?> CheckAsync(Classroom classroom, int addedLearners, CancellationToken cancellationToken)
    {
        if (!engine.HasSingleWriter) return null;
        int learners = await database.EnrolledLearners().CountAsync(member => member.ClassId == classroom.Id, cancellationToken);
        return learners + addedLearners > MaxLearners ? await RefuseDuringExamAsync(classroom, cancellationToken) : null;
    }

    /// <summary>For a change to a known number of grades, marks or questions, whatever the size of the class.</summary>
    public async Task<FormErrors?> CheckItemsAsync(Classroom? classroom, int items, CancellationToken cancellationToken) =>
        items > MaxItems ? await RefuseDuringExamAsync(classroom, cancellationToken) : null;

    public async Task<FormErrors?> CheckImportAsync(int questions, CancellationToken cancellationToken)
    {
        if (await CheckItemsAsync(classroom: null, questions, cancellationToken) is not { } refusal) return null;
        string advice = T(
            $"가져온 문제는 없습니다. {MaxItems:N0}개 이하로 나누면 지금도 가져올 수 있습니다.",
            $"Nothing was imported. Files of up to {MaxItems:N0} questions can be imported now.");
        return new FormErrors("", $"{refusal[""]} {advice}");
    }

    /// <summary>For deleting links to LMS courses, which deletes the record of every score that was sent to them.</summary>
    public async Task<FormErrors?> CheckUnlinkingAsync(
        IQueryable<LtiCourse> courses, Classroom? classroom, CancellationToken cancellationToken)
    {
        if (!engine.HasSingleWriter) return null;
        int scores = await (
            from course in courses
            join column in database.Set<LtiLineItem>() on course.Id equals column.CourseId
            join score in database.Set<LtiScore>() on column.Id equals score.LineItemId
            select score).CountAsync(cancellationToken);
        return scores > MaxLmsScores ? await RefuseDuringExamAsync(classroom, cancellationToken) : null;
    }

    /// <summary>For a change that the caller has found to be large, whatever the size of the class.</summary>
    /// <remarks>The refusal names the exam's end in the time zone of the class, or without a class in the user's.</remarks>
    public async Task<FormErrors?> RefuseDuringExamAsync(Classroom? classroom, CancellationToken cancellationToken)
    {
        if (!engine.HasSingleWriter) return null;
        var running = await reader.ReadAsync(state => RunningExams.ReadAsync(state, time.GetUtcNow()), cancellationToken);
        var timed = running.FindAll(attempt => attempt.Exam.Minutes > 0);
        if (timed.Count == 0) return null;

        // Seconds are not shown, so round up: a retry at the stated minute must not be too early.
        var end = timed.Max(attempt => attempt.EndsAt).AddTicks(TimeSpan.TicksPerMinute - 1);
        var zone = ReaderZone.Find(classroom?.TimeZone) ?? ReaderZone.Current.Zone;
        string until = $"{ClassCalendar.Describe(end, zone)} ({classroom?.TimeZone ?? ReaderZone.Offset(zone, end)})";
        return new FormErrors("", T(
            $"이 서버에서 {until}까지 시험이 진행됩니다. 이 작업은 규모가 커서 답안 저장이 지연되므로 시험이 끝난 뒤 다시 시도해 주세요.",
            $"An exam is running on this server until {until}; try again then. A change this large would delay saving answers."));
    }
}
