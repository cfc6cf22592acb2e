using KafkaQuiz.Data;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Appeals;
using KafkaQuiz.Web.Features.Classes.Assignments;
using KafkaQuiz.Web.Features.Classes.Grades;
using KafkaQuiz.Web.Features.Classes.Overview;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Classes.Rosters;
using KafkaQuiz.Web.Features.Classes.Totals;
using KafkaQuiz.Web.Features.Classes.Totals.Pages;
using KafkaQuiz.Web.Features.Course;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Home.Dashboard;

/// <summary>What the staff of a class should look at first.</summary>
/// <param name="Open">What is waiting for them.</param>
/// <param name="FallingBehind">Learners with missing work or a low total; empty once the grades are locked.</param>
/// <param name="WeakSections">Weakest first; empty once the grades are locked.</param>
public sealed record ClassDashboard(
    IReadOnlyList<OpenItem> Open, IReadOnlyList<StrugglingLearner> FallingBehind, IReadOnlyList<WeakSection> WeakSections);

internal sealed class ReadDashboard(
    IEnumerable<IOpenItemSource> sources,
    ClassMembers members,
    Gradebook gradebook,
    CountedAnswers answers,
    IDatabaseReader reader,
    KafkaQuizDbContext database,
    CurrentCourse course,
    TimeProvider time)
{
    /// <summary>The caller has checked that the user is staff.</summary>
    public async Task<ClassDashboard> HandleAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var classroom = seat.Class;
        var entries = await members.OfAsync(classroom.Id, cancellationToken);
        var learners = entries.Where(entry => entry.Counts || entry.AwaitsApproval).ToList();
        var (assignments, rows) = await gradebook.OfAsync(classroom, learners, cancellationToken);
        List<OpenItem> own =
        [
            .. FindGrading(classroom, assignments, rows),
            .. await FindAppealsAsync(classroom, learners, cancellationToken),
            .. FindMembers(classroom, new RosterReview(entries)),
        ];
        var open = await sources.CollectAsync(own, seat, cancellationToken);
        if (classroom.GradesLocked) return new(open, [], []);

        var quizzes = assignments
            .Where((assignment, column) => assignment.Kind is AssignmentKind.Quiz or AssignmentKind.ChapterQuiz
                && rows.Any(row => row.Cells[column].Result is not null))
            .ToList();
        var attempts = await reader.ReadAsync(state => ReadAttemptsAsync(state, quizzes), cancellationToken);
        var sections = WeakSection.Find(attempts.SelectMany(attempt => attempt.Marks), course.Content);
        return new(open, StrugglingLearner.Find(assignments, rows), sections);
    }

    private async ValueTask<List<CountedAttempt>> ReadAttemptsAsync(IReadTransaction state, List<Assignment> quizzes)
    {
        var attempts = new List<CountedAttempt>();
        foreach (var quiz in quizzes) attempts.AddRange(await answers.OfAssignmentAsync(state, quiz.Id));
        return attempts;
    }

    private IEnumerable<OpenItem> FindGrading(Classroom classroom, IReadOnlyList<Assignment> assignments, IReadOnlyList<GradeRow> rows)
    {
        var now = time.GetUtcNow();
        foreach (var (column, assignment) in assignments.Index())
        {
            string title = AssignmentTexts.Title(assignment, course.Content);
            int waiting = classroom.GradesLocked ? 0 : rows.Count(row => row.Cells[column].IsWaiting);
            string text = T($"{title}: {waiting}명의 서술형 답안을 채점해야 합니다.", $"{title}: essays from {Plural(waiting, "learner")} to mark.");
            yield return new("essays", waiting, text, T("채점하기", "Mark"), AssignmentPages.Address(assignment) + "/marking");

            bool awaitsRelease = assignment is { Release: ResultRelease.ByHand, ReleaseRequestedAt: null } && assignment.HoldsResults(now);
            bool isReady = waiting == 0 && !(assignment.ClosesAt > now) && rows.Any(row => row.Cells[column].Result is not null);
            if (awaitsRelease && isReady) yield return FinalGradeChecks.Unreleased(assignment, title);
        }

        if (!classroom.GradesLocked) yield return FinalGradeChecks.Uncategorised(classroom, assignments);
    }

    private async Task<List<OpenItem>> FindAppealsAsync(
        Classroom classroom, List<MemberEntry> learners, CancellationToken cancellationToken)
    {
        if (classroom.AppealsUntil is null || classroom.GradesLocked) return [];
        var history = await database.Set<FinalGradeChange>().AsNoTracking()
            .Where(entry => entry.ClassId == classroom.Id)
            .Where(entry => entry.Action == FinalGradeAction.Appeal || entry.Action == FinalGradeAction.Reply)
            .ToListAsync(cancellationToken);
        var appeals = GradeAppeal.ToOpenItem(classroom.Id, GradeAppeal.FromHistory(history, learners.Select(entry => entry.Member.Id)));
        if (appeals.Count > 0 || classroom.AppealsUntil > time.GetUtcNow()) return [appeals];

        string text = T("이의신청 기간이 끝났습니다.", "The appeal period has ended.");
        return [new("finalise", 1, text, T("성적 확정", "Finalise"), TotalsPages.FinalGradesAddress(classroom.Id) + "#finalise")];
    }

    private IEnumerable<OpenItem> FindMembers(Classroom classroom, RosterReview review)
    {
        int open = review.OpenCount;
        int left = review.RecentDepartures(time.GetUtcNow());
        yield return Item("members", open, T($"구성원: 확인할 요청이 {open}건 있습니다.", $"Members: {Plural(open, "request")} to review."));
        yield return Item("departures", left, T($"최근 학습자 {left}명이 수업에서 나갔습니다.", $"{Plural(left, "learner")} recently left the class."));

        OpenItem Item(string kind, int count, string text) =>
            new(kind, count, text, T("확인하기", "Review"), RosterReviewPages.Address(classroom.Id)) { NeedsInstructor = true };
    }
}
