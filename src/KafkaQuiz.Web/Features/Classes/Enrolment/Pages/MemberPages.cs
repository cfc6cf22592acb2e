using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Counting;
using KafkaQuiz.Web.Features.Classes.Grades;
using KafkaQuiz.Web.Features.Classes.Rosters;
using KafkaQuiz.Web.Host;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Features.Classes.Pages;

/// <summary>The pages on which the staff list and edit the members of a class.</summary>
internal static class MemberPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/members", ShowMembersAsync);
        classes.MapGet("{id:guid}/members/{member:guid}", ShowMemberAsync);
        classes.MapPost("{id:guid}/members/{member:guid}", ChangeMemberAsync).PreviewLosses();
        classes.MapPost("{id:guid}/members/{member:guid}/remove", RemoveAsync);
        classes.MapPost("{id:guid}/members/{member:guid}/restore", RestoreAsync);
    }

    private static async Task<IResult> ShowMembersAsync(
        HttpContext http, Guid id, int? invited, int? later, int? added, int? updated, Guid? saved,
        ClassMembers members, CancellationToken cancellationToken)
    {
        var imported = added is { } count ? new ImportedRoster(count, updated ?? 0) : null;
        return await MembersAsync(http, id, members, [], cancellationToken, invited, later, imported, saved);
    }

    /// <param name="http">The request.</param>
    /// <param name="id">The class.</param>
    /// <param name="members">The use case.</param>
    /// <param name="errors">What was refused a moment ago.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <param name="invited">How many were just invited by mail; null where nobody asked for it.</param>
    /// <param name="later">How many could not be, because they had a mail today.</param>
    /// <param name="imported">What just came of a roster; null where none was taken.</param>
    /// <param name="saved">The member who was just edited; null for none.</param>
    internal static async Task<IResult> MembersAsync(
        HttpContext http, Guid id, ClassMembers members, FormErrors errors, CancellationToken cancellationToken, int? invited = null, int? later = null,
        ImportedRoster? imported = null, Guid? saved = null) =>
        await members.HandleAsync(http.User, id, cancellationToken) is { } list
            ? new RazorComponentResult<MembersPage>(
                new { List = list, Errors = errors, Invited = invited, Later = later, Imported = imported, Saved = saved }).WithStatus(errors)
            : TypedResults.NotFound();

    private static Task<IResult> ShowMemberAsync(HttpContext http, Guid id, Guid member, ClassMembers members, Gradebook gradebook, CancellationToken cancellationToken) =>
        MemberAsync(http, id, member, members, gradebook, null, [], cancellationToken);

    private static async Task<IResult> MemberAsync(
        HttpContext http, Guid id, Guid member, ClassMembers members, Gradebook gradebook, MemberForm? typed, FormErrors errors, CancellationToken cancellationToken)
    {
        if (await members.HandleAsync(http.User, id, cancellationToken) is not { } list
            || list.Members.FirstOrDefault(entry => entry.Member.Id == member) is not { } found) return TypedResults.NotFound();
        var row = found.Member;
        IReadOnlyList<Assignment> assignments = [];
        GradeRow? grades = null;
        if (row.Role == ClassRole.Learner)
        {
            (assignments, var lines) = await gradebook.OfAsync(list.Seat.Class, [found], cancellationToken);
            grades = lines[0];
        }

        return new RazorComponentResult<MemberPage>(new
        {
            List = list,
            Entry = found,
            Form = typed ?? new(MemberTexts.Key(row.Role), row.Name, row.StudentNumber, row.Department, row.GroupName)
            {
                TimeFactor = MemberTexts.TimeFactor(row.MoreTime),
                Team = row.Team,
                CertificateName = row.CertificateName,
            },
            Assignments = assignments,
            Grades = grades,
            Errors = errors,
        }).WithStatus(errors);
    }

    private static async Task<IResult> ChangeMemberAsync(
        HttpContext http, Guid id, Guid member, IFormCollection form, ChangeMember change, ClassMembers members, Gradebook gradebook, CancellationToken cancellationToken) =>
        await change.HandleAsync(http.User, id, member, ReadMember(form.Changes()), cancellationToken) switch
        {
            { Value: { } saved } => new SeeOther($"{ClassPages.Address(id)}/members?saved={saved.Id}"),
            { Errors: { } errors } => await MemberAsync(http, id, member, members, gradebook, ReadMember(form), errors, cancellationToken),
            _ => TypedResults.NotFound(),
        };

    private static MemberForm ReadMember(IFormCollection form) => new(form["role"], form["name"], form["studentNumber"], form["department"], form["group"])
    {
        Team = form["team"],
        CertificateName = form["certificateName"],
        // What is no number is refused as one that is too small.
        TimeFactor = form.ContainsKey("timeFactor") ? TypedNumber.Read(form["timeFactor"].ToString()) ?? 0 : null,
    };

    private static async Task<IResult> RemoveAsync(
        HttpContext http, Guid id, Guid member, ChangeMember change, ClassMembers members, CancellationToken cancellationToken)
    {
        var removed = await change.RemoveAsync(http.User, id, member, removed: true, cancellationToken);
        return removed.Errors is { } errors ? await MembersAsync(http, id, members, errors, cancellationToken) : ClassPages.Done(removed, ClassPages.Address(id) + "/members");
    }

    private static async Task<IResult> RestoreAsync(HttpContext http, Guid id, Guid member, ChangeMember change, CancellationToken cancellationToken) =>
        ClassPages.Done(await change.RemoveAsync(http.User, id, member, removed: false, cancellationToken), ClassPages.Address(id) + "/members");
}
