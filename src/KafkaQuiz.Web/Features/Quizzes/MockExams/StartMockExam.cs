using KafkaQuiz.Assessment.Drawing;
using KafkaQuiz.Content;
using KafkaQuiz.Content.MockExams;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Quizzes.MockExams;

/// <summary>Starts a mock exam. A learner sits one at a time, so starting it again leads to the one that is running.</summary>
internal sealed class StartMockExam(
    CurrentCourse course,
    ReadMockExams exams,
    StartAttempt start,
    ShownVariants variants,
    IDatabaseReader database,
    IDurableWriter writer,
    TimeProvider time)
{
    public async Task<StartAttempt.Result> HandleAsync(Guid learner, Guid newId, string? examId, CancellationToken cancellationToken)
    {
        var content = course.Content;
        if (content.FindMockExam(examId) is not { } exam)
            return new StartAttempt.Refused(T("없는 모의고사입니다. 목록에서 다시 골라 주세요.", "There is no such mock exam. Choose one from the list."));

        var earlier = await exams.HandleAsync(learner, cancellationToken);
        if (earlier.Find(attempt => attempt.SubmittedAt is null) is { } running)
        {
            return running.Scope == exam.Id ? new StartAttempt.Started(running.Id, null) : new StartAttempt.Refused(T(
                "다른 모의고사가 진행 중입니다. 먼저 그 시험을 제출해 주세요.", "Another mock exam is in progress. Submit that one first."));
        }

        ulong seed = StartAttempt.NewSeed();
        long firstSeed = earlier.Count > 0 ? earlier[^1].Seed : unchecked((long)seed);
        var (asked, previous, withheld) = await database.ReadLatestAsync(
            async state => (
                await AskedBefore.OfAsync(state, learner, ""),
                await AttemptReads.ItemsAsync(state, earlier.Count > 0 ? earlier[0].Id : Guid.Empty),
                await ReadWithheldAsync(state, learner, content, firstSeed)),
            cancellationToken);
        var draw = new MockExamDraw(content, exam)
        {
            Withheld = withheld,
            Previous = previous.Select(item => item.QuestionId).ToHashSet(StringComparer.Ordinal),
            LastAsked = asked.LastAsked,
        };
        var questions = draw.Draw(seed);
        if (questions.Count < MockExam.Length)
        {
            return new StartAttempt.Refused(T(
                "지금은 출제할 수 있는 문제가 부족합니다. 진행 중인 퀴즈나 시험이 끝난 뒤에 다시 시도해 주세요.",
                "Too few questions are available right now. Try again once your open quizzes and exams are over."));
        }

        // Every question earns one point, or the areas would not count by their weights.
        var request = new StartAttempt.Request(newId, AttemptKind.MockExam, exam.Id, FeedbackTiming.End)
        {
            Points = questions.ToDictionary(question => question.Id, _ => 1m),
        };
        QuestionVariant[] shown = [.. questions.Select(question => variants.Draw(question, seed, asked.Seeds(question.Id)))];
        var started = await start.BeginAsync(learner, request, content, seed, shown, null, cancellationToken);
        if (started is StartAttempt.Started { Run: not null })
            await writer.WriteAsync(state => QuestionFlags.KeepOnlyAsync(state, learner, newId), cancellationToken);
        return started;
    }

    /// <summary>What an open quiz or exam hides, what an exam has reserved, and the decoys that conceal which those are.</summary>
    private async ValueTask<HashSet<string>> ReadWithheldAsync(IReadTransaction state, Guid learner, CourseContent content, long firstSeed)
    {
        var now = time.GetUtcNow();
        var withheld = (await QuestionAvailability.ReservedInLevelCheckAsync(state, learner, now)).ToHashSet(StringComparer.Ordinal);
        if (withheld.Count > 0)
            withheld.UnionWith(content.Full.Questions.Select(question => question.Id).Where(id => SeededOrder.IsDecoy(firstSeed, id)));
        withheld.UnionWith(await OpenQuizzes.QuestionsAsync(state, learner, Guid.Empty, now));
        return withheld;
    }
}
