using System.Security.Claims;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Marking;

/// <summary>A rubric item as it was typed.</summary>
/// <param name="Id">Null for a new item.</param>
/// <param name="Text">Empty removes the item.</param>
/// <param name="Points">Negative for a deduction.</param>
public sealed record RubricRow(int? Id, string? Text, string? Points);

/// <summary>A whole rubric as it was typed.</summary>
/// <param name="Rows">In their order.</param>
/// <param name="Revision">The revision that the editing began from.</param>
public sealed record RubricForm(IReadOnlyList<RubricRow> Rows, int Revision);

/// <summary>Changes an assignment's rubric for one question and, in the same transaction, every mark that used a changed item.</summary>
internal sealed class ChangeRubric(
    ReadMarking marking, SubmittedEssays essays, KafkaQuizDbContext database, AnswerGrades grades,
    LongWriteGuard longWrites, TimeProvider time)
{
    /// <returns>The number of essays whose points changed.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(
        ClaimsPrincipal user, EssayRoute route, RubricForm form, CancellationToken cancellationToken)
    {
        if (await marking.SheetAsync(user, route, ClassAct.Manage, cancellationToken) is not { } sheet) return new Missing();
        var changed = await database.InOneTransactionAsync(
            () => WriteAsync(sheet, form, user.UserId(), cancellationToken), cancellationToken);
        if (changed is not List<Guid> learners) return changed.ToRefusal<int>();

        return learners.Count;
    }

    /// <returns>The author of each essay whose points changed.</returns>
    private async Task<ClassAnswer<List<Guid>>> WriteAsync(
        MarkingSheet sheet, RubricForm form, Guid by, CancellationToken cancellationToken)
    {
        if (await database.CheckGradeLockAsync(sheet.Seat.Class.Id, cancellationToken) is { } locked) return locked;
        var stored = await essays.FindRubricAsync(sheet.Assignment.Id, sheet.QuestionId, cancellationToken);
        // A copy, since the transaction may run again.
        var rubric = stored ?? (EssayRubric)database.Entry(sheet.Rubric).CurrentValues.ToObject();

        var errors = new FormErrors();
        var items = ReadItems(form, rubric, errors);
        if (errors.Count > 0) return errors;
        string written = RubricEntry.WriteList(items);
        if (written == rubric.Items) return new List<Guid>();
        if (form.Revision != rubric.Revision)
        {
            return new FormErrors(SaveMark.Conflict, T(
                "이 페이지를 연 뒤에 채점 기준이 바뀌어 저장하지 않았습니다. 현재 기준을 확인하세요. 다시 저장하면 덮어씁니다.",
                "Not saved: the rubric has changed since you opened it. Check the current one; saving again replaces it."));
        }

        if (stored is null) database.Add(rubric);
        rubric.Items = written;
        rubric.Revision++;
        rubric.NextItemId = items.Select(item => item.Id + 1).Append(rubric.NextItemId).Max();
        return await UpdateMarksAsync(sheet.Seat.Class, rubric, items, by, cancellationToken);
    }

    private async Task<ClassAnswer<List<Guid>>> UpdateMarksAsync(
        Classroom classroom, EssayRubric rubric, List<RubricEntry> items, Guid by, CancellationToken cancellationToken)
    {
        // Also those of removed members, who may be restored.
        var marks = await (
            from assigned in database.Set<AssignedAttempt>()
            where assigned.AssignmentId == rubric.AssignmentId
            join item in database.Set<AttemptItem>() on assigned.AttemptId equals item.AttemptId
            where item.QuestionId == rubric.QuestionId
            join mark in database.Set<EssayMark>() on new { item.AttemptId, item.Position } equals new { mark.AttemptId, mark.Position }
            select mark).AsNoTracking().ToListAsync(cancellationToken);

        // Other writers wait for this, so each combination of items is compared once, and only changed marks are tracked.
        var changed = new List<(EssayMark Mark, List<RubricEntry> Items)>();
        foreach (var alike in marks.GroupBy(mark => mark.Items, StringComparer.Ordinal))
        {
            var usedIds = RubricEntry.ReadList(alike.Key).Select(entry => entry.Id).ToHashSet();
            var used = items.FindAll(item => usedIds.Contains(item.Id));
            if (RubricEntry.WriteList(used) != alike.Key) changed.AddRange(alike.Select(mark => (mark, used)));
        }

        if (await longWrites.CheckItemsAsync(classroom, changed.Count, cancellationToken) is { } refusal)
        {
            database.ChangeTracker.Clear();
            return refusal;
        }

        foreach (var (mark, used) in changed)
        {
            database.Attach(mark);
            mark.Apply(used);
        }

        await database.SaveChangesAsync(cancellationToken);
        var statements = new ContextStatements(database);
        var decisions = grades.ReadDecisions(statements);
        var now = time.GetUtcNow();
        var learners = new List<Guid>();
        foreach (var (mark, _) in changed)
        {
            if (await RegradeReads.AnswerAsync(statements, mark.AttemptId, mark.Position) is not { SubmittedAt: not null } answer) continue;
            var derived = await decisions.DeriveAsync(answer);
            if (!derived.DiffersFrom(answer.Grade)) continue;
            await grades.AppendAsync(statements, answer, derived, GradeReasons.Rubric, by, now);
            learners.Add(answer.LearnerId);
        }

        return learners;
    }

    private static List<RubricEntry> ReadItems(RubricForm form, EssayRubric rubric, FormErrors errors)
    {
        var current = RubricEntry.ReadList(rubric.Items).ToDictionary(item => item.Id);
        var items = new List<RubricEntry>();
        int nextId = rubric.NextItemId;
        foreach (var (index, row) in form.Rows.Index())
        {
            string text = Remark.Read(row.Text);
            if (text.Length == 0 && (row.Id is not null || string.IsNullOrWhiteSpace(row.Points))) continue;
            if (text.Length == 0) errors[$"text-{index}"] = T("채점 기준을 입력하세요.", "Enter a description.");
            else if (Remark.Fault(text, RubricItem.MaxTextLength) is { } fault) errors[$"text-{index}"] = fault;

            if (TypedNumber.Points(row.Points ?? "") is not { } points || !RubricItem.AllowsPoints(points))
            {
                errors[$"points-{index}"] = T(
                    $"-{RubricItem.MaxPoints}에서 {RubricItem.MaxPoints} 사이의 숫자를 소수 둘째 자리까지 입력하세요.",
                    $"Enter a number from -{RubricItem.MaxPoints} to {RubricItem.MaxPoints}, with at most two decimals.");
                continue;
            }

            if (row.Id is not { } id || !current.Remove(id, out var before))
            {
                items.Add(new RubricEntry(nextId++, text, text, points));
                continue;
            }

            // A text that was left as it is keeps its translation.
            var item = text == Remark.Read(before.Shown()) ? before : before with { Ko = text, En = text };
            items.Add(points == before.Points ? item : item with { Points = points });
        }

        if (items.Count > RubricItem.MaxCount)
            errors[""] = T($"채점 기준은 {RubricItem.MaxCount}개까지 둘 수 있습니다.", $"A rubric can have up to {RubricItem.MaxCount} items.");
        return items;
    }
}
