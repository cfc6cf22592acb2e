using System.Security.Claims;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>Changes a class's list of work, all or nothing: its items, their order and dates, and what completion requires.</summary>
internal sealed class EditWorkList(
    ReadSchedule reader, AssignOwnLabs ownLabs, ChangeDates dates, SetClassRule rules, CurrentCourse course, KafkaQuizDbContext database)
{
    /// <summary>The name of an item's field in the form and in errors.</summary>
    public static string Field(string item, string name) => $"{item}.{name}";

    /// <returns>The number of assignments whose dates changed.</returns>
    public Task<ClassAnswer<int>> HandleAsync(
        ClaimsPrincipal user, Guid classId, DatesForm form, ListSettings settings, CancellationToken cancellationToken) =>
        database.AllOrNothingAsync(() => EditAsync(user, classId, form, settings, cancellationToken), cancellationToken);

    private async Task<ClassAnswer<int>> EditAsync(
        ClaimsPrincipal user, Guid classId, DatesForm form, ListSettings settings, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(user, classId, cancellationToken) is not { } before) return new Missing();
        var withOwnLabs = await ownLabs.HandleAsync(user, before, form.Items ?? [], cancellationToken);
        if (withOwnLabs is not ClassSchedule schedule) return withOwnLabs.ToRefusal<int>();

        var errors = new FormErrors();
        var draft = new RuleDraft(schedule, course.Content.Course.Completion.ChapterPass * 100);
        var order = form.Items is null ? null : ReadItems(schedule, form.Items, draft, errors);
        if (errors.Count > 0) return errors;
        if (await SaveRuleAsync(user, schedule, draft, settings, cancellationToken) is { } refusal) return refusal;

        // Before the dates, so that a list which nobody has arranged goes on following them.
        if (order is not null) await SaveOrderAsync(schedule.Seat, order, cancellationToken);

        // The requirements of a class whose grades are locked can still be changed.
        bool keepsDates = form is { FirstDay: null, Items: not null } && (form.Assignments ?? []).All(AssignmentDates.IsEmpty);
        return keepsDates ? 0 : await dates.ChangeAsync(user, classId, form, cancellationToken);
    }

    /// <returns>The keys of the new list.</returns>
    private List<string> ReadItems(ClassSchedule schedule, IEnumerable<WorkItemForm?> forms, RuleDraft draft, FormErrors errors)
    {
        var order = new List<string>();
        foreach (var form in forms)
        {
            string key = form?.Item ?? "";
            if (Find(schedule, key) is not { } item)
            {
                errors["items"] = T($"없는 항목입니다: {key}", $"No such item: {key}");
            }
            else if (order.Contains(item.Key))
            {
                string title = item.GetTitle(course.Content);
                errors["items"] = T($"이미 목록에 있습니다: {title}", $"Already in the list: {title}");
            }
            else
            {
                order.Add(item.Key);
                if (Apply(item, form!, draft) is { } error) errors[Field(item.Key, "passMark")] = error;
            }
        }

        foreach (var omitted in schedule.Items.ExceptBy(order, item => item.Key).ToList())
        {
            if (omitted.Assignment is null) draft.MakeOptional(omitted);
            else order.Add(omitted.Key);
        }

        return order;
    }

    /// <summary>A part of the course that is assigned stands for its assignment.</summary>
    private WorkItem? Find(ClassSchedule schedule, string key)
    {
        if (CourseItem.Parse(key) is not { } part) return schedule.Items.FirstOrDefault(item => item.Key == key);
        return schedule.Items.Concat(schedule.AddableNotes.Select(WorkItem.FromNote)).FirstOrDefault(item => item.Part == part)
            ?? (part.Exists(course.Content) ? new(null, part) : null);
    }

    /// <returns>What is wrong; null if nothing.</returns>
    private static string? Apply(WorkItem item, WorkItemForm form, RuleDraft draft)
    {
        if (form.PassMark is { } typed && (typed is < 0 or > 100 || decimal.Round(typed, 4) != typed))
            return T("0보다 크고 100 이하인 점수를 입력해 주세요.", "Enter a score greater than 0 and at most 100.");

        bool isRequired = form.Required ?? (form.PassMark > 0 || item.IsRequired);
        if (!isRequired)
        {
            if (item.IsRequired) draft.MakeOptional(item);
            return null;
        }

        decimal? passMark = form.PassMark == 0 ? null : form.PassMark ?? item.PassMark;
        if (passMark is not null && item.IsNote) return T("노트는 채점하지 않으므로 합격 점수가 없습니다.", "A note is not graded, so it has no pass mark.");
        if (passMark is not null && item is { Assignment: null, Part.Kind: CourseItemKind.Lab })
            return T("실습에 합격 점수를 정하려면 먼저 과제로 내세요.", "To give a lab a pass mark, assign it first.");
        if (!item.IsRequired || passMark != item.PassMark) draft.Require(item, passMark);
        return null;
    }

    private async Task<FormErrors?> SaveRuleAsync(
        ClaimsPrincipal user, ClassSchedule schedule, RuleDraft draft, ListSettings settings, CancellationToken cancellationToken)
    {
        var classroom = schedule.Seat.Class;
        var options = settings.Options;
        if (draft.OptionalExams.Count > 0)
        {
            var optional = options.OptionalExams ?? schedule.Assignments.Where(exam => exam.IsOptionalExam).Select(exam => exam.Id);
            var madeOptional = draft.OptionalExams.Where(exam => exam.Value).Select(exam => exam.Key);
            options = options with { OptionalExams = [.. optional.Except(draft.OptionalExams.Keys), .. madeOptional] };
        }

        if (!draft.IsChanged && settings is { Method: null, Total: null, JudgedFrom: null, Evidence: null })
            return (await rules.SetOptionsAsync(user, classroom.Id, options, cancellationToken)).Errors;

        var form = ClassRuleForm.Of(draft.ToRule(), new ClassCalendar(classroom).Zone);
        form = form with
        {
            Total = settings.Total ?? form.Total,
            JudgedFrom = settings.JudgedFrom ?? form.JudgedFrom,
            Evidence = settings.Evidence ?? form.Evidence,
            NoCompletion = settings.Method == ListSettings.None,
        };
        var rule = settings.Method == ListSettings.ByCourse ? null : form;
        return (await rules.HandleAsync(user, classroom.Id, rule, options, cancellationToken)).Errors;
    }

    private async Task SaveOrderAsync(ClassSeat seat, List<string> order, CancellationToken cancellationToken)
    {
        var saved = await reader.ReadAsync(seat, cancellationToken);
        if (saved.Items.Select(item => item.Key).SequenceEqual(order)) return;

        var (classId, written) = (seat.Class.Id, StoredWorkOrder.Write(order));
        await database.Set<Classroom>()
            .Where(row => row.Id == classId)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.WorkOrder, written), cancellationToken);
    }
}
