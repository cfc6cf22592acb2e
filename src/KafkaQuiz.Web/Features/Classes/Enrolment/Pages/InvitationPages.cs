using System.Globalization;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.SigningUp;
using KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using KafkaQuiz.Web.Features.Teaching.Learners;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>Invitations by mail and by personal code: the buttons on the page of members, and where an invitation leads.</summary>
internal static class InvitationPages
{
    /// <summary>In the form on the page of members: invite only those who are ticked.</summary>
    public const string Chosen = "chosen";

    public static void Map(IEndpointRouteBuilder site, IEndpointRouteBuilder classes)
    {
        // Whoever has the link may look what it leads to before there is an account.
        site.MapGet(InviteMembers.Path + "{code}", ShowAsync);
        site.MapPost(InviteMembers.Path + "{code}", AcceptAsync);
        site.MapGet(InviteMembers.Path + "{code}" + JoinWithNewAccount.Suffix, ShowAsync);
        site.MapPost(InviteMembers.Path + "{code}" + JoinWithNewAccount.Suffix, SignUpAndAcceptAsync).LimitedLikeSignUp();
        classes.MapPost("{id:guid}/members/invite", InviteAsync).TakeOnce();
        classes.MapPost("{id:guid}/members/codes", IssueCodesAsync).TakeOnce();
    }

    private static async Task<IResult> IssueCodesAsync(
        HttpContext http, Guid id, IFormCollection form, PersonalCodes codes, LearnerPages learners, CancellationToken cancellationToken)
    {
        var chosen = form["to"] == Chosen ? LivePages.Members(form) : null;
        return await codes.IssueAsync(http.User, id, chosen, cancellationToken) switch
        {
            IssuedCodes issued => PersonalCodesPage.Render(new(id, issued)),
            FormErrors errors => await learners.ListAsync(http, id, errors),
            Missing => TypedResults.NotFound(),
        };
    }

    private static async Task<IResult> InviteAsync(
        HttpContext http, Guid id, IFormCollection form, InviteMembers invite, LearnerPages learners, CancellationToken cancellationToken)
    {
        var chosen = form["to"] == Chosen ? LivePages.Members(form) : null;
        return await invite.HandleAsync(http, id, chosen, cancellationToken) switch
        {
            InvitedMembers invited => new SeeOther(string.Create(CultureInfo.InvariantCulture, $"{LearnersLink.Details(id)}&invited={invited.Sent}&later={invited.Later}")),
            FormErrors errors => await learners.ListAsync(http, id, errors),
            Missing => TypedResults.NotFound(),
        };
    }

    private static async Task<IResult> ShowAsync(HttpContext http, string code, AcceptInvitation accept, CancellationToken cancellationToken) =>
        await accept.FindAsync(http.User, code, cancellationToken) switch
        {
            null => NoLongerGood(),
            { Invitation.IsMember: true } place => TypedResults.LocalRedirect(ClassPages.Address(place.Invitation.Class.Id)),
            var place => Page(place, code, []),
        };

    private static async Task<IResult> AcceptAsync(HttpContext http, string code, IFormCollection form, AcceptInvitation accept, CancellationToken cancellationToken)
    {
        if (!http.User.HasAccount()) return TypedResults.LocalRedirect("/sign-up?returnUrl=" + Uri.EscapeDataString(InviteMembers.Path + Uri.EscapeDataString(code)));
        var joined = await accept.HandleAsync(http.User, code, new(form[Agreement.Field], IsAsked: true), cancellationToken);
        if (joined is Data.Classes.Classroom classroom) return new SeeOther(ClassPages.Address(classroom.Id));
        return joined is FormErrors errors && await accept.FindAsync(http.User, code, cancellationToken) is { } place ? Page(place, code, errors) : NoLongerGood();
    }

    private static async Task<IResult> SignUpAndAcceptAsync(
        HttpContext http, string code, IFormCollection form, SignUp signUp, AcceptInvitation accept, CancellationToken cancellationToken)
    {
        if (await accept.FindAsync(http.User, code, cancellationToken) is not { } place) return NoLongerGood();
        var errors = await JoinWithNewAccount.SignUpAsync(http, form, signUp, cancellationToken);
        return errors.Count > 0
            ? Page(place, code, errors, JoinWithNewAccount.Read(form))
            : await AcceptAsync(http, code, form, accept, cancellationToken);
    }

    private static RazorComponentResult Page(KeptPlace place, string code, FormErrors errors, SignUpForm? typed = null) =>
        InvitationPage.Render(new()
        {
            Account = typed ?? new SignUpForm(place.Member.Email, place.Member.Name, Password: null, ReturnUrl: null),
            Invitation = place.Invitation,
            Errors = errors,
            KeptFor = new[] { place.Member.Name, place.Member.StudentNumber, place.Member.Email }.FirstOrDefault(said => said.Length > 0) ?? "",
            Address = InviteMembers.Path + code,
        }).WithStatus(errors);

    private static RazorComponentResult<JoinPage> NoLongerGood() => JoinPage.Render(new()
    {
        Problem = T(
            "잘못 입력했거나 이미 사용했거나 만료된 초대입니다. 강사에게 새 초대를 요청하거나, 참여 코드를 받았다면 여기에 입력하세요.",
            "This invitation is mistyped, used or expired. Ask the instructor for a new one, or enter the class code if you have it."),
    }, StatusCodes.Status404NotFound);
}
