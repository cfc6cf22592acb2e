using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Exams.Rooms;

/// <summary>Middleware that enforces closed-book exams and their networks on every request of an account, by cookie or token.</summary>
internal sealed class ExamGate(RequestDelegate next, IDatabaseReader reader, RecordRefusal refusals, TimeProvider time)
{
    /// <summary>The values of <c>examRestriction</c> in a problem response.</summary>
    public const string ClosedBook = "closed-book", OutsideNetwork = "outside-network";

    public async Task InvokeAsync(HttpContext http)
    {
        if (await FindRefusalAsync(http) is { } refusal) await refusal.ExecuteAsync(http);
        else await next(http);
    }

    private async ValueTask<IResult?> FindRefusalAsync(HttpContext http)
    {
        if (!http.User.HasAccount() || http.GetEndpoint() is not RouteEndpoint endpoint) return null;
        var attempts = await ListAttemptsAsync(http);
        if (attempts.Count == 0) return null;
        string route = ExamRoutes.GetKey(endpoint);
        if (ExamRoutes.IsAlwaysOpen(route)) return null;

        var values = http.Request.RouteValues;
        bool isPartOfExam = attempts.Exists(attempt => attempt.IsClosedBook && ExamRoutes.IsPartOf(attempt, route, values));
        if (!isPartOfExam && attempts.Find(attempt => attempt.IsClosedBook) is { } closedBook)
        {
            return Refuse(http, closedBook, ClosedBook, T("시험에 응시 중입니다", "You are taking an exam"), T(
                "클로즈드 북 시험이므로 제출하거나 시간이 끝날 때까지 사이트의 다른 기능을 사용할 수 없습니다.",
                "It is a closed-book exam, so the rest of the site is unavailable until you submit it or your time is up."));
        }

        if (ExamRoutes.IsClock(route)) return null;
        var address = http.Connection.RemoteIpAddress;
        var outside = attempts.Find(
            attempt => ExamRoutes.Touches(attempt, route, values) && !ExamNetworks.Allows(attempt.AllowedNetworks, address));
        if (outside is null) return null;
        await refusals.HandleAsync(outside.AssignmentId, http.User.UserId(), RefusalCause.OutsideNetwork, http.RequestAborted);
        string detail = ExamNetworks.DescribeRefusal(address)
            + T(" 저장된 답은 그대로 있고, 시험 시간은 계속 흐릅니다.", " Your saved answers are safe, and the timer keeps running.");
        return Refuse(http, outside, OutsideNetwork, T("시험장 네트워크가 아닙니다", "You are outside the exam's network"), detail);
    }

    private ValueTask<List<RestrictedAttempt>> ListAttemptsAsync(HttpContext http)
    {
        var user = http.User.UserId();
        return http.Features.Get<SessionExams>() is { } known && known.User == user
            ? RestrictedAttempt.ConfirmAsync(reader, user, known.Candidates, time.GetUtcNow(), http.RequestAborted)
            : RestrictedAttempt.ListAsync(reader, user, time.GetUtcNow(), http.RequestAborted);
    }

    private static IResult Refuse(HttpContext http, RestrictedAttempt attempt, string restriction, string title, string detail)
    {
        const int Status = StatusCodes.Status403Forbidden;
        http.Response.Headers.CacheControl = "no-cache, no-store";
        if (FaultPages.WantsJson(http.Request))
        {
            var extensions = new Dictionary<string, object?>
            {
                ["examRestriction"] = restriction,
                [attempt.Lab is null ? "attempt" : "session"] = attempt.WorkId,
            };
            return TypedResults.Problem(detail, statusCode: Status, title: title, extensions: extensions);
        }

        return ExamGatePage.Render(new()
        {
            Restriction = restriction,
            Title = title,
            Detail = detail,
            ExamAddress = attempt.Lab is null ? AttemptPages.Address(attempt.WorkId) : LabPages.Address(attempt.Lab),
            HasUnsavedForm = restriction == OutsideNetwork && HttpMethods.IsPost(http.Request.Method),
        }, Status);
    }
}
