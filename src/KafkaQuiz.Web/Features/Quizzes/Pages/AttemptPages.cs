using System.Globalization;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes.MockExams;
using KafkaQuiz.Web.Features.Quizzes.Questions;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Quizzes.Pages;

/// <summary>The pages of an attempt: take it, review it, read its result; and the history.</summary>
internal static class AttemptPages
{
    public static void MapAttemptPages(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/attempts").ExcludeFromDescription();
        // Whoever begins becomes a guest.
        pages.MapPost("", StartAsync);
        // These belong to somebody: who is not signed in any more signs in, and comes back.
        var own = pages.MapGroup("").RequireAuthorization().AddEndpointFilter(DeviceLog.FilterAsync);
        own.MapGet("", ListAsync);
        own.MapGet("{id:guid}", ShowAsync);
        own.MapGet("{id:guid}/review", ReviewAsync);
        own.MapPost("{id:guid}", AnswerAsync);
        own.MapPost("{id:guid}/retry", RetryAsync);
        Json.ClockApi.MapStream(own);
    }

    /// <summary>Address of an attempt, at a question where one is named.</summary>
    public static string Address(Guid id, int? position = null) => position is null ? $"/attempts/{id}" : $"/attempts/{id}?q={position}";

    /// <summary>Where an attempt is begun: on a phone at its first question alone, for twenty below each other are a long way there. Its page offers all at once.</summary>
    public static string Beginning(HttpContext http, Guid id) => Address(id, http.Request.Headers.UserAgent.ToString().Contains("Mobi", StringComparison.Ordinal) ? 1 : null);

    // To the question itself: whoever uses the keyboard goes on there, not at the top of the page.
    private static string Card(int? position) => position is { } at ? "#" + QuestionForm.CardId(at) : "";

    // To what was said of the answer: the browser puts the focus there, so that it is read out.
    private static string Checked(Guid id, int position, bool isJudged) => isJudged
        ? $"{Address(id, position)}#{QuestionForm.VerdictId(position)}"
        : $"{Address(id, position)}&check=1#{QuestionForm.NoticeId(position)}";

    private static async Task<IResult> ListAsync(
        HttpContext http, string? before, ListAttempts list, ListLabHistory labs, CancellationToken cancellationToken)
    {
        DateTimeOffset? limit = DateTimeOffset.TryParse(before, CultureInfo.InvariantCulture, out var parsed) ? parsed : null;
        var (attempts, more) = await list.HandleAsync(http.User.UserId(), limit, cancellationToken);
        return History.Render(new()
        {
            Attempts = attempts,
            Labs = limit is null ? await labs.HandleAsync(http.User.UserId(), cancellationToken) : [],
            Titles = await list.TitlesAsync(attempts, cancellationToken),
            Older = more ? attempts[^1].StartedAt.ToString("O", CultureInfo.InvariantCulture) : null,
        });
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, int? q, string? check, SubmitAttempt submit, CurrentCourse course, ProgressReader progress,
        ReadGains gains, Scoped<FirstStep> firstSteps, TimeProvider time, CancellationToken cancellationToken)
    {
        if (await submit.ReadAsync(http.User.UserId(), id, cancellationToken) is not { } run) return TypedResults.NotFound();
        if (run is { IsSubmitted: true, IsHeldBack: true }) return HeldResult.Render(run);
        if (run is { IsSubmitted: true, Level: not ReleaseLevel.Keys })
            return ResultWithoutKeys.Render(run);
        if (run.IsSubmitted)
        {
            var now = await progress.OfAsync(course.Content, run.Attempt.LearnerId, cancellationToken);
            var first = await firstSteps.RunAsync(async steps => run.Assigned is null
                ? await steps.FindAsync(http.User, now, run.Attempt.Scope, cancellationToken)
                : await steps.FindClassWorkAsync(http.User, now, cancellationToken));

            return AttemptResult.Render(new()
            {
                Run = run,
                Pass = course.Content.Course.Completion.ChapterPass,
                NewId = Guid.CreateVersion7(time.GetUtcNow()),
                Gains = await gains.OfAsync(run, now.Grades, cancellationToken),
                First = first,
                Exam = first is { Item: null } ? first : null,
                Progress = now.Course,
                Ideas = WeakSpots.ListAll(now.Course).ToList(),
            });
        }

        // Feedback after each question needs one question a page; elsewhere the learner chooses.
        int? one = q is { } asked && asked >= 1 && asked <= run.Items.Count ? asked : null;
        if (one is null && run.Attempt.Feedback == FeedbackTiming.Each)
            one = run.Items.FirstOrDefault(item => item.Grade is null)?.Position ?? run.Items.Count;
        return RunningAttempt.Render(new()
        {
            Run = run,
            One = one,
            Problem = check is not null && one is { } at ? run.IsWithheld(run.Items[at - 1]) ? Words.Withheld : ProblemOf(run, run.Items[at - 1]) : null,
        });
    }

