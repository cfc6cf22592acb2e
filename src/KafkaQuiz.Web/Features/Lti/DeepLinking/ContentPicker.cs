using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Lti.Embedding;
using KafkaQuiz.Web.Features.Lti.Launching;

namespace KafkaQuiz.Web.Features.Lti.DeepLinking;

/// <summary>The last step of a deep linking request: the list to pick from, and the signed response (LTI Deep Linking 2.0).</summary>
internal sealed class ContentPicker(PickContent pick, LaunchRefusals refusals, ToolKeys keys, Settings settings, TimeProvider time)
{
    private static readonly TimeSpan ResponseLifetime = TimeSpan.FromMinutes(10);

    /// <param name="http">The request.</param>
    /// <param name="launch">From a linked course, by somebody who may pick content.</param>
    /// <param name="mayAssign">Whether they may also create assignments.</param>
    /// <param name="form">The selection; null to show the list.</param>
    public async Task<IResult> HandleAsync(HttpContext http, PendingLaunch launch, bool mayAssign, IFormCollection? form)
    {
        // The LMS takes the selection only in its own dialog. A teacher gets here after linking their account in a new window.
        if (launch.Message.IsFramed && !http.IsInFrame())
            return await refusals.ShowAsync(http, launch.Registration, LaunchProblems.PickerOutsideLms, StatusCodes.Status409Conflict);

        NewWindow.HideButton(http);
        var errors = new FormErrors();
        var selection = new ContentSelection([], "", "");
        if (form is not null)
        {
            if (form.ContainsKey("cancel")) return await RespondAsync(http, launch, []);
            selection = new([.. form["item"].OfType<string>().Distinct()], form["quizCategory"].ToString(), form["labCategory"].ToString());
            var answer = await pick.HandleAsync(http.User, launch, mayAssign, selection, http.RequestAborted);
            if (answer is List<PickedContent> picked) return await RespondAsync(http, launch, picked);
            errors = answer.Errors ?? [];
        }

        return PickContentPage.Render(new()
        {
            Address = launch.Address,
            ClassName = launch.Class!.Name,
            Choices = await pick.ListAsync(launch.Class, mayAssign, http.RequestAborted),
            AcceptsMany = launch.Message.DeepLinking!.AcceptsMany,
            MayAssign = mayAssign,
            Categories = launch.Class.GetCategories(),
            Selection = selection,
            Errors = errors,
        }).WithStatus(errors);
    }

    private async Task<RazorComponentResult<ReturnToLmsPage>> RespondAsync(
        HttpContext http, PendingLaunch launch, List<PickedContent> picked)
    {
        var request = launch.Message.DeepLinking!;
        string url = PublicAddress.Of(settings, http.Request, LaunchEndpoints.LaunchPath);
        var now = time.GetUtcNow();
        var claims = new Dictionary<string, object>
        {
            ["iss"] = launch.Registration.ClientId,
            ["aud"] = launch.Registration.Issuer,
            ["iat"] = now.ToUnixTimeSeconds(),
            ["exp"] = (now + ResponseLifetime).ToUnixTimeSeconds(),
            ["nonce"] = Secret.Create(),
            [LtiJson.Claim + "version"] = "1.3.0",
            [LtiJson.Claim + "message_type"] = "LtiDeepLinkingResponse",
            [LtiJson.Claim + "deployment_id"] = launch.Message.DeploymentId,
            [LtiJson.DeepLinkingClaim + "content_items"] = picked.ConvertAll(content => ToItem(content, launch, url)),
        };
        if (request.Data is not null) claims[LtiJson.DeepLinkingClaim + "data"] = request.Data;

        // All of the LMS's origins: browsers apply form-action to the redirects that follow, too.
        http.AllowedOrigins().FormTargets = launch.Registration.Origins();
        string token = await keys.SignAsync(claims, http.RequestAborted);
        return ReturnToLmsPage.Render(new() { ReturnUrl = request.ReturnUrl, Token = token });
    }

    private static Dictionary<string, object> ToItem(PickedContent content, PendingLaunch launch, string url)
    {
        var custom = new Dictionary<string, string> { [LaunchMessage.ClassParameter] = launch.Class!.Id.ToString() };
        if (content.Assignment is not null) custom[LaunchMessage.AssignmentParameter] = content.Assignment.Id.ToString();
        var item =
            new Dictionary<string, object> { ["type"] = "ltiResourceLink", ["title"] = content.Title, ["url"] = url, ["custom"] = custom };
        if (!launch.Message.DeepLinking!.AcceptsLineItem) return item;

        // Without it, Moodle and Blackboard create no grade column.
        item["lineItem"] = new
        {
            label = content.Title,
            scoreMaximum = content.Assignment?.FullMarks ?? 100,
            resourceId = (content.Assignment?.Id ?? launch.Class.Id).ToString(),
        };
        return item;
    }
}
