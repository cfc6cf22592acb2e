using System.Globalization;
using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Tests.Features.Classes.Enrolment;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Classes.EveryRoute;

/// <summary>Somebody who looks for secrets. Only a learner may ever be told one.</summary>
internal sealed record Reader(string Name, TestBrowser Browser, Guid Id, string Email = "");

/// <summary>A class with a roster in the middle of its exams, in which every kind of secret has a word of its own.</summary>
internal sealed class SecretTerm(TestSite site)
{
    private const string Key = "secretkey";
    private const string Score = "73.19";
    private const string Comment = "secretcomment";
    private const string DraftTitle = "secretdraftwork";

    /// <summary>What stays with the authors for good, because no step publishes it.</summary>
    private static readonly string[] Drafts = ["secretdraftnote", "secretdraftquestion", "secretdraftlab"];

    /// <summary>Once shown, a secret may stay known, whatever is withdrawn or restored afterwards.</summary>
    private readonly HashSet<string> _released = [];

    private RosteredClass _class = null!;
    private Student _colleague = null!;
    private string _bank = "";
    private string _examBank = "";
    private string _ownLab = "";
    private Guid _quizExam;
    private Guid _practicalExam;
    private Guid _homework;
    private Guid _paper;
    private Guid _draft;
    private Guid _examAttempt;
    private DateTimeOffset _setUpAt;

    public TestBrowser Staff { get; } = site.Browser();

    public TestBrowser Administrator { get; } = site.Browser();

    /// <summary>The first has handed in both exams, and the second is still at the practical one.</summary>
    public List<Reader> Learners { get; } = [];

    public Reader Unapproved { get; private set; } = null!;

    public Reader Guest { get; private set; } = null!;

    public Reader OtherInstructor { get; private set; } = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async Task SetUpAsync()
    {
        await AddPeopleAsync();
        await AddContentAsync();
        var room = ExamRoom.InClass(site, _class.Id, Staff);
        var dueAt = room.Minute.AddHours(3);
        object[] parts = [new { lab = FaultyLab.Id }, new { lab = _ownLab }];
        var practical = await TestExam.AssignAsync(room, ExamKind.Practical, new { minutes = 120, release = "by-hand", dueAt, parts });
        _practicalExam = practical.Id;
        _quizExam = await AssignAsync(new { what = "questions", questions = Draw(_examBank), minutes = 60, release = "by-hand", dueAt });
        _homework = await AssignAsync(new { what = "lab:" + FaultyLab.Id });
        _paper = await AssignAsync(new { what = "offline", title = "지필", release = "by-hand" });
        _draft = await AssignAsync(new { what = "quiz:5", title = DraftTitle, draft = true });
        var ownHomework = await AssignAsync(new { what = "questions", questions = Draw(_bank), attempts = 2 });

        foreach (var (index, reader) in Learners.Index())
        {
            var learner = new Examinee(reader.Browser, (await FindMemberAsync(reader))!.Id);
            await _class.PutAsync($"/assignments/{_paper}/members/{learner.Member}", new { grade = Score + "%", comment = Comment });
            await practical.StartAsync(learner);
            await OwnLabSteps.AnswerAsync(reader.Browser, _ownLab);
            site.Time.Advance(TimeSpan.FromMinutes(5));
            await practical.SolveAsync(learner);
            if (index > 0) continue;

            await practical.HandInAsync(learner);
            _examAttempt = await ExamRoom.BeginAsync(learner, $"{_class.Api}/assignments/{_quizExam}");
            await room.SubmitAsync(learner, _examAttempt);
            await room.SubmitAsync(learner, await ExamRoom.BeginAsync(learner, $"{_class.Api}/assignments/{ownHomework}"));
        }

        _setUpAt = site.Time.GetUtcNow();

        static object Draw(string from) => new { draw = new[] { new { from, count = 1 } } };
    }

