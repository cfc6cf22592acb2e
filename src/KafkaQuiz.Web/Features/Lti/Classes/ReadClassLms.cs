using System.Security.Claims;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Lti.Grades;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Classes;

/// <summary>The LMS courses of a class, as its staff sees them.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Courses">In the order in which they were linked.</param>
/// <param name="Unlinked">Learners who are in none of the courses, so that their grades go nowhere.</param>
public sealed record ClassLms(ClassSeat Seat, IReadOnlyList<LmsCourseStatus> Courses, IReadOnlyList<MemberEntry> Unlinked);

/// <summary>One linked course.</summary>
/// <param name="Course">The link.</param>
/// <param name="Lms">The name of its LMS.</param>
/// <param name="Columns">Every published assignment, and the total if the course has a column for it.</param>
/// <param name="Unsent">The grades that the LMS does not have, the refused ones first.</param>
public sealed record LmsCourseStatus(
    LtiCourse Course, string Lms, IReadOnlyList<LmsColumnStatus> Columns, IReadOnlyList<UnsentGrade> Unsent)
{
    /// <summary>Why the latest grade synchronisation failed; null if it did not.</summary>
    public LmsNotice? GradeProblem { get; init; }

    /// <summary>Why the latest synchronisation of the roster failed; null if it did not.</summary>
    public LmsNotice? RosterProblem { get; init; }

    public bool CanCreateColumns { get; init; }

    /// <summary>The grades that were changed in the LMS, the undecided ones first.</summary>
    internal IReadOnlyList<ChangedGrade> Changed { get; init; } = [];
}

/// <summary>A cell in which the LMS holds a grade that was not sent from here.</summary>
/// <param name="Grade">The class's grade.</param>
/// <param name="Title">The column's title.</param>
/// <param name="LmsResult">The LMS's grade, in millionths; null if it was excused or cleared there.</param>
/// <param name="IsKept">Whether the staff chose to leave it.</param>
internal sealed record ChangedGrade(LmsGrade Grade, string Title, int? LmsResult, bool IsKept);

/// <summary>An assignment and its grade column.</summary>
/// <param name="Assignment">Null for the total.</param>
/// <param name="Title">In the reader's language.</param>
/// <param name="Exists">Whether the LMS has a column for it.</param>
/// <param name="IsRequested">Whether the column is about to be created.</param>
/// <param name="IsWithheld">Whether the results are still unreleased.</param>
/// <param name="Sent">The number of grades that the LMS has received.</param>
public sealed record LmsColumnStatus(Guid? Assignment, string Title, bool Exists, bool IsRequested, bool IsWithheld, int Sent)
{
    /// <summary>Whether its link was picked and the LMS has not reported the column yet.</summary>
    public bool IsExpected { get; init; }
}

/// <summary>A grade that waits or was refused.</summary>
/// <param name="Learner">Whose it is.</param>
/// <param name="Column">Where it goes.</param>
/// <param name="Result">In millionths; null clears the cell.</param>
/// <param name="IsExcused">The learner is excused.</param>
/// <param name="Refusal">Why the LMS refused it; null while it waits.</param>
public sealed record UnsentGrade(MemberEntry Learner, LmsColumnStatus Column, int? Result, bool IsExcused, LmsNotice? Refusal);

/// <summary>A problem with an LMS.</summary>
/// <param name="Code">A stable error code, such as <c>unpublished</c>.</param>
/// <param name="Message">What happened and what to do, in the reader's language.</param>
/// <param name="Detail">The LMS's response; may be empty.</param>
public sealed record LmsNotice(string Code, string Message, string Detail);

