using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Teaching.Lessons.Json;

/// <summary>Following a lesson as a learner.</summary>
internal static class LessonApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var classes = ClassApi.MapGroup(api);
        classes.MapGet("{id:guid}/lesson", GetAsync).WithSummary("Get the lesson as a learner sees it");
        classes.MapPut("{id:guid}/lesson/answer", AnswerAsync).WithSummary("Answer the open poll of a lesson, or change the answer");
        api.MapGet("/me/notices", ListNoticesAsync).RequireAuthorization(AccountPolicies.Account).WithTags("classes")
            .WithSummary("Get your open lesson and your unread messages outside exams");
    }

    public static string Name(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    /// <param name="Stage">Null while there is no lesson to follow.</param>
    /// <param name="Target">The section, lab or assigned quiz that the room is called to; otherwise empty.</param>
    /// <param name="Message">To everybody; empty for none.</param>
    /// <param name="Poll">Null at other stages, and while its question is withheld.</param>
    internal sealed record OwnLessonJson([Values(typeof(LessonStage))] string? Stage, string Target, string Message, OwnPollJson? Poll);

    /// <param name="Id">Of this round.</param>
    /// <param name="Phase">Only an open poll takes answers.</param>
    /// <param name="Question">Without its key.</param>
    /// <param name="IsAnswered">Whether you have answered this round.</param>
    /// <param name="Outcome">Null until the key is revealed.</param>
    internal sealed record OwnPollJson(
        Guid Id, [Values(typeof(PollPhase))] string Phase, QuestionJson Question, bool IsAnswered, OutcomeJson? Outcome);

    /// <param name="Poll">The id of the round.</param>
    /// <param name="Response">The question's fields with their values, as in an attempt.</param>
    internal sealed record PollAnswerJson([property: Required] Guid? Poll, [property: Required] JsonElement? Response);

    /// <param name="IsEnrolled">Whether you are a learner of any class that is not archived.</param>
    /// <param name="LessonClass">The class whose lesson is open; null for none.</param>
    /// <param name="LessonRevision">Grows with every change of that lesson.</param>
    /// <param name="Messages">Oldest first.</param>
    internal sealed record NoticesJson(bool IsEnrolled, Guid? LessonClass, long? LessonRevision, IReadOnlyList<StaffMessage> Messages);

    private static async Task<Results<Ok<OwnLessonJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, ReadOwnLesson read, CancellationToken cancellationToken)
    {
        if (await read.HandleAsync(http.User.UserId(), id, cancellationToken) is not { } own) return TypedResults.NotFound();
        if (own.Lesson is not { } lesson) return TypedResults.Ok(new OwnLessonJson(null, "", "", null));

        // For learners, a poll goes on while the projector shows the join screen.
        var stage = own.Poll is null ? lesson.Stage : LessonStage.Poll;
        return TypedResults.Ok(new OwnLessonJson(Name(stage), lesson.Target, lesson.Message, own.Poll is { } poll ? ToJson(poll) : null));
    }

    private static OwnPollJson ToJson(OwnPoll poll) => new(
        poll.Id,
        Name(poll.Phase),
        QuestionJson.Of(poll.Item.Variant),
        !poll.Item.Response.IsEmpty,
        poll.Phase == PollPhase.Key ? ToOutcome(poll.Item) : null);

    /// <summary>A poll stores no grade to take the fraction from, and earns no points.</summary>
    private static OutcomeJson ToOutcome(RunItem item) => OutcomeJson.Of(item) with { Fraction = item.Judge().Fraction.ToString() };

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AnswerAsync(
        HttpContext http, Guid id, PollAnswerJson body, AnswerPoll answer, CancellationToken cancellationToken)
    {
        var response = body.Response is { } json && Response.TryRead(json, out var given) ? given : Response.Empty;
        return (await answer.HandleAsync(http.User.UserId(), id, body.Poll, response, cancellationToken)).ToApi();
    }

    private static async Task<Ok<NoticesJson>> ListNoticesAsync(HttpContext http, ReadOwnLesson read, CancellationToken cancellationToken)
    {
        var notices = await read.ReadNoticesAsync(http.User.UserId(), cancellationToken);
        return TypedResults.Ok(new NoticesJson(notices.IsEnrolled, notices.Lesson?.ClassId, notices.Lesson?.Revision, notices.Messages));
    }
}