    // Why an answer could not be checked, where the answer itself does not say it (RunItem.Notice).
    private static string? ProblemOf(RunAttempt run, RunItem item) => item switch
    {
        _ when run.MayTryAgain(item) => T("답을 바꾼 다음 ‘다시 해 보기’를 눌러 주세요.", "Change your answer, then press “Try again”."),
        { Grade: not null } => null,
        { IsAnswered: false } => T("먼저 답해 주세요.", "Answer the question first."),
        _ when item.Judge().Status == GradeStatus.Graded => T("답이 계속 바뀌고 있습니다. 잠시 뒤에 다시 눌러 주세요.", "The answer keeps changing. Try again in a moment."),
        _ => null,
    };

    private static async Task<IResult> ReviewAsync(HttpContext http, Guid id, SubmitAttempt submit, CancellationToken cancellationToken)
    {
        if (await submit.ReadAsync(http.User.UserId(), id, cancellationToken) is not { } run) return TypedResults.NotFound();
        return run.IsSubmitted ? TypedResults.LocalRedirect(Address(id)) : ReviewAttempt.Render(run);
    }

    private static async Task<IResult> StartAsync(
        HttpContext http, IFormCollection form, Guests guests, StartAttempt start, TimeProvider time, CancellationToken cancellationToken)
    {
        // A quiz of a class is begun from its assignment.
        if (!Enum.TryParse<AttemptKind>(form["kind"], out var kind) || !Enum.IsDefined(kind) || kind is AttemptKind.ClassQuiz or AttemptKind.Trial) return TypedResults.BadRequest();
        var feedback = Enum.TryParse<FeedbackTiming>(form["feedback"], out var chosen) ? chosen : FeedbackTiming.End;
        var id = Guid.TryParse(form["id"], out var given) ? given : Guid.CreateVersion7(time.GetUtcNow());
        if (await guests.EnsureUserAsync(http) is not { } learner) return TypedResults.LocalRedirect("/sign-in?returnUrl=/");
        var started = await start.HandleAsync(learner, new(id, kind, form["scope"].ToString(), feedback) { Length = QuestionDraw.ReadLength(form["questions"].ToString()) }, cancellationToken);
        return Begun(http, started);
    }

    private static async Task<IResult> RetryAsync(
        HttpContext http, Guid id, IFormCollection form, RetryWrong retry, TimeProvider time, CancellationToken cancellationToken)
    {
        var newId = Guid.TryParse(form["id"], out var given) ? given : Guid.CreateVersion7(time.GetUtcNow());
        var started = await retry.HandleAsync(http.User.UserId(), id, newId, cancellationToken);
        return started.HasValue ? Begun(http, started.Value) : TypedResults.NotFound();
    }

    private static IResult Begun(HttpContext http, StartAttempt.Result started) => Begun(started, id => Beginning(http, id));

    /// <summary>Leads to the attempt, or says why there is none.</summary>
    internal static IResult Begun(StartAttempt.Result result, Func<Guid, string> address) => result switch
    {
        StartAttempt.Started started => new SeeOther(address(started.Id)),
        StartAttempt.Refused refused => NotStarted.Render(new() { Why = refused.Why }, StatusCodes.Status422UnprocessableEntity),
    };

