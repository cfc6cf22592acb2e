using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Stores a learner's answer to the open poll. A later answer replaces it.</summary>
internal sealed class AnswerPoll(ReadOwnLesson lessons, IDurableWriter writer, TimeProvider time)
{
    /// <summary>Of the stored JSON. The projector page reads all answers twice a second.</summary>
    private const int MaxLength = 4000;

    private static FormErrors Closed => new("poll", T(
        "응답이 마감되어 이 답은 반영하지 않았습니다.", "The question has closed, so this answer was not counted."));

    public async Task<ClassAnswer<bool>> HandleAsync(
        Guid learner, Guid classId, Guid? pollId, Response response, CancellationToken cancellationToken)
    {
        if (await lessons.HandleAsync(learner, classId, cancellationToken) is not { } own) return new Missing();
        if (own.Poll is not { } poll || poll.Id != pollId) return Closed;

        // A retry whose first reply was lost succeeds even after the poll has closed.
        if (!response.IsEmpty && response.Equals(poll.Item.Response)) return true;
        if (response.Json.Length > MaxLength) return Refuse(T("답이 너무 깁니다. 줄여서 다시 보내세요.", "The answer is too long. Please shorten it."));
        if (SaveResponses.FindRefusal(new(1, null, response), poll.Item.Variant) is { } refusal) return Refuse(refusal.Shown());

        var graded = Grader.Grade(poll.Item.Variant, response);
        if (graded.Status != GradeStatus.Graded) return Refuse(graded.Problem?.Shown() ?? T("먼저 답해 주세요.", "Answer the question first."));

        var answer = new LessonAnswer
        {
            PollId = poll.Id,
            LearnerId = learner,
            Value = response.Json,
            IsRight = graded.IsRight,
            GivenAt = time.GetUtcNow(),
        };
        return await writer.WriteReadCommittedAsync(state => LessonWrites.TrySaveAsync(state, answer), cancellationToken) ? true : Closed;
    }

    private static FormErrors Refuse(string reason) => new("response", reason);
}
