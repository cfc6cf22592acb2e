using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Course.OwnNotes;

namespace KafkaQuiz.Web.Features.Completion.Plans;

/// <summary>
/// Builds a class's one list of work from its assignments, its completion rule and its stored order. The list stores no requirement of
/// its own, so it cannot disagree with the rule that judges the learners.
/// </summary>
internal static class ClassWorkList
{
    /// <param name="classroom">The class.</param>
    /// <param name="rule">Null if the list shows no requirements but the class's exams.</param>
    /// <param name="assignments">All of the class, or those of one learner.</param>
    public static List<WorkItem> Create(Classroom classroom, ClassRule? rule, IEnumerable<Assignment> assignments, CourseContent content)
    {
        var assigned = assignments
            .OrderBy(assignment => assignment.DueAt ?? DateTimeOffset.MaxValue).ThenBy(assignment => assignment.CreatedAt)
            .Select(assignment => new WorkItem(assignment, CourseItem.FromAssignment(assignment)))
            .ToList();
        var items = ListArranged(StoredWorkOrder.Read(classroom.WorkOrder), assigned);
        foreach (var item in assigned.Except(items).ToList()) items.Insert(FindPlaceByDate(items, item.Assignment!), item);

        var unlisted = ListRequiredParts(rule).Where(part => !items.Exists(item => item.Part == part));
        foreach (var part in unlisted.OrderBy(part => part.GetPosition(content)).ToList())
            items.Insert(FindPlace(items, part, content), new(null, part));
        return items.ConvertAll(item => AddRequirement(item, classroom, rule));
    }

    /// <summary>The list with the titles of its instructors' notes.</summary>
    public static async Task<List<WorkItem>> AddOwnNotesAsync(
        this NoteCatalog catalog, List<WorkItem> items, CancellationToken cancellationToken)
    {
        var notes = await catalog.DescribeAsync(items.Where(item => item.IsNote).Select(item => item.Part!.Scope), cancellationToken);
        return items.ConvertAll(item => item with { OwnNote = notes.Find(note => note.Id == item.Part?.Scope) });
    }

    /// <summary>Where a part of the course belongs: before the first exam, or the first item that the course has later.</summary>
    public static int FindPlace(IEnumerable<WorkItem> items, CourseItem part, CourseContent content)
    {
        var position = part.GetPosition(content);
        return items.TakeWhile(item => !IsLater(item)).Count();

        bool IsLater(WorkItem item) => item.Assignment?.IsExam() == true
            || (item.Part is { IsOwnNote: false } other && other.GetPosition(content).CompareTo(position) > 0);
    }

    /// <summary>Whether the class requires the exam without naming it, unless the staff make it optional.</summary>
    public static bool IsCoveredExam(Classroom classroom, ClassRule? rule, Assignment? assignment) =>
        classroom.NeedsExams == true && rule is not { NoCompletion: true }
        && assignment is not null && RequiredExams.IsWeightedExam(assignment);

    /// <summary>A part of the course that was assigned later keeps its place. Deleted assignments are skipped.</summary>
    private static List<WorkItem> ListArranged(string[] order, List<WorkItem> assigned)
    {
        var byKey = assigned.ToDictionary(item => item.Key);
        var items = new List<WorkItem>();
        foreach (string key in order)
        {
            if (byKey.TryGetValue(key, out var item)) items.Add(item);
            if (CourseItem.Parse(key) is not { } part) continue;

            var ofPart = assigned.FindAll(work => work.Part == part);
            if (ofPart.Count == 0) items.Add(new(null, part));
            items.AddRange(ofPart.Where(work => !order.Contains(work.Key)));
        }

        return items;
    }

    private static int FindPlaceByDate(List<WorkItem> items, Assignment assignment) =>
        items.TakeWhile(item => !(item.Assignment?.DueAt > assignment.DueAt)).Count();

    private static IEnumerable<CourseItem> ListRequiredParts(ClassRule? rule) => rule is null ? [] : rule.Chapters
        .Select(chapter => new CourseItem(CourseItemKind.Quiz, chapter.Of))
        .Concat(rule.Labs.Select(lab => new CourseItem(CourseItemKind.Lab, lab)))
        .Concat(rule.Notes.Select(note => new CourseItem(CourseItemKind.Note, note)));

    private static WorkItem AddRequirement(WorkItem item, Classroom classroom, ClassRule? rule)
    {
        string key = item.Key;
        var minimum = rule?.Assignments.FirstOrDefault(required => required.Of == key);
        if (item.Part is { Kind: CourseItemKind.Quiz } quiz)
            minimum ??= rule?.Chapters.FirstOrDefault(required => required.Of == quiz.Scope);

        bool isRequiredPart = ListRequiredParts(rule).Contains(item.Part);
        bool isRequiredExam = IsCoveredExam(classroom, rule, item.Assignment) && !item.Assignment!.IsOptionalExam;
        return item with { IsRequired = minimum is not null || isRequiredPart || isRequiredExam, PassMark = minimum?.Least };
    }
}
