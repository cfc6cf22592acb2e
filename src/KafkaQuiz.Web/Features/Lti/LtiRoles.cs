namespace KafkaQuiz.Web.Features.Lti;

/// <summary>Reads LTI roles. Only roles in the course count: a professor at the institution may be a learner in this course.</summary>
internal static class LtiRoles
{
    private const string Membership = "http://purl.imsglobal.org/vocab/lis/v2/membership";

    /// <returns>Null for somebody who neither teaches nor learns in the course, such as a designer or an observer.</returns>
    public static ClassRole? ToClassRole(IReadOnlyCollection<string> roles)
    {
        // Canvas sends Instructor for its teaching assistants too.
        if (roles.Any(IsAssistant)) return ClassRole.Assistant;
        if (Has(roles, "Instructor")) return ClassRole.Instructor;
        return Has(roles, "Learner") ? ClassRole.Learner : null;
    }

    /// <summary>Whether they may place links in the course.</summary>
    public static bool MayPickContent(IReadOnlyCollection<string> roles) =>
        ToClassRole(roles) is ClassRole.Instructor or ClassRole.Assistant || Has(roles, "ContentDeveloper");

    /// <summary>Whether it is the account behind "view as a student", such as Canvas's Test Student.</summary>
    public static bool IsTestUser(IReadOnlyCollection<string> roles) =>
        roles.Contains("http://purl.imsglobal.org/vocab/lti/system/person#TestUser");

    private static bool IsAssistant(string role) => role.StartsWith($"{Membership}/Instructor#TeachingAssistant", StringComparison.Ordinal);

    /// <summary>The role, one of its sub-roles, or its simple name, which LTI still allows for roles in a course.</summary>
    private static bool Has(IReadOnlyCollection<string> roles, string name) => roles.Any(role =>
        role == name || role == $"{Membership}#{name}" || role.StartsWith($"{Membership}/{name}#", StringComparison.Ordinal));
}
