using System.Security.Cryptography;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Marking;

/// <summary>An essay that a learner handed in for an assignment.</summary>
/// <param name="Item">The question as it was asked.</param>
/// <param name="Grade">The grade in force.</param>
/// <param name="Mark">The newest mark of this answer; null if there is none.</param>
public sealed record SubmittedEssay(AssignedAttempt Assigned, AttemptItem Item, Grade Grade, EssayMark? Mark)
{
    public Guid AttemptId => Assigned.AttemptId;

    public bool IsWaiting => Grade.IsPending;
}

/// <summary>Finds the essays of an assignment, their texts and their rubric. The caller has checked the user's access.</summary>
internal sealed class SubmittedEssays(KafkaQuizDbContext database, IDatabaseReader reader, ShownVariants variants, CurrentCourse course)
{
    /// <summary>
    /// The essays of the class's learners that are not blank. Their order is stable, and follows neither the roster nor the time of
    /// handing in, which would give away whose they are.
    /// </summary>
    /// <param name="questionId">Only those of this question; null for all.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    public async Task<List<SubmittedEssay>> ListAsync(Guid assignmentId, string? questionId, CancellationToken cancellationToken)
    {
        var grades = database.Set<Grade>();
        var query =
            from assigned in database.Set<AssignedAttempt>()
            where assigned.AssignmentId == assignmentId && assigned.HandedInAt != null
            join member in database.EnrolledLearners() on assigned.MemberId equals member.Id
            join item in database.Set<AttemptItem>() on assigned.AttemptId equals item.AttemptId
            where questionId == null || item.QuestionId == questionId
            join grade in grades on new { item.AttemptId, item.Position } equals new { grade.AttemptId, grade.Position }
            where grades.Any(first => first.AttemptId == grade.AttemptId && first.Position == grade.Position
                && first.IsPending && first.Sequence == grade.Sequence)
            where !grades.Any(later => later.AttemptId == grade.AttemptId && later.Position == grade.Position
                && later.Revision > grade.Revision)
            select new { Assigned = assigned, Item = item, Grade = grade };
        var rows = await query.AsNoTracking().ToListAsync(cancellationToken);
        var marks = await (
            from assigned in database.Set<AssignedAttempt>()
            where assigned.AssignmentId == assignmentId
            join mark in database.Set<EssayMark>() on assigned.AttemptId equals mark.AttemptId
            select mark).AsNoTracking().ToDictionaryAsync(mark => (mark.AttemptId, mark.Position, mark.Sequence), cancellationToken);
        var essays = rows.Select(row => new SubmittedEssay(
            row.Assigned, row.Item, row.Grade, marks.GetValueOrDefault((row.Grade.AttemptId, row.Grade.Position, row.Grade.Sequence))));
        return [.. essays.OrderBy(essay => BitConverter.ToUInt64(SHA256.HashData(essay.AttemptId.ToByteArray())))];
    }

    /// <summary>The essays as their learners saw them, with the answers and the marks.</summary>
    public async Task<List<RunItem>> ReadAsync(IReadOnlyList<SubmittedEssay> essays, CancellationToken cancellationToken)
    {
        var shown = await VariantsAsync([.. essays.Select(essay => essay.Item)], cancellationToken);
        var items = new List<RunItem>(essays.Count);
        foreach (var (essay, variant) in essays.Zip(shown))
        {
            var grade = essay.Grade;
            string stored = await database.Set<ResponseEntry>()
                .Where(entry => entry.AttemptId == grade.AttemptId && entry.Position == grade.Position && entry.Sequence == grade.Sequence)
                .Select(entry => entry.Value)
                .SingleOrDefaultAsync(cancellationToken) ?? "";
            var response = Response.TryParse(stored, out var parsed) ? parsed : Response.Empty;
            items.Add(new RunItem(grade.Position, variant, response, grade.Sequence, grade, []) { Mark = essay.Mark });
        }

        return items;
    }

    public ValueTask<IReadOnlyList<QuestionVariant>> VariantsAsync(IReadOnlyList<AttemptItem> items, CancellationToken cancellationToken) =>
        reader.ReadAsync(state => variants.OfAsync(items, course.Content, state), cancellationToken);

    /// <summary>The stored rubric, tracked so that a transaction can change it; null before the first mark or change.</summary>
    public Task<EssayRubric?> FindRubricAsync(Guid assignmentId, string questionId, CancellationToken cancellationToken) =>
        database.Set<EssayRubric>().AsTracking()
            .SingleOrDefaultAsync(rubric => rubric.AssignmentId == assignmentId && rubric.QuestionId == questionId, cancellationToken);

    /// <summary>The stored rubric, or else that of the question as the first of the essays showed it.</summary>
    /// <param name="essays">Of one question; at least one.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    public async Task<EssayRubric> ReadRubricAsync(IReadOnlyList<SubmittedEssay> essays, CancellationToken cancellationToken)
    {
        var first = essays.MinBy(essay => essay.Assigned.HandedInAt)!;
        var (assignmentId, questionId) = (first.Assigned.AssignmentId, first.Item.QuestionId);
        var stored = await database.Set<EssayRubric>().AsNoTracking()
            .SingleOrDefaultAsync(rubric => rubric.AssignmentId == assignmentId && rubric.QuestionId == questionId, cancellationToken);
        if (stored is not null) return stored;

        // Without the assignment's points: the rubric was written for those of the question.
        var asWritten = new AttemptItem { ContentHash = first.Item.ContentHash, Seed = first.Item.Seed };
        var variant = (EssayVariant)(await VariantsAsync([asWritten], cancellationToken))[0];
        int ownPoints = (int)Math.Round(variant.Points * 100);
        var entries = variant.Rubric.Select((item, index) => new RubricEntry(index + 1, item.Text.Ko, item.Text.En, item.Points));
        return new EssayRubric
        {
            AssignmentId = assignmentId,
            QuestionId = questionId,
            Items = RubricEntry.WriteList(entries),
            OutOf = variant.Rubric.Count > 0 ? ownPoints : first.Item.Points ?? ownPoints,
            NextItemId = variant.Rubric.Count + 1,
        };
    }
}
