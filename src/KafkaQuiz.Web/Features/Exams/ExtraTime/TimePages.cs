using System.Globalization;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.WebUtilities;

namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>The page by which the class's staff gives more time to one learner, to groups or to all.</summary>
internal static class TimePages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/time", ShowAsync);
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/time", GiveAsync).TakeOnce();
        TimeGrantPages.Map(classes);
    }

    private static Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid assignment, int? given, int? handedIn, ClassMembers members, AssignedWorks works,
        ListTimeGrants grants, CancellationToken cancellationToken) => PageAsync(
        http, id, assignment, members, works, grants, new([], null, null, null), "", [], GivenTime.From(given, handedIn),
        cancellationToken);

    private static async Task<IResult> GiveAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, GiveTime give, ClassMembers members, AssignedWorks works,
        ListTimeGrants grants, ReadLive live, CancellationToken cancellationToken)
    {
        if (await members.HandleAsync(http.User, id, cancellationToken) is not { } list) return TypedResults.NotFound();
        var (ids, groups) = (form["member"].ToHashSet(), form["group"].ToHashSet());
        var chosen = list.Present
            .Where(entry => ids.Contains(entry.Member.Id.ToString())
                || (entry.Member.Role == ClassRole.Learner && groups.Contains(entry.Listed.GroupName)))
            .Select(entry => entry.Member.Id)
            .ToList();
        var typed = form["minutes"].ToString();
        // A number that is none is refused as one that is too small.
        int? minutes = string.IsNullOrWhiteSpace(typed) ? null : TypedNumber.Whole(typed, "분") ?? 0;
        string? due = form["dueAt"];
        var recipients = form["all"] == "1" ? await LivePages.ListSittingAsync(http, form, id, assignment, live) : chosen;
        var asked = new TimeForm(recipients, minutes, string.IsNullOrWhiteSpace(due) ? null : due, form["why"])
        {
            WholeSitting = form["all"] == "1" ? (string?)form[LivePages.SittingField] : null,
        };
        return await give.HandleAsync(http.User, id, assignment, asked, cancellationToken) switch
        {
            GivenTime given => new SeeOther(WithOutcome(LivePages.Back(form, id, assignment, http.Request.Path), given)),
            FormErrors errors =>
                await PageAsync(http, id, assignment, members, works, grants, asked, typed, errors, null, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }

    private static string WithOutcome(string address, GivenTime given) => QueryHelpers.AddQueryString(
        address,
        new Dictionary<string, string?>
        {
            ["given"] = given.Members.ToString(CultureInfo.InvariantCulture),
            ["handedIn"] = given.HandedIn > 0 ? given.HandedIn.ToString(CultureInfo.InvariantCulture) : null,
        });

    private static async Task<IResult> PageAsync(
        HttpContext http, Guid id, Guid assignment, ClassMembers members, AssignedWorks works, ListTimeGrants grants, TimeForm form,
        string minutes, FormErrors errors, GivenTime? given, CancellationToken cancellationToken) =>
        await members.HandleAsync(http.User, id, cancellationToken) is { } list && await works.FindAsync(list.Seat, assignment, cancellationToken) is { } found
            ? TimePage.Render(new()
            {
                List = list,
                Assignment = found,
                Standings = await works.StandingsAsync(found, cancellationToken),
                Grants = await grants.ReadAsync(found, member: null, cancellationToken),
                Form = form,
                Minutes = minutes,
                Errors = errors,
                Given = given?.Members,
                HandedIn = given?.HandedIn ?? 0,
            }).WithStatus(errors)
            : TypedResults.NotFound();
}
