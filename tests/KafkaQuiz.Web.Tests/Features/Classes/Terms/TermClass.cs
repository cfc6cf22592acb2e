using System.Globalization;
using System.Net;
using System.Security.Claims;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes.Terms;

/// <summary>
/// A class whose learners do what a script says. What happened in the past is written by the functions with which the product writes it, exams are taken by the
/// use cases of its pages: only faster than by thousands of requests.
/// </summary>
internal sealed class TermClass
{
    private readonly TestSite _site;
    private readonly TestBrowser _instructor;
    private readonly (Guid User, Guid Member)[] _learners;

    private TermClass(TestSite site, TestBrowser instructor, Guid id, (Guid User, Guid Member)[] learners) => (_site, _instructor, Id, _learners) = (site, instructor, id, learners);

    public Guid Id { get; }

    /// <summary>How many learners work at once. On PostgreSQL, writes to tables as small as these mostly conflict.</summary>
    public int Parallelism { get; set; } = 16;

    /// <summary>In the API.</summary>
    public string Address => $"/api/v1/classes/{Id}";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private ResultWriter Results => _site.Services.GetRequiredService<ResultWriter>();

    private IDurableWriter Writer => _site.Services.GetRequiredService<IDurableWriter>();

    public static async Task<TermClass> CreateAsync(TestSite site, TestBrowser instructor, int learners)
    {
        using var made = await instructor.CallAsync(HttpMethod.Post, "/api/v1/classes", new { name = "분산 시스템", timeZone = "Asia/Seoul" });
        var id = (await QuizPlayer.ReadAsync(made)).GetProperty("id").GetGuid();
        var people = Enumerable.Range(0, learners).Select(_ => (User: Guid.NewGuid(), Member: Guid.NewGuid())).ToArray();
        await site.DatabaseAsync(database =>
        {
            var now = site.Time.GetUtcNow();
            foreach (var (at, (user, member)) in people.Index())
            {
                database.Add(new User { Id = user, UserName = $"{user}", DisplayName = $"학습자 {at}", CreatedAt = now });
                database.Add(new ClassMember { Id = member, ClassId = id, UserId = user, StudentNumber = (20270000 + at).ToString(CultureInfo.InvariantCulture), AddedAt = now });
            }

            return database.SaveChangesAsync(Token);
        });
        return new(site, instructor, id, people);
    }

    /// <summary>Who of the script a member is.</summary>
    public int LearnerOf(Guid member) => Array.FindIndex(_learners, learner => learner.Member == member);

    public Guid UserOf(Guid member) => _learners[LearnerOf(member)].User;

    /// <returns>Id of the new assignment.</returns>
    public async Task<Guid> AssignAsync(object assignment)
    {
        using var made = await _instructor.CallAsync(HttpMethod.Post, Address + "/assignments", assignment);
        Assert.Equal(HttpStatusCode.OK, made.StatusCode);
        return (await QuizPlayer.ReadAsync(made)).GetProperty("id").GetGuid();
    }

    /// <summary>Announces what the script assigns.</summary>
    public Task<Guid> AssignAsync(TermAssignment assignment) => AssignAsync(new
    {
        what = assignment.What,
        dueAt = assignment.DueAt,
        closesAt = assignment.DueAt.AddDays(3),
        counting = assignment.Counting,
        weight = assignment.Weight,
        late = assignment.Late.Select(step => new { hours = step.Hours, percent = step.Percent }),
    });

    /// <summary>The instructor decides something about a learner's assignment.</summary>
    public async Task DecideAsync(Guid assignment, int learner, object decision)
    {
        using var answer = await _instructor.CallAsync(HttpMethod.Put, $"{Address}/assignments/{assignment}/members/{_learners[learner].Member}", decision);
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
    }

    /// <summary>Writes all that was handed in for quizzes.</summary>
    public Task HandInAsync(IReadOnlyDictionary<Guid, TermAssignment> quizzes) => EachAsync(at => Writer.WriteAsync(
        async database =>
        {
            foreach (var (id, quiz) in quizzes)
                foreach (var work in quiz.Works[at])
                    await HandInAsync(database, at, id, quiz, quiz.DueAt + work.After, new($"{work.Share.Under / 3}", $"{work.Share.Over}/3"));
            return true;
        },
        Token));

