using System.Text.RegularExpressions;
using KafkaQuiz.Web.Features.Accounts.Consent;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes;

/// <summary>Every address of the feature with everybody who may come to it. One that is not in the table fails; so does one that lets in anybody whom the table does not name.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed partial class ClassAccessTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static readonly Who[] all = Enum.GetValues<Who>();
    private static readonly Who[] accounts = [.. all.Where(who => who is not (Who.Visitor or Who.Guest))];
    private static readonly Who[] teachers = [Who.OtherInstructor, Who.Instructor, Who.Administrator];
    private static readonly Who[] members = [Who.Learner, Who.Classmate, Who.Assistant, Who.Instructor, Who.Administrator];
    private static readonly Who[] enrolled = [Who.Learner, Who.Classmate, Who.Assistant, Who.Instructor];

    /// <summary>The addresses name the learner's work: nobody else of the class sees it.</summary>
    private static readonly Who[] concerned = [Who.Learner, Who.Assistant, Who.Instructor, Who.Administrator];

    private static readonly Who[] staff = [Who.Assistant, Who.Instructor, Who.Administrator];
    private static readonly Who[] managers = [Who.Instructor, Who.Administrator];
    private static readonly Who[] learners = [Who.Learner, Who.Classmate];

    private const string Roster = "학번,이름\n20271001,김하나\n";
    private const string Grades = "학번,이름,점수\n20271001,김하나,37\n";

    /// <summary>Who is let in, and what is sent: an object to the API, a form to a page.</summary>
    private static readonly Dictionary<string, (Who[] May, object? Sent)> table = new(StringComparer.Ordinal)
    {
        ["GET /join"] = (all, null),
        ["GET /join/{code}"] = (all, null),
        ["GET /join/{code}/sign-up"] = (all, null),
        // With the fields of an account it lets visitors in too, which JoiningTests shows.
        ["POST /join/{code}/sign-up"] = ([.. accounts.Except([Who.Removed])], Form((Agreement.Field, PrivacyNotice.Current))),
        ["POST /join/{code}"] = ([.. accounts.Except([Who.Removed])], Form((Agreement.Field, PrivacyNotice.Current))),
        ["GET /classes"] = (accounts, null),
        ["POST /classes"] = (teachers, Form(("name", "새 수업"))),
        ["GET /classes/{id}"] = (members, null),
        ["GET /classes/{id}/as-learner"] = (staff, null),
        ["GET /classes/{id}/as-learner/{member}"] = (staff, null),
        ["GET /classes/{id}/settings"] = (managers, null),
        ["POST /classes/{id}/settings"] = (managers, Form(("name", "바뀐 이름"), ("term", ""), ("timeZone", "Asia/Seoul"))),
        ["GET /classes/{id}/copy"] = (managers, null),
        ["POST /classes/{id}/copy"] = (managers, Form(("name", "다음 학기 수업"))),
        ["GET /classes/{id}/leave"] = (learners, null),
        ["POST /classes/{id}/leave"] = (learners, Form()),
        ["POST /classes/{id}/archive"] = (managers, Form(("to", "archived"))),
        ["POST /classes/{id}/join-code"] = (managers, Form(("to", "closed"))),
        ["GET /classes/{id}/members/review"] = (managers, null),
        // A decision, a split and an undo need a roster; MemberIdentityTests tries them as instructor, assistant and learner.
        ["POST /classes/{id}/members/review"] = ([], Form(("decision", "merge"))),
        ["POST /classes/{id}/members/approve"] = (managers, Form()),
        ["POST /classes/{id}/members/invite"] = (managers, Form()),
        ["POST /classes/{id}/members/codes"] = (managers, Form()),
        ["GET /classes/{id}/members/{member}"] = (staff, null),
        ["POST /classes/{id}/members/{member}"] = (managers, Form(("role", "assistant"), ("name", ""), ("studentNumber", ""), ("department", ""), ("group", ""))),
        ["POST /classes/{id}/members/{member}/remove"] = (managers, Form()),
        ["POST /classes/{id}/members/{member}/restore"] = (managers, Form()),
        ["POST /classes/{id}/members/{member}/excuse"] = (staff, Form()),
        ["GET /classes/{id}/assignments/new"] = (managers, null),
        ["POST /classes/{id}/assignments"] = (managers, Form(("what", "quiz:5"))),
        // Only managers get the form, which AssignmentLinkTests shows.
        ["GET /classes/{id}/assignments/{assignment}"] = (members, null),
        ["POST /classes/{id}/assignments/{assignment}"] = (managers, Form(("weight", "2"))),
        ["POST /classes/{id}/assignments/{assignment}/publish"] = (managers, Form()),
        ["POST /classes/{id}/assignments/{assignment}/delete"] = (managers, Form()),
        ["GET /classes/{id}/assignments/{assignment}/waiting-room"] = (enrolled, null),
        ["POST /classes/{id}/assignments/{assignment}/waiting-room"] = (enrolled, Form()),
        // This quiz has no waiting room, so its pages lead back to the class and the rest is refused. WaitingRoomTests has one.
        ["GET /classes/{id}/assignments/{assignment}/waiting-room/changes"] = ([], null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/waiting-room"] = ([], null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/waiting-room"] = ([], null),
        ["POST /classes/{id}/assignments/{assignment}/start"] = (enrolled, Form()),
        ["POST /classes/{id}/assignments/{assignment}/practice-offer"] = (learners, Form(("attempt", $"{Guid.Empty}"))),
        ["PUT /api/v1/classes/{id}/assignments/{assignment}/practice-offer"] = (learners, new { }),
        ["POST /classes/{id}/assignments/{assignment}/try"] = (managers, Form()),
        // These need a lab. CompanyRulesTests sends everybody to them.
        ["GET /classes/{id}/assignments/{assignment}/rules"] = ([], null),
        ["POST /classes/{id}/assignments/{assignment}/rules"] = ([], Form()),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/rules"] = ([], null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/rules"] = ([], new { }),
        ["GET /classes/{id}/assignments/{assignment}/time"] = (staff, null),
        ["POST /classes/{id}/assignments/{assignment}/time"] = (staff, Form(("all", "1"), ("minutes", "5"))),
        ["POST /classes/{id}/assignments/{assignment}/time/undo"] = (staff, Form(("grant", $"{Guid.AllBitsSet}"))),
        ["POST /classes/{id}/assignments/{assignment}/close"] = (managers, Form()),
        ["POST /classes/{id}/assignments/{assignment}/release"] = (managers, Form()),
        ["GET /classes/{id}/assignments/{assignment}/live"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/live/changes"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/messages"] = (staff, null),
        ["POST /classes/{id}/assignments/{assignment}/messages"] = (staff, Form(("all", "1"), ("text", "10분 남았습니다"))),
        ["GET /classes/{id}/assignments/{assignment}/sittings"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/sittings"] = (staff, null),
        // These need an exam and its learners. SittingTests sends everybody to them in a class that has one.
        ["POST /classes/{id}/assignments/{assignment}/sittings"] = ([], Form()),
        ["POST /classes/{id}/assignments/{assignment}/admissions"] = ([], Form()),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/sittings"] = ([], new { }),
        ["PUT /api/v1/classes/{id}/assignments/{assignment}/sittings/{sitting}"] = ([], new { }),
        ["DELETE /api/v1/classes/{id}/assignments/{assignment}/sittings/{sitting}"] = ([], null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/admissions"] = ([], new { }),
        ["GET /classes/{id}/live/changes"] = (staff, null),
        ["GET /classes/{id}/members/{member}/labs/{session}"] = (staff, null),
        ["GET /classes/{id}/members/{member}/labs/{session}/changes"] = (staff, null),
        ["GET /classes/{id}/announcements"] = (staff, null),
        ["GET /classes/{id}/announcements/new"] = (staff, null),
        ["POST /classes/{id}/announcements"] = (staff, Form(("title", "휴강"), ("text", "이번 주는 쉽니다"))),
        ["GET /classes/{id}/announcements/{announcement}"] = (staff, null),
        ["POST /classes/{id}/announcements/{announcement}"] = (staff, Form(("title", "보강"))),
        ["POST /classes/{id}/announcements/{announcement}/delete"] = (staff, Form()),

        ["GET /classes/{id}/level-checks"] = (staff, null),
        ["POST /classes/{id}/level-checks"] = (managers, Form(("beforeFrom", "2099-03-02"))),
        ["GET /api/v1/classes/{id}/level-checks"] = (staff, null),
        ["PUT /api/v1/classes/{id}/level-checks"] = (managers, new { beforeFrom = "2099-03-02" }),
        ["GET /classes/{id}/present"] = (staff, null),
        ["POST /classes/{id}/present"] = (staff, Form(("do", "start"))),
        ["POST /classes/{id}/present/scene"] = (staff, Form(("scene", "same-key"))),
        ["POST /classes/{id}/present/announcements/{assignment}"] = (staff, Form(("text", "10분 남았습니다"))),
        ["GET /classes/{id}/present/changes"] = (staff, null),
        ["GET /api/v1/classes/{id}/present"] = (staff, null),
        ["POST /api/v1/classes/{id}/present"] = (staff, new { action = "start" }),
        ["POST /api/v1/classes/{id}/present/scene"] = (staff, new { scene = "same-key" }),
        ["GET /classes/{id}/lesson"] = (members, null),
        ["GET /classes/{id}/lesson/panel"] = (learners, null),
        ["GET /classes/{id}/lesson/changes"] = (learners, null),
        ["GET /api/v1/classes/{id}/lesson"] = (learners, null),
        // These need a lesson that is under way, as in LessonTests.
        ["GET /classes/{id}/present/changes/{session}"] = ([], null),
        ["POST /classes/{id}/lesson"] = ([], Form(("q0.text", "3"))),
        ["PUT /api/v1/classes/{id}/lesson/answer"] = ([], new { poll = Guid.Empty, response = new { text = "3" } }),
        // ProctorTests tries these three as an assistant and as a learner.
        ["POST /classes/{id}/assignments/{assignment}/live"] = ([], Form()),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/absences"] = ([], new { member = Guid.Empty }),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/make-ups"] = ([], new { member = Guid.Empty }),
        ["GET /classes/{id}/completion/deadline"] = (managers, null),
        ["POST /classes/{id}/completion/deadline"] = (managers, Form(("completeBy", "2099-03-02"))),
        ["GET /classes/{id}/completion/blocked"] = (staff, null),
        ["GET /classes/{id}/completion/{member}/deadline"] = ([.. staff, Who.EducationManager], null),
        ["POST /classes/{id}/completion/{member}/deadline"] = ([.. staff, Who.EducationManager], Form(("completeBy", ""))),
        ["PUT /api/v1/classes/{id}/completion/{member}/deadline"] = ([.. staff, Who.EducationManager], new { completeBy = "" }),
        ["GET /api/v1/classes/{id}/completion/exams"] = (staff, null),
        ["PUT /api/v1/classes/{id}/completion/exams"] = (managers, new { needsExams = true }),
        ["POST /classes/{id}/completion/validity"] = (managers, Form(("months", ""))),
        ["GET /api/v1/classes/{id}/completion/validity"] = (members, null),
        ["PUT /api/v1/classes/{id}/completion/validity"] = (managers, new { renewal = Array.Empty<string>() }),
        ["GET /api/v1/classes/{id}/completion/deadline"] = (members, null),
        ["PUT /api/v1/classes/{id}/completion/deadline"] = (managers, new { completeBy = "2099-03-02" }),
        ["GET /api/v1/classes/{id}/completion/pace"] = ([.. staff, Who.EducationManager], null),
        ["GET /classes/{id}/mail"] = (staff, null),
        ["GET /classes/{id}/mail/preview"] = (staff, null),
        ["POST /classes/{id}/mail/preview"] = ([.. staff, Who.EducationManager], Form()),
        ["GET /api/v1/classes/{id}/mail"] = (staff, null),

        // These need recipients. MailingTests sends everybody to them with some.
        ["POST /classes/{id}/mail"] = ([], Form(("subject", "안내"), ("text", "안내"))),
        ["POST /api/v1/classes/{id}/mail"] = ([], new { subject = "안내", text = "안내" }),
        ["POST /api/v1/classes/{id}/mail/preview"] = ([], new { subject = "안내", text = "안내" }),

        ["GET /api/v1/classes/{id}/help"] = (staff, null),
        ["GET /classes/{id}/labs/{session}/help"] = ([Who.Learner], null),
        ["POST /classes/{id}/labs/{session}/help"] = ([Who.Learner], Form(("task", "event"))),
        ["POST /classes/{id}/labs/{session}/help/withdraw"] = ([Who.Learner], Form()),
        ["GET /api/v1/classes/{id}/labs/{session}/help"] = ([Who.Learner], null),
        ["POST /api/v1/classes/{id}/labs/{session}/help"] = ([Who.Learner], new { task = "event" }),
        ["DELETE /api/v1/classes/{id}/labs/{session}/help"] = ([Who.Learner], null),

        // This session began as private practice. HelpRequestTests sends everybody to a shared one.
        ["GET /classes/{id}/members/{member}/labs/{session}/workspace"] = ([], null),
        ["GET /classes/{id}/members/{member}/labs/{session}/workspace/changes"] = ([], null),
        ["POST /classes/{id}/members/{member}/labs/{session}/workspace"] = ([], Form(("text", "답변"))),
        ["GET /api/v1/classes/{id}/members/{member}/labs/{session}/workspace"] = ([], null),
        ["POST /api/v1/classes/{id}/members/{member}/help-replies"] = ([], new { text = "답변" }),

        ["GET /classes/{id}/assignments/{assignment}/print"] = (managers, null),
        ["GET /classes/{id}/questions"] = (managers, null),
        ["GET /classes/{id}/grades"] = (staff, null),
        ["GET /classes/{id}/grades.csv"] = (staff, null),
        ["GET /classes/{id}/grades.xlsx"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/overview"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/marking"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/marking"] = (staff, null),

        // This class has no essay. MarkingTests sends everybody to these addresses in one that has.
        ["GET /classes/{id}/assignments/{assignment}/marking/{section}/{name}"] = ([], null),
        ["POST /classes/{id}/assignments/{assignment}/marking/{section}/{name}"] = ([], Form()),
        ["GET /classes/{id}/assignments/{assignment}/marking/{section}/{name}/rubric"] = ([], null),
        ["POST /classes/{id}/assignments/{assignment}/marking/{section}/{name}/rubric"] = ([], Form()),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/marking/{section}/{name}"] = ([], null),
        ["PUT /api/v1/classes/{id}/assignments/{assignment}/marking/{section}/{name}/answers/{attempt}"] = ([], new { revision = 1 }),
        ["PUT /api/v1/classes/{id}/assignments/{assignment}/marking/{section}/{name}/rubric"] =
            ([], new { revision = 0, items = Array.Empty<object>() }),

        ["GET /classes/{id}/schedule"] = (staff, null),
        ["POST /classes/{id}/schedule"] = (managers, Form(("firstDay", "2099-03-02"))),
        ["POST /classes/{id}/schedule/delete"] = (managers, Form(("assignment", Guid.Empty.ToString()))),
        ["GET /classes/{id}/schedule/plan"] = (managers, null),
        ["POST /classes/{id}/schedule/plan"] = (managers, Form(("plan", "three-days"), ("firstDay", "2099-03-02"), ("existing", "keep"))),
        ["GET /classes/{id}/schedule/shift"] = (managers, null),
        ["POST /classes/{id}/schedule/shift"] = (managers, Form(("from", "2099-03-02"), ("days", "7"))),
        ["GET /api/v1/classes/{id}/schedule"] = (managers, null),
        ["PUT /api/v1/classes/{id}/schedule"] = (managers, new { firstDay = "2099-03-02" }),
        ["POST /api/v1/classes/{id}/schedule"] = (managers, new { plan = "three-days", firstDay = "2099-03-02", existing = "keep" }),
        ["POST /api/v1/classes/{id}/schedule/preview"] = (managers, new { plan = "three-days", firstDay = "2099-03-02" }),
        ["POST /api/v1/classes/{id}/schedule/shift"] = (managers, new { from = "2099-03-02", days = 7 }),
        ["GET /api/v1/classes/{id}/overview"] = (staff, null),
        ["GET /classes/{id}/grades/edit"] = (staff, null),
        ["POST /classes/{id}/grades/edit"] = (staff, Form()),
        ["PUT /api/v1/classes/{id}/grades"] = (staff, new { cells = Array.Empty<object>() }),
        ["GET /classes/{id}/appeal"] = (learners, null),
        ["GET /classes/{id}/final-grades/appeals"] = (staff, null),
        ["POST /classes/{id}/final-grades/publish"] = (managers, Form(("appealsUntil", "2099-03-02T18:00"), ("blanksAsZero", "1"))),
        ["GET /api/v1/classes/{id}/appeal"] = (learners, null),
        ["GET /api/v1/classes/{id}/final-grades/appeals"] = (staff, null),
        ["POST /api/v1/classes/{id}/final-grades/publish"] = (managers, new { appealsUntil = "2099-03-02T18:00", blanksAsZero = true }),

        // These need an appeal period. AppealTests sends everybody to them in a class that has one.
        ["POST /classes/{id}/appeal"] = ([], Form(("why", "확인"))),
        ["POST /classes/{id}/final-grades/appeal-period"] = ([], Form(("until", "2099-03-02T18:00"))),
        ["POST /classes/{id}/final-grades/{member}/reply"] = ([], Form(("reply", "확인"))),
        ["POST /api/v1/classes/{id}/appeal"] = ([], new { why = "확인" }),
        ["PUT /api/v1/classes/{id}/final-grades/appeal-period"] = ([], new { until = "2099-03-02T18:00" }),
        ["POST /api/v1/classes/{id}/final-grades/{member}/reply"] = ([], new { reply = "확인" }),

        ["GET /classes/{id}/categories"] = (managers, null),
        ["POST /classes/{id}/categories"] = (managers, Form(("name-1", "퀴즈"), ("weight-1", "100"))),
        ["GET /classes/{id}/final-grades"] = (staff, null),
        ["GET /classes/{id}/final-grades.csv"] = (staff, null),
        ["GET /classes/{id}/final-grades.xlsx"] = (staff, null),
        ["GET /classes/{id}/final-grades/scale"] = (managers, null),
        ["POST /classes/{id}/final-grades/scale"] = (managers, Form(("method", "cutoffs"), ("letter", "P"), ("limit", "60"))),
        ["POST /classes/{id}/final-grades/reopen"] = (managers, Form(("why", "이의 신청"))),
        ["POST /classes/{id}/final-grades/{member}"] = (managers, Form(("letter", "P"), ("why", "이의 신청"))),
        ["GET /classes/{id}/finish"] = (managers, null),
        ["POST /classes/{id}/finish"] = (managers, Form(("blanksAsZero", "1"), ("gradesOnly", "1"))),
        ["POST /classes/{id}/finish/close"] = (managers, Form()),
        ["POST /classes/{id}/finish/leave-out"] = (managers, Form()),
        // A merge needs two accounts of one person; FinishOffersTests tries it as instructor and learner.
        ["POST /classes/{id}/finish/merge"] = ([], Form()),
        ["POST /classes/{id}/finish/pass-mark"] = (managers, Form(("total", "60"))),
        ["GET /classes/{id}/finish/package.zip"] = (managers, null),
        ["GET /classes/{id}/finish/report.pdf"] = ([.. staff, Who.EducationManager], null),
        ["GET /classes/{id}/completion/review"] = (managers, null),
        ["POST /classes/{id}/completion/{member}/review"] = (managers, Form(("decision", "keep"), ("reason", "보충 과제"))),
        ["GET /classes/{id}/completion/apply"] = (managers, null),
        ["POST /classes/{id}/completion/apply"] = (managers, Form()),
        ["GET /classes/{id}/completion/certificate"] = (managers, null),
        ["POST /classes/{id}/completion/certificate"] = (managers, Form(("hours", "45"))),
        ["GET /classes/{id}/analysis"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/analysis"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/analysis/{section}/{name}"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/analysis/{section}/{name}/answers"] = (staff, null),
        ["GET /classes/{id}/assignments/{assignment}/tasks/{task}"] = (staff, null),
        ["GET /classes/{id}/completion.csv"] = ([.. staff, Who.EducationManager], null),
        ["GET /classes/{id}/completion.xlsx"] = ([.. staff, Who.EducationManager], null),
        ["POST /classes/{id}/completion/{member}/revoke"] = (managers, Form(("reason", "시험"))),
        ["POST /classes/{id}/completion/{member}/restore"] = (managers, Form()),
        // The page leads back to the class, which says who may see it. The learner has a certificate; a badge needs a public address of the site.
        ["GET /classes/{id}/certificate"] = (accounts, null),
        ["POST /classes/{id}/certificate"] = ([Who.Learner], Form(("name", "홍길동"))),
        ["GET /classes/{id}/certificate/pdf"] = ([Who.Learner], null),
        ["GET /classes/{id}/certificate/badge"] = ([], null),
        ["GET /classes/{id}/certificate/jwt"] = ([], null),
        ["GET /classes/{id}/lms"] = (staff, null),
        ["POST /classes/{id}/lms/roster"] = (managers, Form()),
        ["POST /classes/{id}/lms/resend"] = (staff, Form()),
        ["POST /classes/{id}/lms/changed"] = (staff, Form()),
        ["POST /classes/{id}/lms/columns"] = (managers, Form()),
        // These need a linked course; LmsRosterTests tries them as instructor, assistant and learner, and from another class.
        ["POST /classes/{id}/lms/courses/{course}/nightly"] = ([], Form(("to", "off"))),
        ["POST /classes/{id}/lms/courses/{course}/unlink"] = ([], Form()),
        ["GET /classes/{id}/roster"] = (managers, null),
        ["POST /classes/{id}/roster"] = (managers, Roster),
        ["POST /classes/{id}/roster/import"] = (managers, Form(("people", "[]"))),
        ["GET /classes/{id}/assignments/{assignment}/members/{member}"] = (concerned, null),
        ["POST /classes/{id}/assignments/{assignment}/members/{member}"] = (staff, Form(("grade", "80"), ("why", "다시 채점"))),
        ["GET /classes/{id}/assignments/{assignment}/members/{member}/log"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/members/{member}/log"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/harmful-steps"] = (staff, null),

        // These need a logged step. WorkLogAccessTests sends everybody to one.
        ["POST /classes/{id}/assignments/{assignment}/members/{member}/log"] = ([], Form()),
        ["PUT /api/v1/classes/{id}/assignments/{assignment}/members/{member}/log/comment"] =
            ([], new { session = Guid.Empty, step = 1, text = "확인" }),

        ["GET /classes/{id}/assignments/{assignment}/grades"] = (staff, null),
        ["POST /classes/{id}/assignments/{assignment}/grades/preview"] = (staff, Grades),
        ["POST /classes/{id}/assignments/{assignment}/grades"] = (staff, Form(("grades", "[]"))),
        ["GET /classes/{id}/attempts/{attempt}"] = (staff, null),
        // The class has one whose results were told at once: it stays closed, whoever asks (ExamTests has one that is opened again).
        ["POST /classes/{id}/attempts/{attempt}"] = ([], Form()),

        ["GET /api/v1/join/{code}"] = (accounts, null),
        ["POST /api/v1/join/{code}"] = ([.. accounts.Except([Who.Removed])], new { }),
        ["GET /api/v1/classes"] = (accounts, null),
        ["POST /api/v1/classes"] = (teachers, new { name = "새 수업" }),
        ["GET /api/v1/classes/{id}"] = (members, null),
        ["PUT /api/v1/classes/{id}"] = (managers, new { name = "바뀐 이름" }),
        ["POST /api/v1/classes/{id}/copy"] = (managers, new { newFirstDay = "2027-09-01" }),
        ["POST /api/v1/classes/{id}/leave"] = (learners, null),
        ["PUT /api/v1/classes/{id}/archived"] = (managers, new { archived = true }),
        ["POST /api/v1/classes/{id}/join-code"] = (managers, null),
        ["DELETE /api/v1/classes/{id}/join-code"] = (managers, null),
        ["GET /api/v1/classes/{id}/members"] = (staff, null),
        ["GET /api/v1/classes/{id}/members/review"] = (managers, null),
        ["POST /api/v1/classes/{id}/members/approve"] = (managers, null),
        ["POST /api/v1/classes/{id}/members/{member}/merge/{other}"] = (managers, null),
        ["POST /api/v1/classes/{id}/members/{member}/swap/{other}"] = (managers, null),
        ["POST /api/v1/classes/{id}/members/{member}/split"] = ([], null),
        ["POST /api/v1/classes/{id}/roster-changes/{change}/undo"] = ([], null),
        ["DELETE /api/v1/classes/{id}/leave"] = (learners, null),
        ["POST /api/v1/classes/{id}/invitations"] = (managers, null),
        ["POST /api/v1/classes/{id}/personal-codes"] = (managers, null),
        ["PUT /api/v1/classes/{id}/members/{member}"] = (managers, new { group = "1조" }),
        ["DELETE /api/v1/classes/{id}/members/{member}"] = (managers, null),
        ["POST /api/v1/classes/{id}/members/{member}/restore"] = (managers, null),
        ["POST /api/v1/classes/{id}/members/{member}/excuse"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignment-problems"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignments"] = (members, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}"] = (members, null),
        ["POST /api/v1/classes/{id}/assignments"] = (managers, new { what = "quiz:5" }),
        ["PUT /api/v1/classes/{id}/assignments/{assignment}"] = (managers, new { weight = 2 }),
        ["DELETE /api/v1/classes/{id}/assignments/{assignment}"] = (managers, null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/start"] = (enrolled, null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/try"] = (managers, null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/time"] = (staff, new { minutes = 5 }),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/time/grants"] = (staff, null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/time/undo"] = (staff, new { grant = Guid.AllBitsSet }),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/close"] = (managers, null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/release"] = (managers, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/live"] = (staff, null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/messages"] = (staff, new { text = "10분 남았습니다" }),
        ["GET /api/v1/classes/{id}/announcements"] = (members, null),
        ["POST /api/v1/classes/{id}/announcements"] = (staff, new { title = "휴강", text = "이번 주는 쉽니다" }),
        ["PUT /api/v1/classes/{id}/announcements/{announcement}"] = (staff, new { title = "보강" }),
        ["DELETE /api/v1/classes/{id}/announcements/{announcement}"] = (staff, null),
        ["POST /api/v1/classes/{id}/announcements/read"] = (members, null),
        ["GET /api/v1/classes/{id}/live"] = (staff, null),
        ["GET /api/v1/classes/{id}/members/{member}/labs/{session}"] = (staff, null),
        ["GET /api/v1/classes/{id}/grades"] = (staff, null),
        ["GET /api/v1/classes/{id}/grades.csv"] = (staff, null),
        ["GET /api/v1/classes/{id}/grades.xlsx"] = (staff, null),
        ["GET /api/v1/classes/{id}/grades/own"] = (learners, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/overview"] = (staff, null),
        ["GET /api/v1/classes/{id}/categories"] = (members, null),
        ["PUT /api/v1/classes/{id}/categories"] = (managers, new { categories = new[] { new { name = "퀴즈", weight = 100 } } }),
        ["GET /api/v1/classes/{id}/final-grades"] = (staff, null),
        ["GET /api/v1/classes/{id}/final-grades.csv"] = (staff, null),
        ["GET /api/v1/classes/{id}/final-grades.xlsx"] = (staff, null),
        ["PUT /api/v1/classes/{id}/final-grades/scale"] =
            (managers, new { method = "cutoffs", bands = new[] { new { letter = "P", limit = 60 } } }),
        ["POST /api/v1/classes/{id}/final-grades/finalise"] = (managers, new { blanksAsZero = true }),
        ["POST /api/v1/classes/{id}/final-grades/reopen"] = (managers, new { why = "이의 신청" }),
        ["PUT /api/v1/classes/{id}/final-grades/{member}"] = (managers, new { letter = "P", why = "이의 신청" }),
        ["GET /api/v1/classes/{id}/finish"] = (managers, null),
        ["POST /api/v1/classes/{id}/finish"] = (managers, new { blanksAsZero = true, gradesOnly = true }),
        ["POST /api/v1/classes/{id}/finish/close"] = (managers, new { }),
        ["POST /api/v1/classes/{id}/finish/leave-out"] = (managers, new { }),
        ["GET /api/v1/classes/{id}/finish/package.zip"] = (managers, null),
        ["GET /api/v1/classes/{id}/finish/report.pdf"] = ([.. staff, Who.EducationManager], null),
        ["GET /api/v1/classes/{id}/completion/review"] = (managers, null),
        ["POST /api/v1/classes/{id}/completion/{member}/keep"] = (managers, new { reason = "보충 과제" }),
        ["GET /api/v1/classes/{id}/completion/apply"] = (managers, null),
        ["POST /api/v1/classes/{id}/completion/apply"] = (managers, new { }),
        ["GET /api/v1/classes/{id}/completion/certificate"] = (managers, null),
        ["PUT /api/v1/classes/{id}/completion/certificate"] = (managers, new { hours = 45 }),
        ["GET /api/v1/classes/{id}/analysis"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/analysis/{section}/{name}"] = (staff, null),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/analysis/{section}/{name}/answers"] = (staff, null),
        ["GET /api/v1/classes/{id}/completion"] = (staff, null),
        ["GET /api/v1/classes/{id}/completion.csv"] = ([.. staff, Who.EducationManager], null),
        ["GET /api/v1/classes/{id}/completion.xlsx"] = ([.. staff, Who.EducationManager], null),
        ["GET /api/v1/classes/{id}/plan/own"] = (learners, null),
        ["GET /api/v1/classes/{id}/completion/own"] = (learners, null),
        ["PUT /api/v1/classes/{id}/completion/rule"] = (managers, new { labs = new[] { "first-event" } }),
        ["DELETE /api/v1/classes/{id}/completion/rule"] = (managers, null),
        ["POST /api/v1/classes/{id}/completion/{member}/revoke"] = (managers, new { reason = "시험" }),
        ["POST /api/v1/classes/{id}/completion/{member}/restore"] = (managers, null),
        ["POST /api/v1/classes/{id}/certificate"] = ([Who.Learner], new { name = "홍길동" }),
        ["GET /api/v1/classes/{id}/certificate/pdf"] = ([Who.Learner], null),
        ["GET /api/v1/classes/{id}/certificate/badge"] = ([], null),
        ["GET /api/v1/classes/{id}/certificate/jwt"] = ([], null),
        ["GET /api/v1/classes/{id}/lms"] = (staff, null),
        ["POST /api/v1/classes/{id}/lms/roster"] = (managers, null),
        ["POST /api/v1/classes/{id}/lms/resend"] = (staff, null),
        ["POST /api/v1/classes/{id}/lms/changed"] = (staff, null),
        ["POST /api/v1/classes/{id}/lms/columns"] = (managers, null),
        ["PUT /api/v1/classes/{id}/lms/courses/{course}/nightly"] = ([], new { nightly = false }),
        ["DELETE /api/v1/classes/{id}/lms/courses/{course}"] = ([], null),
        ["POST /api/v1/classes/{id}/roster"] = (managers, Roster),
        ["POST /api/v1/classes/{id}/members"] = (managers, new { people = new[] { new { name = "김하나", studentNumber = "20271001" } } }),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/members/{member}"] = (concerned, null),
        ["PUT /api/v1/classes/{id}/assignments/{assignment}/members/{member}"] = (staff, new { grade = "80", why = "다시 채점" }),
        ["GET /api/v1/classes/{id}/assignments/{assignment}/members/{member}/evaluations/{evaluation}"] = (concerned, null),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/grades/preview"] = (staff, Grades),
        ["POST /api/v1/classes/{id}/assignments/{assignment}/grades"] = (staff, new { grades = Array.Empty<object>() }),
        ["GET /api/v1/classes/{id}/attempts/{attempt}"] = (staff, null),
        ["POST /api/v1/classes/{id}/attempts/{attempt}/reopen"] = ([], null),
    };

    public static TheoryData<string> Calls => [.. table.Keys];

    public static TheoryData<string> CallsInsideAClass => [.. table.Keys.Where(call => Inner().IsMatch(call))];

    [Fact]
    public void Every_address_of_the_feature_is_in_the_table() => Assert.Equal(
        table.Keys.Order(StringComparer.Ordinal),
        (from route in people.Site.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
         let path = "/" + Constraint().Replace(route.RoutePattern.RawText!.Trim('/'), "}")
         where Feature().IsMatch(path)
         from method in route.Metadata.GetMetadata<IHttpMethodMetadata>()!.HttpMethods
         select $"{method} {path}").Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task Only_those_are_let_in_whom_the_table_names(string call)
    {
        NewClass? here = null;
        foreach (var who in all)
        {
            here ??= await people.ClassAsync();
            var status = await SendAsync(who, call, here, here);
            Assert.False(IsServerError(status), $"{who}: {call} was answered with {status}");
            Assert.True(table[call].May.Contains(who) == IsLetIn(status), $"{who}: {call} was answered with {status}");
            // Only a write that was let in has changed the class, so that the next person needs a new one.
            if (IsLetIn(status) && !call.StartsWith("GET ", StringComparison.Ordinal)) here = null;
        }
    }

    [Theory]
    [MemberData(nameof(CallsInsideAClass))]
    public async Task What_belongs_to_another_class_is_not_found_in_the_own_one(string call)
    {
        var status = await SendAsync(Who.Instructor, call, await people.ClassAsync(), await people.ClassAsync(Who.OtherInstructor));
        Assert.False(IsLetIn(status) || IsServerError(status), $"{call} was answered with {status}");
    }

    [Fact]
    public async Task No_call_fails_for_a_body_that_leaves_out_what_it_asks_for_or_lists_nothing()
    {
        using var wrongRequests = people.Site.ExpectWrongRequests();
        var nothing = new object?[] { null };
        var failed = new List<string>();
        foreach (var call in table.Keys.Where(call => call.Contains(" /api/", StringComparison.Ordinal) && table[call].Sent is not (null or string)))
        {
            foreach (var body in (object[])[new { }, new { people = nothing, late = nothing, labs = nothing, evidence = nothing, questions = new { draw = nothing, pick = nothing } }])
            {
                var made = await people.ClassAsync();
                var status = await SendAsync(Who.Instructor, call, made, made, body);
                if (IsServerError(status)) failed.Add($"{call} {body}: {status}");
            }
        }

        Assert.Empty(failed);
    }

    /// <param name="who">Who asks.</param>
    /// <param name="call">Of the table.</param>
    /// <param name="here">The class that the address names.</param>
    /// <param name="there">The class whose member it names.</param>
    /// <param name="sent">In place of what the table says.</param>
    private async Task<string> SendAsync(Who who, string call, NewClass here, NewClass there, object? sent = null)
    {
        var (method, path) = (call.Split(' ')[0], call.Split(' ')[1]);
        // The lab is what has tasks and an evaluation, and what nobody has begun for the class and so can be deleted.
        var assignment = call.Contains("/evaluations/", StringComparison.Ordinal) || call.Contains("/tasks/", StringComparison.Ordinal) || call.EndsWith("/delete", StringComparison.Ordinal) || method == "DELETE" ? there.Lab : there.Quiz;
        if (call.EndsWith("/log", StringComparison.Ordinal)) assignment = there.Lab;
        var address = path.Replace("{id}", here.Class.Id.ToString(), StringComparison.Ordinal).Replace("{code}", here.Class.JoinCode, StringComparison.Ordinal)
            .Replace("{member}", there.Members[Who.Learner].Id.ToString(), StringComparison.Ordinal)
            .Replace("{other}", there.Members[Who.Classmate].Id.ToString(), StringComparison.Ordinal)
            .Replace("{course}", Guid.Empty.ToString(), StringComparison.Ordinal)
            .Replace("{sitting}", Guid.Empty.ToString(), StringComparison.Ordinal)
            .Replace("{change}", Guid.Empty.ToString(), StringComparison.Ordinal)
            .Replace("{assignment}", assignment.Id.ToString(), StringComparison.Ordinal)
            .Replace("{attempt}", there.Attempt.ToString(), StringComparison.Ordinal).Replace("{evaluation}", there.Evaluation.ToString(), StringComparison.Ordinal)
            .Replace("{session}", there.Session.ToString(), StringComparison.Ordinal).Replace("{announcement}", there.Announcement.ToString(), StringComparison.Ordinal)
            .Replace("{section}", "4.3", StringComparison.Ordinal).Replace("{name}", "idle-consumer", StringComparison.Ordinal).Replace("{task}", "event", StringComparison.Ordinal);
        using var body = (sent ?? table[call].Sent) switch
        {
            null => null,
            KeyValuePair<string, string>[] fields => new FormUrlEncodedContent(fields),
            string file => address.StartsWith("/api/", StringComparison.Ordinal) ? new StringContent(file) : new MultipartFormDataContent { { new StringContent(file), "file", "roster.csv" } },
            var json => (HttpContent)JsonContent.Create(json),
        };
        // A live page goes on telling for as long as it is open.
        using var answer = method == "GET"
            ? await people[who].Http.GetAsync(new Uri(address, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, TestContext.Current.CancellationToken)
            : await people[who].SendAsync(new HttpMethod(method), address, body);
        return $"{(int)answer.StatusCode} {answer.Headers.Location}".Trim();
    }

    private static bool IsServerError(string status) => status.StartsWith('5');

    private static bool IsLetIn(string status) => !Denied().IsMatch(status);

    private static KeyValuePair<string, string>[] Form(params (string Name, string Value)[] fields) =>
        [.. fields.Append(("sent", "1")).Select(field => new KeyValuePair<string, string>(field.Item1, field.Item2))];

    [GeneratedRegex("^/(api/v1/)?(classes|join)(/|$)")]
    private static partial Regex Feature();

    [GeneratedRegex(":[a-z]+}")]
    private static partial Regex Constraint();

    /// <summary>An address that names something inside a class.</summary>
    [GeneratedRegex(@"\{id\}/.*\{")]
    private static partial Regex Inner();

    /// <summary>Refused, or sent away to sign in or up first.</summary>
    [GeneratedRegex(@"^(400|401|403|404|405|415|422)\b|/sign-(in|up)")]
    private static partial Regex Denied();
}
