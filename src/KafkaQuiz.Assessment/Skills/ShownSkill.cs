using KafkaQuiz.Content.Skills;

namespace KafkaQuiz.Assessment.Skills;

/// <summary>One person's level in one skill, with the work behind it. Every page, file and API derives it here.</summary>
/// <param name="At">When that work was done; null if there is none.</param>
/// <param name="Pass">The lab that shows it; null if none does.</param>
public sealed record ShownSkill(Skill Skill, SkillLevel Level, DateTimeOffset? At, LabPass? Pass)
{
    /// <summary>Fewer questions could be luck.</summary>
    public const int MinQuestions = 3;

    /// <summary>The strongest evidence that has not expired decides, and among equals the newest.</summary>
    /// <param name="evidence">One person's work.</param>
    /// <param name="passMark">The mean share that the skill's questions must reach, 0 to 1.</param>
    public static ShownSkill Derive(Skill skill, SkillEvidence evidence, Fraction passMark)
    {
        var current = DeriveSince(evidence.ValidFrom ?? DateTimeOffset.MinValue, skill, evidence, passMark);
        if (current.Level != SkillLevel.None || evidence.ValidFrom is null) return current;

        var earlier = DeriveSince(DateTimeOffset.MinValue, skill, evidence, passMark);
        return earlier.Level == SkillLevel.None ? earlier : earlier with { Level = SkillLevel.Expired };
    }

    /// <summary>The lab that would raise the level: the first that is not passed yet, or else one to repeat without help.</summary>
    /// <param name="evidence">The work from which the level was derived.</param>
    /// <param name="counts">Whether a lab can raise it.</param>
    /// <returns>Null if the level is the highest, or no lab can raise it.</returns>
    public string? FindNextLab(SkillEvidence evidence, Func<string, bool> counts) => Level == SkillLevel.Unaided
        ? null
        : Skill.Labs.Where(counts).OrderBy(lab => evidence.Passes.Any(pass => pass.Lab == lab)).FirstOrDefault();

    private static ShownSkill DeriveSince(DateTimeOffset from, Skill skill, SkillEvidence evidence, Fraction passMark)
    {
        var best = evidence.Passes.Where(pass => pass.At >= from && skill.Labs.Contains(pass.Lab)).MaxBy(pass => (pass.Level, pass.At));
        if (best is not null) return new(skill, best.Level, best.At, best);

        var answers = evidence.Answers.Where(answer => answer.At >= from && skill.Sections.Contains(answer.Section))
            .OrderByDescending(answer => answer.At)
            .DistinctBy(answer => answer.Question)
            .ToList();
        if (answers.Count < MinQuestions) return new(skill, SkillLevel.None, null, null);

        var mean = answers.Select(answer => answer.Share).Aggregate((sum, share) => sum + share) / Fraction.Of(answers.Count);
        return mean >= passMark ? new(skill, SkillLevel.Questions, answers[0].At, null) : new(skill, SkillLevel.None, null, null);
    }
}
