using System.Security.Claims;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Marking;

/// <summary>How far the marking of one question is.</summary>
/// <param name="Id">The question's full id.</param>
/// <param name="Ask">What it asks.</param>
/// <param name="Essays">Answers that are not blank.</param>
/// <param name="Waiting">Those of them that are not marked yet.</param>
public sealed record EssayQuestionProgress(string Id, LocalizedText Ask, int Essays, int Waiting);

/// <summary>The essay questions of an assignment that somebody has answered.</summary>
public sealed record MarkingOverview(ClassSeat Seat, Assignment Assignment, IReadOnlyList<EssayQuestionProgress> Questions);

/// <summary>One question of an assignment, with every learner's essay.</summary>
/// <param name="Seat">Who marks.</param>
/// <param name="Rubric">May not be stored yet.</param>
/// <param name="Essays">At least one.</param>
public sealed record MarkingSheet(ClassSeat Seat, Assignment Assignment, EssayRubric Rubric, IReadOnlyList<SubmittedEssay> Essays)
{
    public string QuestionId => Rubric.QuestionId;

    /// <summary>The first waiting essay after an attempt's, going round to the start; null if no other waits.</summary>
    public SubmittedEssay? NextWaiting(Guid? after)
    {
        var later = Essays.SkipWhile(essay => essay.AttemptId != after);
        return later.Concat(Essays).FirstOrDefault(essay => essay.IsWaiting && essay.AttemptId != after);
    }

    /// <summary>How many marks use a rubric item.</summary>
    public int CountUses(int itemId) =>
        Essays.Count(essay => essay.Mark is { } mark && RubricEntry.ReadList(mark.Items).Any(entry => entry.Id == itemId));
}

/// <summary>Reads what there is to mark, for the staff of the class. Every use case of this feature begins here.</summary>
internal sealed class ReadMarking(ClassAccess access, AssignedWorks works, ClassMembers members, SubmittedEssays essays, ExamineeKeys keys)
{
    /// <returns>Null if there is no such assignment, or the user may not see it.</returns>
    public async Task<MarkingOverview?> OverviewAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        if (await works.FindAsync(seat, assignmentId, cancellationToken) is not { } assignment) return null;
        var withheld = await keys.WithheldAsync(user, cancellationToken);
        var byQuestion = (await essays.ListAsync(assignmentId, null, cancellationToken))
            .GroupBy(essay => essay.Item.QuestionId)
            .Where(question => !withheld.Contains(question.Key))
            .OrderBy(question => question.Key, StringComparer.Ordinal)
            .ToList();
        var samples = await essays.VariantsAsync(byQuestion.ConvertAll(question => question.First().Item), cancellationToken);
        var questions = byQuestion.Zip(samples, (question, sample) =>
            new EssayQuestionProgress(question.Key, sample.Ask, question.Count(), question.Count(essay => essay.IsWaiting)));
        return new(seat, assignment, [.. questions]);
    }

    /// <returns>Null if nobody has handed in such an essay, or the user may not do this.</returns>
    public async Task<MarkingSheet?> SheetAsync(ClaimsPrincipal user, EssayRoute route, ClassAct act, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, route.Id, act, cancellationToken) is not { } seat) return null;
        if (await works.FindAsync(seat, route.Assignment, cancellationToken) is not { } assignment) return null;
        if (await keys.WithholdsAsync(user, route.QuestionId, cancellationToken)) return null;
        var submitted = await essays.ListAsync(assignment.Id, route.QuestionId, cancellationToken);
        return submitted.Count == 0 ? null : new(seat, assignment, await essays.ReadRubricAsync(submitted, cancellationToken), submitted);
    }

    /// <summary>The class's members by their id; nobody if the marker does not want to see names.</summary>
    public async Task<IReadOnlyDictionary<Guid, MemberEntry>> AuthorsAsync(
        MarkingSheet sheet, bool isAnonymous, CancellationToken cancellationToken)
    {
        var entries = isAnonymous ? [] : await members.OfAsync(sheet.Seat.Class.Id, cancellationToken);
        return entries.ToDictionary(entry => entry.Member.Id);
    }
}
