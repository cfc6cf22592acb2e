using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Regrading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Rejected;

/// <summary>The rejected typed answers of an assignment, without the learners' names.</summary>
/// <param name="Seat">Who is looking.</param>
/// <param name="Assignment">The quiz or exam.</param>
/// <param name="Questions">Those with a near miss first.</param>
public sealed record RejectedAnswerList(ClassSeat Seat, Assignment Assignment, IReadOnlyList<RejectedQuestion> Questions);

/// <summary>The rejected answers to one question.</summary>
/// <param name="Sample">One of the variants that were shown.</param>
/// <param name="Groups">Near misses first.</param>
/// <param name="Accepted">The class's regrades in force that accept an answer to it.</param>
/// <param name="EditableFields">The fields to whose key the user may add an answer.</param>
public sealed record RejectedQuestion(
    QuestionVariant Sample, IReadOnlyList<RejectedGroup> Groups, IReadOnlyList<RegradeRun> Accepted, IReadOnlyList<string> EditableFields);

/// <summary>Unlike the item analysis, this reads every submitted attempt of a learner, since any of them may count.</summary>
internal sealed class ListRejectedAnswers(
    ClassAccess access,
    AssignedWorks works,
    IDatabaseReader database,
    PublishedBanks published,
    BankAccess banks,
    ShownVariants variants,
    ExamineeKeys keys)
{
    /// <returns>Null if there is no such assignment, or the user is not on its staff.</returns>
    public async Task<RejectedAnswerList?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        if (await works.FindAsync(seat, assignmentId, cancellationToken) is not { } assignment) return null;

        var asked = await database.ReadAsync(state => DecisionReads.AskedAsync(state, assignmentId), cancellationToken);
        var ids = asked.Select(version => version.QuestionId).Except(await keys.WithheldAsync(user, cancellationToken)).ToList();
        var content = await published.ForClassAsync(classId, [.. ids.Where(OwnQuestion.IsOwn)], cancellationToken);
        var editable = (await banks.ListAsync(user, cancellationToken)).Where(bank => bank.CanEdit).Select(bank => bank.Key).ToList();
        var regrades = await database.ReadAsync(state => DecisionReads.RegradesAsync(state, assignmentId), cancellationToken);

        var questions = new List<RejectedQuestion>();
        foreach (string id in ids.Order(StringComparer.Ordinal))
        {
            if (content.Question(id) is not { } question || !RejectedAnswers.AppliesTo(question.Kind)) continue;
            var answers = await database.ReadAsync(state => ReadAnswersAsync(state, assignmentId, id, content), cancellationToken);
            var accepted = regrades.FindAll(run => run.Subject == id && run.ClassId == classId && run.Mode == RegradeMode.Accepted);
            var entries = accepted.Select(run => AcceptedEntry.Parse(run.Accepted)).OfType<AcceptedEntry>();
            var groups = RejectedAnswers.Group(answers, [.. entries]);
            if (groups.Count + accepted.Count == 0) continue;

            bool canEdit = OwnQuestion.IsOwn(id) && editable.Contains(OwnQuestion.GetBankKey(id));
            var sample = answers.Count > 0 ? answers[0].Variant : question.Vary(0);
            questions.Add(new(sample, groups, accepted, canEdit ? AcceptAnswer.GetListFields(question) : []));
        }

        return new(seat, assignment, [.. questions.OrderByDescending(question => question.Groups.Any(group => group.IsNearMiss))]);
    }

    private async ValueTask<List<(QuestionVariant Variant, Response Response, Fraction Share)>> ReadAnswersAsync(
        IReadTransaction state, Guid assignmentId, string questionId, CourseContent content)
    {
        var answers = await DecisionReads.AnswersAsync(state, assignmentId, questionId);
        answers.RemoveAll(answer => answer.Value is null or Erasure.ErasedAnswer || Fraction.Parse(answer.Grade.Fraction) == Fraction.One);
        var items = answers.ConvertAll(answer =>
            new AttemptItem { ContentHash = answer.Grade.KeyHash ?? answer.ContentHash, Seed = answer.Seed });
        var keysInForce = await variants.OfAsync(items, content, state);
        return [.. answers.Zip(keysInForce, (answer, key) => (key, ParseResponse(answer.Value!), Fraction.Parse(answer.Grade.Fraction)))];
    }

    private static Response ParseResponse(string json) => Response.TryParse(json, out var response) ? response : Response.Empty;
}
