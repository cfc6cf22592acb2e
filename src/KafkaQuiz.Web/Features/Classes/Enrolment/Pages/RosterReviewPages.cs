using System.Globalization;
using System.Security.Claims;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>The page on which instructors decide who is who. Its forms, and those of a member's page, name what they do in <c>decision</c>.</summary>
internal static class RosterReviewPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/members/review", ShowAsync);
        classes.MapPost("{id:guid}/members/review", DecideAsync).TakeOnce();
        classes.MapPost("{id:guid}/members/approve", ApproveAsync);
    }

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/members/review";

    private static async Task<IResult> ShowAsync(HttpContext http, Guid id, int? approved, ReviewRoster roster, CancellationToken cancellationToken) =>
        await roster.ReadAsync(http.User, id, cancellationToken) is { } view
            ? RosterReviewPage.Render(new() { View = view, Errors = new FormErrors(), Approved = approved })
            : TypedResults.NotFound();

    private static async Task<IResult> ApproveAsync(HttpContext http, Guid id, IFormCollection form, ReviewRoster roster, CancellationToken cancellationToken)
    {
        // Only those that the page showed: somebody may have joined since.
        var shown = form["members"].ToString().Split(' ').Select(ParseId).ToHashSet();
        var identified = form["identified"].Select(ParseClaim).ToHashSet();
        var answer = await roster.ApproveAsync(http.User, id, shown, identified, cancellationToken);
        if (answer is ApprovedClaims done) return new SeeOther(string.Create(CultureInfo.InvariantCulture, $"{Address(id)}?approved={done.Approved}"));
        return await RefuseAsync(http.User, id, form, answer.Errors, roster, cancellationToken);
    }

    private static async Task<IResult> DecideAsync(
        HttpContext http, Guid id, IFormCollection form, ReviewRoster roster, ChangeMember members, CancellationToken cancellationToken)
    {
        var user = http.User;
        var member = ParseId(form["member"]);
        var other = ParseId(form["other"]);
        var unchanged = new MemberForm(null, null, null, null, null);
        var (isDone, errors) = form["decision"].ToString() switch
        {
            "merge" => Outcome(await roster.MergeAsync(user, id, member, other, form[RosterChanges.KeepField], cancellationToken)),
            "swap" => Outcome(await roster.SwapAsync(user, id, member, other, cancellationToken)),
            "split" => Outcome(await roster.SplitAsync(user, id, member, cancellationToken)),
            "undo" => Outcome(await roster.UndoAsync(user, id, ParseId(form["change"]), cancellationToken)),
            "remove" => Outcome(await members.RemoveAsync(user, id, member, removed: true, cancellationToken)),
            "accept" => await ChangeAsync(unchanged with { Verified = true }),
            "decline-leave" => await ChangeAsync(unchanged with { DeclineLeave = true }),
            "approve-name" => await ChangeAsync(unchanged with { CertificateName = form["certificateName"].ToString() }),
            "decline-name" => await ChangeAsync(unchanged with { DeclineCertificateName = true }),
            _ => (false, null),
        };
        return isDone ? new SeeOther(Address(id)) : await RefuseAsync(user, id, form, errors, roster, cancellationToken);

        async Task<(bool IsDone, FormErrors? Errors)> ChangeAsync(MemberForm change) =>
            Outcome(await members.HandleAsync(user, id, member, change, cancellationToken));
    }

    private static async Task<IResult> RefuseAsync(
        ClaimsPrincipal user, Guid id, IFormCollection form, FormErrors? errors, ReviewRoster roster, CancellationToken cancellationToken)
    {
        if (await roster.ReadAsync(user, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        var problem = new FormErrors("", errors?.Values.First() ?? T(
            "그사이 명단이 바뀌었거나 사람을 고르지 않았습니다. 다시 확인하세요.", "The roster has changed in the meantime, or nobody was selected. Check it again."));
        bool asksWhoseGrades = errors?.ContainsKey(RosterChanges.KeepField) == true;
        return RosterReviewPage.Render(new()
        {
            View = view,
            Errors = problem,
            Contested = asksWhoseGrades ? new[] { ParseId(form["member"]), ParseId(form["other"]) } : null,
        }).WithStatus(problem);
    }

    private static (bool IsDone, FormErrors? Errors) Outcome<T>(ClassAnswer<T> answer)
        where T : notnull => (answer.IsDone, answer.Errors);

    private static IdentifiedClaim ParseClaim(string? text) =>
        text?.Split(' ') is [var member, var entry] ? new(ParseId(member), ParseId(entry)) : new(Guid.Empty, Guid.Empty);

    private static Guid ParseId(string? text) => Guid.TryParse(text, out var id) ? id : Guid.Empty;
}
