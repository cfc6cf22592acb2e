using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Regrades;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>A call of the API.</summary>
internal sealed record StaffAction(string Name, HttpMethod Method, string Path, object? Body)
{
    /// <summary>Writes the rows that the action needs, before it is measured.</summary>
    public Func<KafkaQuizDbContext, CancellationToken, Task>? Prepare { get; init; }

    /// <summary>Whether the server is still working on it after its response.</summary>
    public Func<KafkaQuizDbContext, CancellationToken, Task<bool>>? IsRunning { get; init; }
}

/// <summary>What the staff do in <see cref="StaffRun"/>. On SQLite, some of it is refused with 400 for a large class.</summary>
internal sealed class StaffActions(StaffClass classroom, StaffLms lms, StaffEssay essay, StaffLab lab, string bank)
{
    private static readonly HttpMethod Post = HttpMethod.Post;
    private static readonly HttpMethod Put = HttpMethod.Put;

    private string Class => $"classes/{classroom.Id}";

    private string Quiz => $"{Class}/assignments/{classroom.SubmittedQuiz}";

    private string Exam => $"{Class}/assignments/{classroom.RunningExam}";

    /// <summary>In the order in which they run: later ones build on earlier ones.</summary>
    public StaffAction[] List() =>
    [
        .. OnGrades(), .. OnRunningExam(), .. AfterExam(), .. OnRubric(), .. OnLab(), .. OnLms(), .. OnBank(), .. OnClass(),
        .. OnCompletion(), .. OnMail(),
        new("archive the class", Put, $"{Class}/archived", new { archived = true }),
    ];

    private static Task<bool> IsRegradingAsync(KafkaQuizDbContext database, CancellationToken cancellationToken) =>
        database.Set<RegradeRun>().AnyAsync(run => run.FinishedAt == null, cancellationToken);

    private StaffAction[] OnGrades() =>
    [
        new("read the gradebook", HttpMethod.Get, $"{Class}/grades", null),
        new("change one grade", Put, $"{Quiz}/members/{classroom.Members[0]}", new { grade = "90", why = "재채점" }),
        new("change a learner's 40 grades", Put, $"{Class}/grades", EditCells(learners: 1, assignments: 40, "80")),
        new("change 100 grades of a quiz", Put, $"{Class}/grades", EditCells(learners: 100, assignments: 1, "75")),
        new("change 1,000 grades", Put, $"{Class}/grades", EditCells(learners: 100, assignments: 10, "82")),
        new("change a page of 4,000 grades", Put, $"{Class}/grades", EditCells(learners: 100, assignments: 40, "85")),
        new("edit a quiz that all took", Put, Quiz, new { attempts = 3 }),
        new("preview lower totals", Put, Quiz, new { weight = 9 }),
        new("give everybody time", Post, $"{Quiz}/time", new { minutes = 5, why = "정전" }),
        new("close a quiz", Post, $"{Quiz}/close", new { }),
        new("import everybody's grades", Post, $"{Quiz}/grades", GradeEverybody("70")),
    ];

    private StaffAction[] OnRunningExam()
    {
        var members = classroom.Members;
        var makeUp = new { opensAt = "2099-01-01T09:00", closesAt = "2099-01-01T10:00", groups = (string[])["1조"] };
        return
        [
            new("running exam: time for one", Post, $"{Exam}/time", new { members = members.Take(1), minutes = 5, why = "정전" }),
            new("running exam: time for all", Post, $"{Exam}/time", new { minutes = 5, why = "정전" }),
            new("running exam: admit all", Post, $"{Exam}/admissions", new { members }),
            new("running exam: message to each", Post, $"{Exam}/messages", new { members, text = "3번 문제를 확인하세요." }),
            new("running exam: add a sitting", Post, $"{Exam}/sittings", makeUp),
            new("running exam: close", Post, $"{Exam}/close", new { }),
        ];
    }

    private StaffAction[] AfterExam()
    {
        var id = Guid.NewGuid();
        var regrade = new { id, question = classroom.ExamQuestion, @class = classroom.Id, mode = "full-marks", why = "출제 오류" };
        return
        [
            new("release the results", Post, $"{Exam}/release", new { })
            {
                IsRunning = (database, token) => database.Set<AssignmentStanding>().AnyAsync(standing => standing.AwaitsRelease, token),
            },
            new("regrade a question", Post, "regrades", regrade) { IsRunning = IsRegradingAsync },
            new("undo the regrade", Post, $"regrades/{id}/undo", new { }) { IsRunning = IsRegradingAsync },
        ];
    }

    private StaffAction[] OnRubric() =>
    [
        new("rubric: change an unused item", Put, essay.RubricPath, StaffEssay.ChangeItem(1)),
        new("rubric: change 100 marks", Put, essay.RubricPath, StaffEssay.ChangeItem(2)),
        new("rubric: change up to 1,000", Put, essay.RubricPath, StaffEssay.ChangeItem(3)),
        new("rubric: change all marks", Put, essay.RubricPath, StaffEssay.ChangeItem(4)),
    ];

