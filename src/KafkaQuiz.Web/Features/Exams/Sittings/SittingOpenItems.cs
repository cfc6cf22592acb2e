using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>
/// Reports an exam that was assigned once for each section, sittings that a moved exam has overtaken, and sections without learners.
/// </summary>
internal sealed class SittingOpenItems(KafkaQuizDbContext database, CurrentCourse course, TimeProvider time) : IOpenItemSource
{
    private static readonly TimeSpan MaxPairDistance = TimeSpan.FromDays(7);

    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (seat.Class.GradesLocked) return [];
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(exam => exam.ClassId == seat.Class.Id && (exam.AudienceGroup != "" || exam.Sittings != ""))
            .OrderBy(exam => exam.CreatedAt)
            .ToListAsync(cancellationToken);
        var items = assignments.Where(HasOvertakenSitting).Select(DescribeOvertaken).ToList();

        items.AddRange(await FindEmptySectionsAsync(seat.Class.Id, assignments, cancellationToken));
        var ofSections = assignments.FindAll(exam => exam.AudienceGroup.Length > 0 && exam.IsExam());
        while (ofSections is [var first, ..])
        {
            var copies = ofSections.Where(other => LookAlike(first, other))
                .DistinctBy(exam => exam.AudienceGroup, StringComparer.OrdinalIgnoreCase)
                .ToList();
            ofSections.RemoveAll(copies.Contains);
            if (copies.Count > 1 && await DescribeCopiesAsync(copies, cancellationToken) is { } item) items.Add(item);
        }

        return items;
    }

    private static bool LookAlike(Assignment first, Assignment second) =>
        (first.Kind, first.Scope, first.Category) == (second.Kind, second.Scope, second.Category)
        && !((first.DueAt - second.DueAt)?.Duration() > MaxPairDistance);

    /// <summary>A copied class names last term's sections, and a new roster may rename them.</summary>
    private async Task<List<OpenItem>> FindEmptySectionsAsync(
        Guid classId, List<Assignment> assignments, CancellationToken cancellationToken)
    {
        if (assignments.Count == 0) return [];
        var sections = await database.EnrolledLearners()
            .Where(member => member.ClassId == classId)
            .Select(member => member.GroupName)
            .Distinct()
            .ToListAsync(cancellationToken);

        var items = new List<OpenItem>();
        // A copy has no learners yet, and its dates may still be last term's.
        foreach (var assignment in assignments.Where(work => sections.Count == 0 || !(work.GetLastClosingTime() <= time.GetUtcNow())))
        {
            string title = AssignmentTexts.Title(assignment, course.Content);
            if (NameEmpty(assignment.GetSittings().SelectMany(sitting => sitting.Groups)) is { Length: > 0 } ofSittings)
            {
                string text = T(
                    $"{title}: 회차에 지정한 분반({ofSittings})에 학습자가 없습니다. 명단을 등록하거나 회차의 분반을 바꾸세요. 회차가 없는 분반은 첫 회차에 응시합니다.",
                    $"{title}: a sitting is for a section without learners ({ofSittings}). Import the roster or change the sitting. "
                    + "Sections without a sitting take the first one.");
                items.Add(new("empty-sitting", 1, text, T("회차", "Sittings"), SittingPages.Address(assignment)) { NeedsInstructor = true });
            }

            if (NameEmpty([assignment.AudienceGroup]) is { Length: > 0 } audience)
            {
                string text = T(
                    $"{title}: 대상 분반({audience})에 학습자가 없어 아무에게도 보이지 않습니다. 명단을 등록하거나 대상을 바꾸세요.",
                    $"{title}: nobody gets it, because its section ({audience}) has no learners. Import the roster or change the section.");
                items.Add(
                    new("empty-audience", 1, text, T("과제 수정", "Edit"), AssignmentPages.Address(assignment)) { NeedsInstructor = true });
            }
        }

        return items;

        string NameEmpty(IEnumerable<string> named) => string.Join(", ", named.Except(sections, StringComparer.OrdinalIgnoreCase));
    }

    private bool HasOvertakenSitting(Assignment exam) =>
        !(exam.ClosesAt <= time.GetUtcNow()) && !exam.GetSittings().TrueForAll(sitting => SittingChecks.FollowsExam(sitting, exam));

    private OpenItem DescribeOvertaken(Assignment exam)
    {
        string title = AssignmentTexts.Title(exam, course.Content);
        string text = T(
            $"{title}: 시험보다 일정이 이른 회차가 있어, 그 회차에도 시험의 일정이 적용됩니다. 회차도 옮겨 주세요.",
            $"{title}: a sitting is now earlier than the exam, so the exam's times apply to it. Move the sitting too.");
        return new("early-sitting", 1, text, T("회차", "Sittings"), SittingPages.Address(exam)) { NeedsInstructor = true };
    }

    private async Task<OpenItem?> DescribeCopiesAsync(List<Assignment> copies, CancellationToken cancellationToken)
    {
        var ids = copies.ConvertAll(exam => exam.Id);
        var learners = database.EnrolledLearners();
        var satTwice = await database.Set<AssignmentStanding>()
            .Where(standing => ids.Contains(standing.AssignmentId) && standing.HandedInAt != null && !standing.Excused)
            .Where(standing => learners.Any(member => member.Id == standing.MemberId))
            .GroupBy(standing => standing.MemberId)
            .Where(results => results.Count() > 1)
            .Select(results => results.Key)
            .ToListAsync(cancellationToken);
        string titles = string.Join(", ", copies.Select(exam => $"{AssignmentTexts.Title(exam, course.Content)} ({exam.AudienceGroup})"));
        if (satTwice.Count > 0)
        {
            string twice = T(
                $"{titles}: {satTwice.Count}명이 두 분반의 시험에 모두 응시해 두 점수가 다 반영됩니다. 하나를 면제하세요.",
                $"{titles}: {Plural(satTwice.Count, "learner")} sat the exam in two sections, and both results count. Excuse one.");
            string learner = $"{ClassPages.Address(copies[0].ClassId)}/members/{satTwice.Min()}";
            return new("exam-sat-twice", satTwice.Count, twice, T("학습자 보기", "View the learner"), learner);
        }

        if (copies.TrueForAll(exam => exam.ClosesAt <= time.GetUtcNow())) return null;
        string text = T(
            $"{titles}: 분반별로 따로 낸 시험은 분반을 옮긴 학습자가 두 번 응시할 수 있습니다. 시험 하나를 모든 분반에 내고 회차를 추가하세요.",
            $"{titles}: with one exam for each section, a learner who changes section can sit both. "
            + "Assign one to all sections, and add sittings to it.");
        return new("exam-per-section", 1, text, T("과제 수정", "Edit"), AssignmentPages.Address(copies[0])) { NeedsInstructor = true };
    }
}
