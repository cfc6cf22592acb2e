using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs.Programs;

namespace KafkaQuiz.Authoring.Drafts;

/// <summary>
/// A lab as its author writes it: with variables in place of names, and perhaps with errors. It has what the site's forms read or change.
/// <see cref="LabWriter"/> writes only the difference between two drafts, so a lab keeps all that is not modelled here.
/// </summary>
internal sealed record LabDraft
{
    public LocalizedText? Title { get; init; }

    public string? Section { get; init; }

    public int? Minutes { get; init; }

    public int? Brokers { get; init; }

    public string? RunsWith { get; init; }

    public IReadOnlyList<DraftVariable> Variables { get; init; } = [];

    public IReadOnlyList<DraftUser> Users { get; init; } = [];

    public LocalizedText? Page { get; init; }

    public IReadOnlyList<WrittenStep> Setup { get; init; } = [];

    /// <summary><c>marking: own-work</c>.</summary>
    public bool EarnsForOwnWork { get; init; }

    public IReadOnlyList<DraftAnswer> Answers { get; init; } = [];

    public IReadOnlyList<DraftTask> Tasks { get; init; } = [];

    public IReadOnlyList<WrittenStep> Solution { get; init; } = [];

    /// <summary>A programming lab's starter code, by language.</summary>
    public IReadOnlyDictionary<string, string> Starters { get; init; } = new Dictionary<string, string>();

    /// <summary>The source of its model solution.</summary>
    public string? Model { get; init; }

    /// <summary>Its new contract and exercise; null to leave them as they are. <see cref="Lab.Program"/> has the present ones.</summary>
    public ProgramScript? Script { get; init; }

    /// <summary>The ids of the mistakes that the author has called right.</summary>
    public IReadOnlyList<string> Fine { get; init; } = [];

    /// <summary>The ids of those that she has called wrong.</summary>
    public IReadOnlyList<string> MustFail { get; init; } = [];

    /// <returns>Null if the text is no YAML map. What has the wrong shape is left out.</returns>
    public static LabDraft? Read(string yaml) => DraftFormat.Parse(yaml) is { } tree ? DraftFormat.Read(tree) : null;

    public static LabDraft Of(LabDefinition lab) => DraftFormat.Read(DraftFormat.Parse(lab));

    public DraftTask? FindTask(string id) => Tasks.FirstOrDefault(task => task.Id == id);

    public LabDraft WithTask(string id, Func<DraftTask, DraftTask> change) =>
        this with { Tasks = [.. Tasks.Select(task => task.Id == id ? change(task) : task)] };

    public LabDraft WithFine(string mistake, bool isFine) => this with { Fine = Toggle(Fine, mistake, isFine) };

    public LabDraft WithMustFail(string mistake, bool mustFail) => this with { MustFail = Toggle(MustFail, mistake, mustFail) };

    /// <summary>A typed text as the lab has it. A brace that does not enclose a variable is meant literally, as in a JSON record.</summary>
    public string ToTemplate(string typed) => Unescape(LabNames.Escape(typed), Variables);

    /// <summary>Makes variables of these names where a text has them in escaped braces.</summary>
    public static string Unescape(string escaped, IEnumerable<DraftVariable> variables) => variables.Aggregate(
        escaped, (text, variable) => text.Replace("{{" + variable.Name + "}", "{" + variable.Name + "}", StringComparison.Ordinal));

    private static IReadOnlyList<string> Toggle(IReadOnlyList<string> ids, string id, bool isListed) =>
        ids.Contains(id) == isListed ? ids : isListed ? [.. ids, id] : [.. ids.Where(other => other != id)];
}

/// <summary>A name with a suffix for each learner, a secret word, or a variable of another kind.</summary>
internal sealed record DraftVariable(string Name, string? Stem = null, int? SecretLength = null);

internal sealed record DraftUser(string Name, string Password, bool HasClientFile = true);

internal sealed record DraftAnswer(string Id, string Kind, LocalizedText Ask);
