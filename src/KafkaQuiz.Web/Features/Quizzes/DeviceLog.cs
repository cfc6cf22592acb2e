using System.Collections.Concurrent;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Records which sign-ins work on an exam in progress. It refuses nothing: a learner whose laptop fails goes on with another.</summary>
internal sealed class DeviceLog(IDatabaseReader reader, IDurableWriter writer, TimeProvider time)
{
    private const int MaxRemembered = 100_000;

    private static readonly Guid AnySignIn = Guid.Empty;

    /// <summary>Every saved answer passes here, so the database is asked only once for each attempt and sign-in.</summary>
    private readonly ConcurrentDictionary<(Guid Attempt, Guid SignIn), bool> _settled = new();

    /// <summary>An endpoint filter for routes whose <c>id</c> is an attempt.</summary>
    public static async ValueTask<object?> FilterAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        if (Guid.TryParse(http.Request.RouteValues["id"] as string, out var attempt))
            await http.RequestServices.GetRequiredService<DeviceLog>().RecordAsync(http, attempt);
        return await next(context);
    }

    /// <summary>Notes that a new attempt is the learner's own, which spares its first request the question to the database.</summary>
    public void Ignore(Guid attempt) => Remember(attempt, AnySignIn);

    public async ValueTask RecordAsync(HttpContext http, Guid attempt)
    {
        if (http.User.FindUserId() is not { } user || http.User.FindSignInId() is not { } signIn) return;
        if (_settled.ContainsKey((attempt, AnySignIn)) || _settled.ContainsKey((attempt, signIn))) return;
        var state = await reader.ReadLatestAsync(database => AttemptDevices.StateAsync(database, user, attempt, signIn), http.RequestAborted);
        if (state == DeviceState.NotRunning) return;
        if (state == DeviceState.New)
        {
            var browser = http.Request.Headers.UserAgent.ToString();
            var device = new AttemptDevice
            {
                AttemptId = attempt,
                SignInId = signIn,
                FirstSeenAt = time.GetUtcNow(),
                Browser = browser[..Math.Min(browser.Length, UserSession.BrowserMaxLength)],
            };
            await writer.WriteReadCommittedAsync(database => AttemptDevices.AddAsync(database, user, device), http.RequestAborted);
        }

        Remember(attempt, signIn);
    }

    private void Remember(Guid attempt, Guid signIn)
    {
        if (_settled.Count >= MaxRemembered) _settled.Clear();
        _settled[(attempt, signIn)] = true;
    }
}
