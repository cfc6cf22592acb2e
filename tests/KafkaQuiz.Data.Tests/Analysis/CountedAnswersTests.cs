using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Operations;

namespace KafkaQuiz.Data.Tests.Analysis;

[Trait("Category", "Slow")]
public sealed class CountedAnswersOnSqliteTests(TemporaryDatabase database) : CountedAnswersTests(database), IClassFixture<TemporaryDatabase>;

[Trait("Category", "PostgreSql")]
public sealed class CountedAnswersOnPostgreSqlTests(PostgreSqlDatabase database) : CountedAnswersTests(database), IClassFixture<PostgreSqlDatabase>;

/// <summary>What a server that has looked before tells of all answers, beside what the ledger itself says.</summary>
public abstract class CountedAnswersTests(ITestDatabase database) : IAsyncLifetime
{
    private readonly CountedAnswers _answers = new();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kafkaquiz-analysis-");
    private readonly Guid _assignment = Guid.NewGuid();
    private readonly Guid[] _learners = [.. Enumerable.Range(0, 4).Select(_ => Guid.NewGuid())];
    private readonly Guid[] _members = [.. Enumerable.Range(0, 4).Select(_ => Guid.NewGuid())];
    private DateTimeOffset _now = new(2026, 12, 24, 9, 0, 0, TimeSpan.Zero);
    private IDurableWriter _writer = null!;
    private IDatabaseReader _reader = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _writer = database.Engine.CreateWriter();
        _reader = database.Engine.CreateReader();
        await using var context = database.Open();
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = _now };
        context.AddRange(_learners.Select(id => new User { Id = id, UserName = $"{id}", DisplayName = "학습자", CreatedAt = _now }));
        context.AddRange(classroom, new Assignment { Id = _assignment, ClassId = classroom.Id, Scope = "4", CreatedAt = _now });
        // The last one teaches.
        context.AddRange(_members.Select((id, at) => new ClassMember
        {
            Id = id,
            ClassId = classroom.Id,
            UserId = _learners[at],
            Role = at == _members.Length - 1 ? ClassRole.Assistant : ClassRole.Learner,
            AddedAt = _now,
        }));
        await context.SaveChangesAsync(Token);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        ((IDisposable)_reader).Dispose();
        await ((IAsyncDisposable)_writer).DisposeAsync();
        TemporaryDatabase.Delete(_folder.FullName);
    }

    [Fact]
    public async Task What_is_told_is_what_the_ledger_says_after_grading_regrading_undoing_and_erasing()
    {
        var first = await TakeAsync(0, AttemptKind.ChapterQuiz, "4", ["1", "0", "2/3"], assigned: true);
        await TakeAsync(0, AttemptKind.ChapterQuiz, "4", ["1", "1", "1"], assigned: true);
        await TakeAsync(1, AttemptKind.ChapterQuiz, "4", ["0", "1", "1"], assigned: true);
        await TakeAsync(3, AttemptKind.ChapterQuiz, "4", ["1", "1", "0"], assigned: true);
        await TakeAsync(2, AttemptKind.ChapterQuiz, "5", ["1/3"]);
        // Of questions of both chapters.
        await TakeAsync(0, AttemptKind.ClassQuiz, "", ["1", "1/2"]);
        await TakeAsync(1, AttemptKind.SectionPractice, "4.3", ["0", "1"]);
        await TakeAsync(1, AttemptKind.ChapterPractice, "4", ["1"]);
        // Nothing was answered.
        await TakeAsync(2, AttemptKind.ChapterPractice, "4", []);
        var before = await SameAsync();
        Assert.Equal(6, before.Count(line => line.Source == "class"));

        await GradeAgainAsync(first, 2, "1/3", "The question was ambiguous");
        await GradeAgainAsync(first, 2, "1", "Two answers are right");
        var regraded = await SameAsync();
        Assert.Equal(2, regraded.Single(line => line is { Source: "class", Attempt: 0, Position: 2 }).Points);

        await GradeAgainAsync(first, 2, "0", GradeReasons.Undo);
        Assert.Equal(before, await SameAsync());

        await using (var context = database.Open()) await context.InOneTransactionAsync(
            () => Erasure.AccountAsync(context, ResultWriter.WithoutListeners, _learners[0], _now, Token), Token);
        Assert.Equal(3, (await SameAsync()).Count(line => line.Source == "class"));

        await TakeAsync(2, AttemptKind.ChapterQuiz, "4", ["1", "1", "0"], assigned: true);
        Assert.Equal(6, (await SameAsync()).Count(line => line.Source == "class"));
    }

    [Fact]
    public async Task Of_each_learner_the_attempt_counts_that_the_rule_picks_and_a_regrade_may_make_another_the_best()
    {
        var first = await TakeAsync(0, AttemptKind.ChapterQuiz, "4", ["1/3", "0", "0"], assigned: true);
        var best = await TakeAsync(0, AttemptKind.ChapterQuiz, "4", ["2/3", "1", "1/3"], assigned: true);
        // As many points, though floating-point numbers add up to a little more in this order.
        var equal = await TakeAsync(0, AttemptKind.ChapterQuiz, "4", ["1", "1/3", "2/3"], assigned: true);
        var last = await TakeAsync(0, AttemptKind.ChapterQuiz, "4", ["1", "0", "1/3"], assigned: true);
        var only = await TakeAsync(1, AttemptKind.ChapterQuiz, "4", ["0", "0", "1/3"], assigned: true);
        // Another quiz of the same learner is picked from by itself.
        var other = await TakeAsync(0, AttemptKind.ChapterQuiz, "5", ["0"]);

        Assert.Equal([first, only, other], await CountedAsync(AttemptRule.First));
        Assert.Equal([last, only, other], await CountedAsync(AttemptRule.Last));
        Assert.Equal([best, only, other], await CountedAsync(AttemptRule.Best));

        await GradeAgainAsync(last, 2, "1", "Two answers are right");
        Assert.Equal([last, only, other], await CountedAsync(AttemptRule.Best));

        await GradeAgainAsync(last, 2, "0", GradeReasons.Undo);
        Assert.Equal([best, only, other], await CountedAsync(AttemptRule.Best));

        // Those of the assignment are among those of the course, where learners of other tests have theirs too.
        async Task<IEnumerable<Guid>> CountedAsync(AttemptRule rule)
        {
            var (ofClass, ofCourse) = await _reader.ReadAsync(
                async state =>
                {
                    var assigned = await _answers.OfAssignmentAsync(state, _assignment, rule);
                    return (assigned, await _answers.OfQuizzesAsync(state, null, _now, rule));
                },
                Token);
            var counted = ofCourse.Select(attempt => attempt.Id).Intersect([first, best, equal, last, only, other]).ToList();
            Assert.Equal(counted.Where(attempt => attempt != other), ofClass.Select(attempt => attempt.Id));
            return counted;
        }
    }

    [Fact]
    public async Task A_restored_backup_and_a_moved_database_are_told_as_they_are()
    {
        var attempt = await BeginAsync(0, AttemptKind.ChapterQuiz, "4", 2, assigned: true);
        string backup = Path.Combine(_folder.FullName, "saved.backup");
        await ServerBackup.SaveAsync(database.Engine, backup, Token);
        await HandInAsync(0, attempt, ["1", "1"]);
        Assert.Equal([2.0, 2.0], await PointsAsync());

        // The attempt runs again, and is handed in with other answers; as of the same time, as one is whose time was over.
        await ServerBackup.RestoreAsync(database.Engine, backup, _folder.FullName, _now, Token);
        Assert.Empty(await PointsAsync());
        _now = _now.AddMinutes(-1);
        await HandInAsync(0, attempt, ["0", "1/2"]);
        Assert.Equal([0.0, 1.0], await PointsAsync());

        var here = await SameAsync();
        var moved = new SqliteEngine(Path.Combine(_folder.FullName, "moved.db"), _folder.FullName);
        await DatabaseMove.RunAsync(database.Engine, moved, replace: false, null, Token);
        var reader = moved.CreateReader();
        using ((IDisposable)reader) Assert.Equal(here, await SameAsync(reader, new CountedAnswers()));

        async Task<IEnumerable<double>> PointsAsync() => (await SameAsync()).Where(line => line.Source == "class").Select(line => line.Points);
    }

    private Task<List<Line>> SameAsync() => SameAsync(_reader, _answers);

    /// <summary>Asserts that both say the same, of one state of the database.</summary>
    private async Task<List<Line>> SameAsync(IDatabaseReader reader, CountedAnswers answers)
    {
        var (told, ledger) = await reader.ReadAsync(
            async state =>
            {
                List<Line> kept = [], grades = [];
                foreach (int? chapter in (int?[])[null, 4, 5])
                {
                    kept.AddRange(Lines($"quizzes {chapter}", await answers.OfQuizzesAsync(state, chapter, _now)));
                    grades.AddRange(Lines($"quizzes {chapter}", await AnswerReads.MarksOfQuizzesAsync(state, chapter, _now)));
                    kept.AddRange(Lines($"practices {chapter}", await answers.OfPracticesAsync(state, chapter)));
                    grades.AddRange(Lines($"practices {chapter}", await AnswerReads.MarksAsync(state, quizzes: false, chapter)));
                }

                kept.AddRange(Lines("class", await answers.OfAssignmentAsync(state, _assignment)));
                grades.AddRange(Lines("class", await AssignedAnswerReads.MarksAsync(state, _assignment)));
                foreach (var attempts in new[] { await answers.OfQuizzesAsync(state, null, _now), await answers.OfPracticesAsync(state, null) })
                {
                    foreach (string question in attempts.SelectMany(attempt => attempt.Marks).Select(mark => mark.Asked.QuestionId).Distinct())
                        await SameAnswersAsync(state, question, attempts);
                }

                return (kept, grades);
            },
            Token);
        Assert.Equal(ledger, told);
        return told;
    }

    private static async Task SameAnswersAsync(IReadTransaction state, string question, List<CountedAttempt> attempts)
    {
        var told = (await QuestionReads.InForceAsync(state, question, attempts)).Values;
        var ledger = (await QuestionReads.InAsync(state, question, attempts.Select(attempt => attempt.Id))).GroupBy(answer => answer.Attempt).Select(grades => grades.MaxBy(answer => answer.Revision)!);
        Assert.NotEmpty(told);
        Assert.Equal(Answered(ledger), Answered(told));

        // Who left a question open took nothing back either.
        static IEnumerable<AnswerToQuestion> Answered(IEnumerable<AnswerToQuestion> answers) =>
            answers.Select(answer => answer with { Value = answer.Value ?? "{}" }).OrderBy(answer => answer.Attempt);
    }

    private static IEnumerable<Line> Lines(string source, List<CountedAttempt> attempts) =>
        from attempt in attempts.Index()
        from mark in attempt.Item.Marks
        select new Line(source, attempt.Index, attempt.Item.Learner, attempt.Item.IsComposed, mark.Position, mark.Asked.QuestionId, mark.Asked.ContentHash, mark.Points);

    /// <summary>The same of all grades: the highest revision of an answer is in force. Attempts and learners are numbered as they come.</summary>
    private static IEnumerable<Line> Lines(string source, List<MarkedAnswer> grades)
    {
        var answers = grades.GroupBy(grade => (grade.Attempt, grade.Position)).OrderBy(answer => answer.Key).Select(answer => answer.MaxBy(grade => grade.Revision)).ToList();
        var attempts = answers.Select(answer => answer.Attempt).Distinct().ToList();
        var learners = answers.Select(answer => answer.Learner).Distinct().ToList();
        return answers.Select(answer => new Line(
            source, attempts.IndexOf(answer.Attempt), learners.IndexOf(answer.Learner), answer.IsComposed, answer.Position, answer.QuestionId, answer.ContentHash,
            (double)Fraction.Parse(answer.Fraction).ToDecimal() * (double)Fraction.Parse(answer.MaxPoints).ToDecimal()));
    }

    private async Task<Guid> TakeAsync(int learner, AttemptKind kind, string scope, string[] shares, bool assigned = false)
    {
        var attempt = await BeginAsync(learner, kind, scope, shares.Length, assigned);
        await HandInAsync(learner, attempt, shares);
        return attempt;
    }

    private async Task<Guid> BeginAsync(int learner, AttemptKind kind, string scope, int questions, bool assigned)
    {
        var id = Guid.NewGuid();
        var attempt = new Attempt
        {
            Id = id,
            LearnerId = _learners[learner],
            Kind = kind,
            Scope = scope,
            Feedback = FeedbackTiming.End,
            CourseVersion = "v",
            ItemCount = questions,
            StartedAt = _now,
            MaxPoints = $"{2 * questions}",
        };
        var items = Enumerable.Range(1, questions).Select(position => new AttemptItem
        {
            AttemptId = id,
            Position = position,
            QuestionId = $"{(scope.Length > 0 ? scope[..1] : $"{3 + position}")}.1/question-{position}",
            ContentHash = $"{scope} {position}",
            Seed = position,
        }).ToList();
        await _writer.WriteAsync(
            async open =>
            {
                await AttemptWrites.StartAsync(open, new NewAttempt(attempt, items, [], []));
                if (assigned) await AssignmentWrites.BeginAsync(open, new AssignedAttempt { AttemptId = id, AssignmentId = _assignment, MemberId = _members[learner] });
                return id;
            },
            Token);
        return id;
    }

    /// <summary>Later than whatever was handed in before. What earned nothing was left open; of the others the first chose, and the rest typed.</summary>
    private async Task HandInAsync(int learner, Guid attempt, string[] shares)
    {
        _now = _now.AddMinutes(1);
        List<Grade> grades =
        [
            .. shares.Select((share, at) => new Grade
            {
                Position = at + 1,
                Revision = 1,
                Sequence = share == "0" ? 0 : 1,
                Fraction = share,
                MaxPoints = "2",
                Reason = GradeReasons.Submit,
            }),
        ];
        List<ResponseEntry> answers =
        [
            .. grades.Where(grade => grade.Sequence > 0).Select(grade => new ResponseEntry
            {
                AttemptId = attempt,
                Position = grade.Position,
                Sequence = grade.Sequence,
                Value = grade.Position == 1 ? $$"""{"choice":["{{(char)('a' + learner)}}"]}""" : $$"""{"text":["{{grade.Fraction}}"]}""",
                GivenAt = _now,
            }),
        ];
        var outcome = await _writer.WriteAsync(
            async open =>
            {
                await AttemptRows.Responses.InsertAllAsync(open, answers);
                return await AttemptWrites.GradeAsync(
                    open, ResultWriter.WithoutListeners, _learners[learner], attempt, new NewGrades(grades, answers.Count, 0, "1"), _now);
            },
            Token);
        Assert.Equal(GradeOutcome.Done, outcome);
    }

    private async Task GradeAgainAsync(Guid attempt, int position, string share, string reason) => await _writer.WriteAsync(
        async open =>
        {
            var answer = await RegradeReads.AnswerAsync(open, attempt, position);
            await RegradeWrites.AppendGradeAsync(open, answer!, new Grade { Fraction = share, Reason = reason, GradedAt = _now });
            await RegradeWrites.RecountAssignedAsync(open, ResultWriter.WithoutListeners, answer!, ResultCause.Regrade, _now);
            return true;
        },
        Token);

    /// <param name="Source">Which answers.</param>
    /// <param name="Attempt">Number of the attempt, from 0.</param>
    /// <param name="Learner">Number of the learner, from 0.</param>
    /// <param name="IsComposed">Whether the quiz was composed.</param>
    /// <param name="Position">Place of the question.</param>
    /// <param name="Question">Its id.</param>
    /// <param name="Hash">Its version.</param>
    /// <param name="Points">What the answer earned.</param>
    private sealed record Line(string Source, int Attempt, int Learner, bool IsComposed, int Position, string Question, string Hash, double Points);
}
