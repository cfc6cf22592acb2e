using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>A learner's plan in one class, with what their pages need to name and link its items.</summary>
/// <param name="Seat">The learner.</param>
/// <param name="Works">The assignments behind its items.</param>
/// <param name="Completion">Null if the plan has no requirements and the class is not completed.</param>
public sealed record OwnPlan(ClassSeat Seat, LearnerPlan Plan, IReadOnlyList<AssignedWork> Works, OwnCompletion? Completion)
{
    /// <summary>Null unless this is all that keeps the learner from completing the class.</summary>
    internal CompletionWait? Wait { get; init; }

    /// <summary>The class's list of work. Unlike the plan, it also has the notes and the optional parts of the course.</summary>
    internal IReadOnlyList<WorkItem> List { get; init; } = [];

    /// <summary>The ids of the notes of that list which she has marked as read.</summary>
    internal IReadOnlySet<string> ReadNotes { get; init; } = new HashSet<string>();

    /// <summary>The instructors' optional notes that she has yet to read. A required note is an item of the plan.</summary>
    internal IEnumerable<WorkItem> UnreadNotes => Seat.Class.FinalisedAt is not null
        ? []
        : List.Where(item => item is { IsRequired: false, OwnNote: { } note } && !ReadNotes.Contains(note.Id));

    internal string ClassAddress => ClassPages.Address(Seat.Class.Id);

    /// <summary>If the class asks for nothing yet, the learner's plan is the course.</summary>
    internal bool IsEmpty => Plan is { Items.Count: 0, Facts.AwaitsApproval: false };

    /// <summary>Whether the class has a certificate of its own to work towards, in place of the course's.</summary>
    internal bool HasRequirements => Plan.Facts.Requirements.Count > 0;

    internal AssignedWork? FindWork(PlanItem item) => Works.FirstOrDefault(work => work.Assignment.Id == item.Assignment?.Id);

    internal string GetTitle(PlanItem item, CourseContent content) => FindWork(item) is { } work
        ? AssignmentTexts.Title(work.Assignment, content)
        : item.Requirement!.Kind switch
        {
            RequirementKind.Chapter => AssignmentTexts.Natural(AssignmentKind.ChapterQuiz, item.Requirement.Of, content),
            RequirementKind.Lab => AssignmentTexts.Natural(AssignmentKind.Lab, item.Requirement.Of, content),
            RequirementKind.Note => RequirementTexts.NameNote(item.Requirement.Of, item.Requirement.Title, content),
            _ => T("최종 총점", "Final total"),
        };

    /// <summary>Where the learner works on an item, or else reads its result.</summary>
    internal string GetAddress(PlanItem item)
    {
        var work = FindWork(item);
        if (work is null || item is { IsToDo: true, IsOpen: false }) return RequirementTexts.Address(item.Requirement!) ?? ClassAddress;
        if (work is { Running: { } attempt, MayBegin: true }) return $"/attempts/{attempt}";
        if (work.IsPracticalExamRunning || item is { IsToDo: true, Lab: not null }) return $"/labs/{work.Assignment.Scope}";
        return $"{AssignmentPages.Address(work.Assignment)}/members/{Seat.Member!.Id}";
    }

    /// <summary>A minimum total, notes and offline work have no estimate.</summary>
    internal TimeSpan GetTimeLeft(CourseContent content, CourseProgress progress)
    {
        var remaining = Plan.Remaining.ToList();
        var chapters = remaining.Select(item => item.Chapter).ToHashSet();
        var others = remaining.Where(item => item is { Chapter: null, Lab: null }).Select(item => FindWork(item)?.Assignment)
            .OfType<Assignment>().ToLookup(assignment => assignment.Minutes > 0);
        var study = StudyTime.Estimate(
            content,
            progress.AllChapters.Where(chapter => chapters.Contains($"{chapter.Chapter.Number}")),
            remaining.Select(item => item.Lab).OfType<string>().Distinct(),
            others[false].Where(quiz => quiz.Kind == AssignmentKind.Quiz).Sum(quiz => QuizPlan.Read(quiz.Questions).Count));
        return study + TimeSpan.FromMinutes(others[true].Sum(exam => exam.Minutes));
    }

    /// <returns>Null unless the learner is working towards a deadline.</returns>
    internal WeeklyPace? GetWeeklyPace(CourseContent content, CourseProgress progress)
    {
        if (Plan.CompleteBy is not { } deadline || PacePlan.IsLate(Plan.Now, deadline) || Completion?.Completion is not null) return null;
        var calendar = new ClassCalendar(Seat.Class);
        var remaining = GetTimeLeft(content, progress);
        var perWeek = StudyTime.PerWeek(remaining, calendar.GetDay(Plan.Now), calendar.GetDay(deadline));
        return new(Seat.Class, Plan.State, remaining, perWeek);
    }
}
