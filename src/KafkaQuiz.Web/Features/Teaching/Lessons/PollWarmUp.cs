using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Teaching.Lessons.Pages;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>
/// Serialises and renders a poll of each kind while the room is still joining, once per process. Otherwise everybody would wait for
/// the JSON converters and the HTML sanitiser to be compiled at the first question. Nothing is stored or sent.
/// </summary>
internal sealed class PollWarmUp(CurrentCourse course)
{
    private static bool hasRun;

    public async Task RunOnceAsync(IServiceProvider services)
    {
        if (Interlocked.Exchange(ref hasRun, true)) return;

        var samples = course.Content.Questions.Where(question => question.Kind != QuestionKind.Essay).DistinctBy(question => question.Kind);
        foreach (var question in samples)
        {
            // Lets the caller's stream flush what it has sent.
            await Task.Yield();
            var variant = ShownVariants.Read(ShownVariants.Write(question.Vary(0)));
            var item = new RunItem(OwnPoll.Position, variant, Response.Empty, 0, null, []);
            var own = new OwnLesson(Guid.Empty, 0, new Lesson(), new OwnPoll(Guid.Empty, PollPhase.Open, IsRepeat: false, item));
            await Fragment.RenderAsync(services, LessonPanel.Of(own));

            var projected = new ProjectedPoll(new LessonPoll(), variant, new PollTally(variant).Count([], []), 0, null, null);
            await Fragment.RenderAsync(services, PollStage.Of(projected));
        }
    }
}
