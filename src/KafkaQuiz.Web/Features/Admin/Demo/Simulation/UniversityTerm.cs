using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Admin.Demo.Simulation;

/// <summary>A university class in its seventh week, just after the midterm exam. Days are counted from today.</summary>
internal sealed class UniversityTerm(Timeline timeline, SimulatedUser instructor, CourseContent content)
{
    public const string CurrentLab = "six-partitions";

    /// <summary>Each learner adds two practice clusters and five attempts to the start-up time.</summary>
    private const int LearnerCount = 16;

    private const int FirstDay = -45;
    private const int MidtermDay = -3;
    private const int LastDay = 46;

    /// <summary>The solutions of the past labs must consist of console commands, which are all that is simulated.</summary>
    private static readonly (int Due, string What)[] Homework =
    [
        (-39, "lab:first-event"), (-32, "quiz:1"), (-25, "quiz:2"), (-18, "lab:same-key-same-partition"), (-11, "quiz:3"),
        (10, "lab:share-the-load"), (24, "quiz:4"), (LastDay, "quiz:5"),
    ];

    private readonly SimulatedClass _class = new(timeline, instructor);
    private readonly List<SimulatedUser> _learners = [.. Enumerable.Range(1, LearnerCount).Select(CreateLearner)];
    private readonly Random _random = new(1);

    /// <summary>The one whom the demo's user plays.</summary>
    public SimulatedUser FirstLearner => _learners[0];

    public string Address => $"/classes/{_class.Id}";

    private static string Labs => T("실습", "Labs");

    private static string Quizzes => T("퀴즈", "Quizzes");

    private static string Exams => T("시험", "Exams");

    public void Schedule()
    {
        string name = T("이벤트 스트리밍", "Event streaming");
        timeline.Add(timeline.Day(FirstDay, hour: 6), step => _class.CreateAsync(step, name, FirstDay, _learners));
        timeline.Add(timeline.Day(FirstDay, hour: 7), SetGradingAsync);
        timeline.Add(timeline.Day(FirstDay, hour: 8), _class.AssignAsync);
        foreach (var learner in _learners) timeline.Add(timeline.Day(FirstDay, hour: 10), step => _class.JoinAsync(step, learner));

        foreach (var (due, what) in Homework)
        {
            var homework = PlanHomework(what, due);
            if (due < 0) ScheduleHomework(homework, due);
        }

        var midtermStart = timeline.Day(MidtermDay, hour: 10);
        var midterm = PlanTimedQuiz(T("중간고사", "Midterm exam"), Exams, midtermStart, hours: 1, PickQuestions(15, "1", "2", "3"));
        var papers = _learners.ToDictionary(one => one, one => _class.ScheduleQuiz(midtermStart.AddMinutes(1), one, midterm, _random));
        timeline.Add(midtermStart.AddHours(2), step => step.Get<ReleasedResults>().TellAsync(step.Cancellation));
        ScheduleRegradeRequests(_learners.OrderBy(learner => learner.Ability).Select(learner => papers[learner]));

        var questions = PickQuestions(TodaysLesson.QuestionCount, "4");
        var quiz = PlanTimedQuiz(T("쪽지 시험", "In-class quiz"), Quizzes, timeline.Start.AddMinutes(-15), hours: 8, questions);
        new TodaysLesson(timeline, _class, quiz, PlanHomework($"lab:{CurrentLab}", due: 3)).Schedule(_learners);
    }

    private static SimulatedUser CreateLearner(int number)
    {
        // Most do well and a few struggle, scattered over the roster.
        double weakness = (double)(number * 7 % LearnerCount) / LearnerCount;
        return new(T($"학습자 {number:00}", $"Learner {number:00}"), $"learner{number}")
        {
            Number = $"{20_260_000 + number}",
            Ability = 0.96 - (0.6 * weakness * weakness),
        };
    }

