using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Exams.Releases;

/// <summary>Finds the private questions of an exam that learners of any class can read in the results of other assignments.</summary>
internal sealed class ReleasedQuestions(KafkaQuizDbContext database, IDatabaseReader reader, TimeProvider time)
{
    /// <summary>Stands for a learner who has no exam of their own ahead, and so sees the most.</summary>
    private static readonly Guid AnyLearner = Guid.AllBitsSet;

    private readonly Dictionary<Guid, List<string>> _shownByAssignment = [];
    private List<(PendingExam Quiz, ReleaseLevel Level)>? _releasedQuizzes;

    public async Task<HashSet<string>> FindAsync(Assignment exam, CourseContent content, CancellationToken cancellationToken)
    {
        var secret = ExamExposure.ListPrivateQuestions(QuizPlan.Read(exam.Questions), content).Select(question => question.Id).ToHashSet();
        var released = new HashSet<string>();
        if (secret.Count == 0) return released;

        _releasedQuizzes ??= await ReadReleasedQuizzesAsync(cancellationToken);
        foreach (var (quiz, level) in _releasedQuizzes)
        {
            if (quiz.Id == exam.Id || !secret.Any(quiz.MayAsk)) continue;
            if (!_shownByAssignment.TryGetValue(quiz.Id, out var shown))
                _shownByAssignment[quiz.Id] = shown = await ReadShownAsync(quiz, level, cancellationToken);
            released.UnionWith(shown.Where(secret.Contains));
            secret.ExceptWith(shown);
        }

        return released;
    }

    private async Task<List<(PendingExam Quiz, ReleaseLevel Level)>> ReadReleasedQuizzesAsync(CancellationToken cancellationToken)
    {
        var withheld = database.Withheld(time.GetUtcNow());
        var quizzes = await database.Published()
            .Where(quiz => quiz.Kind == AssignmentKind.Quiz && quiz.ReleaseLevel != ReleaseLevel.Score)
            .Where(quiz => !withheld.Any(other => other.Id == quiz.Id))
            .Select(quiz => new { quiz.Id, quiz.ClassId, quiz.Questions, quiz.ReleaseLevel })
            .ToListAsync(cancellationToken);
        return
        [
            .. from quiz in quizzes
               let plan = QuizPlan.Read(quiz.Questions)
               where plan.ExamPool || plan.GetBankReferences().Any()
               select (new PendingExam(quiz.Id, quiz.ClassId, IsDraft: false, plan), quiz.ReleaseLevel ?? ReleaseLevel.Keys),
        ];
    }

    private async Task<List<string>> ReadShownAsync(PendingExam quiz, ReleaseLevel level, CancellationToken cancellationToken)
    {
        var asked = await (
            from attempt in database.Set<AssignedAttempt>()
            where attempt.AssignmentId == quiz.Id && attempt.HandedInAt != null && !attempt.AwaitsMarking
            join member in database.Set<ClassMember>() on attempt.MemberId equals member.Id
            where member.Role == ClassRole.Learner
            join item in database.Set<AttemptItem>() on attempt.AttemptId equals item.AttemptId
            select item.QuestionId).Distinct().ToListAsync(cancellationToken);
        if (asked.Count == 0) return asked;

        var place = new AssignedPlace(quiz.ClassId, quiz.Id, DueAt: null, ClosesAt: null) { ReleaseLevel = level };
        var hidden = await reader.ReadAsync(
            state => QuestionAvailability.HiddenInClassWorkAsync(state, AnyLearner, place, asked, time.GetUtcNow()),
            cancellationToken);
        return asked.FindAll(question => !hidden.Contains(question));
    }
}
