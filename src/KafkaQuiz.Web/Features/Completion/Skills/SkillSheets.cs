using KafkaQuiz.Assessment.Skills;
using KafkaQuiz.Content;
using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>The grid as a workbook: people, departments, and the work behind each cell.</summary>
internal static class SkillSheets
{
    public static List<SheetTable> Create(SkillGrid grid, CourseContent content) =>
        [ListPeople(grid), ListDepartments(grid), ListEvidence(grid, content)];

    private static string[] ListPersonTitles(SkillGrid grid) =>
        [T("이름", "Name"), MemberTexts.Word(grid.Seat.Class, T("학번·사번", "Student or employee number")), GetDepartmentTitle(grid)];

    private static string GetDepartmentTitle(SkillGrid grid) => MemberTexts.Word(grid.Seat.Class, T("학과·부서", "Department"));

    private static SheetValue[] Identify(GridPerson person) => [person.Name, person.Member.StudentNumber, person.Member.Department];

    private static SheetTable ListPeople(SkillGrid grid) => new(
        T("학습자", "People"),
        [
            .. ListPersonTitles(grid), T("상태", "Status"), T("오늘 유효", "Valid today"), T("유효 기한", "Valid until"), DeadlineTexts.ColumnTitle,
            .. grid.Skills.Select(skill => skill.Title.Shown()),
        ],
        grid.Rows.Select(row => (IReadOnlyList<SheetValue>)
        [
            .. Identify(row.Person), SkillTexts.DescribeStatus(row.Person).Text, row.Person.IsQualified ? T("예", "yes") : T("아니요", "no"),
            row.Person.ValidUntil, row.Person.CompleteBy,
            .. row.Cells.Select(cell => (SheetValue)(cell.Level == SkillLevel.None ? null : SkillTexts.Name(cell.Level))),
        ]));

    private static SheetTable ListDepartments(SkillGrid grid) => new(
        T("부서", "Departments"),
        [
            GetDepartmentTitle(grid), T("역량", "Skill"), T("인원", "People"), T("혼자 해결", "Unaided"), T("실습 통과", "Passed a lab"),
        ],
        from department in grid.Departments
        from tally in department.Tallies.OfType<SkillTally>()
        select (IReadOnlyList<SheetValue>)
        [
            SkillTexts.NameDepartment(department.Name), tally.Skill.Title.Shown(),
            (decimal?)department.People.Count, (decimal?)tally.Unaided, (decimal?)tally.Passed,
        ]);

    private static SheetTable ListEvidence(SkillGrid grid, CourseContent content) => new(
        T("근거", "Evidence"),
        [.. ListPersonTitles(grid), T("역량", "Skill"), T("수준", "Level"), T("실습", "Lab"), T("일시", "When")],
        from row in grid.Rows
        from cell in row.Cells
        where cell.Level != SkillLevel.None
        select (IReadOnlyList<SheetValue>)
        [
            .. Identify(row.Person), cell.Skill.Title.Shown(), SkillTexts.Name(cell.Level),
            cell.Pass is null ? null : SkillTexts.NameLab(cell.Pass.Lab, content), cell.At,
        ]);
}
