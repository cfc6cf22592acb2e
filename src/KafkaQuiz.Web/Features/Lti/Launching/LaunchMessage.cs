using System.Text.Json;
using System.Text.Json.Serialization;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using static KafkaQuiz.Web.Features.Lti.LtiJson;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>What the LMS asks for when it lets somebody pick content.</summary>
/// <param name="ReturnUrl">Where the selection is posted.</param>
/// <param name="Data">Opaque; it goes back unchanged.</param>
/// <param name="AcceptsMany">Whether more than one item may be picked.</param>
/// <param name="AcceptsLineItem">Whether an item may bring a grade column.</param>
internal sealed record DeepLinkSettings(string ReturnUrl, string? Data, bool AcceptsMany, bool AcceptsLineItem);

/// <summary>The claims of a launch that this site uses. Texts that the LMS left out are empty.</summary>
internal sealed record LaunchMessage(string DeploymentId, string Subject, string ContextId, string[] Roles)
{
    /// <summary>Custom parameters of the links that deep linking creates.</summary>
    public const string ClassParameter = "kq_class";

    public const string AssignmentParameter = "kq_assignment";

    public string Name { get; init; } = "";

    public string Email { get; init; } = "";

    /// <summary>The student number, from the institution's records.</summary>
    public string Number { get; init; } = "";

    public string CourseTitle { get; init; } = "";

    public string ResourceLinkId { get; init; } = "";

    /// <summary>The class for which the link was made. In a copied course that is last term's.</summary>
    public Guid? ClassId { get; init; }

    /// <summary>Null for a link to the whole course.</summary>
    public Guid? AssignmentId { get; init; }

    public string? MembershipsUrl { get; init; }

    public string? LineItemsUrl { get; init; }

    public string? LineItemUrl { get; init; }

    public string GradeScopes { get; init; } = "";

    /// <summary>Null for an ordinary launch.</summary>
    public DeepLinkSettings? DeepLinking { get; init; }

    /// <summary>Whether the LMS posted it into a frame.</summary>
    public bool IsFramed { get; init; }

    [JsonIgnore]
    public ClassRole? Role => LtiRoles.ToClassRole(Roles);

    /// <summary>Reads the payload of a token whose signature has been checked.</summary>
    public static (LaunchMessage? Message, LtiProblem? Problem) Read(JsonElement claims, LtiRegistration registration)
    {
        if (claims.MemberText(Claim + "version") != "1.3.0") return (null, LaunchProblems.Malformed("version"));
        if (ReadId(claims, Claim + "deployment_id") is not { } deploymentId) return (null, LaunchProblems.Malformed("deployment_id"));
        if (ReadId(claims, "sub") is not { } subject) return (null, LaunchProblems.Malformed("sub"));
        var context = claims.Member(Claim + "context");
        if (ReadId(context, "id") is not { } contextId) return (null, LaunchProblems.NoCourse);

        var custom = claims.Member(Claim + "custom");
        var grades = claims.Member("https://purl.imsglobal.org/spec/lti-ags/claim/endpoint");
        var roster = claims.Member("https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice");
        string? number = claims.Member(Claim + "lis").MemberText("person_sourcedid");
        var message = new LaunchMessage(deploymentId, subject, contextId, claims.MemberTexts(Claim + "roles"))
        {
            Name = LtiText.ReadName(claims.MemberText("name")),
            Email = EmailAddress.Read(claims.MemberText("email")) ?? "",
            Number = LtiText.IsUnexpanded(number) ? "" : MemberForm.ReadNumber(number, out _) ?? "",
            CourseTitle = LtiText.ReadName(context.MemberText("title") ?? context.MemberText("label")),
            ClassId = ReadGuid(custom, ClassParameter),
            AssignmentId = ReadGuid(custom, AssignmentParameter),
            MembershipsUrl = ReadUrl(roster, "context_memberships_url"),
            LineItemsUrl = ReadUrl(grades, "lineitems"),
            LineItemUrl = ReadUrl(grades, "lineitem"),
            GradeScopes = LtiText.Clip(string.Join(' ', grades.MemberTexts("scope")), LtiRegistration.UrlMaxLength),
        };

        string? type = claims.MemberText(Claim + "message_type");
        if (type == "LtiDeepLinkingRequest") return ReadDeepLinking(claims, message, registration);
        if (type != "LtiResourceLinkRequest") return (null, LaunchProblems.Malformed($"message_type={type}"));
        if (ReadId(claims.Member(Claim + "resource_link"), "id") is not { } linkId)
            return (null, LaunchProblems.Malformed("resource_link"));
        return (message with { ResourceLinkId = linkId }, null);
    }

    private static (LaunchMessage?, LtiProblem?) ReadDeepLinking(JsonElement claims, LaunchMessage message, LtiRegistration registration)
    {
        var settings = claims.Member(DeepLinkingClaim + "deep_linking_settings");
        if (!settings.MemberTexts("accept_types").Contains("ltiResourceLink")) return (null, LaunchProblems.Malformed("accept_types"));

        // Canvas puts a token into this address, which makes it longer than any other.
        string returnUrl = settings.MemberText("deep_link_return_url") ?? "";
        if (!registration.Origins().Cover(returnUrl.Split('?')[0])) return (null, LaunchProblems.ReturnAddress(returnUrl.Split('?')[0]));

        var multiple = settings.Member("accept_multiple");
        bool acceptsMany = multiple.ValueKind == JsonValueKind.True || settings.MemberText("accept_multiple") == "true";
        bool acceptsLineItem = settings.Member("accept_lineitem").ValueKind != JsonValueKind.False;
        return (message with { DeepLinking = new(returnUrl, settings.MemberText("data"), acceptsMany, acceptsLineItem) }, null);
    }

    private static string? ReadId(JsonElement parent, string name) =>
        parent.MemberText(name) is { Length: > 0 and <= LtiRegistration.IdMaxLength } id && !id.Any(char.IsControl) ? id : null;

    private static Guid? ReadGuid(JsonElement parent, string name) => Guid.TryParse(parent.MemberText(name), out var id) ? id : null;

    /// <summary>Whether its origin is registered is checked when a request is sent, so that the administrator learns of it.</summary>
    private static string? ReadUrl(JsonElement parent, string name) =>
        parent.MemberText(name) is { } url && PlatformOrigins.ReadOrigin(url) is not null ? url : null;
}
