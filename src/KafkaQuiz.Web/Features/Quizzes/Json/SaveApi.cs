using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes.Json;

/// <summary>Saves answers; every acknowledgement means: it is on disk.</summary>
internal static class SaveApi
{
    public static void Map(IEndpointRouteBuilder attempts)
    {
        attempts.MapPost("{id:guid}/responses", ManyAsync).WithSummary("Save answers; responds once they are written to disk");
        attempts.MapPut("{id:guid}/responses/{position:int}", OneAsync).WithSummary("Save one answer; responds once it is written to disk");
    }

    /// <param name="Position">Question position, starting at 1.</param>
    /// <param name="Sequence">
    /// Your sequence number for this change, 1 or more, increasing per question; defaults to the next number.
    /// </param>
    /// <param name="Response">
    /// Fields by name (docs/reference/questions.md, "Responses"); an empty object clears the answer. Fields that the question does not have
    /// are rejected.
    /// </param>
    internal sealed record ItemJson(int Position, int? Sequence, [property: Required] JsonElement Response);

    /// <param name="Responses">At least one.</param>
    internal sealed record RequestJson(IReadOnlyList<ItemJson> Responses);

    /// <param name="Sequence">Your sequence number for this change, 1 or more; defaults to the next number.</param>
    /// <param name="Response">Fields by name; an empty object clears the answer.</param>
    internal sealed record OneJson(int? Sequence, [property: Required] JsonElement Response);

    /// <param name="Position">Question position, starting at 1.</param>
    /// <param name="Sequence">Sequence number of the current answer.</param>
    /// <param name="Result">
    /// <c>saved</c>; <c>late</c>: stored, but a newer answer is current; <c>conflict</c>: another answer has this sequence number, so
    /// resend with a higher one; <c>already-graded</c>: the question accepts no more answers.
    /// </param>
    /// <param name="Problem">
    /// How to fix an answer that cannot be parsed as intended (such as a word instead of a number), in the request's language; otherwise
    /// null. It does not reveal whether the answer is correct.
    /// </param>
    /// <param name="Reading">How a text or number was read, if not as it was typed; otherwise null. It does not depend on the key.</param>
    internal sealed record SavedJson(
        int Position, int? Sequence, [Values(typeof(ItemSave))] string Result, string? Problem, string? Reading);

    internal sealed record AnswerJson(IReadOnlyList<SavedJson> Responses);

    private static Task<Results<Ok<AnswerJson>, ProblemHttpResult>> OneAsync(
        HttpContext http, Guid id, int position, OneJson body, SaveResponses save, CancellationToken cancellationToken) =>
        SaveAsync(http, id, [new ItemJson(position, body.Sequence, body.Response)], save, cancellationToken);

    private static Task<Results<Ok<AnswerJson>, ProblemHttpResult>> ManyAsync(
        HttpContext http, Guid id, RequestJson body, SaveResponses save, CancellationToken cancellationToken) =>
        SaveAsync(http, id, body.Responses, save, cancellationToken);

    private static async Task<Results<Ok<AnswerJson>, ProblemHttpResult>> SaveAsync(
        HttpContext http, Guid id, IReadOnlyList<ItemJson> responses, SaveResponses save, CancellationToken cancellationToken)
    {
        // A body may leave out what its type promises.
        if (responses is null) return AttemptApi.Problem(400, T("responses에 답의 목록을 넣으세요.", "responses must be a list of answers."));
        var items = new List<SaveResponses.Item>(responses.Count);
        foreach (var given in responses)
        {
            if (given is null || given.Sequence < 1 || !Response.TryRead(given.Response, out var response))
            {
                return AttemptApi.Problem(400, T(
                    "response는 필드 이름과 문자열(또는 문자열 배열)로 된 객체여야 하고, sequence는 1 이상이어야 합니다.",
                    "response must be an object of field names and strings (or arrays of strings), and sequence must be at least 1."));
            }

            items.Add(new SaveResponses.Item(given.Position, given.Sequence, response));
        }

        var (outcome, refused, notices) = await save.HandleAsync(http.User.UserId(), id, items, cancellationToken);
        return outcome?.Status switch
        {
            null => AttemptApi.Problem(StatusCodes.Status422UnprocessableEntity, refused!.Shown()),
            SaveStatus.Saved => TypedResults.Ok(new AnswerJson(
                [.. outcome.Responses.Zip(notices, (saved, notice) => new SavedJson(
                    saved.Position, saved.Sequence, Name(saved.Result), notice.Problem?.Shown(), notice.Reading?.Shown()))])),
            SaveStatus.Submitted => AttemptApi.AlreadySubmitted(),
            SaveStatus.Closed => AttemptApi.Problem(409, T(
                "과제나 시험이 마감되어 저장하지 않았습니다. 그때까지 저장된 답으로 제출됩니다.",
                "The assignment or exam is closed, so nothing was saved. The answers saved earlier will be submitted.")),
            SaveStatus.NoSuchItem => AttemptApi.Problem(400, T(
                "해당 번호의 문제가 없습니다. 아무것도 저장하지 않았습니다.", "There is no question at that position. Nothing was saved.")),
            _ => AttemptApi.NoSuchAttempt(),
        };
    }

    private static string Name(ItemSave result) => result switch
    {
        ItemSave.Saved => "saved",
        ItemSave.Late => "late",
        ItemSave.Conflict => "conflict",
        _ => "already-graded",
    };
}