    /// <summary>Writes the quiz whose first question had another key when it was asked.</summary>
    /// <param name="id">The assignment.</param>
    /// <param name="quiz">The same.</param>
    /// <param name="answers">Of each learner.</param>
    /// <param name="asked">The question as it was asked.</param>
    /// <param name="today">The same as it was corrected.</param>
    public Task HandInAsync(Guid id, TermAssignment quiz, IReadOnlyList<KeyedAnswer?> answers, SingleChoiceVariant asked, SingleChoiceVariant today) => EachAsync(at => Writer.WriteAsync(
        async database =>
        {
            if (answers[at] is not { } answer) return true;
            var chosen = answer.Choice switch
            {
                KeyedChoice.FormerKey => asked.RightResponse(),
                KeyedChoice.Right => today.RightResponse(),
                _ => Response.Of("choice", today.Choices.First(choice => !choice.Correct && choice.Key != asked.RightResponse().Single("choice")).Key),
            };
            bool wasRight = answer.Choice == KeyedChoice.FormerKey;
            await HandInAsync(database, at, id, quiz, quiz.DueAt + quiz.Works[at][0].After, new("5", $"{(wasRight ? 3 : 0) + (4 * answer.Thirds)}/3")
            {
                Asked = [asked, _site.Questions.First(question => question.Id != asked.QuestionId).Vary(0)],
                Chosen = chosen,
                Grades = [Graded(1, wasRight ? "1" : "0", "1"), Graded(2, $"{answer.Thirds}/3", "4")],
            });
            return true;
        },
        Token));

    /// <summary>Writes what was graded at labs, and lets the results of the class follow as after every grading.</summary>
    public async Task DoLabsAsync(IReadOnlyCollection<TermAssignment> labs)
    {
        await _site.DatabaseAsync(database =>
        {
            foreach (var (at, (user, _)) in _learners.Index())
            {
                foreach (var lab in labs)
                {
                    var session = new LabSession { Id = Guid.NewGuid(), LearnerId = user, LabId = lab.What["lab:".Length..], StartedAt = lab.DueAt.AddDays(-7), Servers = LabSession.PracticeServers };
                    database.Add(session);
                    database.AddRange(lab.Works[at].Select(work => new LabEvaluation
                    {
                        Id = Guid.NewGuid(),
                        SessionId = session.Id,
                        TakenAt = lab.DueAt + work.After,
                        Graded = true,
                        Points = 100 * (int)work.Share.Over,
                        MaxPoints = 100 * (int)work.Share.Under,
                    }));
                }
            }

            return database.SaveChangesAsync(Token);
        });
        await EachAsync(at => Writer.WriteAsync(
            async database =>
            {
                await Results.RecountLabsAsync(database, _learners[at].User, null, ResultCause.NewWork, _site.Time.GetUtcNow());
                return true;
            },
            Token));
    }

