using System.Globalization;
using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Lti.Launching;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Lti.DeepLinking;

/// <summary>Something that a link can lead to.</summary>
/// <param name="Group">The heading under which it is listed.</param>
/// <param name="Value"><c>course</c>, the id of an assignment, or <c>quiz:4</c> or <c>lab:…</c> for what is not assigned yet.</param>
/// <param name="Title">What it is called.</param>
public sealed record ContentChoice(string Group, string Value, string Title);

/// <summary>What was picked. The assignment is null for the whole course.</summary>
internal sealed record PickedContent(string Title, Assignment? Assignment);

/// <summary>What was ticked in the picker.</summary>
/// <param name="Values">Each as in <see cref="ContentChoice"/>.</param>
/// <param name="QuizCategory">The grade category of the chapter quizzes that get assigned; empty if none was chosen.</param>
/// <param name="LabCategory">The same for labs.</param>
public sealed record ContentSelection(IReadOnlyList<string> Values, string QuizCategory, string LabCategory)
{
    internal string? GetCategory(string value)
    {
        string name = value.StartsWith("lab:", StringComparison.Ordinal) ? LabCategory : QuizCategory;
        return name.Length == 0 ? null : name;
    }
}

/// <summary>Lists what an LMS course can link to, and assigns the chapter quizzes and labs that are picked.</summary>
internal sealed class PickContent(KafkaQuizDbContext database, CurrentCourse course, EditAssignment edit, TimeProvider time)
{
    public const string WholeCourse = "course";

    public static string TotalHint => T(
        "과제별 성적 열도 함께 쓴다면 LMS 성적부에서 총점 열의 가중치를 0으로 설정하세요. 그러지 않으면 LMS의 합계에 점수가 두 번 반영됩니다.",
        "If assignments have their own columns too, give the total's column a weight of 0 in the LMS gradebook. "
        + "Otherwise the LMS counts the grades twice.");

    public async Task<List<ContentChoice>> ListAsync(Classroom classroom, bool mayAssign, CancellationToken cancellationToken)
    {
        var assignments = await AssignmentsAsync(classroom, cancellationToken);
        List<ContentChoice> choices =
            [new(T("코스 전체", "The whole course"), WholeCourse, T("수업 첫 화면과 총점", "Class home page and total grade"))];
        foreach (var assignment in assignments)
        {
            string title = AssignmentTexts.Title(assignment, course.Content) + (assignment.IsDraft ? $" ({AssignmentTexts.Draft})" : "");
            choices.Add(new(T("이 수업의 과제와 시험", "Assignments and exams of this class"), assignment.Id.ToString(), title));
        }

        if (mayAssign) choices.AddRange(CourseWork().Where(choice => !assignments.Exists(assignment => IsOf(assignment, choice.Value))));
        return choices;
    }

    public Task<ClassAnswer<List<PickedContent>>> HandleAsync(
        ClaimsPrincipal user, PendingLaunch launch, bool mayAssign, ContentSelection selection, CancellationToken cancellationToken) =>
        database.AllOrNothingAsync(() => PickAsync(user, launch, mayAssign, selection, cancellationToken), cancellationToken);

    private async Task<ClassAnswer<List<PickedContent>>> PickAsync(
        ClaimsPrincipal user, PendingLaunch launch, bool mayAssign, ContentSelection selection, CancellationToken cancellationToken)
    {
        var values = selection.Values;
        var classroom = launch.Class!;
        var assignments = await AssignmentsAsync(classroom, cancellationToken);
        HashSet<string> assignable = mayAssign ? [.. CourseWork().Select(choice => choice.Value)] : [];
        if (values.Count == 0 || values.Any(value => value != WholeCourse && Find(value) is null && !assignable.Contains(value)))
            return new FormErrors("", T("추가할 항목을 목록에서 선택해 주세요.", "Select the items to add."));
        if (values.Count > 1 && !launch.Message.DeepLinking!.AcceptsMany)
            return new FormErrors("", T("LMS의 이 화면에서는 하나만 선택할 수 있습니다.", "The LMS accepts only one item here."));

        List<PickedContent> picked = [];
        foreach (string value in values)
        {
            // A form that is sent twice finds what it assigned the first time.
            var assignment = Find(value);
            if (assignment is null && value != WholeCourse)
            {
                var form = AssignmentForm.Fresh(time.GetUtcNow(), TimeZoneInfo.Utc) with
                {
                    What = value,
                    DueAt = "",
                    Category = selection.GetCategory(value),
                };
                var added = await edit.HandleAsync(user, classroom.Id, null, form, cancellationToken);
                if (added is not Assignment created) return new FormErrors("", string.Join(' ', (added.Errors ?? []).Values));
                assignment = created;
            }

            picked.Add(new(assignment is null ? classroom.Name : AssignmentTexts.Title(assignment, course.Content), assignment));
            if (launch.Message.DeepLinking!.AcceptsLineItem) await ExpectColumnAsync(launch.Course!, assignment, cancellationToken);
        }

        return picked;

        Assignment? Find(string value) => assignments.Find(known => known.Id.ToString() == value || IsOf(known, value));
    }

    /// <summary>The LMS creates the column. Its address comes with the first launch, or is found by its resource id.</summary>
    private async Task ExpectColumnAsync(LtiCourse linked, Assignment? assignment, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var column = new LtiLineItem { Id = Guid.CreateVersion7(now), CourseId = linked.Id, AssignmentId = assignment?.Id };
        await database.InsertIfAbsentAsync(column, cancellationToken);
        await database.Set<LtiLineItem>().Where(row => row.CourseId == linked.Id && row.AssignmentId == column.AssignmentId)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.PickedAt, now), cancellationToken);
        await database.Set<LtiCourse>().Where(row => row.Id == linked.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.GradesDueAt, now), cancellationToken);
    }

    private IEnumerable<ContentChoice> CourseWork()
    {
        var content = course.Content;
        foreach (var chapter in content.Full.Course.Chapters)
        {
            string scope = chapter.Number.ToString(CultureInfo.InvariantCulture);
            if (!QuestionDraw.Pool(content, AttemptKind.ChapterQuiz, scope).Any()) continue;
            yield return new(
                T("장 퀴즈", "Chapter quizzes"), $"quiz:{scope}", AssignmentTexts.Natural(AssignmentKind.ChapterQuiz, scope, content));
        }

        foreach (var lab in content.Full.Labs)
        {
            string chapter = lab.Section.Split('.')[0];
            yield return new(T($"{chapter}장 실습", $"Chapter {chapter} labs"), $"lab:{lab.Id}", lab.Title.Shown());
        }
    }

    private static bool IsOf(Assignment assignment, string value) => assignment.Kind switch
    {
        AssignmentKind.ChapterQuiz => value == $"quiz:{assignment.Scope}",
        AssignmentKind.Lab => value == $"lab:{assignment.Scope}",
        _ => false,
    };

    private Task<List<Assignment>> AssignmentsAsync(Classroom classroom, CancellationToken cancellationToken) =>
        database.Set<Assignment>().AsNoTracking().Where(assignment => assignment.ClassId == classroom.Id)
            .OrderBy(assignment => assignment.CreatedAt).ToListAsync(cancellationToken);
}
