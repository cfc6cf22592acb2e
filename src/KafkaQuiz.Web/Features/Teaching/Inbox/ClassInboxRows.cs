using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Pages;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Grades.Appeals;
using KafkaQuiz.Web.Features.Grades.Appeals.Pages;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Teaching.Inbox;

/// <summary>The inbox's rows for members, essays and appeals.</summary>
internal sealed class ClassInboxRows(KafkaQuizDbContext database, ClassMembers members, CurrentCourse course) : IOpenItemSource
{
    public static string MembersTitle => T("참여 승인", "Approvals");

    public static string AppealsTitle => T("성적 이의신청", "Grade appeals");

    public async Task<IReadOnlyList<InboxRow>> ListRowsAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var rows = new List<InboxRow>();
        if (seat.Manages) rows.Add(await ReadMembersAsync(seat.Class, cancellationToken));
        if (!seat.Class.GradesLocked) rows.AddRange(await ReadEssaysAsync(seat.Class.Id, cancellationToken));
        if (seat.Class.AppealsUntil is not null) rows.Add(await ReadAppealsAsync(seat, cancellationToken));
        return rows;
    }

    private async Task<InboxRow> ReadMembersAsync(Classroom classroom, CancellationToken cancellationToken)
    {
        var classId = classroom.Id;
        int unapproved = await members.CountAwaitingApprovalAsync(classId, cancellationToken);
        // An account that awaits approval usually has its roster entry's number, which is no second decision.
        int shared = unapproved > 0 ? 0 : await members.CountSharedNumbersAsync(classId, cancellationToken);
        var asking = await database.Set<ClassMember>().AsNoTracking()
            .Where(member => member.ClassId == classId && (member.LeaveRequestedAt != null || member.RequestedCertificateName != ""))
            .ToListAsync(cancellationToken);
        int leaving = asking.Count(member => member.IsNamedLearner() && member.LeaveRequestedAt is not null);
        int names = asking.Count(member => member.RequestedCertificateName.Length > 0);
        return new(InboxSections.Members, MembersTitle, RosterReviewPages.Address(classId))
        {
            Action = T("확인하고 승인", "Review and approve"),
            Waiting = InboxRow.Describe(
                (unapproved, T($"계정 {unapproved}개가 승인을 기다립니다.", $"{Plural(unapproved, "account")} awaiting approval.")),
                (shared, MemberTexts.Word(classroom, T($"중복된 학번이 {shared}개 있습니다.", $"{Plural(shared, "duplicate student number")}."))),
                (leaving, T($"나가기 요청이 {leaving}건 있습니다.", $"{Plural(leaving, "request")} to leave.")),
                (names, T($"수료증 이름 요청이 {names}건 있습니다.", $"{Plural(names, "certificate name")} to approve."))),
        };
    }

    private async Task<List<InboxRow>> ReadEssaysAsync(Guid classId, CancellationToken cancellationToken)
    {
        var learners = database.EnrolledLearners();
        var quizzes = database.Published().AsNoTracking()
            .Where(quiz => quiz.ClassId == classId && quiz.Kind != AssignmentKind.Lab && quiz.Kind != AssignmentKind.Offline);
        var counts = await database.Set<AssignmentStanding>()
            .Where(standing => quizzes.Select(quiz => quiz.Id).Contains(standing.AssignmentId))
            .Where(standing => standing.AwaitsMarking && standing.Given == null && !standing.Excused)
            .Where(standing => learners.Any(member => member.Id == standing.MemberId))
            .GroupBy(standing => standing.AssignmentId)
            .Select(waiting => new { waiting.Key, Count = waiting.Count() })
            .ToDictionaryAsync(row => row.Key, row => row.Count, cancellationToken);
        if (counts.Count == 0) return [];

        var assignments = await quizzes.OrderBy(quiz => quiz.CreatedAt).ToListAsync(cancellationToken);
        return [.. assignments.Where(quiz => counts.ContainsKey(quiz.Id)).Select(quiz => DescribeEssays(quiz, counts[quiz.Id]))];
    }

    private InboxRow DescribeEssays(Assignment quiz, int learners)
    {
        string title = AssignmentTexts.Title(quiz, course.Content);
        return new(InboxSections.Essays, T("서술형 채점", "Essays"), AssignmentPages.Address(quiz) + "/marking")
        {
            Action = T("채점하기", "Mark"),
            Waiting = T($"{title}: {learners}명의 답안이 남았습니다.", $"{title}: {Plural(learners, "learner")} to mark."),
        };
    }

    private async Task<InboxRow> ReadAppealsAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var classId = seat.Class.Id;
        var row = new InboxRow(InboxSections.Appeals, AppealsTitle, AppealPages.Address(classId));
        // Assistants may read appeals, but not reply.
        if (!seat.Manages || seat.Class.GradesLocked) return row;

        var learners = database.EnrolledLearners();
        var history = await database.Set<FinalGradeChange>().AsNoTracking()
            .Where(entry => entry.ClassId == classId && learners.Any(member => member.Id == entry.MemberId))
            .Where(entry => entry.Action == FinalGradeAction.Appeal || entry.Action == FinalGradeAction.Reply)
            .ToListAsync(cancellationToken);
        var appeals = GradeAppeal.FromHistory(history, history.Select(entry => entry.MemberId!.Value).Distinct());
        var open = GradeAppeal.ToOpenItem(classId, appeals);
        return row with { Action = open.Action, Waiting = InboxRow.Describe((open.Count, open.Text)) };
    }
}
