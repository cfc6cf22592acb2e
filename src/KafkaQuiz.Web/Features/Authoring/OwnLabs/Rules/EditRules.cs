using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Rules;

/// <summary>A company's rules, as they were last saved.</summary>
/// <param name="Id">Of the lab that they generate. Share, delete or assign it like any of your labs.</param>
/// <param name="Title">Of that lab.</param>
/// <param name="Names">The pattern of topic names.</param>
/// <param name="ReplicationFactor">The least replication factor.</param>
/// <param name="MinInSyncReplicas">The least <c>min.insync.replicas</c>.</param>
/// <param name="MaxRetentionDays">The ceiling of <c>retention.ms</c>.</param>
/// <param name="NoWildcardAcls">Whether wildcard ACLs are forbidden.</param>
public sealed record RuleSet(
    string Id, string Title, string? Names, int? ReplicationFactor, int? MinInSyncReplicas, int? MaxRetentionDays, bool NoWildcardAcls)
{
    /// <summary>The rules as learners read them, in Markdown. The first is rule 1.</summary>
    public IReadOnlyList<string> Sentences { get; init; } = [];

    /// <summary>Send this with the next save.</summary>
    public int Revision { get; init; }

    /// <summary>0 if they are not published yet.</summary>
    public int PublishedVersion { get; init; }

    /// <summary>Whether they have unpublished changes.</summary>
    public bool HasDraft { get; init; }

    /// <summary>Whether the lab's YAML differs from what the rules generate. Saving them then needs <c>replaceEdits</c>.</summary>
    public bool IsEdited { get; init; }
}

/// <summary>Reads and saves company rules. They are stored as the own lab that they generate, and nowhere else.</summary>
internal sealed class EditRules(KafkaQuizDbContext database, ManageLabs labs, SaveLab save, CurrentCourse course)
{
    public const string ListAddress = "/own-labs/rules";

    public static string Address(string id) => ManageLabs.Address(id) + "/rules";

    public static bool HasRules(InstructorLab lab) => lab.Yaml.Contains(RulesLab.Marker, StringComparison.Ordinal);

    public async Task<List<RuleSet>> ListAsync(Guid user, CancellationToken cancellationToken)
    {
        var stored = await database.LabsReadableBy(user).AsNoTracking().Where(lab => lab.Yaml.Contains(RulesLab.Marker))
            .OrderByDescending(lab => lab.CreatedAt).ToListAsync(cancellationToken);
        return [.. stored.Select(Read).OfType<RuleSet>()];
    }

    /// <returns>Null if the lab has errors, or checks no rules.</returns>
    public RuleSet? Read(InstructorLab stored)
    {
        if (OwnLab.Read(stored.Yaml, stored.Id, course.Content).Lab is not { } lab || RulesLab.FindRules(lab) is not { } rules) return null;

        string title = lab.Title.Shown();
        return new(
            stored.Id, title, rules.Names, rules.ReplicationFactor, rules.MinInSyncReplicas, rules.MaxRetentionDays, rules.NoWildcardAcls)
        {
            Sentences = [.. rules.ListKinds().Select(kind => rules.Describe(kind).Shown())],
            Revision = stored.Revision,
            PublishedVersion = stored.PublishedVersion,
            HasDraft = stored.HasDraft,
            IsEdited = stored.Yaml != RulesLab.Write(title, rules),
        };
    }

    /// <returns>The id of the new lab; null if there are errors.</returns>
    public async Task<(string? Id, FormErrors Errors)> CreateAsync(Guid owner, RulesForm form, CancellationToken cancellationToken)
    {
        if (form.Validate() is { Count: > 0 } invalid) return (null, invalid);

        var (lab, errors) = await labs.CreateAsync(owner, copyOf: null, cancellationToken);
        if (lab is null) return (null, errors);

        // The example must not stay behind in place of the rules.
        await save.SaveAsync(lab.Id, form.WriteLab(), lab.Revision, CancellationToken.None);
        return (lab.Id, []);
    }

    /// <summary>Generates the lab again, as a draft. The caller has checked that the user may edit it.</summary>
    public async Task<(FormErrors Errors, bool IsConflict)> SaveAsync(RuleSet stored, RulesForm form, CancellationToken cancellationToken)
    {
        var errors = form.Validate();
        if (stored.IsEdited && form.ReplaceEdits != true)
        {
            errors["replaceEdits"] = T(
                "실습의 YAML에서 직접 고친 내용이 사라집니다. 덮어쓰려면 확인해 주세요.",
                "The changes that were made to the lab's YAML would be lost. Confirm that they may be replaced.");
        }

        if (errors.Count > 0) return (errors, false);
        return await save.SaveAsync(stored.Id, form.WriteLab(), form.Revision, cancellationToken) is { } refusal
            ? (new("", refusal.Reasons[0]), refusal.IsConflict)
            : ([], false);
    }
}
