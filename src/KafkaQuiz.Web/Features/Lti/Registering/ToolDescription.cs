using KafkaQuiz.Web.Features.Lti.Launching;

namespace KafkaQuiz.Web.Features.Lti.Registering;

/// <summary>What an LMS has to know about this site, in the formats that it reads.</summary>
internal sealed class ToolDescription(Settings settings, HttpRequest request)
{
    public const string CanvasPath = "/lti/canvas.json";

    public const string RegistrationSpec = "https://purl.imsglobal.org/spec/lti-tool-configuration";

    private const string Title = "KafkaQuiz";
    private const string Description = "Apache Kafka 퀴즈와 실습 · Quizzes and labs for Apache Kafka";
    private const string DeepLinking = "LtiDeepLinkingRequest";
    private const string ResourceLink = "LtiResourceLinkRequest";

    private static readonly string[] Scopes =
    [
        "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem",
        "https://purl.imsglobal.org/spec/lti-ags/scope/score",
        "https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly",
        "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly",
    ];

    private static readonly string[] Claims = ["iss", "sub", "name", "email"];

    private static readonly string[] GrantTypes = ["implicit", "client_credentials"];

    /// <summary>Canvas's places for picking content: in an assignment, and in a module.</summary>
    private static readonly string[] CanvasPickers = ["assignment_selection", "link_selection"];

    public string LoginUrl => PublicAddress.Of(settings, request, LaunchEndpoints.LoginPath);

    public string LaunchUrl => PublicAddress.Of(settings, request, LaunchEndpoints.LaunchPath);

    public string KeysUrl => PublicAddress.Of(settings, request, KeySetEndpoint.Path);

    public string CanvasUrl => PublicAddress.Of(settings, request, CanvasPath);

    private string Domain => new Uri(LaunchUrl).Authority;

    /// <summary>The JSON of a Canvas developer key.</summary>
    public object ForCanvas()
    {
        var placements = CanvasPickers.Select(picker => Placement(picker, DeepLinking))
            .Append(Placement("course_navigation", ResourceLink));
        var extension = new
        {
            platform = "canvas.instructure.com",
            domain = Domain,
            privacy_level = "public",
            settings = new { text = Title, selection_width = 900, selection_height = 700, placements },
        };
        return new
        {
            title = Title,
            description = Description,
            oidc_initiation_url = LoginUrl,
            target_link_uri = LaunchUrl,
            public_jwk_url = KeysUrl,
            scopes = Scopes,
            extensions = new[] { extension },
        };

        object Placement(string placement, string type) => new { placement, message_type = type, target_link_uri = LaunchUrl };
    }

    /// <summary>The client metadata of LTI Dynamic Registration 1.0.</summary>
    public Dictionary<string, object> ForDynamicRegistration(bool isCanvas)
    {
        // Canvas adds a link only where a placement is named. Other platforms have places of their own.
        List<Dictionary<string, object>> messages = [Message(DeepLinking), Message(ResourceLink)];
        var configuration = new Dictionary<string, object>
        {
            ["domain"] = Domain,
            ["description"] = Description,
            ["target_link_uri"] = LaunchUrl,
            ["claims"] = Claims,
            ["messages"] = messages,
        };
        if (isCanvas)
        {
            messages[0]["placements"] = CanvasPickers;
            messages[1]["placements"] = new List<string> { "course_navigation" };
            configuration["https://canvas.instructure.com/lti/privacy_level"] = "public";
        }

        return new()
        {
            ["application_type"] = "web",
            ["client_name"] = Title,
            ["response_types"] = new List<string> { "id_token" },
            ["grant_types"] = GrantTypes,
            ["initiate_login_uri"] = LoginUrl,
            ["redirect_uris"] = new List<string> { LaunchUrl },
            ["jwks_uri"] = KeysUrl,
            ["token_endpoint_auth_method"] = "private_key_jwt",
            ["scope"] = string.Join(' ', Scopes),
            [RegistrationSpec] = configuration,
        };

        Dictionary<string, object> Message(string type) => new() { ["type"] = type, ["label"] = Title, ["target_link_uri"] = LaunchUrl };
    }
}
