using KafkaQuiz.Assessment;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Checks;

/// <summary>Compares the answers of one quiz with its questions and decisions as they are now.</summary>
internal sealed class AssignmentCheck(
    IReadTransaction database, Assignment assignment, CourseContent content, ShownVariants variants, ShownFigures figures)
{
    private readonly QuizPlan _plan = QuizPlan.Read(assignment.Questions);
    private readonly DecisionsInForce _decisions = new(database, variants, content);

    public async ValueTask<List<GradeDifference>> RunAsync()
    {
        var differences = new List<GradeDifference>();
        foreach (string id in await FindCandidatesAsync())
        {
            var question = content.Question(id);
            string name = Words.QuestionName(id, question?.SampleAsk.Shown());
            var (grades, marks) = await DecisionReads.HistoryAsync(database, assignment.Id, id);
            _decisions.History = (grades.ToLookup(grade => grade.AttemptId), marks.ToLookup(mark => mark.AttemptId));
            _decisions.RepeatedResponses = await DecisionReads.RepeatedResponsesAsync(database, assignment.Id, id);
            var found = await CompareAsync(await DecisionReads.AnswersAsync(database, assignment.Id, id), question);
            differences.AddRange(found.GroupBy(
                row => row.Kind, row => row.Answer, (kind, answers) => new GradeDifference(kind, assignment, id, name, [.. answers])));
        }

        return differences;
    }

    /// <summary>Most questions were never edited or regraded, so their answers need not be read.</summary>
    private async ValueTask<SortedSet<string>> FindCandidatesAsync()
    {
        var asked = await DecisionReads.AskedAsync(database, assignment.Id);
        if (asked.Count == 0) return [];
        var regrades = await _decisions.ReadRegradesAsync(assignment.Id);
        var candidates = new SortedSet<string>(await DecisionReads.RevisedQuestionsAsync(database, assignment.Id), StringComparer.Ordinal);
        foreach (var (id, hash, hundredths) in asked)
        {
            bool isEdited = content.Question(id) is { } question
                && (hash != question.ContentHash || FindNewPoints(question, Fraction.Of(hundredths / 100m ?? question.Points)) is not null);
            if (isEdited || regrades.Contains(id)) candidates.Add(id);
        }

        return candidates;
    }

    private async ValueTask<List<(GradeDifferenceKind Kind, AnswerDifference Answer)>> CompareAsync(
        List<GradedAnswer> answers, Question? question)
    {
        var withCurrentKey = question is null ? null : await PreviewCurrentKeyAsync(question, guessesRewrites: false);
        DecisionsInForce? withGuessedKey = null;
        var found = new List<(GradeDifferenceKind, AnswerDifference)>();
        foreach (var answer in answers)
        {
            var grade = answer.Grade;
            var max = Fraction.Parse(grade.MaxPoints);
            var derived = await _decisions.DeriveAsync(answer);
            if (derived.HasOtherPointsThan(grade)) Add(GradeDifferenceKind.Decision, derived, max);
            if (question is null || withCurrentKey is null) continue;

            if (FindNewPoints(question, max) is { } points) Add(GradeDifferenceKind.Points, derived, points);
            if ((derived.Points.KeyHash ?? answer.ContentHash) == question.ContentHash) continue;
            var regraded = await withCurrentKey.DeriveAsync(answer);
            if (regraded.Points.Share != derived.Points.Share) Add(GradeDifferenceKind.Key, regraded, max);
            if (regraded.Unlike is null || derived.HasOverride) continue;

            withGuessedKey ??= await PreviewCurrentKeyAsync(question, guessesRewrites: true);
            var guessed = await withGuessedKey.DeriveAsync(answer);
            if (guessed.Points.Share != derived.Points.Share) Add(GradeDifferenceKind.Rewritten, guessed, max);

            void Add(GradeDifferenceKind kind, DerivedGrade wanted, Fraction wantedMax)
            {
                var stored = new AnswerScore(grade.IsPending ? null : Fraction.Parse(grade.Fraction) * max, max);
                var expected = new AnswerScore(wanted.IsPending ? null : wanted.Points.Share * wantedMax, wantedMax);
                found.Add((kind, new AnswerDifference(grade.AttemptId, grade.Position, stored, expected)));
            }
        }

        return found;
    }

    private async ValueTask<DecisionsInForce> PreviewCurrentKeyAsync(Question question, bool guessesRewrites)
    {
        var run = new RegradeRun { Subject = question.Id, ContentHash = question.ContentHash, At = DateTimeOffset.MaxValue };

        // A typo fixed along with the key must not hide the difference. The regrade itself asks whether the meaning is the same.
        run.AllowsRewording = true;
        var figure = question.Info.IsOwn ? await AttemptLookups.FindFiguresAsync(database, question.ContentHash) : figures.Of(question);
        var judge = new AnswerJudge(run, question, figure) { GuessesRewrites = guessesRewrites };
        return new DecisionsInForce(database, variants, content)
        {
            Applying = judge,
            History = _decisions.History,
            RepeatedResponses = _decisions.RepeatedResponses,
        };
    }

    /// <returns>What a new attempt would give for the question; null if it could give the same, or would not ask it.</returns>
    private Fraction? FindNewPoints(Question question, Fraction asked)
    {
        // A question can be drawn for its section and for its chapter, with different points.
        var entries = _plan.Picked.Contains(question.Id)
            ? [question.Id]
            : _plan.Parts.Select(part => part.Scope).Where(IsDrawnFrom).OrderByDescending(scope => scope.Length).ToList();
        var possible = entries.ConvertAll(entry => Fraction.Of(decimal.Round(_plan.Points.GetValueOrDefault(entry, question.Points), 2)));
        return possible.Count == 0 || possible.Contains(Fraction.Of(decimal.Round(asked.ToDecimal(), 2))) ? null : possible[0];

        bool IsDrawnFrom(string scope) =>
            question.Id.StartsWith(scope + "/", StringComparison.Ordinal) || question.Id.StartsWith(scope + ".", StringComparison.Ordinal);
    }
}