    private AssignmentForm PlanHomework(string what, int due) => _class.Plan(_class.NewForm(what) with
    {
        Category = what.StartsWith("lab:", StringComparison.Ordinal) ? Labs : Quizzes,
        OpensAt = timeline.Format(timeline.Day(due - 6, hour: 9)),
        DueAt = timeline.Format(timeline.Day(due, hour: 23)),
        ClosesAt = timeline.Format(timeline.Day(due + 2, hour: 23)),
        Late = [("48", "80")],
    });

    private AssignmentForm PlanTimedQuiz(string title, string category, DateTimeOffset opens, int hours, QuizPlanForm questions) =>
        _class.Plan(_class.NewForm(AssignmentForm.Composed) with
        {
            Title = title,
            Category = category,
            OpensAt = timeline.Format(opens),
            DueAt = timeline.Format(opens.AddHours(hours)),
            Minutes = "50",
            Attempts = "1",
            Release = "when-closed",
            Questions = questions,
        });

    /// <summary>The same questions for everybody, so that the item analysis has enough answers to each.</summary>
    private QuizPlanForm PickQuestions(int count, params string[] chapters)
    {
        string[] ids =
        [
            .. chapters.SelectMany(chapter => QuestionDraw.Pool(content, AttemptKind.ChapterQuiz, chapter))
                .Where(question => question.Kind == QuestionKind.SingleChoice)
                .Select(question => question.Id),
        ];
        new Random(count).Shuffle(ids);
        return QuizPlanForm.Empty with { Picked = [.. ids.Take(count).Order(StringComparer.Ordinal)], FixedOrder = true };
    }

    private void ScheduleHomework(AssignmentForm homework, int due)
    {
        foreach (var learner in _learners)
        {
            // The weaker learners miss more as the term goes on.
            double elapsed = 1 - ((double)due / FirstDay);
            if (_random.NextDouble() < (0.85 - learner.Ability) * elapsed * 1.5) continue;
            bool isLate = _random.NextDouble() < (1 - learner.Ability) / 3;
            int day = isLate ? due + 1 : due - _random.Next(3);
            _class.ScheduleWork(timeline.Day(day, hour: 20), learner, homework, _random);
        }
    }

    /// <summary>They wait in the instructor's inbox.</summary>
    private void ScheduleRegradeRequests(IEnumerable<SimulatedQuiz> papers)
    {
        string[] reasons =
        [
            T("해설을 읽어 봐도 제가 고른 보기가 왜 틀렸는지 모르겠습니다. 다시 확인해 주실 수 있을까요?",
                "I have read the explanation, and still do not see why my choice is wrong. Could you take another look?"),
            T("문제가 두 가지로 해석되는 것 같습니다. 제 답도 정답으로 인정되는지 궁금합니다.",
                "I think this question can be read in two ways. Could my answer count as well?"),
            T("수업 필기에는 제가 고른 답이 맞다고 적혀 있습니다. 확인 부탁드립니다.",
                "My notes from the lecture support the answer that I chose. Could you check it?"),
        ];
        foreach (var (paper, why) in papers.Zip(reasons))
            timeline.Add(timeline.Day(MidtermDay + 1, hour: 21), step => paper.AskForRegradeAsync(step, why));
    }

    private async Task SetGradingAsync(Step step)
    {
        var (user, cancellation) = (instructor.Principal, step.Cancellation);
        CategoryInput[] categories = [new(Quizzes, "30", "0", []), new(Labs, "30", "0", []), new(Exams, "40", "0", [])];
        Step.Require(await step.Get<SetCategories>().HandleAsync(user, _class.Id, categories, cancellation));

        var scale = LetterScaleForm.FromScale(LetterScaleForm.GetPreset(LetterScaleForm.Cutoffs)!);
        Step.Require(await step.Get<DecideFinalGrades>().SetScaleAsync(user, _class.Id, scale, cancellation));

        var none = new Dictionary<string, string?>();
        string end = timeline.Format(timeline.Day(LastDay + 3, hour: 9));
        var rule = new ClassRuleForm(Chapters: none, Labs: [], Evidence: null, Assignments: none, Total: "60", JudgedFrom: end);
        Step.Require(await step.Get<SetClassRule>().HandleAsync(user, _class.Id, rule, cancellation));
    }
}
