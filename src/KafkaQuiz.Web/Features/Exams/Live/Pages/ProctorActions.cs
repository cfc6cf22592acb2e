using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Exams.Rooms;
using KafkaQuiz.Web.Features.Exams.Sittings;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Exams.Live.Pages;

/// <summary>The buttons on a row of a sitting. A button's name is the action, and its value is the member.</summary>
internal static class ProctorActions
{
    /// <summary>The id of their form. It stands outside the rows, which are sent again without an anti-forgery token.</summary>
    public const string Form = "proctor";

    public const string Admit = "admit";
    public const string AddTime = "addTime";
    public const string Absent = "absent";
    public const string NotAbsent = "notAbsent";
    public const string MakeUp = "makeUp";
    public const string Reopen = "reopen";

    /// <summary>The outcome of <see cref="Reopen"/> for an attempt that had no time left.</summary>
    public const string ReopenedWithTime = "reopenedWithTime";

    public const int Minutes = 5;

    private static readonly string[] All = [Admit, AddTime, Absent, NotAbsent, MakeUp, Reopen];

    public static void Map(IEndpointRouteBuilder classes) =>
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/live", HandleAsync).TakeOnce();

    private static async Task<IResult> HandleAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, ReadLive read, LiveBoards boards, ShowLivePage page,
        AdmitLearners admissions, GiveTime time, MarkAbsent absences, EditSittings sittings, KafkaQuizDbContext database,
        ReopenAttempt reopening, CancellationToken cancellationToken)
    {
        var user = http.User;
        string? action = Array.Find(All, form.ContainsKey);
        if (action is null || !Guid.TryParse(form[action], out var member)) return TypedResults.NotFound();
        if (await read.HandleAsync(user, id, assignment, cancellationToken) is not (_, var whole)) return TypedResults.NotFound();
        var board = whole.GetSitting(http.Request.Query[LivePages.SittingField]);

        string outcome = action;
        var errors = action switch
        {
            Admit => await AdmitAsync(),
            AddTime => await AddTimeAsync(),
            Reopen => await ReopenAsync(),
            MakeUp => await MoveAsync(Guid.TryParse(form["into"], out var sitting) ? sitting : null),
            _ => GetErrors(await absences.HandleAsync(user, id, assignment, member, action == Absent, cancellationToken)),
        };
        if (errors is null) return TypedResults.NotFound();
        if (errors.Count == 0)
        {
            // Until the commit, any viewer would fill the cache with the old state again.
            await database.AfterCommitAsync(() =>
            {
                boards.Forget(id, assignment);
                return Task.CompletedTask;
            });
            string address = $"{LivePages.Address(id, assignment)}?done={outcome}&for={member}";
            return new SeeOther(LiveSlice.Of(board, http.Request.Query).WithPage(LivePages.InSitting(address, board.Sitting?.GetKey())));
        }

        // The refusal may be due to something that the cached board does not show yet.
        boards.Forget(id, assignment);

        // Only a make-up has fields to show an error at.
        if (!errors.Keys.All(field => field is "opensAt" or "closesAt" or "accessCode")) errors = new("", string.Join(' ', errors.Values));
        return await page.HandleAsync(http, id, assignment, errors);

        // An account that awaits approval has no section yet, so it enters a later sitting by being named in it.
        async Task<FormErrors?> AdmitAsync() =>
            board.Sitting?.Id is { } later && board.Rows.Any(row => row.Member == member && row.Candidate!.NeedsApproval)
                ? await MoveAsync(later)
                : GetErrors(await admissions.HandleAsync(user, id, assignment, new([member], Admitted: true), cancellationToken));

        async Task<FormErrors?> AddTimeAsync()
        {
            var answer = await time.HandleAsync(user, id, assignment, new([member], Minutes, DueAt: null, Why: null), cancellationToken);
            return answer is GivenTime { HandedIn: > 0 }
                ? new("", T("이미 제출한 학습자에게는 시간을 추가할 수 없습니다.", "This learner has handed in, so no time was added."))
                : GetErrors(answer);
        }

        async Task<FormErrors?> ReopenAsync()
        {
            if (whole.Rows.FirstOrDefault(row => row.Member == member)?.Work is not { } attempt) return null;
            var answer = await reopening.HandleAsync(user, id, attempt, new(Minutes: null), cancellationToken);
            if (answer.Errors?.Of("minutes") is null) return GetErrors(answer);
            outcome = ReopenedWithTime;
            return GetErrors(await reopening.HandleAsync(user, id, attempt, new(Minutes), cancellationToken));
        }

        async Task<FormErrors?> MoveAsync(Guid? into)
        {
            string? opensAt = into is null ? form["opensAt"].ToString() : null;
            string? closesAt = into is null ? form["closesAt"].ToString() : null;
            return GetErrors(await sittings.NameInMakeUpAsync(
                user, id, assignment, member, into, opensAt, closesAt, form["accessCode"], cancellationToken));
        }
    }

    /// <returns>Empty if it was done; null if there is no such learner or sitting.</returns>
    private static FormErrors? GetErrors<TValue>(ClassAnswer<TValue> answer)
        where TValue : notnull => answer.IsDone ? [] : answer.Errors;
}
