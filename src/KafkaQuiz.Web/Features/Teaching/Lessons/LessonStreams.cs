using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Teaching.Lessons.Pages;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Sends a learner's panel (js/lesson-panel.js) on connecting and after each change of the lesson.</summary>
internal sealed class LessonStreams(
    LessonWatch watch, ReadOwnLesson lessons, PollWarmUp warmUp, SessionCookie sessions, TimeProvider time,
    IHostApplicationLifetime lifetime)
{
    public EventStream Open(HttpContext http, Guid classId) => new(FollowAsync(http, classId), time);

    private async IAsyncEnumerable<SseItem<string>> FollowAsync(
        HttpContext http, Guid classId, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        // An open page must not keep the server from stopping.
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, lifetime.ApplicationStopping);
        string sent = "";
        do
        {
            // Listen before reading, so that a change in between wakes this stream.
            var next = watch.ReadNextAsync(classId);
            if (await lessons.HandleAsync(http.User.UserId(), classId, cancellationToken) is not { } own) yield break;

            string html = await Fragment.RenderAsync(http.RequestServices, LessonPanel.Of(own));
            if (html != sent) yield return new(html, "lesson");
            sent = html;
            if (own is { Lesson: not null, Poll: null }) await warmUp.RunOnceAsync(http.RequestServices);

            // Reading again now and then renews the learner's presence, and notices that the lesson has timed out.
            var refreshAt = time.GetUtcNow() + ClockStreams.Heartbeat;
            while (true)
            {
                await ((Task)next).WaitAsync(end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (end.IsCancellationRequested) yield break;
                if (((await next)?.Revision ?? 0) != own.Revision || time.GetUtcNow() >= refreshAt) break;
                next = watch.ReadNextAsync(classId);
            }

            // One read wakes the whole class, whose panels should render in parallel.
            await Task.Yield();
        }
        while (await sessions.IsValidAsync(http.User, cancellationToken));
    }
}