    /// <summary>The one form of a running attempt: saves what the page holds, then does what the pressed button says.</summary>
    private static async Task<IResult> AnswerAsync(
        HttpContext http, Guid id, Guid? noted, IFormCollection form, AttemptReader reader, SaveResponses save, CheckAnswer check, TryAgain next, SubmitAttempt submit, OwnMessages messages,
        FlagQuestion flag, CancellationToken cancellationToken)
    {
        var learner = http.User.UserId();
        if (await reader.FindAsync(learner, id, cancellationToken) is not { } run) return TypedResults.NotFound();
        // The button beside a message of the class's staff.
        if (noted is { } message) await messages.NoteReadAsync(learner, message, cancellationToken);
        if (QuestionForm.Foreign(form, run) is { } foreign && !run.IsSubmitted)
            return RunningAttempt.Render(new() { Run = run, Refused = foreign.Shown() }, StatusCodes.Status422UnprocessableEntity);
        if (!run.IsSubmitted && QuestionForm.Changes(form, run) is { Count: > 0 } given)
        {
            // One that is too long keeps none of the others from being saved.
            var changes = given.Where(item => AnswerLength.Fault(item) is null).ToList();
            var saved = await save.HandleAsync(learner, id, changes, cancellationToken);
            // Another window was quicker with the same number: what was typed here is newer, so it follows.
            var again = saved.Outcome!.Responses.Zip(changes).Where(pair => pair.First.Result == ItemSave.Conflict).Select(pair => pair.Second with { Sequence = null }).ToList();
            if (again.Count > 0) await save.HandleAsync(learner, id, again, cancellationToken);
            if (given.Select(AnswerLength.Fault).FirstOrDefault(fault => fault is not null) is { } tooLong)
            {
                return RunningAttempt.Render(new()
                {
                    Run = (await reader.FindAsync(learner, id, cancellationToken))!,
                    Refused = tooLong.Shown() + StillThere,
                }, StatusCodes.Status422UnprocessableEntity);
            }
        }

        var (action, position) = Action(form["action"].ToString());
        switch (action)
        {
            case "go":
                return See(Address(id, position) + Card(position));
            case "stay":
                return See(Address(id) + Card(FindLastEdited(form, run)));
            case "check" when position is { } at:
                return See(Checked(id, at, await check.HandleAsync(learner, id, at, cancellationToken) == CheckAnswer.Outcome.Done));
            case "again" or "tell" when position is { } at:
                var tried = await next.HandleAsync(learner, id, at, action == "tell" ? null : QuestionForm.Given(form, run, at), cancellationToken);
                return tried.Why is { } why
                    ? RunningAttempt.Render(
                        new() { Run = run, One = (int?)at, Refused = why.Shown() + StillThere }, StatusCodes.Status422UnprocessableEntity)
                    : See(Checked(id, at, tried.Outcome == TryAgain.Outcome.Done || (tried.Outcome == TryAgain.Outcome.Same && !QuestionForm.ShowsNewest(form, run.Items[at - 1]))));
            case "flag" or "unflag" when position is { } at:
                await flag.HandleAsync(learner, id, at, action == "flag", cancellationToken);
                return See(Address(id, form.ContainsKey("one") ? at : null) + Card(at));
            case "review":
                return See($"/attempts/{id}/review");
            case "submit":
                return (await submit.HandleAsync(learner, id, cancellationToken)).Outcome is GradeOutcome.Changed
                    ? See($"/attempts/{id}/review")
                    : See(Address(id));
            default:
                return See(Address(id));
        }
    }

    /// <summary>A form does not say where Enter was pressed: probably in the last answer that changed, or else in the last one.</summary>
    private static int? FindLastEdited(IFormCollection form, RunAttempt run)
    {
        var changed = QuestionForm.Changes(form, run).Select(change => change.Position).ToHashSet();

        // An ordering question has no text field, and is sent even if nobody touched it.
        var items = run.Items.Where(item => item.Variant is not OrderingVariant).ToList();
        return (items.FindLast(item => changed.Contains(item.Position)) ?? items.FindLast(item => item.IsAnswered))?.Position;
    }

    private static string StillThere => T(" 이전 화면으로 돌아가면 쓴 내용이 남아 있습니다.", " Go back: what you wrote is still there.");

    private static (string Action, int? Position) Action(string pressed)
    {
        var parts = pressed.Split(':', 2);
        return (parts[0], parts.Length == 2 && int.TryParse(parts[1], CultureInfo.InvariantCulture, out int position) ? position : null);
    }

    // 303: the browser reads the next page with GET, so that going back or reloading sends no form again.
    private static SeeOther See(string address) => new(address);
}
