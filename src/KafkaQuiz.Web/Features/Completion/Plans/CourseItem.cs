using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>In the order in which a chapter is studied. Labs follow the quiz, because the way to it teaches what they need.</summary>
internal enum CourseItemKind
{
    Note,
    Quiz,
    Lab,
}

/// <summary>A part of the course, or an instructor's note, that a class's list can hold without assigning it.</summary>
/// <param name="Kind">Programming labs and incidents are labs.</param>
/// <param name="Scope">The id of the section or note, the chapter's number or the lab's id.</param>
internal sealed record CourseItem(CourseItemKind Kind, string Scope)
{
    /// <summary><c>note:4.3</c>, <c>quiz:4</c> or <c>lab:six-partitions</c>.</summary>
    public string Key => $"{PlanTexts.Key(Kind)}:{Scope}";

    /// <summary>The course knows neither its title nor whether it exists: see <see cref="WorkItem.OwnNote"/>.</summary>
    public bool IsOwnNote => Kind == CourseItemKind.Note && OwnQuestion.IsOwn(Scope);

    public string Address => Kind switch
    {
        CourseItemKind.Note => NoteAddress.FromId(Scope),
        CourseItemKind.Quiz => $"/chapters/{Scope}",
        _ => $"/labs/{Scope}",
    };

    /// <returns>Null for any other text, such as the id of an assignment.</returns>
    public static CourseItem? Parse(string key) => StoredWorkOrder.SplitKey(key) switch
    {
        (StoredWorkOrder.NoteKind, var section) => new(CourseItemKind.Note, section),
        ("quiz", var chapter) => new(CourseItemKind.Quiz, chapter),
        ("lab", var lab) => new(CourseItemKind.Lab, lab),
        _ => null,
    };

    /// <returns>Null for a composed quiz, a practical exam and offline work, which the course does not have.</returns>
    public static CourseItem? FromAssignment(Assignment assignment) => assignment.Kind switch
    {
        AssignmentKind.ChapterQuiz => new(CourseItemKind.Quiz, assignment.Scope),
        AssignmentKind.Lab when !assignment.IsPracticalExam() => new(CourseItemKind.Lab, assignment.Scope),
        _ => null,
    };

    public bool Exists(CourseContent content) => Kind switch
    {
        CourseItemKind.Note => content.Note(Scope) is not null,
        CourseItemKind.Quiz => QuestionDraw.Pool(content, AttemptKind.ChapterQuiz, Scope).Any(),
        _ => content.Lab(Scope) is not null,
    };

    public string GetTitle(CourseContent content)
    {
        if (Kind == CourseItemKind.Quiz) return AssignmentTexts.Natural(AssignmentKind.ChapterQuiz, Scope, content);
        if (Kind == CourseItemKind.Lab) return AssignmentTexts.Natural(AssignmentKind.Lab, Scope, content);
        return RequirementTexts.NameNote(Scope, null, content);
    }

    /// <summary>Where the course has it. Within a chapter, the course's first lab precedes the other labs.</summary>
    public (int Chapter, CourseItemKind Kind, int Rank) GetPosition(CourseContent content)
    {
        string section = Kind == CourseItemKind.Lab ? content.Lab(Scope)?.Section ?? "" : Scope;
        bool isInCourse = int.TryParse(section.Split('.')[0], CultureInfo.InvariantCulture, out int chapter);
        int rank = Kind switch
        {
            CourseItemKind.Note => content.Full.Course.Sections.TakeWhile(earlier => earlier.Id != Scope).Count(),
            CourseItemKind.Lab when Scope != content.Course.FirstLab => content.Full.Labs.TakeWhile(earlier => earlier.Id != Scope).Count(),
            _ => -1,
        };
        return (isInCourse ? chapter : int.MaxValue, Kind, rank);
    }
}
