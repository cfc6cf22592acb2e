using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>The questions of one attempt, preview or printed paper of an assignment. Pure.</summary>
/// <param name="Questions">In the order in which they are asked.</param>
/// <param name="Points">The points that the instructor set, by question id.</param>
internal sealed record AssignmentDraw(IReadOnlyList<Question> Questions, IReadOnlyDictionary<string, decimal> Points)
{
    public static AssignmentDraw Create(
        CourseContent content, Assignment assignment, ReservedQuestions reserved, AskedBefore asked, ulong seed)
    {
        var points = new Dictionary<string, decimal>(StringComparer.Ordinal);
        if (assignment.Kind == AssignmentKind.Quiz)
            return new(ComposedQuiz.Draw(content, QuizPlan.Read(assignment.Questions), seed, asked.LastAsked, points, reserved), points);
        if (!QuestionDraw.HasScope(content, AttemptKind.ChapterQuiz, assignment.Scope)) return new([], points);

        var usual = QuestionDraw.Draw(content, AttemptKind.ChapterQuiz, assignment.Scope, [], asked, seed);
        if (!usual.Any(question => reserved.Ids.Contains(question.Id))) return new(usual, points);

        // A chapter quiz keeps its length, because it passes the chapter.
        var unreserved = QuestionDraw.Draw(content, AttemptKind.ChapterQuiz, assignment.Scope, [], asked, seed, reserved.Ids);
        return new(unreserved.Count == usual.Count ? unreserved : usual, points);
    }
}
