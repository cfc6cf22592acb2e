using KafkaQuiz.Sheets.Rosters;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>What the roles of a class are called, by people and by the API.</summary>
internal static class MemberTexts
{
    public static readonly IReadOnlyList<ClassRole> Roles = [ClassRole.Learner, ClassRole.Assistant, ClassRole.Instructor];

    /// <summary>Longer phrases come before their parts.</summary>
    private static readonly (string University, string Company)[] CompanyWords =
    [
        ("학번·사번", "사번"), ("학번", "사번"), ("학과·부서", "부서"), ("학과", "부서"), ("학사 시스템", "인사 시스템"), ("학적상태", "재직 상태"),
        ("Student or employee number", "Employee number"), ("Student number", "Employee number"), ("a student number", "an employee number"),
        ("student number", "employee number"), ("the registrar's system", "the HR system"), ("Enrolment status", "Employment status"),
        ("학사 제출용", "인사 제출용"), ("Student ID", "Employee ID"), ("Registrar's file", "HR file"),
    ];

    public static string Of(ClassRole role) => role switch
    {
        ClassRole.Instructor => T("강사", "Instructor"),
        ClassRole.Assistant => T("조교", "Assistant"),
        _ => T("학습자", "Learner"),
    };

    /// <summary>What the class calls the number by which its institution knows a learner.</summary>
    public static string NumberTitle(Classroom classroom) =>
        classroom.IsCompany ? T("사번", "Employee number") : T("학번", "Student number");

    /// <summary>The heading of the department in a file.</summary>
    public static string DepartmentTitle(Classroom classroom) => T(classroom.IsCompany ? "부서" : "학과", "Department");

    /// <summary>
    /// A text of ours in the class's own words. The roster reader and the matchers write their notes without knowing the class. Both Korean
    /// numbers end in the same syllable, and both departments in a vowel, so every particle stays right.
    /// </summary>
    public static string Word(Classroom classroom, string text) => classroom.IsCompany
        ? CompanyWords.Aggregate(text, (worded, word) => worded.Replace(word.University, word.Company, StringComparison.Ordinal))
        : text;

    /// <summary>The same for a report across classes. It keeps both words unless every class is a company's.</summary>
    public static string Word(List<Classroom> classes, string text) =>
        classes.Count > 0 && classes.TrueForAll(classroom => classroom.IsCompany) ? Word(classes[0], text) : text;

    /// <summary>Why a roster or grade file cannot be read, and what to do.</summary>
    public static string Describe(Classroom classroom, RosterRefusal refusal) =>
        Word(classroom, $"{refusal.Message.Shown()} {refusal.Fix.Shown()}");

    public static string Key(ClassRole role) => role switch
    {
        ClassRole.Instructor => "instructor",
        ClassRole.Assistant => "assistant",
        _ => "learner",
    };

    public static ClassRole? ReadRole(string key) => Roles.Any(role => Key(role) == key) ? Roles.First(role => Key(role) == key) : null;

    /// <summary>How many times as long a time limit is for a member: 1.5 for <see cref="ClassMember.MoreTime"/> of 50.</summary>
    public static decimal TimeFactor(int moreTime) => 1 + (moreTime / 100m);

    /// <summary>The same in words.</summary>
    public static string Time(int moreTime) => T($"시험 시간 {TimeFactor(moreTime):0.##}배", $"Exam time × {TimeFactor(moreTime):0.##}");
}
