using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades;

namespace KafkaQuiz.Web.Features.Grades.Marking;

/// <summary>A mark as the marker entered it.</summary>
/// <param name="Items">Ids of the rubric items that apply.</param>
/// <param name="Points">Added to the items' points; may be negative or empty.</param>
/// <param name="Comment">For the learner.</param>
/// <param name="Revision">The revision of the essay's grade that the marker saw.</param>
public sealed record MarkForm(IReadOnlyList<int> Items, string? Points, string? Comment, int Revision);

/// <summary>Marks one essay, unless its grade has changed since the marker read it.</summary>
internal sealed class SaveMark(
    ReadMarking marking, SubmittedEssays essays, KafkaQuizDbContext database, AnswerGrades grades,
    TimeProvider time)
{
    /// <summary>The key of the error that says that somebody else was first.</summary>
    public const string Conflict = "revision";

    private const int MaxAdjustment = 10_000;

    /// <returns>The question as it was before the mark.</returns>
    public async Task<ClassAnswer<MarkingSheet>> HandleAsync(
        ClaimsPrincipal user, EssayRoute route, Guid attemptId, MarkForm form, CancellationToken cancellationToken)
    {
        if (await marking.SheetAsync(user, route, ClassAct.Oversee, cancellationToken) is not { } sheet) return new Missing();
        if (sheet.Essays.FirstOrDefault(found => found.AttemptId == attemptId) is not { } essay) return new Missing();

        var saved = await database.InOneTransactionAsync(
            () => WriteAsync(sheet, essay, form, user.UserId(), cancellationToken), cancellationToken);
        if (!saved.IsDone) return saved.ToRefusal<MarkingSheet>();

        return sheet;
    }

    /// <returns>The user whose essay it is.</returns>
    private async Task<ClassAnswer<Guid>> WriteAsync(
        MarkingSheet sheet, SubmittedEssay essay, MarkForm form, Guid marker, CancellationToken cancellationToken)
    {
        var statements = new ContextStatements(database);
        var answer = await RegradeReads.AnswerAsync(statements, essay.AttemptId, essay.Item.Position);
        if (answer?.SubmittedAt is null) return new Missing();

        var storedRubric = await essays.FindRubricAsync(sheet.Assignment.Id, sheet.QuestionId, cancellationToken);
        var mark = new EssayMark
        {
            AttemptId = essay.AttemptId,
            Position = essay.Item.Position,
            Sequence = answer.Grade.Sequence,
            MarkedBy = marker,
            MarkedAt = time.GetUtcNow(),
        };
        if (Fill(mark, form, storedRubric ?? sheet.Rubric) is { Count: > 0 } errors) return errors;

        var current = await database.Set<EssayMark>().AsTracking()
            .SingleOrDefaultAsync(row => row.AttemptId == mark.AttemptId && row.Position == mark.Position, cancellationToken);
        // Sent twice, or saved without a change.
        if (current is not null && current.Concerns(answer.Grade) && AreSame(current, mark)) return answer.LearnerId;
        if (answer.Grade.Revision != form.Revision) return ConflictErrors();

        if (storedRubric is null) database.Add(sheet.Rubric);
        if (current is null) database.Add(mark);
        else database.Entry(current).CurrentValues.SetValues(mark);
        await database.SaveChangesAsync(cancellationToken);

        // Even if the points stay, the new revision tells another marker that the mark has changed.
        var derived = await grades.ReadDecisions(statements).DeriveAsync(answer);
        await grades.AppendAsync(statements, answer, derived, GradeReasons.Mark, marker, mark.MarkedAt);
        return answer.LearnerId;
    }

    private static bool AreSame(EssayMark first, EssayMark second) =>
        (first.Items, first.Adjustment, first.Comment) == (second.Items, second.Adjustment, second.Comment);

    private static FormErrors ConflictErrors() => new(Conflict, T(
        "이 답안을 연 뒤에 점수가 바뀌어 저장하지 않았습니다. 현재 채점 결과를 확인하세요. 다시 저장하면 덮어씁니다.",
        "Not saved: this answer's grade has changed since you opened it. Check the current mark; saving again replaces it."));

    /// <summary>Reads the form into the mark.</summary>
    private static FormErrors Fill(EssayMark mark, MarkForm form, EssayRubric rubric)
    {
        var errors = new FormErrors();
        var items = RubricEntry.ReadList(rubric.Items).Where(item => form.Items.Contains(item.Id)).ToList();
        if (items.Count != form.Items.Distinct().Count())
            errors["items"] = T("선택한 항목이 채점 기준에 없습니다. 다시 선택해 주세요.", "A ticked item is not in the rubric any more. Choose again.");

        mark.Comment = Remark.Read(form.Comment);
        if (Remark.Fault(mark.Comment, EssayMark.CommentMaxLength) is { } fault) errors["comment"] = fault;

        decimal? adjustment = string.IsNullOrWhiteSpace(form.Points) ? rubric.StartingPoints() : TypedNumber.Points(form.Points);
        if (CheckPoints(form, adjustment, items, rubric) is { } problem) errors["points"] = problem;
        if (errors.Count > 0) return errors;

        mark.Adjustment = (int)(adjustment!.Value * 100);
        mark.OutOf = rubric.OutOf;
        mark.Apply(items);
        return errors;
    }

    private static string? CheckPoints(MarkForm form, decimal? adjustment, List<RubricEntry> items, EssayRubric rubric)
    {
        decimal outOf = rubric.OutOf / 100m;
        decimal start = rubric.StartingPoints();

        // An empty form is more likely a slip of the keyboard than a zero.
        if (start == 0 && form.Items.Count == 0 && string.IsNullOrWhiteSpace(form.Points))
            return T("채점 기준을 선택하거나 점수를 입력하세요. 0점이면 0을 입력합니다.", "Tick a rubric item or enter points. For no points, enter 0.");
        if (adjustment is not { } points || Math.Abs(points) > MaxAdjustment || decimal.Round(points, 2) != points)
            return T("소수 둘째 자리까지의 숫자를 입력하세요.", "Enter a number with at most two decimals.");

        // Rubric items alone are capped, but a typed number that leaves the range is a mistake.
        decimal total = items.Sum(item => item.Points) + points;
        if (points == 0 || points == start || (total >= 0 && total <= outOf)) return null;
        return T($"합계가 {total:0.##}점입니다. 0점에서 {outOf:0.##}점 사이여야 합니다.", $"The total is {total:0.##}. It must be from 0 to {outOf:0.##}.");
    }
}
