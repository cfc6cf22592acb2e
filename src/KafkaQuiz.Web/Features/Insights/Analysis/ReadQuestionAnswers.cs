using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Insights.Analysis;

/// <summary>
/// Reads the answers to a question from one state of the database: <see cref="CountedAnswers"/> knows from the last look which attempts asked it and what they earned elsewhere.
/// </summary>
internal sealed class ReadQuestionAnswers(IDatabaseReader database, CountedAnswers counted, CurrentCourse course, PublishedBanks banks, ShownVariants variants, TimeProvider time)
{
    /// <param name="questionId">Full id; also of a question that left the course.</param>
    /// <param name="source">Which answers.</param>
    /// <param name="rule">Which attempt of each learner.</param>
    /// <param name="assignment">Whose answers alone are read; null for those of the whole server.</param>
    /// <param name="version">Beginning of a content hash; null for the present version, or the newest that was answered.</param>
    /// <param name="cancellationToken">Withdraws the reading before it begins.</param>
    /// <returns>Null where there is no such question or version.</returns>
    public async ValueTask<QuestionAnswers?> HandleAsync(
        string questionId, AnswerSource source, AttemptRule rule, Assignment? assignment, string? version, CancellationToken cancellationToken)
    {
        var content = course.Content;
        if (OwnQuestion.IsOwn(questionId))
        {
            // The analysis of the whole server is open to every instructor, so it has no private question.
            if (assignment is null) return null;
            content = await banks.ForPlanAsync(assignment.ClassId, QuizPlan.Read(assignment.Questions), cancellationToken);
        }

        return await database.ReadAsync(state => ReadAsync(state, content, questionId, source, rule, assignment, version), cancellationToken);
    }

    private async ValueTask<QuestionAnswers?> ReadAsync(
        IReadTransaction state, CourseContent content, string questionId, AnswerSource source, AttemptRule rule, Assignment? assignment, string? version)
    {
        var attempts = await AttemptsAsync(state, source, rule, assignment, AskedVersion.ChapterOf(questionId));
        var submitted = attempts.ToDictionary(attempt => attempt.Id, attempt => attempt.SubmittedAt);
        var given = await QuestionReads.InForceAsync(state, questionId, attempts);
        var current = content.Question(questionId);
        if (current is null && given.Count == 0) return null;

        var marks = new ChapterAnswers(attempts, source, rule);
        var versions = Versions(current, given.Values.ToLookup(answer => answer.ContentHash, answer => submitted[answer.Attempt]), marks);
        if (Choose(versions, assignment, version) is not { } chosen) return null;
        var answers = marks.Of(chosen.ContentHash);
        AnswerToQuestion[] of = [.. answers?.Attempts.Select(attempt => given[marks.Attempt(attempt)]) ?? []];
        var shown = await variants.OfAsync([.. of.Select(answer => new AttemptItem { ContentHash = answer.ContentHash, Seed = answer.Seed })], content, state);
        // Thousands chose the same.
        var responses = of.Select(answer => answer.Value ?? "").Distinct(StringComparer.Ordinal)
            .ToDictionary(value => value, value => Response.TryParse(value, out var response) ? response : Response.Empty, StringComparer.Ordinal);
        return new(
            questionId, source, chosen.IsCurrent ? current : null, chosen, versions, answers,
            [.. of.Select((answer, at) => new ShownAnswer(
                answers!.Attempts[at], shown[at], responses[answer.Value ?? ""],
                answers.Marks[at] / answers.Max, marks.Share(answers.Attempts[at]), submitted[answer.Attempt]))])
        {
            Assignment = assignment,
            Rule = rule,
        };
    }

    /// <summary>Everybody who may have been asked the question, with all that they earned in the same quizzes or practices.</summary>
    private ValueTask<List<CountedAttempt>> AttemptsAsync(IReadTransaction state, AnswerSource source, AttemptRule rule, Assignment? assignment, int chapter) => (assignment, source) switch
    {
        ({ Id: var id }, _) => counted.OfAssignmentAsync(state, id, rule),
        (_, AnswerSource.Quizzes) => counted.OfQuizzesAsync(state, chapter, time.GetUtcNow(), rule),
        _ => counted.OfPracticesAsync(state, chapter, rule),
    };

    private static QuestionVersion? Choose(List<QuestionVersion> versions, Assignment? assignment, string? version) => version is null or ""
        // What a class was asked may be older than the bank.
        ? (assignment is null ? null : versions.Find(one => one.Item is not null)) ?? versions[0]
        : versions.Find(one => one.ContentHash.StartsWith(version, StringComparison.Ordinal));

    /// <param name="current">The question as the banks have it; null for one that left the course.</param>
    /// <param name="submitted">By content hash: when it was answered.</param>
    /// <param name="marks">What the answers earned.</param>
    private static List<QuestionVersion> Versions(Question? current, ILookup<string, DateTimeOffset> submitted, ChapterAnswers marks)
    {
        var answered = submitted.Select(version => new QuestionVersion(version.Key, version.Key == current?.ContentHash, marks.FiguresAlone(version.Key), version.Min(), version.Max())).ToList();
        if (current is not null && !answered.Any(version => version.IsCurrent)) answered.Add(new(current.ContentHash, true, null, null, null));
        return [.. answered.OrderByDescending(version => version.IsCurrent).ThenByDescending(version => version.Last)];
    }
}
