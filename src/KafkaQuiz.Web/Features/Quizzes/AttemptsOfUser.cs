using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>A user's attempts as the accounts see them: handed over by a guest, exported with all answers and the grades that may be told.</summary>
internal sealed class AttemptsOfUser(
    KafkaQuizDbContext database, IDatabaseReader reader, ShownVariants variants, CurrentCourse course, TimeProvider time) : IGuestWork, IPersonalData
{
    public string Name => "attempts";

    public async Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken)
    {
        await database.Set<Attempt>().Where(attempt => attempt.LearnerId == guest)
            .ExecuteUpdateAsync(set => set.SetProperty(attempt => attempt.LearnerId, account), cancellationToken);
        await ProgressWrites.MoveAsync(database, guest, account, cancellationToken);
        var statements = new ContextStatements(database);
        foreach (var flags in await QuestionFlags.ReadByAttemptAsync(statements, guest))
        {
            foreach (int position in flags) await QuestionFlags.SetAsync(statements, account, flags.Key, position, isFlagged: true);
        }
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var attempts = await database.Set<Attempt>().AsNoTracking().Where(attempt => attempt.LearnerId == user)
            .OrderBy(attempt => attempt.StartedAt).ToListAsync(cancellationToken);
        var ids = database.Set<Attempt>().Where(attempt => attempt.LearnerId == user).Select(attempt => attempt.Id);
        var items = await database.Set<AttemptItem>().AsNoTracking().Where(item => ids.Contains(item.AttemptId)).ToListAsync(cancellationToken);
        var answers = await database.Set<ResponseEntry>().AsNoTracking().Where(entry => ids.Contains(entry.AttemptId)).ToListAsync(cancellationToken);
        var grades = await database.Set<Grade>().AsNoTracking().Where(grade => ids.Contains(grade.AttemptId)).ToListAsync(cancellationToken);
        // Of a checked question the last answer is the one that was graded. What was tried behind it is told apart.
        var practices = attempts.Where(attempt => attempt.Feedback == FeedbackTiming.Each).Select(attempt => attempt.Id).ToHashSet();
        var graded = grades.Where(grade => grade.Sequence > 0 && practices.Contains(grade.AttemptId)).ToLookup(grade => (grade.AttemptId, grade.Position), grade => grade.Sequence);
        var answersOf = answers.ToLookup(entry => (entry.AttemptId, IsTry: graded[(entry.AttemptId, entry.Position)].Any(sequence => entry.Sequence > sequence)));
        var now = time.GetUtcNow();
        var held = await HeldResults.AttemptsOf(database, now).Where(id => ids.Contains(id)).ToListAsync(cancellationToken);
        var isHidden = await reader.ReadAsync(state => QuestionAvailability.HiddenInAttemptsAsync(state, user, now), cancellationToken);
        var secret = items.Where(item => isHidden(item.AttemptId, item.QuestionId))
            .Select(item => (item.AttemptId, item.Position)).ToHashSet();
        // Of an exam that was opened again nothing is told before it is handed in once more.
        held.AddRange(attempts.Where(attempt => attempt is { SubmittedAt: null, Feedback: FeedbackTiming.End }).Select(attempt => attempt.Id));
        grades.RemoveAll(grade => held.Contains(grade.AttemptId) || secret.Contains((grade.AttemptId, grade.Position)));
        var scoreOnly = await ReleaseLevels.AttemptsBelow(database, user, ReleaseLevel.Answers).ToHashSetAsync(cancellationToken);
        grades.RemoveAll(grade => scoreOnly.Contains(grade.AttemptId));
        foreach (var attempt in attempts.Where(attempt => held.Contains(attempt.Id))) attempt.Points = null;
        var flags = await reader.ReadAsync(state => QuestionFlags.ReadByAttemptAsync(state, user), cancellationToken);

        // The wording of a question is told only where its grades are.
        var told = items.FindAll(item =>
            !held.Contains(item.AttemptId) && !scoreOnly.Contains(item.AttemptId) && !secret.Contains((item.AttemptId, item.Position)));
        var asked = await reader.ReadAsync(state => variants.OfAsync(told, course.Content, state), cancellationToken);
        var shown = told.Zip(asked).ToDictionary(pair => (pair.First.AttemptId, pair.First.Position), pair => pair.Second);
        var (itemsOf, gradesOf) = (items.ToLookup(item => item.AttemptId), grades.ToLookup(grade => grade.AttemptId));
        return attempts.Select(attempt => new
        {
            Attempt = AttemptSummaryJson.Of(attempt),
            Questions = itemsOf[attempt.Id].OrderBy(item => item.Position).Select(item => new
            {
                item.Position,
                item.QuestionId,
                item.ContentHash,
                item.Seed,
                Text = shown.GetValueOrDefault((attempt.Id, item.Position))?.Ask.Shown(),
            }),
            Answers = Written(answersOf[(attempt.Id, false)], shown),
            Tries = Written(answersOf[(attempt.Id, true)], shown),
            Flagged = flags[attempt.Id].Order(),
            Grades = gradesOf[attempt.Id].OrderBy(grade => grade.Position).ThenBy(grade => grade.Revision)
                .Select(grade => new { grade.Position, grade.Revision, grade.Fraction, grade.MaxPoints, grade.Reason, grade.GradedAt }),
        }).ToList();
    }

    private static IEnumerable<object> Written(
        IEnumerable<ResponseEntry> answers, Dictionary<(Guid Attempt, int Position), QuestionVariant> shown) =>
        from entry in answers
        orderby entry.Position, entry.Sequence
        let variant = shown.GetValueOrDefault((entry.AttemptId, entry.Position))
        select new { entry.Position, entry.Sequence, entry.Value, Text = InWords(variant, entry.Value), entry.GivenAt };

    private static IReadOnlyList<string>? InWords(QuestionVariant? variant, string stored) =>
        variant is not null && Response.TryParse(stored, out var response) ? AnswerWords.Of(variant, response).Texts : null;
}
