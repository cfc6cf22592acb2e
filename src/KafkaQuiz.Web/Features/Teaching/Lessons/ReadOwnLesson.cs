using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Exams.WaitingRooms;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>A lesson as one learner sees it.</summary>
/// <param name="ClassId">The class.</param>
/// <param name="Revision">See <see cref="Data.Lessons.Lesson.Revision"/>.</param>
/// <param name="Lesson">Null while there is none to follow.</param>
/// <param name="Poll">
/// Null at other stages, while an exam needs its question, and for an instructor's question until the learner is approved.
/// </param>
public sealed record OwnLesson(Guid ClassId, long Revision, Lesson? Lesson, OwnPoll? Poll);

/// <summary>A poll with one learner's answer.</summary>
/// <param name="Id">The poll.</param>
/// <param name="Phase">It stops short of the key while one of the learner's exams asks the question.</param>
/// <param name="IsRepeat">Whether the question is asked again.</param>
/// <param name="Item">The question and the answer.</param>
public sealed record OwnPoll(Guid Id, PollPhase Phase, bool IsRepeat, RunItem Item)
{
    /// <summary>No quiz has this position, so the ids and fields of a poll are unique on a quiz's page too.</summary>
    internal const int Position = 0;
}

/// <summary>Reads the lessons of a learner. Whoever reads an open lesson counts as present in it.</summary>
internal sealed class ReadOwnLesson(IDatabaseReader reader, WaitingRoomPresence presence, TimeProvider time)
{
    /// <summary>What any page of a learner asks for.</summary>
    internal sealed record Notices(bool IsEnrolled, Lesson? Lesson, List<StaffMessage> Messages);

    /// <returns>Null unless the user is a learner of the class.</returns>
    public async Task<OwnLesson?> HandleAsync(Guid learner, Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var (enrolments, (poll, answer)) = await reader.ReadLatestAsync(
            state => state.BatchAsync(
                () => LessonReads.ListEnrolmentsAsync(state, learner),
                () => LessonReads.FindCurrentPollAsync(state, classId, learner)),
            cancellationToken);
        if (enrolments.Find(enrolment => enrolment.ClassId == classId) is not { } own) return null;
        if (own.Lesson is not { } lesson || !lesson.IsOpenToLearners(now)) return new(classId, own.Lesson?.Revision ?? 0, null, null);

        presence.Renew(classId, own.MemberId);
        if (poll is null || await IsHiddenFromRoomAsync(poll, now, cancellationToken)) return new(classId, lesson.Revision, lesson, null);

        bool lacksApproval = OwnQuestion.IsOwn(poll.QuestionId)
            && await reader.ReadAsync(state => UnapprovedMembers.ContainsAsync(state, classId, own.MemberId), cancellationToken);
        if (lacksApproval) return new(classId, lesson.Revision, lesson, null);

        bool hidesKey = poll.Phase == PollPhase.Key && await IsInOwnExamAsync(learner, poll.QuestionId, now, cancellationToken);
        var response = answer is not null && Response.TryParse(answer, out var given) ? given : Response.Empty;
        var item = new RunItem(OwnPoll.Position, ShownVariants.Read(poll.Variant), response, response.IsEmpty ? 0 : 1, null, []);
        var phase = hidesKey ? PollPhase.Distribution : poll.Phase;
        return new(classId, lesson.Revision, lesson, new(poll.Id, phase, poll.PreviousId is not null, item));
    }

    /// <summary>Of several open lessons, it names the one that changed last.</summary>
    public async Task<Notices> ReadNoticesAsync(Guid learner, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var (enrolments, messages) = await reader.ReadLatestAsync(
            state => state.BatchAsync(
                () => LessonReads.ListEnrolmentsAsync(state, learner),
                () => StaffMessages.OnAnyPageAsync(state, learner, now)),
            cancellationToken);
        var open = enrolments.Where(own => own.Lesson?.IsOpenToLearners(now) == true).MaxBy(own => own.Lesson!.OpenUntil);
        if (open is not null) presence.Renew(open.ClassId, open.MemberId);
        return new(enrolments.Count > 0, open?.Lesson, messages);
    }

    private async Task<bool> IsHiddenFromRoomAsync(LessonPoll poll, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var hidden = await reader.ReadAsync(
            state => QuestionAvailability.HiddenFromRoomAsync(state, poll.ClassId, [poll.QuestionId], now), cancellationToken);
        return hidden.Count > 0;
    }

    private async Task<bool> IsInOwnExamAsync(Guid learner, string question, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var hidden = await reader.ReadAsync(
            state => QuestionAvailability.HiddenEverywhereAsync(state, learner, Guid.Empty, now), cancellationToken);
        return hidden.Contains(question);
    }
}