    private StaffAction[] OnLab()
    {
        var id = Guid.NewGuid();
        var regrade = new { id, lab = StaffLab.Id, @class = classroom.Id, why = "채점 오류" };
        return
        [
            new("regrade a lab", Post, "regrades", regrade) { Prepare = lab.AddEvaluationsAsync, IsRunning = IsRegradingAsync },
            new("undo the lab's regrade", Post, $"regrades/{id}/undo", new { }) { IsRunning = IsRegradingAsync },
        ];
    }

    private StaffAction[] OnLms() =>
    [
        new("LMS: first roster sync", Post, $"{Class}/lms/roster", new { }) { Prepare = lms.LinkAsync },
        new("LMS: unchanged roster", Post, $"{Class}/lms/roster", new { }),
        new("LMS: import everybody's grades", Post, $"{Quiz}/grades", GradeEverybody("72")),
        new("LMS: resend all grades", Post, $"{Class}/lms/resend?all=true", new { }),
        new("LMS: unlink", HttpMethod.Delete, $"{Class}/lms/courses/{lms.CourseId}", null),
    ];

    private StaffAction[] OnBank()
    {
        return
        [
            Import(first: 1, count: 1000),
            Import(first: 1001, count: classroom.Members.Count),
            new("delete the bank", HttpMethod.Delete, $"banks/{bank}", null),
        ];

        StaffAction Import(int first, int count)
        {
            var questions = Enumerable.Range(first, count).Select(number => $"토픽 t{number}의 레코드는 어디에 저장됩니까? {{=브로커 ~프로듀서 ~컨슈머}}");
            return new($"import {count} questions", Post, $"banks/{bank}/import?mode=publish", string.Join("\n\n", questions));
        }
    }

    private StaffAction[] OnClass() =>
    [
        new("rename the class", Put, Class, new { name = "분산 시스템" }),
        new("add a quiz", Post, $"{Class}/assignments", new { what = "quiz:2" }),
        new("add a lab", Post, $"{Class}/assignments", new { what = "lab:retention-bytes" }),
        new("move a learner to a section", Put, $"{Class}/members/{classroom.Members[0]}", new { group = "21조" }),
        new("copy the class", Post, $"{Class}/copy", new { }),
        new("apply a plan", Post, $"{Class}/schedule", new { plan = "fifteen-weeks", firstDay = "2099-03-02", existing = "keep" }),
        new("shift all dates", Post, $"{Class}/schedule/shift", new { from = "2020-01-01", days = 7 }),
        new("assign level checks", Put, $"{Class}/level-checks", new { beforeFrom = "2099-03-02" }),
        new("set categories", Put, $"{Class}/categories", new { categories = (object[])[new { name = "시험", weight = 100 }] }),
    ];

    private StaffAction[] OnCompletion() =>
    [
        new("set a completion deadline", Put, $"{Class}/completion/deadline", new { completeBy = "2099-12-31" }),
        new("set the completion rule", Put, $"{Class}/completion/rule", RequireQuiz()),
        new("apply the completion rule", Post, $"{Class}/completion/apply", new { }),
        new("finalise", Post, $"{Class}/final-grades/finalise", new { blanksAsZero = true }),
    ];

    private StaffAction[] OnMail()
    {
        return
        [
            new("write to one learner", Post, $"{Class}/mail", WriteTo(1)),
            new("write to up to 500", Post, $"{Class}/mail", WriteTo(500)),
            new("write to everybody", Post, $"{Class}/mail", WriteTo(classroom.Members.Count)),
            new("announce by mail", Post, $"{Class}/announcements", new { title = "휴강", text = "다음 주는 휴강입니다.", byMail = true })
            {
                // The server queues the mails beyond the first 500 within five minutes.
                IsRunning = (database, token) => database.Set<ClassAnnouncement>().AnyAsync(row => row.MailsAfter != null, token),
            },
            new("invite the roster", Post, $"{Class}/invitations", new { }) { Prepare = classroom.AddRosterEntriesAsync },
        ];

        object WriteTo(int learners) => new { members = classroom.Members.Take(learners), subject = "과제", text = "제출하세요." };
    }

    private object RequireQuiz() => new { assignments = new Dictionary<Guid, int> { [classroom.SubmittedQuiz] = 60 } };

    private object GradeEverybody(string grade) => new { grades = classroom.Members.Select(member => new { member, grade }) };

    private object EditCells(int learners, int assignments, string grade)
    {
        var cells =
            from assignment in classroom.Assignments.Take(assignments)
            from member in classroom.Members.Take(learners)
            select new { assignment, member, grade };
        return new { cells, why = "재채점" };
    }
}
