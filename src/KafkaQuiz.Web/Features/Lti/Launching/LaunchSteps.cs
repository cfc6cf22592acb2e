using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Lti.DeepLinking;
using KafkaQuiz.Web.Features.Lti.Embedding;
using KafkaQuiz.Web.Features.Lti.Launching.Pages;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>
/// Leads a valid launch to its target: account, sign-in, class, enrolment. Each request finds the first step that is not done, and
/// either shows its form or takes what that form sent. So no step can be skipped, and a form that is sent twice changes nothing more.
/// </summary>
internal sealed class LaunchSteps(
    PendingLaunches launches,
    LaunchRefusals refusals,
    LaunchAccounts accounts,
    ExternalLogins logins,
    UserSessions sessions,
    LinkCourse linkCourse,
    EnrolFromLaunch enrol,
    RecordServices services,
    AssignmentOrigins origins,
    ContentPicker picker,
    ClassAccess access,
    AssignedWorks works,
    Nonces nonces)
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var launch = site.MapGroup("/lti/launches/{id:guid}");
        launch.MapGet("", (HttpContext http, Guid id, LaunchSteps steps) => steps.HandleAsync(http, id, "", FormCollection.Empty))
            .Queued();
        MapStep(launch, "account");
        MapStep(launch, "link").RequireRateLimiting(RateLimits.SignIn).QueuedForHashing();
        MapStep(launch, "class");
        MapStep(launch, "join");
        MapStep(launch, "content");
    }

    private static RouteHandlerBuilder MapStep(RouteGroupBuilder launch, string step) =>
        launch.MapPost(
            step, (HttpContext http, Guid id, IFormCollection form, LaunchSteps steps) => steps.HandleAsync(http, id, step, form));

    /// <param name="http">The request.</param>
    /// <param name="id">The launch.</param>
    /// <param name="step">Which form was sent; empty for none.</param>
    /// <param name="form">What it holds.</param>
    public async Task<IResult> HandleAsync(HttpContext http, Guid id, string step, IFormCollection form)
    {
        if (await launches.FindAsync(id, BrowserCookie.Find(http), http.RequestAborted) is not { } launch)
            return await refusals.ShowAsync(http, null, LaunchProblems.Expired, StatusCodes.Status404NotFound);

        http.AllowedOrigins().FrameAncestors = launch.Registration.Sites();
        var account = await accounts.FindAsync(launch);
        if (await EndEarlierSignInAsync(http, launch, account)) return new SeeOther(launch.Address);

        var message = launch.Message;
        if (LtiRoles.IsTestUser(message.Roles))
            return await refusals.ShowAsync(http, launch.Registration, LaunchProblems.TestUser, StatusCodes.Status403Forbidden);
        bool isAllowed = message.DeepLinking is null ? message.Role is not null : LtiRoles.MayPickContent(message.Roles);
        if (!isAllowed) return await RefuseAsync(http, launch, LaunchProblems.Role(message.Roles));
        if (launch.Course is null && message.Role != ClassRole.Instructor) return await RefuseAsync(http, launch, LaunchProblems.NotLinked);
        if (launch.Course is not null) await services.OfCourseAsync(launch, http.RequestAborted);

        // A course designer places links without becoming a member of the class, and needs no account for it.
        if (message.DeepLinking is not null && message.Role is not (ClassRole.Instructor or ClassRole.Assistant))
            return await picker.HandleAsync(http, launch, mayAssign: false, step == "content" ? form : null);

        if (account is null) return await AccountStepAsync(http, launch, step, form);
        if (http.User.FindUserId() != account.Id)
            return step == "" ? await SignInStepAsync(http, launch, account) : new SeeOther(launch.Address);

        if (message.DeepLinking is not null) NewWindow.HideButton(http);
        if (launch.Course is null) return await ClassStepAsync(http, launch, account, step == "class" ? form : null);
        return await JoinStepAsync(http, launch, account, step, form);
    }

    private static SeeOther AskForSecondFactor(PendingLaunch launch) =>
        new($"/sign-in/second-factor?returnUrl={Uri.EscapeDataString(launch.Address)}");

    /// <returns>True if the previous person at this browser was signed out.</returns>
    private async Task<bool> EndEarlierSignInAsync(HttpContext http, PendingLaunch launch, User? account)
    {
        if (account is null)
        {
            // A session that begins after the launch's first page is that of somebody who signs in to link their account.
            bool isFirstPage = await nonces.UseAsync($"first-page:{launch.Id}", launch.ExpiresAt, http.RequestAborted);
            if (!isFirstPage) return false;
        }
        else if (account.Id == http.User.FindUserId())
        {
            await UseSignInAsync(http, launch);
        }

        return await SignOut.EndOtherUsersSessionAsync(http, sessions, account?.Id);
    }

    /// <summary>A launch is good for one session: after a sign-out, the browser's history must not lead back in.</summary>
    private Task<bool> UseSignInAsync(HttpContext http, PendingLaunch launch) =>
        nonces.UseAsync($"sign-in:{launch.Id}", launch.ExpiresAt, http.RequestAborted);

    private async Task<IResult> AccountStepAsync(HttpContext http, PendingLaunch launch, string step, IFormCollection form)
    {
        var errors = new FormErrors();
        if (step == "account")
        {
            errors = await accounts.CreateAsync(launch, form["name"], form["email"], form[Agreement.Field], http.RequestAborted);
        }
        else if (step == "link")
        {
            (bool needsSecondFactor, errors) = await accounts.LinkAsync(http, launch, form);
            if (needsSecondFactor) return AskForSecondFactor(launch);
        }

        bool isLearner = launch.Message.Role == ClassRole.Learner;
        if (step != "" && await accounts.FindAsync(launch) is { } account)
        {
            // A new learner's consent covers the class too, so that they are asked once.
            if (step == "account" && isLearner && errors.Count == 0)
                await enrol.HandleAsync(launch, account.Id, hasConsented: true, http.RequestAborted);
            return new SeeOther(launch.Address);
        }

        return FirstLaunchPage.Render(new()
        {
            Address = launch.Address,
            Lms = launch.Registration.Name,
            Joins = isLearner ? launch.Class : null,
            Name = (string?)form["name"] ?? launch.Message.Name,
            Email = (string?)form["email"] ?? launch.Message.Email,
            Consent = (string?)form[Agreement.Field],
            SeemsKnown = await accounts.SeemsKnownAsync(launch, http.RequestAborted),
            MayLinkSession = await logins.MayLinkSessionAsync(http, launch.Login),
            Step = step,
            Errors = errors,
        }).WithStatus(errors);
    }

    private async Task<IResult> SignInStepAsync(HttpContext http, PendingLaunch launch, User account)
    {
        if (!await UseSignInAsync(http, launch))
            return await refusals.ShowAsync(http, launch.Registration, LaunchProblems.Expired, StatusCodes.Status404NotFound);
        return await logins.SignInAsync(http, account, launch.Login) switch
        {
            SignIn.Outcome.Done => new SeeOther(launch.Address),
            SignIn.Outcome.SecondFactor => AskForSecondFactor(launch),
            _ => await RefuseAsync(http, launch, LaunchProblems.Locked),
        };
    }

    private async Task<IResult> ClassStepAsync(HttpContext http, PendingLaunch launch, User account, IFormCollection? form)
    {
        // The session takes up a new role with its next request.
        if (await accounts.GrantInstructorRoleAsync(account, http.RequestAborted)) return new SeeOther(launch.Address);
        if (!http.User.IsInstructor()) return await RefuseAsync(http, launch, LaunchProblems.NotInstructor);
        var choice = new CourseChoice(null, launch.Message.ClassId, launch.Message.CourseTitle, "", "");
        var errors = new FormErrors();
        if (form is not null)
        {
            Guid? classId = Guid.TryParse(form["class"], out var parsed) ? parsed : null;
            choice = new CourseChoice(form["choice"], classId, form["name"], form["term"], form["newFirstDay"])
            {
                CountsEarlierLabs = form.ContainsKey("earlierLabs"),
            };
            errors = await linkCourse.HandleAsync(http.User, launch, choice, http.RequestAborted);
            if (errors.Count == 0) return new SeeOther(launch.Address);
        }

        return LinkCoursePage.Render(new()
        {
            Address = launch.Address,
            Classes = await linkCourse.OwnClassesAsync(http.User, http.RequestAborted),
            IsCopiedCourse = launch.Message.ClassId is not null,
            Choice = choice.Choice,
            ClassId = choice.ClassId,
            Name = choice.Name,
            Term = choice.Term,
            NewFirstDay = choice.NewFirstDay,
            CountsEarlierLabs = choice.CountsEarlierLabs,
            Errors = errors,
        }).WithStatus(errors);
    }

    private async Task<IResult> JoinStepAsync(HttpContext http, PendingLaunch launch, User account, string step, IFormCollection form)
    {
        string consentError = "";
        bool hasConsented = step == "join" && new Agreement(form[Agreement.Field], IsAsked: true).Read(out consentError) is not null;
        var (member, problem) = await enrol.HandleAsync(launch, http.User.UserId(), hasConsented, http.RequestAborted);
        if (problem is not null) return await RefuseAsync(http, launch, problem);
        if (member is null)
        {
            FormErrors errors = consentError.Length == 0 ? [] : new(Agreement.Field, consentError);
            return JoinFromLmsPage.Render(new(launch.Address, launch.Class!, errors)).WithStatus(errors);
        }

        bool teaches = launch.Message.Role == ClassRole.Instructor && member.Role == ClassRole.Instructor;
        if (teaches && await accounts.GrantInstructorRoleAsync(account, http.RequestAborted)) return new SeeOther(launch.Address);

        var seat = (await access.FindAsync(http.User, member.ClassId, ClassAct.See, http.RequestAborted))!;
        if (launch.Message.DeepLinking is not null)
            return await picker.HandleAsync(http, launch, seat.Manages, step == "content" ? form : null);
        return step == "" ? await OpenTargetAsync(http, launch, seat) : new SeeOther(launch.Address);
    }

    private async Task<IResult> OpenTargetAsync(HttpContext http, PendingLaunch launch, ClassSeat seat)
    {
        var cancellationToken = http.RequestAborted;
        await launches.FinishAsync(launch, cancellationToken);
        await accounts.RenewSessionAsync(http.User, cancellationToken);
        string classPage = ClassPages.Address(seat.Class.Id);
        if (launch.Message.AssignmentId is not { } linkedId)
        {
            await services.OfLinkAsync(launch, null, cancellationToken);
            return new SeeOther(classPage);
        }

        var missing = LaunchProblems.NoAssignment(linkedId);
        if (await origins.ResolveAsync(seat.Class.Id, linkedId, cancellationToken) is not { } assignment)
            return await refusals.RefuseAsync(http, launch.Registration, missing, StatusCodes.Status404NotFound, classPage);

        await services.OfLinkAsync(launch, assignment.Id, cancellationToken);
        if (seat.Manages) return new SeeOther(AssignmentPages.Address(assignment));
        if (seat.IsStaff) return new SeeOther(classPage);
        var assigned = await works.OfAsync([seat], cancellationToken);
        return assigned.Any(work => work.Assignment.Id == assignment.Id)
            ? new SeeOther($"{AssignmentPages.Address(assignment)}/members/{seat.Member!.Id}")
            : await refusals.ShowAsync(http, launch.Registration, missing, StatusCodes.Status404NotFound, classPage);
    }

    private Task<IResult> RefuseAsync(HttpContext http, PendingLaunch launch, LtiProblem problem) =>
        refusals.RefuseAsync(http, launch.Registration, problem, StatusCodes.Status403Forbidden);
}
