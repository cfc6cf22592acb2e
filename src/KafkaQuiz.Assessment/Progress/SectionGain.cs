namespace KafkaQuiz.Assessment.Progress;

/// <summary>What an attempt changed in a section.</summary>
/// <param name="Before">How the learner would stand without the attempt.</param>
/// <param name="After">How the learner stands with it.</param>
public sealed record SectionGain(SectionProgress Before, SectionProgress After)
{
    /// <summary>Whether the section is mastered since this attempt.</summary>
    public bool IsNowMastered => After.Mastered && !Before.Mastered;

    /// <summary>Computes it for every section that the attempt was graded in, in the order of the course; one that has no questions any more is left out.</summary>
    /// <param name="others">What the learner had from other attempts when this one ended, in any order; of each question at least the newest grade.</param>
    /// <param name="own">The grades of this attempt.</param>
    public static IReadOnlyList<SectionGain> Of(CourseContent content, IEnumerable<GradeEntry> others, IReadOnlyCollection<GradeEntry> own)
    {
        var before = GradeEntry.LastByQuestion(others);
        var after = new Dictionary<string, GradeEntry>(before, StringComparer.Ordinal);
        foreach (var grade in own) after[grade.QuestionId] = grade;
        var graded = own.Select(grade => grade.QuestionId.Split('/')[0]).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from section in content.Full.Course.Sections
               where graded.Contains(section.Id) && content.Bank(section.Id).Count > 0
               select new SectionGain(SectionProgress.Of(section, content, before), SectionProgress.Of(section, content, after)),
        ];
    }
}
