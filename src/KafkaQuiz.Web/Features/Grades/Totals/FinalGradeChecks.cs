using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Pages;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Grades.Appeals;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>What is still open before letters are published or finalised. The page lists what the use cases check.</summary>
internal sealed class FinalGradeChecks(
    IEnumerable<IOpenItemSource> sources, KafkaQuizDbContext database, ContextReader reader, CurrentCourse course, TimeProvider time)
{
    /// <summary>Everything that is open, the blocking items first; nothing once the grades are locked.</summary>
    public async Task<IReadOnlyList<OpenItem>> ListAsync(FinalGradeTable table, CancellationToken cancellationToken)
    {
        if (table.Seat.Class.GradesLocked) return [];
        var blocking = await ListBlockingAsync(table, cancellationToken);
        return await sources.CollectAsync(blocking.Concat(FindWarnings(table)), table.Seat, cancellationToken);
    }

    /// <summary>Why the letters cannot be published or finalised as the user asks; null if they can.</summary>
    public async Task<string?> FindObstacleAsync(
        FinalGradeTable table, bool blanksAsZero, string? version, CancellationToken cancellationToken)
    {
        if (version is not null && version != table.GetVersion())
        {
            return T("화면을 연 뒤에 성적이 바뀌었습니다. 다시 확인해 주세요.", "The grades have changed since you loaded them. Review them again.");
        }

        var blocking = await ListBlockingAsync(table, cancellationToken);
        if (blocking.Count > 0) return string.Join(' ', blocking.Select(item => item.Text));
        return table.Blanks == 0 || blanksAsZero ? null : DescribeBlanks(table.Blanks);
    }

    private async Task<List<OpenItem>> ListBlockingAsync(FinalGradeTable table, CancellationToken cancellationToken)
    {
        List<OpenItem> items =
        [
            .. await FindRunningAsync(table, cancellationToken),
            .. FindUnclearMembers(table),
            .. FindUnmarked(table),
            .. FindMissingLetters(table),
            GradeAppeal.ToOpenItem(table.Seat.Class.Id, table.Appeals),
        ];
        return [.. items.Where(item => item.Count > 0).Select(item => item with { IsBlocking = true })];
    }

    private async Task<List<OpenItem>> FindRunningAsync(FinalGradeTable table, CancellationToken cancellationToken)
    {
        var classId = table.Seat.Class.Id;
        var unfinished = await reader.ReadAsync(
            state => ExamAttempts.ReadUnfinishedMembersAsync(state, classId, table.Gradebook.Assignments, time.GetUtcNow()),
            cancellationToken);
        if (unfinished.Count == 0) return [];

        var learners = await database.EnrolledLearners()
            .Where(member => member.ClassId == classId).Select(member => member.Id).ToHashSetAsync(cancellationToken);
        var items = new List<OpenItem>();
        foreach (var assignment in table.Gradebook.Assignments)
        {
            int running = unfinished[assignment.Id].Count(learners.Contains);
            string text = Prefix(assignment) + T(
                $"진행 중인 시도가 {running}개 있습니다. 끝날 때까지 기다리거나 해당 과제를 마감하세요.",
                $"{Plural(running, "attempt")} still in progress. Wait until all are submitted, or close the assignment.");
            items.Add(new("attempts", running, text, T("실시간 현황", "Live view"), AssignmentPages.Address(assignment) + "/live"));
        }

        return items;
    }

    private static IEnumerable<OpenItem> FindUnclearMembers(FinalGradeTable table)
    {
        // Their work is not in anybody's total yet, and nobody can be approved once the grades are locked.
        yield return Review("unapproved", table.Unapproved, T(
            $"승인 대기 중인 계정이 {table.Unapproved}개 있습니다. ‘오늘’에서 먼저 승인하거나 내보내세요.",
            $"{Plural(table.Unapproved, "account")} still awaiting approval. Approve or remove unapproved accounts on Today first."));

        // Without a roster such accounts count, and the registrar would get two letters for one number.
        int duplicates = table.Rows.Count(row => row.Entry is { IsDuplicate: true, Member.IsUnverified: true });
        yield return Review("duplicates", duplicates, MemberTexts.Word(table.Seat.Class, T(
            $"다른 학습자와 같은 학번을 입력한 계정이 {duplicates}개 있습니다. ‘오늘’에서 합치거나 학번을 수정하세요.",
            $"Found {Plural(duplicates, "account")} with another learner's student number. Merge or correct the duplicates "
            + "on Today first.")));

        OpenItem Review(string kind, int count, string text) =>
            new(kind, count, text, T("확인하기", "Review"), RosterReviewPages.Address(table.Seat.Class.Id)) { NeedsInstructor = true };
    }

    private IEnumerable<OpenItem> FindUnmarked(FinalGradeTable table)
    {
        var withoutLetter = table.Rows.Where(row => row.Letter is null).Select(row => row.Entry.Member.Id).ToHashSet();
        foreach (var (column, assignment) in table.Gradebook.Assignments.Index())
        {
            int waiting = table.Gradebook.Rows.Count(row => row.Cells[column].IsWaiting && withoutLetter.Contains(row.Entry.Member.Id));
            string text = Prefix(assignment) + T(
                $"서술형 채점을 기다리는 학습자가 {waiting}명 있습니다. 채점하거나, 그 과제의 점수를 직접 입력하거나 면제하세요.",
                $"Essays from {Plural(waiting, "learner")} are not marked yet. Mark them, enter the grades manually, or excuse the "
                + "assignment.");
            yield return new("essays", waiting, text, T("채점하기", "Mark"), AssignmentPages.Address(assignment) + "/marking");
        }
    }

    private static IEnumerable<OpenItem> FindMissingLetters(FinalGradeTable table)
    {
        if (table.Scale is null) return table.IsScaleOptional ? [] : [ScaleItem(table, "scale", 1, GradeTexts.NoScale)];
        var letters = table.Letters;
        // Those who wait for marking or for an approval are reported with that cause.
        var ungraded = table.Rows
            .Where(row => row.Letter is null ? !row.IsWaiting && !(row.IsClaimed && table.Unapproved > 0) : !letters.Contains(row.Letter))
            .ToList();
        if (ungraded is not [{ Entry: var first }, ..]) return [];

        int others = ungraded.Count - 1;
        string names = first.Name + (others == 0 ? "" : T($" 외 {others}명", $" (and {others} more)"));
        string text = T(
            $"{names}: 등급 기준에 맞는 등급이 없습니다. 점수를 입력하거나 등급을 직접 지정하세요.",
            $"{names} has no letter grade on this scale. Enter their grades, or set the letter manually.");
        return [new("letters", ungraded.Count, text, T("등급 지정", "Set the letter"), Page(table, $"final-grades/{first.Member.Id}"))];
    }

    private IEnumerable<OpenItem> FindWarnings(FinalGradeTable table)
    {
        var now = time.GetUtcNow();
        var classroom = table.Seat.Class;
        if (classroom.AppealsUntil > now)
        {
            string running = T("이의신청 기간이 아직 끝나지 않았습니다.", "The appeal period is still running.");
            yield return new("appeal-period", 1, running, T("기간 보기", "See the period"), Page(table, "final-grades/appeals"));
        }

        int changed = table.Rows.Count(row => row.HasChanged);
        string news = T($"잠정 공개 후 등급이 바뀐 학습자가 {changed}명 있습니다.", $"{Plural(changed, "letter")} changed since publication.");
        yield return new("changed-letters", changed, news, T("변경 보기", "See whose"), Page(table, "final-grades/appeals"));
        yield return Uncategorised(classroom, table.Gradebook.Assignments);

        string blanks = DescribeBlanks(table.Blanks);
        yield return new("blanks", table.Blanks, blanks, T("점수 입력", "Enter grades"), GradeEntryEndpoints.Address(classroom.Id));

        int open = table.Gradebook.Assignments.Count(assignment => assignment.GetLastClosingTime() > now);
        string early = T($"아직 마감되지 않은 과제가 {open}개 있습니다.", $"{Plural(open, "assignment")} not closed yet.");
        yield return new("not-closed", open, early, T("과제", "Work"), Page(table, "schedule")) { NeedsInstructor = true };

        foreach (var assignment in table.Gradebook.Assignments.Where(assignment => assignment.HoldsResults(now)))
        {
            yield return Unreleased(assignment, AssignmentTexts.Title(assignment, course.Content));
        }

        int passing = table.Rows.Count(row =>
            row is { FinalTotal: 0, Override: null, Letter: not null } && row.Letter != table.Scale?.FailLetter);
        yield return ScaleItem(table, "zero-passes", passing, T(
            $"총점이 0점인데 낙제가 아닌 학습자가 {passing}명 있습니다. 낙제 기준 점수를 확인하세요.",
            $"{Plural(passing, "learner")} would pass with a total of 0. Check the pass mark."));
    }

    public static OpenItem Uncategorised(Classroom classroom, IEnumerable<Assignment> assignments)
    {
        var categories = classroom.GetCategories();
        int count = assignments.Count(assignment => GradeTexts.LacksCategory(assignment, categories));
        string text = T(
            $"평가 영역이 없어 총점에 반영되지 않는 과제가 {count}개 있습니다.",
            $"{Plural(count, "assignment")} without a category, and so not in the total.");
        string address = ClassPages.Address(classroom.Id) + "/categories";
        return new("uncategorised", count, text, T("영역 지정", "Choose categories"), address) { NeedsInstructor = true };
    }

    public static OpenItem Unreleased(Assignment assignment, string title)
    {
        string text = T($"{title}: 결과를 아직 공개하지 않았습니다.", $"{title}: the results are not released yet.");
        string address = $"{AssignmentPages.Address(assignment)}/overview#{ReleaseNow.Place}";
        return new("unreleased", 1, text, T("결과 확인", "Review the results"), address);
    }

    private static OpenItem ScaleItem(FinalGradeTable table, string kind, int count, string text) =>
        new(kind, count, text, T("기준 설정", "Set the scale"), Page(table, "final-grades/scale")) { NeedsInstructor = true };

    private static string DescribeBlanks(int blanks) => T(
        $"점수가 없는 칸이 {blanks}개 있습니다. 점수를 입력하거나 면제하거나, 0점으로 처리한다고 확인해 주세요.",
        $"The gradebook has {Plural(blanks, "blank grade")}. Grade or excuse the work, or confirm that blanks count as 0.");

    private static string Page(FinalGradeTable table, string path) => $"{ClassPages.Address(table.Seat.Class.Id)}/{path}";

    private string Prefix(Assignment assignment) => AssignmentTexts.Title(assignment, course.Content) + ": ";
}
