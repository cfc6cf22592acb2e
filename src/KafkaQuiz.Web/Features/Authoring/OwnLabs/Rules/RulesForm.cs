using System.Globalization;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Rules;

/// <summary>A company's rules. Omit those that it does not have; at least one is required.</summary>
/// <param name="Title">The title of the lab that they generate.</param>
/// <param name="Names">The pattern of topic names, such as <c>&lt;domain&gt;.&lt;event&gt;.v&lt;number&gt;</c>.</param>
/// <param name="ReplicationFactor">The least replication factor, 2 to 5.</param>
/// <param name="MinInSyncReplicas">The least <c>min.insync.replicas</c>, from 2 to the replication factor.</param>
/// <param name="MaxRetentionDays">The ceiling of <c>retention.ms</c>, 1 to 3,650 days.</param>
/// <param name="NoWildcardAcls">Whether ACLs that allow something to <c>User:*</c>, or on the resource <c>*</c>, are forbidden.</param>
[WritesBack(typeof(RuleSet))]
public sealed record RulesForm(
    string? Title, string? Names, int? ReplicationFactor, int? MinInSyncReplicas, int? MaxRetentionDays, bool? NoWildcardAcls)
{
    /// <summary>The revision that a change is based on. Not needed to create rules.</summary>
    public int? Revision { get; init; }

    /// <summary>Whether to also test and publish the lab. Only published rules can be attached to an assignment.</summary>
    public bool? Publish { get; init; }

    /// <summary>Confirms that changes which were made to the lab's YAML are replaced.</summary>
    public bool? ReplaceEdits { get; init; }

    internal static RulesForm Read(IFormCollection form) => new(
        form["title"],
        form["names"],
        ReadNumber(form["replicationFactor"]),
        ReadNumber(form["minInSyncReplicas"]),
        ReadNumber(form["maxRetentionDays"]),
        form["noWildcardAcls"] == "on")
    {
        Revision = ReadNumber(form["revision"]),
        Publish = form["do"] == "publish",
        ReplaceEdits = form["replaceEdits"] == "on",
    };

    internal CompanyRules ToRules() => new()
    {
        Names = string.IsNullOrWhiteSpace(Names) ? null : NamePattern.Normalize(Names),
        ReplicationFactor = ReplicationFactor,
        MinInSyncReplicas = MinInSyncReplicas,
        MaxRetentionDays = MaxRetentionDays,
        NoWildcardAcls = NoWildcardAcls == true,
    };

    /// <summary>Call it only if <see cref="Validate"/> finds nothing.</summary>
    internal string WriteLab() => RulesLab.Write(Title!.Trim(), ToRules());

    internal FormErrors Validate()
    {
        var errors = new FormErrors();
        const int maxTitle = InstructorLab.TitleMaxLength;
        string title = Title?.Trim() ?? "";
        if (title.Length is 0 or > maxTitle || title.Any(letter => letter is '{' or '}' or '\u2028' or '\u2029' || char.IsControl(letter)))
            errors["title"] = T($"제목을 중괄호 없이 한 줄로 입력해 주세요({maxTitle}자 이하).", $"Enter one line of up to {maxTitle} characters, without braces.");

        var rules = ToRules();
        if (rules.Names is { } pattern && NamePattern.FindError(pattern) is { } error) errors["names"] = error.Shown();
        RequireRange("replicationFactor", ReplicationFactor, 2, CompanyRules.MaxReplicas);
        RequireRange("minInSyncReplicas", MinInSyncReplicas, 2, CompanyRules.MaxReplicas);
        RequireRange("maxRetentionDays", MaxRetentionDays, 1, CompanyRules.MaxDays);
        if (errors.Of("replicationFactor") is null && errors.Of("minInSyncReplicas") is null && MinInSyncReplicas > ReplicationFactor)
            errors["minInSyncReplicas"] = T("복제 계수보다 클 수 없습니다.", "This cannot be above the replication factor.");
        if (rules.ListKinds().Count == 0) errors[""] = T("규칙을 하나 이상 입력해 주세요.", "Enter at least one rule.");
        return errors;

        void RequireRange(string field, int? value, int min, int max)
        {
            if (value < min || value > max)
                errors[field] = T($"{min}~{max} 사이의 정수를 입력하거나 비워 두세요.", $"Enter a whole number from {min} to {max}, or leave it empty.");
        }
    }

    /// <returns>-1, which no field accepts, for a text that is no number.</returns>
    private static int? ReadNumber(string? text)
    {
        if (string.IsNullOrWhiteSpace(text)) return null;
        return int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out int number) ? number : -1;
    }
}
