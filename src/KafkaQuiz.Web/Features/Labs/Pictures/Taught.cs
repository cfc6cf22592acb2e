using System.Globalization;
using KafkaQuiz.Content.Glossaries;
using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>Which of the picture's terms the course has introduced by a lab's chapter, according to the glossary.</summary>
/// <param name="Cluster">Brokers as parts of a cluster, with its id and addresses.</param>
/// <param name="Isr">In-sync replicas.</param>
/// <param name="Lag">Consumer lag.</param>
public sealed record Taught(bool Cluster, bool Controller, bool Isr, bool Lag)
{
    public static Taught Everything { get; } = new(true, true, true, true);

    /// <summary>Everything without a lab, as in the playground.</summary>
    internal static Taught Before(LabDefinition? lab, IReadOnlyList<GlossaryTerm> glossary)
    {
        if (lab is null) return Everything;
        int chapter = lab.Needs.Append(lab.Section).Max(ReadChapter);
        return new(Has("cluster"), Has("controller"), Has("isr"), Has("lag"));

        bool Has(string id) =>
            glossary.FirstOrDefault(term => term.Id == id)?.Section is not { } section || ReadChapter(section) <= chapter;
    }

    private static int ReadChapter(string section) =>
        int.TryParse(section.Split('.')[0], CultureInfo.InvariantCulture, out int chapter) ? chapter : int.MaxValue;
}
