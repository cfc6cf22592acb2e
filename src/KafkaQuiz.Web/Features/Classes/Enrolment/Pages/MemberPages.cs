using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Teaching.Learners;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>The forms with which the staff edit the members of a class. <see cref="LearnerPages"/> shows them.</summary>
internal static class MemberPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapPost("{id:guid}/members/{member:guid}", ChangeMemberAsync).PreviewLosses();
        classes.MapPost("{id:guid}/members/{member:guid}/remove", RemoveAsync);
        classes.MapPost("{id:guid}/members/{member:guid}/restore", RestoreAsync);
    }

    internal static MemberForm ReadMember(IFormCollection form) => new(form["role"], form["name"], form["studentNumber"], form["department"], form["group"])
    {
        Team = form["team"],
        CertificateName = form["certificateName"],
        // What is no number is refused as one that is too small.
        TimeFactor = form.ContainsKey("timeFactor") ? TypedNumber.Read(form["timeFactor"].ToString()) ?? 0 : null,
    };

    private static async Task<IResult> ChangeMemberAsync(
        HttpContext http, Guid id, Guid member, IFormCollection form, ChangeMember change, LearnerPages pages, CancellationToken cancellationToken) =>
        await change.HandleAsync(http.User, id, member, ReadMember(form.Changes()), cancellationToken) switch
        {
            Data.Classes.ClassMember saved => new SeeOther($"{LearnersLink.Details(id)}&saved={saved.Id}"),
            FormErrors errors => await pages.ShowAsync(http, id, member, new(LearnerSection.Roster, form, errors)),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> RemoveAsync(
        HttpContext http, Guid id, Guid member, ChangeMember change, LearnerPages pages, CancellationToken cancellationToken)
    {
        var removed = await change.RemoveAsync(http.User, id, member, removed: true, cancellationToken);
        return removed is FormErrors errors ? await pages.ListAsync(http, id, errors) : ClassPages.Done(removed, LearnersLink.Details(id));
    }

    private static async Task<IResult> RestoreAsync(HttpContext http, Guid id, Guid member, ChangeMember change, CancellationToken cancellationToken) =>
        ClassPages.Done(await change.RemoveAsync(http.User, id, member, removed: false, cancellationToken), LearnersLink.Details(id));
}
