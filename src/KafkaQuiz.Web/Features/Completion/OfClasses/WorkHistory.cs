using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>A quiz attempt or a lab session.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Scope">The chapter or the lab; empty for a custom quiz.</param>
/// <param name="At">When the quiz was submitted, or the session was started.</param>
/// <param name="AssignmentId">The assignment of a quiz; null for practice and for labs.</param>
internal sealed record PastWork(Guid Id, string Scope, DateTimeOffset At, Guid? AssignmentId)
{
    /// <summary>The score of a chapter quiz, 0 to 100; null for other work.</summary>
    public decimal? Percent { get; init; }
}

/// <summary>One learner's work, from which it follows when, how and at which attempt they met each requirement.</summary>
/// <param name="Member">The learner.</param>
/// <param name="Assignments">The class's published assignments.</param>
/// <param name="Standings">The learner's, by assignment.</param>
/// <param name="Quizzes">Oldest first.</param>
/// <param name="Labs">Oldest first.</param>
/// <param name="Now">The server's time.</param>
internal sealed record WorkHistory(
    ClassMember Member,
    List<Assignment> Assignments,
    Dictionary<Guid, AssignmentStanding> Standings,
    List<PastWork> Quizzes,
    List<PastWork> Labs,
    DateTimeOffset Now)
{
    public required Classroom Class { get; init; }

    /// <summary>By assignment, for the results that the requirements depend on.</summary>
    public Dictionary<Guid, ResultTimeline> Timelines { get; } = [];

    /// <summary>The supervision and the attempt are those of the score, and the date is that of the first pass.</summary>
    public Requirement Describe(Requirement requirement)
    {
        if (requirement.MetAt is not { } metAt) return requirement;
        var (supervision, attempt) = requirement switch
        {
            { AssignmentId: { } assignment } => DescribeAssignment(assignment, requirement.Least),
            { Kind: RequirementKind.Assignment } => DescribeAssignment(Guid.Parse(requirement.Of), requirement.Least),
            { Kind: RequirementKind.Chapter } => DescribeLast(Quizzes, requirement.Of, metAt),
            { Kind: RequirementKind.Lab } => DescribeLast(Labs, requirement.Of, metAt),
            { Kind: RequirementKind.Total } => (DescribeTotal(requirement.Least), 0),
            _ => default,
        };
        return this.Date(requirement) with { Supervision = supervision, Attempt = attempt > 0 ? attempt : null };
    }

    /// <summary>What a certificate names: the released exams that the learner sat under exam conditions, without mock exams.</summary>
    public List<TakenExam> ListExams(IReadOnlyList<Requirement> met)
    {
        var deciding = met.Select(RequirementDates.FindAssignment).ToHashSet();
        bool hasTotal = met.Any(requirement => requirement.Kind == RequirementKind.Total);
        return
        [
            .. from exam in Assignments
               where WasSatAsExam(exam) && !exam.HoldsResults(Now) && (exam.Weight > 0 || deciding.Contains(exam.Id))
               let result = Standings[exam.Id].InForce
               // A blank exam was part of the assessment only where its 0 went into a required total.
               where result > 0 || (result == 0 && hasTotal)
               orderby exam.OpensAt ?? exam.CreatedAt, exam.CreatedAt
               select new TakenExam(exam.Title, exam.IsPracticalExam()),
        ];
    }

    private static Supervision ToSupervision(bool isExam) => isExam ? Supervision.Exam : Supervision.Unsupervised;

    private bool IsExam(Assignment assignment) => assignment.CountsAsExam(Standings.GetValueOrDefault(assignment.Id));

    private bool WasSatAsExam(Assignment assignment) => assignment.WasSatUnderExamConditions(Standings.GetValueOrDefault(assignment.Id));

    private Supervision DescribeTotal(decimal? least)
    {
        if (GetExamMean() >= least) return Supervision.Exam;
        bool isAllTyped = Standings.Values.Where(standing => standing.InForce > 0).All(standing => standing.Given is not null);
        return isAllTyped ? Supervision.EnteredByStaff : Supervision.Unsupervised;
    }

    private (Supervision? Supervision, int Attempt) DescribeAssignment(Guid id, decimal? least)
    {
        if (Assignments.Find(found => found.Id == id) is not { } assignment || !Standings.TryGetValue(id, out var standing)) return default;
        // Correcting the score of an exam that was passed anyway does not change where it was passed.
        bool passedInExam = WasSatAsExam(assignment) && GradeRounding.ToPercent(standing.Earned ?? 0) >= GradeRounding.Round(least ?? 0);
        if (standing.Given is not null && !passedInExam) return (Supervision.EnteredByStaff, 0);
        var supervision = ToSupervision(IsExam(assignment));
        if (assignment.IsPracticalExam())
        {
            // The retakes that were granted after the counted work did not improve on it.
            int later = assignment.GetRetakes().Count(retake => retake.Member == Member.Id && retake.EndedAt >= standing.HandedInAt);
            return (supervision, standing.HandedInAt is null ? 0 : 1 + standing.MoreAttempts - later);
        }

        if (assignment.Kind == AssignmentKind.Lab) return DescribeLast(Labs, assignment.Scope, standing.HandedInAt ?? Now);
        return (supervision, Quizzes.FindAll(quiz => quiz.AssignmentId == id).FindIndex(quiz => quiz.Id == standing.WorkId) + 1);
    }

    private (Supervision? Supervision, int Attempt) DescribeLast(List<PastWork> works, string scope, DateTimeOffset until)
    {
        var tries = works.FindAll(work => work.Scope == scope && work.At <= until);
        bool isExam = tries is [.., var last] && Assignments.Where(IsExam)
            .Any(exam => last.AssignmentId == exam.Id || last.Id == PracticalExams.SessionId(exam.Id, Member.Id));
        return (ToSupervision(isExam), tries.Count);
    }

    /// <summary>Homework can carry a total, so a total counts as met in an exam only if the exams alone reach its minimum.</summary>
    private decimal? GetExamMean()
    {
        decimal earned = 0;
        decimal weights = 0;
        foreach (var exam in Assignments.Where(exam => IsExam(exam) && exam.Bonus == 0))
        {
            var standing = Standings.GetValueOrDefault(exam.Id);
            if (standing is { Excused: true } || (!exam.IsFor(Member) && standing?.InForce is null)) continue;
            weights += exam.Weight;
            if (!exam.HoldsResults(Now) && WasSatAsExam(exam)) earned += (decimal)exam.Weight * (standing?.InForce ?? 0);
        }

        return weights == 0 ? null : GradeRounding.Round(earned * 100 / AssignmentStanding.Whole / weights);
    }
}
