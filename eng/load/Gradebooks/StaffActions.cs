namespace KafkaQuiz.Load.Gradebooks;

/// <summary>A call of the API. Its path is below that of the class.</summary>
internal sealed record StaffAction(string Name, HttpMethod Method, string Path, object? Body);

/// <summary>What the staff do to a class in <see cref="StaffRun"/>, in this order.</summary>
internal static class StaffActions
{
    public static StaffAction[] List(StaffClass classroom)
    {
        string quiz = $"/assignments/{classroom.SubmittedQuiz}";
        string exam = $"/assignments/{classroom.RunningExam}";
        var members = classroom.Members;
        var member = members[0];
        var row = classroom.Assignments.Select(assignment => new { assignment, member, grade = "80" });
        var column = members.Take(100).Select(learner => new { assignment = classroom.SubmittedQuiz, member = learner, grade = "75" });
        var grades = members.Select(learner => new { member = learner, grade = "70" });
        var makeUp = new { opensAt = "2099-01-01T09:00", closesAt = "2099-01-01T10:00", groups = (string[])["1조"] };
        return
        [
            new("read the gradebook", HttpMethod.Get, "/grades", null),
            new("rename the class", HttpMethod.Put, "", new { name = "분산 시스템" }),
            new("add an assignment", HttpMethod.Post, "/assignments", new { what = "quiz:2" }),
            new("move a learner to a section", HttpMethod.Put, $"/members/{member}", new { group = "21조" }),
            new("change one grade", HttpMethod.Put, $"{quiz}/members/{member}", new { grade = "90", why = "재채점" }),
            new("change a learner's 40 grades", HttpMethod.Put, "/grades", new { cells = row, why = "재채점" }),
            new("change 100 grades of a quiz", HttpMethod.Put, "/grades", new { cells = column, why = "재채점" }),
            new("edit a quiz that all took", HttpMethod.Put, quiz, new { attempts = 3 }),
            new("preview lower totals", HttpMethod.Put, quiz, new { weight = 9 }),
            new("give everybody time", HttpMethod.Post, $"{quiz}/time", new { minutes = 5, why = "정전" }),
            new("close a quiz", HttpMethod.Post, $"{quiz}/close", new { }),
            new("import everybody's grades", HttpMethod.Post, $"{quiz}/grades", new { grades }),
            new("running exam: time for one", HttpMethod.Post, $"{exam}/time", new { members = members.Take(1), minutes = 5, why = "정전" }),
            new("running exam: time for all", HttpMethod.Post, $"{exam}/time", new { minutes = 5, why = "정전" }),
            new("running exam: message to each", HttpMethod.Post, $"{exam}/messages", new { members, text = "3번 문제를 확인하세요." }),
            new("running exam: add a sitting", HttpMethod.Post, $"{exam}/sittings", makeUp),
            new("announce by mail", HttpMethod.Post, "/announcements", new { title = "휴강", text = "다음 주는 휴강입니다.", byMail = true }),
            new("write to one learner", HttpMethod.Post, "/mail", new { members = members.Take(1), subject = "과제", text = "제출하세요." }),
            new("copy the class", HttpMethod.Post, "/copy", new { }),
            // On SQLite, a large class is refused these with 400 while an exam runs.
            new("write to everybody", HttpMethod.Post, "/mail", new { members, subject = "과제", text = "제출하세요." }),
            new("shift all dates", HttpMethod.Post, "/schedule/shift", new { from = "2020-01-01", days = 7 }),
            new("finalise", HttpMethod.Post, "/final-grades/finalise", new { blanksAsZero = true }),
        ];
    }
}
