using System.Security.Cryptography;
using System.Text.Json;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http.Metadata;

namespace KafkaQuiz.Web.Platform.Host.Repeats;

/// <summary>
/// A request with a <see cref="SentId"/> takes effect once. It runs in one transaction, which writes down its answer too; when it comes again, to whichever node and however the first
/// ended, it gets that answer. What was refused had no effect and may come again, and a request without an id is like any other.
/// </summary>
/// <remarks>Only for use cases that write through EF Core: on SQLite, one that writes through <see cref="IDurableWriter"/> would wait for the transaction that it is in.</remarks>
internal sealed class TakenOnce(KafkaQuizDbContext database, IDataProtectionProvider protection, TimeProvider time) : IEndpointFilter
{
    /// <summary>Hidden field that is another one in each page.</summary>
    private const string PageToken = "__RequestVerificationToken";

    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        if (SentId.Of(http.Request) is not { } sent) return await next(context);
        var content = ContentOf(context);
        // A page that somebody went back to has its old id, and may say something new. Of visitors two may have chosen the same.
        var isNew = http.Request.HasFormContentType || http.User.FindUserId() is null;
        var id = SentId.Hash(http, sent, isNew ? Convert.ToHexString(content) : null);
        // The database has only a hash of the id. So nobody reads the answer, which may hold a new token, without the id: not from a backup either.
        var secret = protection.CreateProtector("KafkaQuiz.SentRequests.v1", sent);
        int status = http.Response.StatusCode;
        return await database.InOneTransactionAsync<IResult>(
            async () =>
            {
                // Where the transaction begins again after a refusal: ASP.NET Core calls no handler once the status is that of an error.
                http.Response.StatusCode = status;
                if (await database.Set<SentRequest>().AsNoTracking().SingleOrDefaultAsync(request => request.Id == id, http.RequestAborted) is { } before)
                    return before.Content.AsSpan().SequenceEqual(content) ? KeptAnswer.Read(secret.Unprotect(before.Answer)) : Reused();
                var answer = await KeptAnswer.OfAsync(http, (IResult)(await next(context))!);
                if (answer.Status >= StatusCodes.Status400BadRequest) return answer;
                var taken = new SentRequest
                {
                    Id = id,
                    UserId = http.User.HasAccount() ? http.User.UserId() : null,
                    Content = content,
                    Answer = secret.Protect(answer.Write()),
                    At = time.GetUtcNow(),
                };
                // Where two come at the same moment, PostgreSQL lets one of them begin again here, and it finds the other.
                await database.InsertIfAbsentAsync(taken, http.RequestAborted);
                return answer;
            },
            http.RequestAborted);
    }

    /// <summary>A hash of where a request goes and of what it says.</summary>
    private static byte[] ContentOf(EndpointFilterInvocationContext context)
    {
        var request = context.HttpContext.Request;
        var type = context.HttpContext.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        object? body = request.HasFormContentType
            ? request.Form.Where(field => field.Key is not (SentId.Field or PageToken)).ToDictionary(field => field.Key, field => field.Value.ToArray())
            : context.Arguments.FirstOrDefault(argument => type?.IsInstanceOfType(argument) == true);
        return SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(new { request.Method, Address = request.Path + request.QueryString, Body = body }));
    }

    private static ProblemHttpResult Reused() => TypedResults.Problem(
        T("이 Idempotency-Key는 다른 요청에 이미 썼습니다. 요청마다 새 값을 쓰세요.", "This Idempotency-Key was already used for a different request. Use a new one for each request."),
        statusCode: StatusCodes.Status422UnprocessableEntity);
}

/// <summary>Endpoint metadata from which the OpenAPI document learns that a call takes an idempotency key.</summary>
internal sealed class IdempotentEndpoint;

/// <summary>Puts <see cref="TakenOnce"/> before an endpoint.</summary>
internal static class TakenOnceSetup
{
    /// <summary>For an endpoint that adds something, or an amount, each time that it is called. Its form has a <c>SendOnce</c>.</summary>
    /// <remarks>Made by hand: <c>AddEndpointFilter&lt;T&gt;</c> throws, catches and compiles an expression for each endpoint, which every start would wait for.</remarks>
    public static RouteHandlerBuilder TakeOnce(this RouteHandlerBuilder endpoint) => endpoint
        .AddEndpointFilter((call, next) => call.HttpContext.RequestServices.GetRequiredService<TakenOnce>().InvokeAsync(call, next))
        .WithMetadata(new IdempotentEndpoint());
}
