using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Web.Features.Labs.Pages;

/// <summary>How far the reader is with a lab.</summary>
public enum LabListState
{
    /// <summary>Never started.</summary>
    New,

    /// <summary>Started, and never completed.</summary>
    Started,

    /// <summary>Completed at some time.</summary>
    Done,
}

/// <summary>The filters in the address of the list of labs. Null matches every lab, and so does an unknown value.</summary>
internal sealed record LabFilter(LabKind? Kind, string? Chapter, LabDifficulty? Difficulty, LabListState? State)
{
    public bool IsEmpty => this is (null, null, null, null);

    public string Address
    {
        get
        {
            KeyValuePair<string, string?>[] values =
                [new("kind", Key(Kind)), new("chapter", Chapter), new("difficulty", Key(Difficulty)), new("state", Key(State))];
            return "/labs" + QueryString.Create(values.Where(value => value.Value is not null)).Value?.TrimEnd('?');
        }
    }

    public static LabFilter Parse(IQueryCollection query, IEnumerable<LabDefinition> labs) => new(
        Find<LabKind>(query["kind"]),
        labs.Select(GetChapter).FirstOrDefault(chapter => chapter == query["chapter"]),
        Find<LabDifficulty>(query["difficulty"]),
        Find<LabListState>(query["state"]));

    /// <summary>How a value is written in the address.</summary>
    public static string? Key(Enum? value) => value?.ToString().ToLowerInvariant();

    public static string GetChapter(LabDefinition lab) => lab.Section.Split('.')[0];

    /// <summary>What the lab states, or else an estimate from its length and from how much it leaves to the learner.</summary>
    public static LabDifficulty GetDifficulty(LabDefinition lab)
    {
        if (lab.Difficulty is { } stated) return stated;
        bool isGuided = lab.Kind == LabKind.Standard && !lab.Cluster.Machine;
        if (isGuided) return lab.Minutes <= 15 ? LabDifficulty.Introductory : LabDifficulty.Intermediate;
        return lab.Minutes <= 25 ? LabDifficulty.Intermediate : LabDifficulty.Advanced;
    }

    /// <summary>The sections to read before a lab, in the order of the course.</summary>
    public static IReadOnlyList<string> ListNeededSections(LabDefinition lab) => [.. lab.Needs.Union([lab.Section]).OrderBy(Version.Parse)];

    public bool Matches(LabDefinition lab, LabListState state) =>
        (Kind is null || Kind == lab.Kind)
        && (Chapter is null || Chapter == GetChapter(lab))
        && (Difficulty is null || Difficulty == GetDifficulty(lab))
        && (State is null || State == state);

    private static T? Find<T>(string? key)
        where T : struct, Enum => Enum.GetValues<T>().Where(value => Key(value) == key).Cast<T?>().FirstOrDefault();
}