/// <summary>Reads how a class stands with its LMS courses. It asks no LMS, so it works while one is down.</summary>
internal sealed class ReadClassLms(
    ClassAccess access,
    ClassMembers members,
    CompareGrades comparison,
    KafkaQuizDbContext database,
    CurrentCourse content,
    TimeProvider time)
{
    /// <returns>Null where the user may not see it.</returns>
    public async Task<ClassLms?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        var linked = await (
            from course in database.Set<LtiCourse>()
            join registration in database.Set<LtiRegistration>() on course.RegistrationId equals registration.Id
            where course.ClassId == classId
            orderby course.CreatedAt, course.Title
            select new { course, registration }).AsNoTracking().ToListAsync(cancellationToken);
        if (linked.Count == 0) return new ClassLms(seat, [], []);

        var assignments = await database.Published().AsNoTracking().Where(row => row.ClassId == classId).ToListAsync(cancellationToken);
        assignments = [.. assignments.OrderBy(row => row.DueAt ?? DateTimeOffset.MaxValue).ThenBy(row => row.CreatedAt)];
        var courses = new List<LmsCourseStatus>();
        foreach (var link in linked)
            courses.Add(await ReadCourseAsync(link.course, link.registration, seat.Class, assignments, cancellationToken));

        var courseIds = linked.ConvertAll(link => link.course.Id);
        var enrolled = await database.Set<LtiMember>()
            .Where(link => courseIds.Contains(link.CourseId) && link.IsLearner && link.DroppedAt == null)
            .Select(link => link.MemberId)
            .ToHashSetAsync(cancellationToken);
        var unlinked = (await members.OfAsync(classId, cancellationToken))
            .Where(entry => entry.Member.IsNamedLearner()
                && !enrolled.Contains(entry.Member.Id));
        return new ClassLms(seat, courses, [.. unlinked]);
    }

    private static LmsNotice? ToNotice(LmsProblem problem, string detail = "")
    {
        if (problem == LmsProblem.None) return null;
        var described = problem.Describe();
        return new LmsNotice(described.Code, described.Message, detail);
    }

    private async Task<LmsCourseStatus> ReadCourseAsync(
        LtiCourse course,
        LtiRegistration registration,
        Classroom classroom,
        List<Assignment> assignments,
        CancellationToken cancellationToken)
    {
        var items = await database.Set<LtiLineItem>().AsNoTracking().Where(item => item.CourseId == course.Id)
            .ToListAsync(cancellationToken);
        var grades = await comparison.ReadAsync(course, classroom, items.FindAll(item => item.Url.Length > 0), cancellationToken);
        var byAssignment = grades.ToLookup(grade => grade.Column.AssignmentId);
        var now = time.GetUtcNow();
        LmsColumnStatus ToColumn(Assignment? assignment)
        {
            var item = items.Find(row => row.AssignmentId == assignment?.Id);
            return new LmsColumnStatus(
                assignment?.Id,
                assignment is null ? T("총점", "Total") : AssignmentTexts.Title(assignment, content.Content),
                Exists: item is { Url.Length: > 0 },
                IsRequested: item is not null && GradeColumns.IsRequested(item),
                IsWithheld: assignment is not null && assignment.HoldsResults(now),
                Sent: byAssignment[assignment?.Id]
                    .Count(grade => !grade.IsPending && !grade.IsHeld && (grade.Result is not null || grade.IsExcused)))
            {
                IsExpected = item is { Url: "" }
                    && (course is { AwaitsLinkLaunch: true, LineItemsUrl: null } || GradeColumns.IsExpected(item, now)),
            };
        }

        var columns = assignments.ConvertAll(ToColumn);
        if (items.Exists(item => item.AssignmentId is null)) columns.Add(ToColumn(null));
        var unsent =
            from column in columns
            from grade in byAssignment[column.Assignment]
            where grade.IsPending
            let refusal = grade.IsRefused ? ToNotice((LmsProblem)grade.Record!.Problem, grade.Record!.Detail) : null
            orderby refusal is null, grade.Learner.Member.StudentNumber, grade.Learner.Name
            select new UnsentGrade(grade.Learner, column, grade.Result, grade.IsExcused, refusal);
        var changed =
            from column in columns
            from grade in byAssignment[column.Assignment]
            where grade.IsHeld
            let isKept = grade.Record!.State == LtiScoreState.KeptInLms
            orderby isKept, grade.Learner.Member.StudentNumber, grade.Learner.Name
            select new ChangedGrade(grade, column.Title, grade.Record!.LmsResult, isKept);
        bool lacksRoster = course is { MembershipsUrl: null, AwaitsLinkLaunch: false };
        return new LmsCourseStatus(course, registration.Name, columns, [.. unsent])
        {
            GradeProblem = ToNotice(registration.DisabledAt is null ? LmsProblems.Parse(course.GradeProblem) : LmsProblem.Disabled),
            RosterProblem = ToNotice(lacksRoster ? LmsProblem.NotOffered : LmsProblems.Parse(course.RosterProblem)),
            CanCreateColumns = GradeColumns.CanCreate(course),
            Changed = [.. changed],
        };
    }
}
