using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Security.Claims;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Starts a scene in a lesson, or runs its next step.</summary>
/// <param name="Scene">The id of the scene.</param>
/// <param name="Step">The index of the next step. Without one, the scene is prepared and the room is asked for its prediction.</param>
internal sealed record SceneCommand([property: Required] string? Scene, int? Step = null);

/// <summary>"Predict, then watch": the room votes on a scene, which then runs in the presenter's own playground.</summary>
internal sealed class PlayScene(
    ClassAccess access, PlaygroundSessions playgrounds, StartPlayground start, ActInPlayground act, LessonWriter writer,
    IDatabaseReader reader)
{
    private static FormErrors NotRunning => new("", T(
        "내 플레이그라운드에서 실행 중인 장면이 아닙니다. 목록에서 장면을 다시 시작하세요.",
        "This scene is not running in your playground. Start it again from the list."));

    /// <summary>A request with the same <c>sent</c> id is carried out once.</summary>
    public async Task<ClassAnswer<Lesson>> HandleAsync(
        ClaimsPrincipal user, Guid classId, SceneCommand command, Guid? sent, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        if (LeadLesson.FindObstacle(seat.Class) is { } over) return over;
        if (playgrounds.FindScene(command.Scene) is not { } scene)
            return new FormErrors("scene", T("없는 장면입니다.", "There is no such scene."));

        return command.Step is { } step
            ? await RunStepAsync(user.UserId(), classId, scene, step, sent, cancellationToken)
            : await StartAsync(user.UserId(), classId, scene, sent, cancellationToken);
    }

    private static SingleChoiceVariant ToQuestion(PlaygroundScene scene)
    {
        var head = new VariantHead
        {
            QuestionId = scene.Id,
            ContentHash = "",
            Seed = 0,
            Level = default,
            Ask = new($"{scene.Story.Ko}\n\n{scene.Question.Ko}", $"{scene.Story.En}\n\n{scene.Question.En}"),
            Explain = scene.Explanation,
            Source = OwnQuestion.NoLink,
        };
        var choices = scene.Choices.Select((choice, index) =>
            new VariantChoice(index.ToString(CultureInfo.InvariantCulture), choice.Text, choice.IsRight, LocalizedText.Same("")));
        return new(head, [.. choices]);
    }

    private async Task<ClassAnswer<Lesson>> StartAsync(
        Guid user, Guid classId, PlaygroundScene scene, Guid? sent, CancellationToken cancellationToken)
    {
        if (await start.HandleAsync(user, scene, sent) is { } problem) return new FormErrors("", problem.Shown());
        var playground = await playgrounds.FindCurrentAsync(user, cancellationToken);
        if (playground is null || playground.Scene?.Id != scene.Id) return NotRunning;

        return await writer.ChangeAsync(classId, Ask, cancellationToken);

        void Ask(LessonEdit edit)
        {
            edit.Ask(ToQuestion(scene), isScene: true);
            (edit.Lesson.SessionId, edit.Poll!.StepsDone) = (playground.Id, 0);
        }
    }

    private async Task<ClassAnswer<Lesson>> RunStepAsync(
        Guid user, Guid classId, PlaygroundScene scene, int step, Guid? sent, CancellationToken cancellationToken)
    {
        var (lesson, (poll, _)) = await reader.ReadLatestAsync(
            state => state.BatchAsync(
                () => LessonReads.FindAsync(state, classId),
                () => LessonReads.FindCurrentPollAsync(state, classId, user)),
            cancellationToken);
        if (lesson?.SessionId is not { } session || poll is null || poll.QuestionId != scene.Id) return NotRunning;
        if (step < 0 || step > poll.StepsDone) return new FormErrors("step", T("단계를 순서대로 실행하세요.", "Run the steps in order."));
        if (step < poll.StepsDone) return lesson;

        if (await act.HandleAsync(user, session, new("step", Step: step), sent, cancellationToken) is not { } outcome) return NotRunning;
        if (outcome.Problem is { } problem) return new FormErrors("", problem.Shown());

        // The step has run, so it is recorded even if the browser has gone.
        return await writer.ChangeAsync(classId, CountStep, CancellationToken.None);

        void CountStep(LessonEdit edit)
        {
            edit.Advance(poll.Id, PollPhase.Distribution);
            if (edit.Poll?.Id == poll.Id) edit.Poll.StepsDone = Math.Max(edit.Poll.StepsDone, step + 1);
        }
    }
}
