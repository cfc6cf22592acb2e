using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.WaitingRooms;
using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>Chooses one next step from the plans of all classes of a learner.</summary>
internal sealed class PlanSteps(ReadOwnPlan reader, KafkaQuizDbContext database, CurrentCourse course) : IPlanSteps
{
    public async Task<(PlanStep? Step, bool HasPlan)> FindAsync(
        Guid learner, LearnerProgress progress, string? finishedLab, CancellationToken cancellationToken)
    {
        var seats = await (
            from member in database.EnrolledLearners().AsNoTracking()
            where member.UserId == learner
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            orderby classroom.CreatedAt descending
            select new ClassSeat(classroom, member, ClassRole.Learner)).ToListAsync(cancellationToken);
        var plans = await reader.ListAsync(seats, cancellationToken);
        return (Choose(plans, course.Content, progress, finishedLab).Step, plans.Count > 0);
    }

    /// <returns>The step, or null if no plan has one now; and its assignment, if it is one.</returns>
    public static (PlanStep? Step, AssignedWork? Work) Choose(
        IReadOnlyList<OwnPlan> plans, CourseContent content, LearnerProgress progress, string? finishedLab)
    {
        var candidates =
            from own in plans
            from item in FindFirst(own, finishedLab)
            let work = item.IsOpen ? own.FindWork(item) : null
            orderby work is not { IsExamRunning: true }, item.Priority, own.Plan.CompleteBy ?? DateTimeOffset.MaxValue
            select (Own: own, Item: item, Work: work);
        var next = candidates.FirstOrDefault();

        if (next.Work is not { IsExamRunning: true } && plans.SelectMany(own => own.Works).FirstOrDefault(WaitingRoom.IsOpen) is { } exam)
        {
            string room = $"{AssignmentPages.Address(exam.Assignment)}/waiting-room";
            var enter = new PlanStep(room, T("대기실 입장", "Enter the waiting room"), AssignmentTexts.Title(exam.Assignment, content), "");
            return (enter with { ClassName = plans.First(own => own.Seat.Class.Id == exam.Assignment.ClassId).Seat.Class.Name }, exam);
        }

        if (next.Item is not ({ IsRequired: true } or { Record.IsRunning: true }) && FindCertificate(plans) is { } certificate)
            return (certificate, null);
        if (next.Item is null) return (FindUnreadNote(plans, content), null);
        if (FindNote(next.Own, next.Item, content, progress) is { } note) return (note with { ClassName = next.Own.Seat.Class.Name }, null);
        return (Describe(next.Own, next.Item, content, progress) with { ClassName = next.Own.Seat.Class.Name }, next.Work);
    }

    /// <summary>Within a class its list decides, and due dates only between classes. It has at most one item.</summary>
    private static IEnumerable<PlanItem> FindFirst(OwnPlan own, string? finishedLab) => own.Plan.ToDo
        .Where(item => finishedLab is null || item.Lab != finishedLab)
        .OrderBy(item => !item.IsOpen || own.FindWork(item) is not { IsExamRunning: true })
        .Take(1);

    /// <summary>An optional note precedes its item until she marks it as read, practises its section or begins the item.</summary>
    private static PlanStep? FindNote(OwnPlan own, PlanItem item, CourseContent content, LearnerProgress progress)
    {
        if (item.State != WorkState.ToDo || own.Plan.IsUrgent(item)) return null;
        var unread = progress.Course.AllChapters.Where(chapter => chapter is { Passed: false, IsKnown: false })
            .SelectMany(chapter => chapter.Sections)
            .Where(section => section is { Started: false, Questions: > 0 })
            .Select(section => section.Section.Id);
        var notes = own.List.TakeWhile(listed => !listed.Matches(item)).Reverse().TakeWhile(listed => listed.IsNote);
        var note = notes.Where(listed => listed.OwnNote is not null || unread.Contains(listed.Part!.Scope))
            .LastOrDefault(listed => !own.ReadNotes.Contains(listed.Part!.Scope));
        if (note is null) return null;

        string title = own.GetTitle(item, content);
        string reason = note.OwnNote is null
            ? T($"읽고 문제를 풀어 보세요. 다음은 ‘{title}’입니다.", $"Read it and try its questions. Next is “{title}”.")
            : T($"다음은 ‘{title}’입니다.", $"Next is “{title}”.");
        return new(note.Part!.Address, T("읽으러 가기", "Read"), note.GetTitle(content), reason);
    }

    private static PlanStep? FindUnreadNote(IEnumerable<OwnPlan> plans, CourseContent content)
    {
        string reason = T("읽은 뒤 ‘다 읽었습니다’를 누르세요.", "Read it, and mark it as read.");
        var steps =
            from own in plans
            from note in own.UnreadNotes
            let step = new PlanStep(note.Part!.Address, T("읽으러 가기", "Read"), note.GetTitle(content), reason)
            select step with { ClassName = own.Seat.Class.Name };
        return steps.FirstOrDefault();
    }

    private static PlanStep? FindCertificate(IEnumerable<OwnPlan> plans) => plans
        .Where(own => own is { Plan.State: PaceState.Complete, Completion.Certificate: null })
        .Select(own => new PlanStep(
            own.ClassAddress + "#certificate",
            T("받으러 가기", "Open"),
            T("수료증", "Your certificate"),
            T($"'{own.Seat.Class.Name}' 수업을 수료했습니다.", $"You have completed {own.Seat.Class.Name}.")))
        .FirstOrDefault();

    private static PlanStep Describe(OwnPlan own, PlanItem item, CourseContent content, LearnerProgress progress)
    {
        if (!item.IsOpen && FindPreparation(item, content, progress) is { } preparation) return preparation;
        string action = item switch
        {
            { Record.IsRunning: true } => T("이어서 풀기", "Continue"),
            { State: WorkState.InProgress } => T("이어서 하기", "Continue"),
            { Note: not null } => T("읽으러 가기", "Read"),
            { Lab: not null } => T("실습하기", "Open lab"),
            { State: WorkState.NotPassed } => T("다시 풀기", "Try again"),
            _ => T("풀러 가기", "Open"),
        };
        string reason = item switch
        {
            { Note: not null } => T("수료하려면 읽고 ‘다 읽었습니다’를 눌러야 합니다.", "To complete the class, read it and mark it as read."),
            { Requirement.IsMet: false } => T("수료하려면 통과해야 합니다.", "You need to pass this to complete the class."),
            { IsRequired: false } => T("선택 과제입니다.", "This assignment is optional."),
            _ => "",
        };
        return new(own.GetAddress(item), action, own.GetTitle(item, content), reason);
    }

    /// <summary>A required chapter that is not assigned is studied as in the course: section by section, unless it is known.</summary>
    private static PlanStep? FindPreparation(PlanItem item, CourseContent content, LearnerProgress progress)
    {
        var chapter = progress.Course.AllChapters.FirstOrDefault(candidate => $"{candidate.Chapter.Number}" == item.Chapter);
        if (chapter is null) return null;
        var open = progress.Open is { Kind: not AttemptKind.ClassQuiz } attempt && attempt.Scope.Split('.')[0] == item.Chapter
            ? attempt
            : null;

        var found = open is null ? null : QueueTexts.Describe(open);

        // The step to the quiz itself would name the course's pass mark, which need not be the class's.
        if (found is null && !chapter.Passed && CourseWalk.TowardsQuiz(content, chapter) is { Step.Kind: NextKind.PractiseSection } step)
            found = QueueTexts.Describe(step, content);
        return found is null ? null : new(found.Href, found.Action, found.Title, found.Reason);
    }
}
