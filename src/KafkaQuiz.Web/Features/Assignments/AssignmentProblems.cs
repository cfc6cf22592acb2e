using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Something about an assignment's questions that its staff should know.</summary>
/// <param name="Title">Its title.</param>
/// <param name="IsBroken">True if learners do not get what was planned; false if it only shares questions or a solution.</param>
/// <param name="Message">The cause and the remedy, in the reader's language.</param>
public sealed record AssignmentProblem(Assignment Assignment, string Title, bool IsBroken, string Message)
{
    /// <summary>The exams that it shares questions with.</summary>
    public IReadOnlyList<Guid> Exams { get; init; } = [];
}

/// <summary>Finds the assignments of a class that lack questions or share them with a pending exam. Nothing is stored.</summary>
internal sealed class AssignmentProblems(KafkaQuizDbContext database, IDatabaseReader reader, PublishedBanks banks, TimeProvider time)
{
    private readonly ReleasedQuestions _released = new(database, reader, time);

    /// <summary>The problems in the order of the assignments; none for a learner or an archived class.</summary>
    public async Task<List<AssignmentProblem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (!seat.IsStaff || seat.Class.ArchivedAt is not null) return [];
        var now = time.GetUtcNow();
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == seat.Class.Id && assignment.Kind != AssignmentKind.Offline)
            .OrderBy(assignment => assignment.CreatedAt).ToListAsync(cancellationToken);
        var content = await banks.ForClassAsync(seat.Class.Id, cancellationToken);
        var references = assignments.SelectMany(assignment => QuizPlan.Read(assignment.Questions).GetBankReferences());
        var exams = await reader.ReadAsync(
            state => PendingExams.ForClassAsync(state, seat.Class.Id, references, Guid.Empty, now), cancellationToken);
        var titles = assignments.ToDictionary(assignment => assignment.Id, assignment => AssignmentTexts.Title(assignment, content));

        var problems = new List<AssignmentProblem>();
        foreach (var assignment in assignments)
        {
            bool isClosed = assignment.GetLastClosingTime() <= now;
            bool keepsQuestions = !isClosed && assignment is { Kind: not AssignmentKind.Lab, ContentHash.Length: > 0 };
            var asked = keepsQuestions ? (await banks.ForAssignmentAsync(assignment, cancellationToken)).Content : content;
            if (!isClosed && DescribeShortage(assignment, asked, exams) is { } shortage)
                problems.Add(new(assignment, titles[assignment.Id], IsBroken: true, shortage));
            if (FindOverlap(assignment, content, exams, titles) is { } overlap) problems.Add(overlap);
            if ((!isClosed || assignment.HoldsResults(now)) && ExamPoolRules.RevealsPool(assignment))
                problems.Add(new(assignment, titles[assignment.Id], IsBroken: false, ExamPoolRules.ReleaseWarning));
            if (!isClosed && await DescribeReleasedAsync(assignment, content, cancellationToken) is { } released)
                problems.Add(new(assignment, titles[assignment.Id], IsBroken: false, released));
        }

        return problems;
    }

    /// <summary>How much of an exam can be looked up on this site, in one line; null for other work.</summary>
    public async Task<string?> DescribePublicQuestionsAsync(ClassSeat seat, Guid id, CancellationToken cancellationToken)
    {
        if (!seat.IsStaff) return null;
        var assignment = await reader.ReadAsync(state => ClassLookups.FindAssignmentAsync(state, seat.Class.Id, id), cancellationToken);
        if (assignment is null || !IsMeantToBeSecret(assignment)) return null;
        if (assignment.IsPracticalExam() && !OwnLab.IsOwn(assignment.Scope))
        {
            return T(
                "코스의 공개 실습이므로, 누구나 시험 전에 힌트를 보며 연습할 수 있습니다.",
                "This is a public lab of the course: anybody can practise it, with hints, before the exam.");
        }

        var content = await banks.ForPlanAsync(seat.Class.Id, QuizPlan.Read(assignment.Questions), cancellationToken);
        var exposure = ExamExposure.Count(assignment, content, await _released.FindAsync(assignment, content, cancellationToken));
        return exposure.All == 0 ? null : exposure.Describe();
    }

    /// <summary>What hand-picked course questions mean for the site's other learners; null if the assignment withholds none.</summary>
    public async Task<string?> DescribeEffectOnOthersAsync(ClassSeat seat, Guid id, CancellationToken cancellationToken)
    {
        if (!seat.IsStaff || seat.Class.ArchivedAt is not null) return null;
        var now = time.GetUtcNow();
        var exam = await reader.ReadAsync(state => ClassLookups.FindAssignmentAsync(state, seat.Class.Id, id), cancellationToken);
        if (exam is null || !exam.HoldsResults(now) || exam.GetLastClosingTime() <= now) return null;
        int picked = QuizPlan.Read(exam.Questions).Picked.Count(question => !OwnQuestion.IsOwn(question));
        if (picked == 0) return null;
        return T(
            $"이 과제가 열려 있는 동안, 직접 고른 코스 문제 {picked}개는 사이트의 모든 학습자에게 가려집니다. 연습에 나오지 않고, 이미 입력한 답은 과제가 끝난 뒤에 채점됩니다. "
            + "열어 두는 기간을 짧게 하면 영향이 줄어듭니다.",
            $"While this is open, every learner on the site loses access to its {Plural(picked, "hand-picked course question")}: "
            + "practice skips them, and answers already given are graded afterwards. To limit that, keep it open only as long as needed.");
    }

    private static bool IsMeantToBeSecret(Assignment assignment) => assignment.IsExam() || assignment.Release != ResultRelease.AtOnce;

    private async Task<string?> DescribeReleasedAsync(Assignment assignment, CourseContent content, CancellationToken cancellationToken)
    {
        if (!IsMeantToBeSecret(assignment)) return null;
        var released = await _released.FindAsync(assignment, content, cancellationToken);
        if (released.Count == 0) return null;
        var exposure = ExamExposure.Count(assignment, content, released);
        return exposure.MaxReleased == 0 ? null : exposure.DescribeReleased();
    }

    private static string? DescribeShortage(Assignment assignment, CourseContent content, List<PendingExam> exams)
    {
        if (assignment.Kind != AssignmentKind.Quiz)
        {
            bool exists = assignment.Kind == AssignmentKind.Lab
                ? content.Lab(assignment.Scope) is not null
                : ComposedQuiz.Pool(content, assignment.Scope).Any();
            return exists ? null : T(
                "이 장이나 실습이 코스에서 없어져 학습자가 시작할 수 없습니다. 다른 과제로 바꿔 주세요.",
                "The course no longer has this chapter or lab, so learners cannot start it. Replace the assignment.");
        }

        var plan = QuizPlan.Read(assignment.Questions);
        int available = ComposedQuiz.Draw(content, plan, 0, reserved: new ReservedQuestions(assignment, exams)).Count;
        if (available == plan.Count) return null;
        string cause = ComposedQuiz.Draw(content, plan, 0).Count == plan.Count
            ? T("나머지는 다른 시험에 출제될 문제입니다.", "The others are reserved for an exam.")
            : T("출제를 중단한 문제가 있거나 문제 은행의 사용 권한이 없습니다.", "Questions were retired, or the class has lost access to their bank.");
        return T(
            $"{plan.Count}문제 중 {available}문제만 출제할 수 있습니다. {cause} 문제를 추가하거나 문제 수를 줄이세요.",
            $"Only {available} of {Plural(plan.Count, "question")} can be asked. {cause} Add questions or ask fewer.");
    }

    private static AssignmentProblem? FindOverlap(
        Assignment assignment, CourseContent content, List<PendingExam> exams, Dictionary<Guid, string> titles)
    {
        var plan = QuizPlan.Read(assignment.Questions);
        bool revealsPool = ExamPoolRules.RevealsPool(assignment);
        bool AsksTheSame(PendingExam exam) =>
            plan.Picked.Any(exam.MayAsk)
            || plan.Parts.Any(part => OwnQuestion.IsOwn(part.Scope) && exam.Plan.DrawsFrom(part.Scope))
            || (revealsPool && content.ExamQuestions.Any(question => plan.DrawsFromExamPool(question.Id) && exam.MayAsk(question.Id)));
        bool PicksFromItsBank(PendingExam exam) =>
            exam.Plan.Picked.Where(OwnQuestion.IsOwn).Select(OwnQuestion.GetBankKey).Any(plan.DrawsFrom);

        // Staff can be examinees elsewhere, so they must not learn which course questions another class's exam picks.
        var overlapping = exams.Where(exam => exam.Id != assignment.Id)
            .Where(exam => !(exam.HidesOnlyKeys && assignment.ReleaseLevel < ReleaseLevel.Keys))
            .Select(exam => exam.ClassId == assignment.ClassId ? exam : WithoutCourseQuestions(exam))
            .Where(exam => AsksTheSame(exam) || PicksFromItsBank(exam)).ToList();
        if (overlapping.Count == 0) return null;

        string elsewhere = T("다른 수업의 시험", "an exam in another class");
        string names = string.Join(", ", overlapping.Select(exam => titles.GetValueOrDefault(exam.Id, elsewhere)).Distinct());
        string message = overlapping.Exists(AsksTheSame)
            ? T(
                $"시험과 문제가 겹칩니다({names}). 학습자가 같은 문제를 미리 볼 수 있고, 정답은 그 시험의 정답이 공개될 때까지 가려집니다. "
                    + "겹치지 않게 하려면 다른 문제나 별도의 문제 은행을 사용하세요.",
                $"Shares questions with {names}. Learners may meet them early, and the answers stay hidden until that exam's keys "
                    + "are released. To avoid this, use other questions or a separate bank.")
            : T(
                $"시험과 같은 문제 은행을 사용합니다({names}). 시험에 선택한 문제는 빼고 뽑지만, 시험을 만들기 전의 시도에는 나왔을 수 있습니다.",
                $"Draws from the same bank as {names}. The exam's questions are left out, but earlier attempts may have asked them.");
        return new(assignment, titles[assignment.Id], IsBroken: false, message) { Exams = overlapping.ConvertAll(exam => exam.Id) };
    }

    private static PendingExam WithoutCourseQuestions(PendingExam exam) =>
        exam with { Plan = exam.Plan with { Picked = [.. exam.Plan.Picked.Where(OwnQuestion.IsOwn)] } };
}
