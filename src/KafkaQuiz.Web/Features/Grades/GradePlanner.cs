using System.Globalization;
using KafkaQuiz.Sheets.Grades;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>Says what importing a row of a grade file would do. Pure.</summary>
internal sealed class GradePlanner(
    Assignment assignment, GradeRowMatcher learners, Dictionary<Guid, AssignmentStanding> standings, decimal outOf, DateTimeOffset now)
{
    /// <param name="grades">The column with the grades.</param>
    /// <param name="comments">The column with the comments; null for none.</param>
    /// <param name="statedMaximum">The maximum that the user or the file states for this row; null if neither does.</param>
    public PlannedGrade Plan(RosterRow row, GradeColumn grades, GradeColumn? comments, decimal? statedMaximum)
    {
        if (row.Person is not { } person) return new(row, GradePlan.Skip);
        var match = learners.Match(person);
        string cell = row.Others[grades.Index];
        var skipped = new PlannedGrade(row, GradePlan.Skip) { Entry = match.Entry, Typed = cell, Grade = cell };
        if (match.Entry?.Member is not { } member) return skipped with { Note = T("이 수업의 학습자가 아닙니다.", "Not a learner in this class.") };
        if (!member.IsEnrolled()) return skipped with { Note = T("수업에서 내보낸 학습자입니다.", "This learner was removed from the class.") };
        if (GradeValue.Parse(cell).Kind == GradeValueKind.Blank) return skipped with { Note = T("점수가 없습니다.", "No grade.") };

        decimal maximum = statedMaximum ?? outOf;
        if (ImportedGrade.Parse(cell, maximum) is not { } grade) return skipped with { Note = ImportedGrade.NoGrade(cell, maximum) };
        string comment = comments is null ? "" : Remark.Read(row.OthersAsWritten[comments.Index]);
        if (Remark.Fault(comment, AssignmentStanding.CommentMaxLength) is { } error)
            return skipped with { Note = T($"코멘트: {error}", $"Comment: {error}") };

        var standing = standings.GetValueOrDefault(member.Id);
        // What is missing when it has closed counts as 0 already.
        int? before = standing?.Given ?? standing?.Earned ?? (assignment.IsMissing(member, standing, now) ? (int?)0 : null);
        grade = grade with { IsFinal = IsAmbiguousZero(grade, standing) };
        bool hasWork = standing is { Earned: not null };
        bool isSameGrade = grade.IsExcuse ? standing?.Excused == true
            : hasWork ? !grade.Replaces(standing!.Given, standing.Earned)
            : grade.Restates(before);
        bool isSame = isSameGrade && (comment.Length == 0 || comment == standing?.Comment);
        bool isRowSure = !row.Notes.Any(note => note.Cause is RosterCause.Hidden or RosterCause.OpenQuote or RosterCause.Differs);
        return skipped with
        {
            Plan = isSame ? GradePlan.Same : GradePlan.Set,
            Grade = WithMaximum(grade, statedMaximum) ?? cell,
            IsExcuse = grade.IsExcuse,
            Before = before,
            After = grade.Restates(before) ? before : grade.Result,
            Comment = comment,
            IsFinal = grade.IsFinal,
            IsSure = match.IsSure && isRowSure && !grade.IsFinal,
            Note = $"{match.Note} {Explain(grade, standing)}".Trim(),
        };
    }

    /// <summary>Of several grades for one learner, only a person can say which is right.</summary>
    public static void DoubtRepeatedLearners(List<PlannedGrade> rows)
    {
        var contested = rows
            .Where(row => row.Plan != GradePlan.Skip)
            .GroupBy(row => row.Entry!.Member.Id)
            .Where(same => same.DistinctBy(row => row.After).Skip(1).Any())
            .Select(same => same.Key)
            .ToHashSet();
        string note = T("이 학습자의 점수가 여러 행에 다르게 있습니다.", "The file has conflicting grades for this learner.");
        for (int index = 0; index < rows.Count; index++)
        {
            var row = rows[index];
            if (row.Plan == GradePlan.Skip || !contested.Contains(row.Entry!.Member.Id)) continue;
            rows[index] = row with { Plan = GradePlan.Set, IsSure = false, Note = $"{row.Note} {note}".Trim() };
        }
    }

    /// <summary>
    /// A 0 for online work that has earned nothing so far and can still be done. It may be a penalty, or only what an export said at the
    /// time.
    /// </summary>
    private bool IsAmbiguousZero(ImportedGrade grade, AssignmentStanding? standing) =>
        grade is { Result: 0, IsAbsence: false }
        && assignment.Kind != AssignmentKind.Offline
        && standing is null or { Given: null, Earned: null or 0, Excused: false, AwaitsMarking: false }
        && !AssignmentTimes.Of(assignment, standing).IsOver(now);

    /// <summary>A program sends the grade back without the file, so the maximum has to travel with it.</summary>
    private string? WithMaximum(ImportedGrade grade, decimal? statedMaximum)
    {
        bool isPoints = grade.Value.Kind == GradeValueKind.Points && !grade.Value.Text.AsSpan().ContainsAny('/', '%');
        if (!isPoints || statedMaximum is not { } maximum || (maximum == outOf && maximum == assignment.FullMarks)) return null;
        return string.Create(CultureInfo.InvariantCulture, $"{grade.Value.Text}/{maximum:0.#####}");
    }

    private static string Explain(ImportedGrade grade, AssignmentStanding? standing)
    {
        if (grade.IsExcuse) return "";
        if (grade.IsFinal)
        {
            return T(
                "지금까지 얻은 점수가 없으며, 아직 제출할 수 있습니다. 가져오면 이후 점수와 관계없이 0점이 됩니다.",
                "The work has earned nothing so far and can still be done. "
                + "If you import this row, the 0 stays, whatever the learner earns later.");
        }

        if (standing?.Excused == true) return T("면제된 학습자입니다. 면제를 해제해야 점수가 반영됩니다.", "This learner is excused. The grade counts only if they are no longer excused.");
        return grade.Value.Kind == GradeValueKind.Absent ? T("결시는 0점으로 처리합니다.", "An absence is imported as 0.") : "";
    }
}