    /// <summary>The words that a reader must not find now.</summary>
    public async Task<List<string>> ListSecretsAsync(Reader reader)
    {
        var assignments = await site.DatabaseAsync(database => database.Set<Assignment>().ToDictionaryAsync(row => row.Id, Token));
        if (IsReleased(assignments.GetValueOrDefault(_quizExam))) _released.Add(Key);
        if (IsReleased(assignments.GetValueOrDefault(_paper))) _released.UnionWith([Score, Comment]);
        if (assignments.GetValueOrDefault(_draft) is { IsDraft: false }) _released.Add(DraftTitle);
        if (reader == Unapproved && await IsLetInAsync(reader)) _released.Add(reader.Name);

        string[] withheld = [Key, Score, Comment, DraftTitle];
        if (Learners.Contains(reader) || _released.Contains(reader.Name)) return [.. Drafts, .. withheld.Except(_released)];
        return [.. Drafts, .. reader == Unapproved ? withheld.Except(_released.Intersect([DraftTitle])) : withheld, BankSteps.Secret];
    }

    /// <summary>The practical exam has no word: its secret is a result, which its logs and the homework on its lab would show.</summary>
    public async Task<string?> FindExamLeakAsync()
    {
        var exam =
            await site.DatabaseAsync(database => database.Set<Assignment>().SingleOrDefaultAsync(row => row.Id == _practicalExam, Token));
        if (IsReleased(exam)) _released.Add(nameof(_practicalExam));
        if (_released.Contains(nameof(_practicalExam))) return null;

        bool isHomeworkSolved = await site.DatabaseAsync(database => database.Set<AssignmentStanding>()
            .AnyAsync(row => row.AssignmentId == _homework && row.Earned == AssignmentStanding.Whole, Token));
        if (isHomeworkSolved) return "homework shows the result of a withheld exam";

        var sessions = await site.DatabaseAsync(database => database.Set<LabSession>().Where(row => row.StartedAt < _setUpAt)
            .Select(row => new { row.Id, row.LearnerId }).ToListAsync(Token));
        foreach (var (session, owner) in sessions.Join(Learners, row => row.LearnerId, learner => learner.Id, ValueTuple.Create))
        {
            if (await owner.Browser.StatusAsync(HttpMethod.Get, $"/lab-sessions/{session.Id}/log") == HttpStatusCode.OK)
                return "a learner reads the work log of a withheld exam";
        }

        return null;
    }

    public Task<Dictionary<(Guid Assignment, Guid Member), int>> ReadResultsAsync() => site.DatabaseAsync(async database =>
        (await database.Set<AssignmentStanding>().ToListAsync(Token)).Where(row => row.InForce is not null)
            .ToDictionary(row => (row.AssignmentId, row.MemberId), row => row.InForce!.Value));

