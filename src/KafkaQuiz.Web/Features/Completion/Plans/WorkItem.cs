using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course.OwnNotes;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>One line of a class's list of work: an assignment, a part of the course, or an assigned part of the course.</summary>
/// <param name="Assignment">Null if it is not assigned. It then has no dates and no grade.</param>
/// <param name="Part">Null for an assignment that the course does not have.</param>
internal sealed record WorkItem(Assignment? Assignment, CourseItem? Part)
{
    /// <summary>Its name in the stored order, in forms and in the API.</summary>
    public string Key => Assignment?.Id.ToString() ?? Part!.Key;

    /// <summary>Whether completing the class takes it.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Out of 100. Null if it is optional, a lab of which every task is required, or an exam that only has to be taken.</summary>
    public decimal? PassMark { get; init; }

    /// <summary>Null unless it is an instructor's note.</summary>
    public NoteEntry? OwnNote { get; init; }

    public bool IsNote => Part?.Kind == CourseItemKind.Note;

    public static WorkItem FromNote(NoteEntry note) => new(null, new(CourseItemKind.Note, note.Id)) { OwnNote = note };

    public string GetTitle(CourseContent content)
    {
        if (OwnNote is not null) return RequirementTexts.NameNote(OwnNote.Id, OwnNote.Title, content);
        return Assignment is null ? Part!.GetTitle(content) : AssignmentTexts.Title(Assignment, content);
    }

    /// <summary>Whether it is this line of a learner's plan. A requirement may be left to her although its assignment is not.</summary>
    public bool Matches(PlanItem item)
    {
        if (item.Assignment is not null) return item.Assignment.Id == Assignment?.Id;
        return Part is not null && Part.Scope == Part.Kind switch
        {
            CourseItemKind.Note => item.Note,
            CourseItemKind.Lab => item.Lab,
            _ => item.Chapter,
        };
    }
}
