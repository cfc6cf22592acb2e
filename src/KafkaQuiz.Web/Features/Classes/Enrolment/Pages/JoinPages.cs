using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.SigningUp;
using KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>The pages on which a learner joins a class with its code.</summary>
internal static class JoinPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        // Whoever has a code may look what it leads to before there is an account.
        site.MapGet("/join", ShowJoinAsync);
        site.MapGet("/join/{code}", ShowInvitationAsync);
        site.MapPost("/join/{code}", JoinAsync).Queued();
        site.MapPost("/join/{code}" + JoinWithNewAccount.Suffix, SignUpAndJoinAsync).LimitedLikeSignUp();

        // Switching the language after an error loads the form's address.
        site.MapGet("/join/{code}" + JoinWithNewAccount.Suffix, ShowInvitationAsync);
    }

    private static async Task<IResult> ShowJoinAsync(string? code, HttpContext http, JoinClass join, CancellationToken cancellationToken)
    {
        if (code is null) return JoinPage.Render(new());
        if (PersonalCodes.Parse(code) is { } personal) return TypedResults.LocalRedirect(InviteMembers.Path + personal);
        return await join.FindAsync(http.User, code, cancellationToken) is { } found
            ? TypedResults.LocalRedirect(JoinCodes.Address(found.Class.JoinCode!))
            : NoSuchCode(code);
    }

    private static async Task<IResult> ShowInvitationAsync(
        HttpContext http, string code, JoinClass join, FindLanding landing, CancellationToken cancellationToken) =>
        await join.FindAsync(http.User, code, cancellationToken) switch
        {
            null => NoSuchCode(code),
            { IsMember: true } invitation => TypedResults.LocalRedirect(await landing.HandleAsync(invitation.Class.Id, cancellationToken)),
            var invitation => InvitationPage.Render(new() { Invitation = invitation, Errors = new FormErrors() }),
        };

    private static async Task<IResult> JoinAsync(
        HttpContext http, string code, IFormCollection form, JoinClass join, FindLanding landing, CancellationToken cancellationToken)
    {
        if (!http.User.HasAccount()) return TypedResults.LocalRedirect("/sign-up?returnUrl=" + Uri.EscapeDataString($"/join/{Uri.EscapeDataString(code)}"));
        var joined = await join.HandleAsync(http.User, code, form["studentNumber"], new(form[Agreement.Field], IsAsked: true), cancellationToken);
        if (joined is Data.Classes.Classroom classroom) return new SeeOther(await landing.HandleAsync(classroom.Id, cancellationToken));
        return joined is FormErrors errors && await join.FindAsync(http.User, code, cancellationToken) is { } invitation
            ? ShowErrors(invitation, form, errors)
            : NoSuchCode(code);
    }

    private static async Task<IResult> SignUpAndJoinAsync(
        HttpContext http, string code, IFormCollection form, SignUp signUp, JoinClass join, FindLanding landing,
        CancellationToken cancellationToken)
    {
        if (await join.FindAsync(http.User, code, cancellationToken) is not { } invitation) return NoSuchCode(code);
        var errors = await JoinWithNewAccount.SignUpAsync(http, form, signUp, cancellationToken);
        if (errors.Count > 0) return ShowErrors(invitation, form, errors);
        return await JoinAsync(http, code, form, join, landing, cancellationToken);
    }

    private static RazorComponentResult ShowErrors(Invitation invitation, IFormCollection form, FormErrors errors) =>
        InvitationPage.Render(new()
        {
            Invitation = invitation,
            Errors = errors,
            StudentNumber = form["studentNumber"].ToString(),
            Consent = form[Agreement.Field].ToString(),
            Account = JoinWithNewAccount.Read(form),
        }).WithStatus(errors);

    private static RazorComponentResult<JoinPage> NoSuchCode(string code) => JoinPage.Render(new()
    {
        Code = code,
        Problem = string.IsNullOrWhiteSpace(code) ? T("참여 코드를 입력해 주세요.", "Enter the class code.") : T(
            "이 코드로 참여할 수 있는 수업이 없습니다. 코드를 다시 확인하고, 문제가 계속되면 강사에게 새 코드를 요청하세요.",
            "No open class has this code. Check the code, or ask the instructor for a new one."),
    }, StatusCodes.Status404NotFound);
}
