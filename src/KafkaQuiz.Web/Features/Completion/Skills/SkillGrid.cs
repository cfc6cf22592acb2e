using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Content.Skills;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>One person's row.</summary>
/// <param name="Person">Who.</param>
/// <param name="Cells">In the order of the grid's skills.</param>
public sealed record SkillRow(GridPerson Person, IReadOnlyList<ShownSkill> Cells)
{
    internal SkillEvidence Evidence { get; init; } = new([], []);
}

/// <summary>How many people of a group have shown a skill in a lab.</summary>
/// <param name="Unaided">Those who passed one of its labs unaided.</param>
/// <param name="Passed">Those who passed one, with help or without.</param>
/// <param name="CountsUnaided">False where the class has no record of how any of its labs was passed, so that only passes can be compared.</param>
public sealed record SkillTally(Skill Skill, int Unaided, int Passed, bool CountsUnaided)
{
    /// <summary>The figure by which groups and skills are compared.</summary>
    public int Shown => CountsUnaided ? Unaided : Passed;
}

/// <summary>A department, or everybody whom the grid covers.</summary>
/// <param name="Name">Empty for people without a department, and for everybody.</param>
/// <param name="People">All of them, whatever status or name is searched for.</param>
/// <param name="Tallies">In the order of the grid's skills; null for a skill without a lab in the class.</param>
public sealed record SkillGroup(string Name, IReadOnlyList<GridPerson> People, IReadOnlyList<SkillTally?> Tallies)
{
    /// <summary>From this share on, a group is strong at a skill.</summary>
    internal const int StrongPercent = 75;

    /// <summary>The skill that the fewest have shown. Null if the class has no lab, or everybody has shown everything.</summary>
    internal SkillTally? Lowest =>
        Tallies.OfType<SkillTally>().Where(tally => tally.Shown < People.Count).MinBy(tally => (tally.Shown, tally.Passed));

    /// <summary>The same if it stands out: the group is not strong at it, and has shown each of its other skills more often.</summary>
    internal SkillTally? Weakest
    {
        get
        {
            if (Lowest is not { } lowest || SkillTexts.GetPercent(lowest.Shown, People.Count) >= StrongPercent) return null;
            var others = Tallies.OfType<SkillTally>().Where(tally => tally != lowest).ToList();
            return others.Count > 0 && others.TrueForAll(tally => tally.Shown > lowest.Shown) ? lowest : null;
        }
    }

    internal int Count(string status) => People.Count(person => GridQuery.HasStatus(person, status));
}

/// <summary>What the learners of a class can do, by department and person.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Query">What was asked for.</param>
/// <param name="Skills">The columns.</param>
/// <param name="Total">Everybody, or the department that was asked for.</param>
/// <param name="Departments">Those that were asked for, by name, with the people who have none last.</param>
/// <param name="Rows">The people on this page, by department and name.</param>
public sealed record SkillGrid(
    ClassSeat Seat, GridQuery Query, IReadOnlyList<Skill> Skills, SkillGroup Total, IReadOnlyList<SkillGroup> Departments,
    IReadOnlyList<SkillRow> Rows)
{
    public const int PageSize = 50;

    /// <summary>The people whom the query finds, on all pages.</summary>
    internal IReadOnlyList<GridPerson> Found { get; init; } = [];

    /// <summary>Every department of the class, whatever was asked for.</summary>
    internal IReadOnlyList<string> DepartmentNames { get; init; } = [];

    /// <summary>Whether the page shows only the departments, because nobody asked for their many people.</summary>
    internal bool IsFolded { get; init; }

    /// <summary>The most common mistake in the labs of the weakest skill; null if there is none.</summary>
    internal (SkillMistake Step, int People)? Mistake { get; init; }

    internal int Page { get; init; } = 1;

    internal bool HasNextPage => !IsFolded && Page * PageSize < Found.Count;
}
