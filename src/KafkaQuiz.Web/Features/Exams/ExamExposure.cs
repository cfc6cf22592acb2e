using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Exams;

/// <summary>How many questions of one attempt at an exam can be looked up: the public ones, and those in released results.</summary>
/// <param name="All">The questions of an attempt.</param>
/// <param name="Public">Those that anybody can practise.</param>
/// <param name="MinReleased">The fewest private questions of a draw that released results show.</param>
/// <param name="MaxReleased">The most.</param>
internal sealed record ExamExposure(int All, int Public, int MinReleased, int MaxReleased)
{
    /// <summary>The exam-only and instructors' questions that a plan may ask.</summary>
    public static List<Question> ListPrivateQuestions(QuizPlan plan, CourseContent content)
    {
        var drawable = plan.Parts.Where(part => OwnQuestion.IsOwn(part.Scope))
            .SelectMany(part => ComposedQuiz.Pool(content, part.Scope))
            .Concat(content.ExamQuestions.Where(question => plan.DrawsFromExamPool(question.Id)))
            .Where(question => ComposedQuiz.Fits(question, plan));
        var picked = plan.Picked.Where(OwnQuestion.IsOwn).Select(id => content.Question(id)).OfType<Question>();
        return [.. picked.Concat(drawable).DistinctBy(question => question.Id)];
    }

    /// <param name="exam">A quiz of either kind.</param>
    /// <param name="content">The course with the exam's banks.</param>
    /// <param name="released">The ids of the private questions that released results show.</param>
    public static ExamExposure Count(Assignment exam, CourseContent content, IReadOnlySet<string> released)
    {
        if (exam.Kind == AssignmentKind.ChapterQuiz)
        {
            int asked = QuestionDraw.GetQuizLength(content, exam.Scope);
            return new(asked, asked, 0, 0);
        }

        var plan = QuizPlan.Read(exam.Questions);
        var drawn = ComposedQuiz.Draw(content, plan, seed: 0);
        var drawnPrivate = drawn.Where(question => question.Info.IsOwn || content.IsExamOnly(question.Id)).ToList();
        var candidates = ListPrivateQuestions(plan, content).ToLookup(GetGroup);
        int min = 0;
        int max = 0;
        foreach (var (group, taken) in drawnPrivate.CountBy(GetGroup))
        {
            int shown = candidates[group].Count(question => released.Contains(question.Id));
            int secret = candidates[group].Count() - shown;
            min += Math.Max(0, taken - secret);
            max += Math.Min(taken, shown);
        }

        return new(plan.Count, drawn.Count - drawnPrivate.Count, min, max);

        // Every seed takes the same number of questions from each of these groups.
        (string Source, Level? Level, decimal Points) GetGroup(Question question)
        {
            if (plan.Picked.Contains(question.Id)) return (question.Id, null, 0);
            if (question.Info.IsOwn) return (OwnQuestion.GetBankKey(question.Id), null, 0);
            return (question.Section, question.Level, question.Points);
        }
    }

    public string Describe() => T(
        $"사이트에서 답을 찾아볼 수 있는 문제: {All}문제 중 {FormatRange(Public)}문제",
        $"Questions whose answers can be looked up on this site: {FormatRange(Public)} of {All}");

    public string DescribeReleased() => T(
        $"{All}문제 중 {FormatRange(0)}문제는 다른 과제나 다른 수업에서 결과가 공개되어, 그 응시자가 문제와 답을 볼 수 있습니다. 다른 문제나 별도의 문제 은행을 사용하세요.",
        $"Released results of other assignments, here or in another class, show {FormatRange(0)} of its {Plural(All, "question")} "
        + "to the learners who took them. Use other questions or a separate bank.");

    private string FormatRange(int added) =>
        MinReleased == MaxReleased ? $"{added + MaxReleased}" : $"{added + MinReleased}{T("~", "–")}{added + MaxReleased}";
}