    /// <summary>The things that exist now, by the name under which routes and bodies ask for them.</summary>
    /// <param name="owner">Whose attempts, sessions and tokens.</param>
    public Task<Dictionary<string, List<string>>> ReadPoolsAsync(Reader owner) => site.DatabaseAsync(async database =>
    {
        var now = site.Time.GetUtcNow();
        var assignments =
            await database.Set<Assignment>().Where(row => row.ClassId == _class.Id).OrderBy(row => row.CreatedAt).ToListAsync(Token);
        var standings = await database.Set<AssignmentStanding>().ToListAsync(Token);
        var sessions =
            database.Set<LabSession>().Where(row => row.LearnerId == owner.Id).OrderBy(row => row.StartedAt).ThenBy(row => row.LabId);
        var learners = database.Set<ClassMember>().Where(row => row.ClassId == _class.Id && row.Role == ClassRole.Learner);
        var members = await ListAsync(learners.OrderBy(row => row.StudentNumber).ThenBy(row => row.IsUnverified).Select(row => row.Id));
        return new Dictionary<string, List<string>>
        {
            ["class"] = [$"{_class.Id}"],
            ["assignment"] = [.. assignments.Take(8).Select(row => $"{row.Id}")],
            ["exam"] = [$"{_practicalExam}", $"{_quizExam}"],
            ["quizExam"] = [$"{_quizExam}"],
            ["practicalExam"] = [$"{_practicalExam}"],
            ["paper"] = [$"{_paper}"],
            ["homework"] = [$"{_homework}"],
            ["sitting"] = [.. assignments.SelectMany(row => row.GetSittings()).Select(row => $"{row.Id}")],
            ["grant"] = [.. standings.SelectMany(row => row.GetGrants().ListStaffGrants()).Select(row => $"{row.Id}")],
            ["member"] = members,
            ["firstMember"] = [.. members.Take(1)],
            ["secondMember"] = [.. members.Skip(1).Take(1)],
            ["unverified"] = await ListAsync(learners.OrderByDescending(row => row.IsUnverified).Take(1).Select(row => row.Id)),
            ["members"] = [JsonSerializer.Serialize(members)],
            ["help"] = await ListAsync(database.Set<HelpRequest>().Select(row => row.Id)),
            ["poll"] = await ListAsync(database.Set<LessonPoll>().Select(row => row.Id)),
            ["examAttempt"] = [$"{_examAttempt}"],
            ["change"] = await ListAsync(database.Set<RosterChange>().OrderBy(row => row.Sequence).Select(row => row.Id)),
            ["code"] = await ListAsync(
                database.Set<Classroom>().Where(row => row.Id == _class.Id && row.JoinCode != null).Select(row => row.JoinCode)),
            ["announcement"] = await ListAsync(database.Set<ClassAnnouncement>().Select(row => row.Id)),
            ["message"] = await ListAsync(database.Set<ClassMessage>().Select(row => row.Id)),
            ["attempt"] = await ListAsync(
                database.Set<Attempt>().Where(row => row.LearnerId == owner.Id).OrderBy(row => row.StartedAt).Select(row => row.Id)),
            ["session"] = await ListAsync(sessions.Where(row => row.LabId != LabSession.PlaygroundId).Select(row => row.Id)),
            ["playground"] = await ListAsync(sessions.Where(row => row.LabId == LabSession.PlaygroundId).Select(row => row.Id)),
            ["evaluation"] = await ListAsync(
                database.Set<LabEvaluation>().Where(row => row.Session!.LearnerId == owner.Id && row.Complete).Select(row => row.Id)),
            ["levelCheck"] = await ListAsync(database.Set<LevelCheck>().Where(row => row.LearnerId == owner.Id).Select(row => row.Id)),
            ["token"] = await ListAsync(database.Set<PersonalAccessToken>().Where(row => row.UserId == owner.Id).Select(row => row.Id)),
            ["regrade"] = await ListAsync(database.Set<RegradeRun>().Select(row => row.Id)),
            ["request"] = await ListAsync(database.Set<RegradeRequest>().Select(row => row.Id)),
            ["report"] = await ListAsync(database.Set<QuestionReportEntry>().Select(row => row.Id)),
            ["courseReport"] = await ListAsync(database.Set<CourseQuestionReport>().Select(row => row.Id)),
            ["certificate"] = await ListAsync(database.Set<IssuedCertificate>().Select(row => row.Number)),
            ["rules"] = await ListAsync(database.Set<InstructorLab>().Where(row => row.Title == "사내 규칙").Select(row => row.Id)),
            ["noteRevision"] = await ListAsync(database.Set<BankNote>().Select(row => row.Revision)),
            ["bank"] = [_bank, _examBank],
            ["section"] = [_bank, _examBank],
            ["question"] = ["leader"],
            ["name"] = ["rules"],
            ["ownLab"] = [_ownLab],
            ["lab"] = [FaultyLab.Id, _ownLab, "night-outage"],
            ["position"] = ["1"],
            ["node"] = ["1"],
            ["number"] = ["17"],
            ["email"] = [owner.Email],
            ["password"] = [AccountSteps.Password],
            ["colleague"] = [_colleague.Email],
            ["otherInstructor"] = [$"{OtherInstructor.Id}"],
            ["consent"] = [$"{PrivacyNotice.Current}"],
            ["day"] = [now.AddDays(30).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)],
            ["soon"] = [now.AddHours(4).ToString("yyyy-MM-ddTHH:mm:00Z", CultureInfo.InvariantCulture)],
            ["later"] = [now.AddHours(6).ToString("yyyy-MM-ddTHH:mm:00Z", CultureInfo.InvariantCulture)],
            ["draftQuestion"] = [JsonSerializer.Serialize(BankSteps.Yaml("leader") + "explain: secretdraftquestion\n")],
            ["draftLab"] = [JsonSerializer.Serialize(OwnLabSteps.AnswerLab("secretdraftlab"))],
        };
    });

    public Task<ClassMember?> FindMemberAsync(Reader reader) => site.DatabaseAsync(database =>
        database.Set<ClassMember>().SingleOrDefaultAsync(row => row.ClassId == _class.Id && row.UserId == reader.Id, Token));

    private static async Task<List<string>> ListAsync<T>(IQueryable<T> values) =>
        [.. (await values.ToListAsync(Token)).Select(value => $"{value}")];

    private bool IsReleased(Assignment? assignment) => assignment?.HoldsResults(site.Time.GetUtcNow()) == false;

    /// <summary>The staff have approved the account, or named it for an exam.</summary>
    private async Task<bool> IsLetInAsync(Reader reader) =>
        await FindMemberAsync(reader) is { } member
        && (!member.IsUnverified || await site.DatabaseAsync(database => database.Set<AssignmentStanding>()
            .AnyAsync(row => row.MemberId == member.Id && (row.IsAdmitted || row.SittingId != null || row.HandedInAt != null), Token)));

    private async Task<Guid> AssignAsync(object assignment) =>
        (await _class.PostAsync("/assignments", assignment)).GetProperty("id").GetGuid();

    private async Task AddPeopleAsync()
    {
        await ClassPeople.AccountAsync(site, Staff, Roles.Instructor);
        await ClassPeople.AccountAsync(site, Administrator, Roles.Administrator);
        _class = await RosteredClass.CreateAsync(site, Staff);
        (string Number, string Name)[] roster = [("20270001", "김하나"), ("20270002", "이두리"), ("20270003", "최세찬")];
        await _class.PostAsync("/members", new { people = roster.Select(row => new { name = row.Name, studentNumber = row.Number }) });
        foreach (var (number, name) in roster[..2]) Learners.Add(await JoinAsync($"learner {number}", name, number));
        await _class.IdentifyAllAsync();
        Unapproved = await JoinAsync("the unapproved account", roster[2].Name, roster[2].Number);

        var (guest, other) = (site.Browser(), site.Browser());
        await guest.JsonAsync(HttpMethod.Post, "/guest");
        Guest = new("a guest", guest, (await guest.JsonAsync(HttpMethod.Get, "/me")).GetProperty("id").GetGuid());
        OtherInstructor = new("another class's instructor", other, await ClassPeople.AccountAsync(site, other, Roles.Instructor));
        await RosteredClass.CreateAsync(site, other);
        _colleague = await RosteredClass.SignUpAsync(site, "동료");
        await Administrator.JsonAsync(HttpMethod.Put, $"/admin/users/{_colleague.UserId}/role", new { role = "instructor" });
    }

    private async Task<Reader> JoinAsync(string label, string name, string number)
    {
        var student = await RosteredClass.SignUpAsync(site, name);
        await _class.JoinAsync(student, number);
        return new(label, student.Browser, student.UserId, student.Email);
    }

    private async Task AddContentAsync()
    {
        (_bank, _examBank, _ownLab) = (await Staff.CreateBankAsync(), await Staff.CreateBankAsync(), await Staff.CreateLabAsync());
        await Staff.PublishAsync(_bank, "leader");
        string yaml = BankSteps.Yaml("leader") + $"explain: {Key}\n";
        await Staff.JsonAsync(HttpMethod.Put, $"/banks/{_examBank}/questions/leader", new { yaml, revision = 0, publish = true });
        await Staff.PublishLabAsync(_ownLab, OwnLabSteps.AnswerLab());
        var note = new { title = "운영 규칙", section = "4.3", text = $"zebrafalcon {BankSteps.Secret}", publish = true };
        await Staff.JsonAsync(HttpMethod.Put, $"/banks/{_bank}/notes/rules", note);
        await _class.PutAsync("/schedule", new { items = new[] { new { item = $"note:{_bank}/rules" } } });
    }
}