    /// <summary>A learner who comes begins an exam, or goes on with it.</summary>
    /// <param name="exam">The assignment.</param>
    /// <param name="script">What everybody answers.</param>
    /// <param name="questions">Ids of its questions in the order of the script.</param>
    /// <param name="at">Who.</param>
    /// <param name="answers">Whether the answers are given now.</param>
    /// <param name="handsIn">Whether it is handed in then.</param>
    public async Task SitAsync(Guid exam, TermExam script, List<string> questions, int at, bool answers, bool handsIn)
    {
        if (!script.IsThere(at)) return;
        var user = _learners[at].User;
        await using var scope = _site.Services.CreateAsyncScope();
        var services = scope.ServiceProvider;
        var learner = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, $"{user}")], "test"));
        var begun = await services.GetRequiredService<StartAssignment>().HandleAsync(
            learner, Id, exam, Guid.NewGuid(), accessCode: null, address: null, Token);
        var work = Assert.IsType<BegunWork>(begun.Value);
        if (!answers) return;
        var attempt = work.Attempt!.Value;
        var asked = await services.GetRequiredService<AttemptReader>().VariantsAsync(user, attempt, Token);
        List<SaveResponses.Item> given =
        [
            .. from question in asked.Cast<SingleChoiceVariant>().Index()
               let isRight = script.Answers[at][questions.IndexOf(question.Item.QuestionId)]
               where isRight is not null
               select new SaveResponses.Item(question.Index + 1, null, Response.Of("choice", question.Item.Choices.First(choice => choice.Correct == isRight).Key)),
        ];
        var saved = await services.GetRequiredService<SaveResponses>().HandleAsync(user, attempt, given, Token);
        Assert.Equal(SaveStatus.Saved, saved.Outcome?.Status);
        if (handsIn) Assert.Equal(GradeOutcome.Done, (await services.GetRequiredService<SubmitAttempt>().HandleAsync(user, attempt, Token)).Outcome);
    }

    /// <summary>Does something for every learner, some at a time: their writes share the waiting for the disk.</summary>
    public Task EachAsync(Func<int, Task> work) => Parallel.ForEachAsync(
        Enumerable.Range(0, _learners.Length), new ParallelOptions { MaxDegreeOfParallelism = Parallelism, CancellationToken = Token }, async (at, _) => await work(at));

    /// <summary>Gives a learner more time for an exam.</summary>
    public async Task GiveTimeAsync(Guid exam, int learner, int minutes)
    {
        using var given = await _instructor.CallAsync(HttpMethod.Post, $"{Address}/assignments/{exam}/time", new { members = new[] { _learners[learner].Member }, minutes, why = "시험 중 정전" });
        Assert.Equal(HttpStatusCode.OK, given.StatusCode);
    }

    /// <summary>Sets how many times as long as the others a learner has in every exam.</summary>
    public async Task SetTimeFactorAsync(int learner, decimal timeFactor)
    {
        using var set = await _instructor.CallAsync(HttpMethod.Put, $"{Address}/members/{_learners[learner].Member}", new { timeFactor });
        Assert.Equal(HttpStatusCode.NoContent, set.StatusCode);
    }

    /// <summary>Takes the points of offline work from a file, with all that its preview is sure of.</summary>
    public async Task ImportAsync(Guid assignment, string file)
    {
        using var content = new StringContent(file);
        using var preview = await _instructor.SendAsync(HttpMethod.Post, $"{Address}/assignments/{assignment}/grades/preview", content);
        var rows = (await QuizPlayer.ReadAsync(preview)).GetProperty("rows").EnumerateArray().Where(row => row.GetProperty("plan").GetString() == "set" && row.GetProperty("sure").GetBoolean());
        var grades = rows.Select(row => new { member = row.GetProperty("member").GetGuid(), grade = row.GetProperty("grade").GetString() }).ToList();
        using var imported = await _instructor.CallAsync(HttpMethod.Post, $"{Address}/assignments/{assignment}/grades", new { grades });
        Assert.Equal(_learners.Length, (await QuizPlayer.ReadAsync(imported)).GetProperty("changed").GetInt32());
    }

    private async ValueTask HandInAsync(IWriteTransaction database, int learner, Guid assignment, TermAssignment quiz, DateTimeOffset at, Paper paper)
    {
        var (user, member) = _learners[learner];
        var attempt = new Attempt
        {
            Id = Guid.NewGuid(),
            LearnerId = user,
            Kind = AttemptKind.ChapterQuiz,
            Scope = quiz.What["quiz:".Length..],
            Feedback = FeedbackTiming.End,
            ItemCount = Math.Max(1, paper.Asked.Count),
            StartedAt = at.AddMinutes(-20),
            MaxPoints = paper.MaxPoints,
        };
        var items = paper.Asked.Select((variant, place) => new AttemptItem
        {
            AttemptId = attempt.Id,
            Position = place + 1,
            QuestionId = variant.QuestionId,
            ContentHash = variant.ContentHash,
            Seed = unchecked((long)variant.Seed),
        }).ToList();
        var shown = paper.Asked.Select(variant => new NewShownQuestion(variant.ContentHash, unchecked((long)variant.Seed), new Lazy<string>(() => ShownVariants.Write(variant)))).ToList();
        await AttemptWrites.StartAsync(database, new NewAttempt(attempt, items, shown, []));
        await AssignmentWrites.BeginAsync(database, new AssignedAttempt { AttemptId = attempt.Id, AssignmentId = assignment, MemberId = member, ClosesAt = quiz.DueAt.AddDays(3) });
        if (paper.Chosen is { } chosen) await AttemptWrites.SaveAsync(database, user, attempt.Id, [new GivenResponse(1, null, chosen.Json)], at);
        var graded = await AttemptWrites.GradeAsync(database, Results, user, attempt.Id, new NewGrades(paper.Grades, paper.Chosen is null ? 0 : 1, 0, paper.Points), at);
        Assert.Equal(GradeOutcome.Done, graded);
    }

    private static Grade Graded(int position, string share, string points) => new()
    {
        Position = position,
        Revision = 1,
        Sequence = position == 1 ? 1 : 0,
        Fraction = share,
        MaxPoints = points,
        GraderVersion = Grader.Version,
        Reason = GradeReasons.Submit,
    };

    /// <summary>A quiz as it was handed in. Most are known by their points alone.</summary>
    private sealed record Paper(string MaxPoints, string Points)
    {
        public IReadOnlyList<QuestionVariant> Asked { get; init; } = [];

        /// <summary>At the first question.</summary>
        public Response? Chosen { get; init; }

        public IReadOnlyList<Grade> Grades { get; init; } = [];
    }
}
