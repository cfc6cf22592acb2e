using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Teaching.Inbox;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;

/// <summary>Tells instructors of newer course content, in the inbox and on the overview.</summary>
internal sealed class ContentUpdateOffers(FindContentUpdates updates, CurrentCourse course) : IOpenItemSource
{
    public const string Kind = "content-updates";

    public static string Title => T("코스 내용 변경", "Course content changes");

    public static string Action => T("변경 내용 확인", "Review the changes");

    public static string Describe(ContentUpdate update) => (update.WasChangedByUpgrade, update.Assignment.Kind) switch
    {
        (true, AssignmentKind.Lab) => T(
            "학습자가 시작한 뒤에 업그레이드로 실습이나 채점 기준이 바뀌었습니다. 새로 시작하는 학습자는 바뀐 버전으로 실습합니다.",
            "An upgrade changed this lab or its scoring after learners had started. Those who start now get the changed version."),
        (true, _) => T(
            "학습자가 시작한 뒤에 업그레이드로 일부 문제가 바뀌었습니다. 새 시도에는 바뀐 문제가 나옵니다.",
            "An upgrade changed some questions after learners had started. New attempts get the changed ones."),
        (_, AssignmentKind.Lab) => T(
            "코스에 이 실습의 새 버전이 있습니다. 이 과제는 기존 버전을 그대로 사용합니다.",
            "The course has a newer version of this lab. The assignment keeps its own."),
        _ => T("코스의 문제가 바뀌었습니다. 이 과제는 기존 문제를 그대로 사용합니다.", "The course has newer questions. The assignment keeps its own."),
    };

    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken) =>
    [
        .. from update in await updates.ListUndecidedAsync(seat, cancellationToken)
           let text = $"{AssignmentTexts.Title(update.Assignment, course.Content)}: {Describe(update)}"
           select new OpenItem(Kind, 1, text, Action, ContentUpdateEndpoints.Address(update.Assignment)) { NeedsInstructor = true },
    ];

    public async Task<IReadOnlyList<InboxRow>> ListRowsAsync(ClassSeat seat, CancellationToken cancellationToken) =>
    [
        .. from item in await ListAsync(seat, cancellationToken)
           select new InboxRow(Kind, Title, item.Address) { Waiting = item.Text, Action = Action },
    ];
}
