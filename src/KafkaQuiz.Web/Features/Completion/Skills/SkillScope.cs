using System.Globalization;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Skills;
using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>The work that a class may derive skills from: what it assigns and has released, and what its completion requires.</summary>
internal sealed class SkillScope
{
    private readonly HashSet<string> _labs;
    private readonly Fraction _passMark;

    /// <param name="classroom">The class.</param>
    /// <param name="rule">Its own rule, or the course's.</param>
    /// <param name="published">Its assignments without the drafts.</param>
    /// <param name="now">The server's time.</param>
    public SkillScope(Classroom classroom, ClassRule rule, List<Assignment> published, CourseContent content, DateTimeOffset now)
    {
        (Class, Rule, Now) = (classroom, rule, now);
        _passMark = GetPassMark(content);
        Released = published.FindAll(assignment => !assignment.HoldsResults(now));

        // Nobody is weak at a lab that has not opened yet.
        var opened = Released.Where(assignment => assignment.Kind == AssignmentKind.Lab && !(assignment.OpensAt > now));
        _labs = [.. opened.SelectMany(lab => lab.GetLabs()), .. rule.Labs];

        var judgedByAssignment = classroom.NeedsAssignedQuizzes ? published.Select(AssignedChapters.FindChapter).OfType<string>() : [];
        PractisedChapters = [.. rule.Chapters.Select(chapter => chapter.Of).Except(judgedByAssignment)];
        var asked = Released.SelectMany(ListQuizScopes).Concat(rule.Chapters.Select(chapter => chapter.Of)).ToHashSet();
        Skills = [.. content.Skills.Where(skill => HasLabs(skill) || skill.Sections.Any(IsAsked))];

        bool IsAsked(string section) =>
            asked.Contains(section) || asked.Contains(content.FindSection(section)!.Chapter.ToString(CultureInfo.InvariantCulture));
    }

    public Classroom Class { get; }

    public ClassRule Rule { get; }

    public DateTimeOffset Now { get; }

    /// <summary>The assignments whose results learners may know.</summary>
    public List<Assignment> Released { get; }

    /// <summary>The required chapters that a learner may pass with a quiz of their own.</summary>
    public List<string> PractisedChapters { get; }

    /// <summary>The skills that this work can show, in the course's order.</summary>
    public List<Skill> Skills { get; }

    /// <summary>The class's labs that show a skill.</summary>
    public List<string> Labs => [.. Skills.SelectMany(skill => skill.Labs).Where(HasLab).Distinct()];

    /// <summary>A skill's questions need the share that passes a chapter.</summary>
    public static Fraction GetPassMark(CourseContent content) => Fraction.Of(content.Course.Completion.ChapterPass);

    public bool HasLab(string lab) => _labs.Contains(lab);

    public bool HasLabs(Skill skill) => skill.Labs.Any(HasLab);

    /// <summary>The assignment under which a member can do a lab as often as they like; null if there is none.</summary>
    public Assignment? FindHomework(string lab, ClassMember member) =>
        Released.Find(assignment => assignment.Scope == lab && assignment.IsOrdinaryLab() && assignment.IsFor(member));

    /// <summary>One person's levels, in the order of <see cref="Skills"/>.</summary>
    public List<ShownSkill> Derive(SkillEvidence evidence) => Skills.ConvertAll(skill => ShownSkill.Derive(skill, evidence, _passMark));

    private static IEnumerable<string> ListQuizScopes(Assignment assignment)
    {
        if (assignment.Kind == AssignmentKind.ChapterQuiz) return [assignment.Scope];
        var plan = QuizPlan.Read(assignment.Questions);
        return plan.Parts.Select(part => part.Scope).Concat(plan.Picked.Select(question => question.Split('/')[0]));
    }
}
