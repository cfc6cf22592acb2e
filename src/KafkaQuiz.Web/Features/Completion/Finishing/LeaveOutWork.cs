using System.Security.Claims;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Completion.Finishing;

/// <summary>An assignment that the class did not get to.</summary>
/// <param name="Done">How many learners did it all the same.</param>
/// <param name="Others">The members who did not, and for whom it is meant.</param>
/// <param name="IsLeftOut">Whether all of those are excused from it.</param>
internal sealed record SkippedWork(Assignment Assignment, int Done, IReadOnlyList<Guid> Others, bool IsLeftOut)
{
    /// <summary>The work that most of its audience never did. Some quick learners may have run ahead of the room.</summary>
    public static List<SkippedWork> Find(GradeTable grades)
    {
        var skipped = new List<SkippedWork>();
        foreach (var (column, assignment) in grades.Assignments.Index().Where(found => found.Item is { Weight: > 0, Bonus: 0 }))
        {
            var rows = grades.Rows.Where(row => !row.Cells[column].IsOutsideAudience && row.Entry.Member.ErasedAt is null).ToList();
            var others = rows.FindAll(row => !IsDone(assignment, row.Cells[column]));
            int done = rows.Count - others.Count;
            if (others.Count <= done) continue;

            bool isLeftOut = others.TrueForAll(row => row.Cells[column].IsExcused);
            skipped.Add(new(assignment, done, others.ConvertAll(row => row.Entry.Member.Id), isLeftOut));
        }

        return skipped;
    }

    /// <summary>A lab has a result of 0 as soon as it is opened.</summary>
    private static bool IsDone(Assignment assignment, GradeCell cell) =>
        cell.HasWork && (assignment.Kind != AssignmentKind.Lab || cell is not { Result: 0, IsGiven: false });
}

/// <summary>Leaves skipped work out of totals and requirements by excusing those who did not do it, or counts it again.</summary>
internal sealed class LeaveOutWork(
    ReadFinalGrades finalGrades, EnterGrades grades, JudgeClass judge, SetClassRule rules, KafkaQuizDbContext database)
{
    /// <param name="user">An instructor.</param>
    /// <param name="classId">The class.</param>
    /// <param name="assignments">Each must be <see cref="SkippedWork"/>.</param>
    /// <param name="countAgain">Ends the excuses instead.</param>
    /// <param name="cancellationToken">Cancels the change.</param>
    public Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyCollection<Guid> assignments, bool countAgain, CancellationToken cancellationToken)
    {
        return database.AllOrNothingAsync(ChangeAsync, cancellationToken);

        async Task<ClassAnswer<Classroom>> ChangeAsync()
        {
            if (await finalGrades.HandleAsync(user, classId, cancellationToken) is not { Seat.Manages: true } table) return new Missing();

            var classroom = table.Seat.Class;
            if (GradeLock.Check(classroom) is { } locked) return locked;

            var chosen = SkippedWork.Find(table.Gradebook).FindAll(work => assignments.Contains(work.Assignment.Id));
            if (chosen.Count < assignments.Distinct().Count())
            {
                return new FormErrors("", T(
                    "학습자들이 이미 한 과제는 여기서 제외할 수 없습니다. 목록을 다시 확인해 주세요.",
                    "Work that learners have done cannot be left out here. Check the list again."));
            }

            chosen.RemoveAll(work => work.IsLeftOut != countAgain);
            if (chosen.Count == 0) return classroom;

            var cells =
                from work in chosen
                from member in work.Others
                select new GradeCellEdit(work.Assignment.Id, member, Grade: null, Expected: null) { Excused = !countAgain };
            string why = countAgain ? T("다시 성적에 반영", "Counted again") : T("수업에서 다루지 않아 제외", "Left out: the class did not get to it");
            if (await grades.HandleAsync(user, classId, new([.. cells], why), cancellationToken) is FormErrors errors) return errors;
            return countAgain ? classroom : await DropRequirementsAsync(user, classroom, chosen, cancellationToken);
        }
    }

    /// <summary>An excuse lifts the requirement of an assignment, but not that of its lab or chapter.</summary>
    private async Task<ClassAnswer<Classroom>> DropRequirementsAsync(
        ClaimsPrincipal user, Classroom classroom, List<SkippedWork> skipped, CancellationToken cancellationToken)
    {
        if (await judge.ReadRuleAsync(classroom.Id, cancellationToken) is not { } rule) return classroom;

        var scopes = skipped.Where(work => work.Assignment is { AudienceGroup: "", AudienceTeam: "" })
            .ToLookup(work => work.Assignment.Kind, work => work.Assignment.Scope);
        var rest = rule with
        {
            Labs = [.. rule.Labs.Except(scopes[AssignmentKind.Lab])],
            Chapters = [.. rule.Chapters.ExceptBy(scopes[AssignmentKind.ChapterQuiz], chapter => chapter.Of)],
        };
        if ((rest.Labs.Count, rest.Chapters.Count) == (rule.Labs.Count, rule.Chapters.Count)) return classroom;
        return await rules.HandleAsync(user, classroom.Id, ClassRuleForm.Of(rest, new ClassCalendar(classroom).Zone), cancellationToken);
    }
}
