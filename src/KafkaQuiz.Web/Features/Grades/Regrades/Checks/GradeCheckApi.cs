using System.Text.Json;
using KafkaQuiz.Assessment.Assignments;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Checks;

/// <summary>The grade check of a class, under <c>/api/v1/regrades/check</c>.</summary>
internal static class GradeCheckApi
{
    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet(GradeCheckPages.Route, GetAsync).WithSummary("List the grades of a class that are out of date");
        regrades.MapPost(GradeCheckPages.Route, ApplyAsync).WithSummary("Apply entries of a class's grade check");
    }

    /// <summary>The grades of a class that are out of date.</summary>
    /// <param name="Differences">Answers whose points would change, grouped by assignment, question and cause.</param>
    /// <param name="Merges">Merges by an earlier version that left the work with the removed account.</param>
    /// <param name="Labs">Lab results that differ from what the work earns now, such as after gradings while the class was locked.</param>
    /// <param name="Uncounted">Work that was done but is not counted.</param>
    /// <param name="Quizzes">Quiz results that an earlier version counted by stricter rules.</param>
    internal sealed record GradeCheckJson(
        IReadOnlyList<GradeDifferenceJson> Differences,
        IReadOnlyList<IncompleteMergeJson> Merges,
        IReadOnlyList<KeptLabResultJson> Labs,
        IReadOnlyList<UncountedWorkJson> Uncounted,
        IReadOnlyList<KeptLabResultJson> Quizzes);

    /// <summary>A learner's best work for an assignment that is not counted and would improve the result.</summary>
    /// <param name="Id">Identifies this entry with exactly this work and result.</param>
    /// <param name="Assignment">Id of the assignment that it could count for.</param>
    /// <param name="Member">Id of the member.</param>
    /// <param name="Learner">Name and student number.</param>
    /// <param name="Reason">Why the work does not count.</param>
    /// <param name="DoneAt">When it was submitted or graded.</param>
    /// <param name="Result">The present result, from 0 to 100; null for none.</param>
    /// <param name="Score">What the work earned, from 0 to 100; null while an essay waits for a marker.</param>
    /// <param name="Source">Id of the other section's assignment for which it was done; otherwise null.</param>
    /// <param name="Declined">Whether the staff chose to leave it uncounted, or entered a grade or an excuse after it was done.</param>
    internal sealed record UncountedWorkJson(
        string Id,
        Guid Assignment,
        Guid Member,
        string Learner,
        [Values(typeof(WorkVerdict), Except = ["counts"])] string Reason,
        DateTimeOffset DoneAt,
        decimal? Result,
        decimal? Score,
        Guid? Source,
        bool Declined);

    /// <summary>A result that the work would change.</summary>
    /// <param name="Id">Identifies this entry with exactly these results.</param>
    /// <param name="Assignment">Id of the assignment.</param>
    /// <param name="Member">Id of the member.</param>
    /// <param name="Learner">Name and student number.</param>
    /// <param name="Result">What the work counts for, from 0 to 100; null for nothing.</param>
    /// <param name="NewResult">The same after the change.</param>
    internal sealed record KeptLabResultJson(string Id, Guid Assignment, Guid Member, string Learner, decimal? Result, decimal? NewResult);

    /// <summary>The answers to one question that differ for the same reason.</summary>
    /// <param name="Id">Identifies this entry with exactly these answers.</param>
    /// <param name="Kind">
    /// <c>decision</c> or <c>points</c>, which can be applied; <c>key</c>, which takes a regrade; or <c>rewritten</c>, whose new points
    /// are an estimate.
    /// </param>
    /// <param name="Assignment">Id of the assignment.</param>
    /// <param name="Question">Full id of the question.</param>
    /// <param name="Answers">Oldest first.</param>
    internal sealed record GradeDifferenceJson(
        string Id,
        [Values(typeof(GradeDifferenceKind))] string Kind,
        Guid Assignment,
        string Question,
        IReadOnlyList<AnswerDifferenceJson> Answers);

    /// <summary>One answer whose points are out of date.</summary>
    /// <param name="Learner">Name and student number.</param>
    /// <param name="Attempt">Id of the attempt.</param>
    /// <param name="Position">1 for the first question.</param>
    /// <param name="Points">The stored points; null while an essay waits for a marker.</param>
    /// <param name="Max">The stored maximum.</param>
    /// <param name="NewPoints">The points after the change; null if the essay would wait for a marker.</param>
    /// <param name="NewMax">The maximum after the change.</param>
    internal sealed record AnswerDifferenceJson(
        string Learner, Guid Attempt, int Position, decimal? Points, decimal Max, decimal? NewPoints, decimal NewMax);

    /// <summary>A merge whose work has not moved.</summary>
    /// <param name="Id">Identifies this entry.</param>
    /// <param name="Member">Id of the member who would get the work.</param>
    /// <param name="Assignments">Ids of the assignments whose work would move.</param>
    internal sealed record IncompleteMergeJson(Guid Id, Guid Member, IReadOnlyList<Guid> Assignments);

    /// <summary>What to apply.</summary>
    /// <param name="Entries">Ids of entries of any of the lists. Those that are no longer listed are skipped.</param>
    internal sealed record GradeCheckChoice(IReadOnlyList<string>? Entries)
    {
        /// <summary>Ids of uncounted work that is to stay uncounted.</summary>
        public IReadOnlyList<string>? Declined { get; init; }
    }

    /// <summary>The outcome of applying a grade check.</summary>
    /// <param name="Applied">Number of entries applied.</param>
    internal sealed record GradeCheckOutcome(int Applied);

    private static async Task<Results<Ok<GradeCheckJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, CheckGrades checks, CancellationToken cancellationToken)
    {
        if (await checks.HandleAsync(http.User, id, cancellationToken) is not { } check) return TypedResults.NotFound();
        http.Shows(id);
        var differences = check.Differences.Select(difference => new GradeDifferenceJson(
            difference.Id,
            difference.Kind.ToString().ToLowerInvariant(),
            difference.Assignment.Id,
            difference.QuestionId,
            [.. difference.Answers.Select(answer => ToJson(check, answer))]));
        var merges = check.Merges.Select(merge =>
            new IncompleteMergeJson(merge.Id, merge.Member, [.. merge.Assignments.Select(assignment => assignment.Id)]));
        KeptLabResultJson ToRecountJson(KeptLabResult lab) => new(
            lab.Id,
            lab.Assignment.Id,
            lab.Member.Id,
            check.Learners.GetValueOrDefault(lab.Member.Id, ""),
            lab.Stored * 100m / AssignmentStanding.Whole,
            lab.Expected * 100m / AssignmentStanding.Whole);
        var labs = check.Labs.Select(ToRecountJson);
        var quizzes = check.Quizzes.Select(ToRecountJson);
        var uncounted = check.Uncounted.Select(work => new UncountedWorkJson(
            work.Id,
            work.Assignment.Id,
            work.Member.Id,
            check.Learners.GetValueOrDefault(work.Member.Id, ""),
            JsonNamingPolicy.KebabCaseLower.ConvertName(work.Reason.ToString()),
            work.DoneAt,
            AssignmentTexts.Exact(work.Standing?.InForce),
            AssignmentTexts.Exact(work.Score),
            work.Source?.Id,
            work.IsDeclined));
        return TypedResults.Ok(new GradeCheckJson([.. differences], [.. merges], [.. labs], [.. uncounted], [.. quizzes]));
    }

    private static async Task<Results<Ok<GradeCheckOutcome>, NotFound, ValidationProblem>> ApplyAsync(
        HttpContext http, Guid id, GradeCheckChoice body, ApplyGradeCheck apply, CancellationToken cancellationToken) =>
        (await apply.HandleAsync(http.User, id, [.. body.Entries ?? []], [.. body.Declined ?? []], cancellationToken))
            .ToApi(applied => new GradeCheckOutcome(applied));

    private static AnswerDifferenceJson ToJson(GradeCheck check, AnswerDifference answer) => new(
        check.Learners.GetValueOrDefault(answer.Attempt, ""),
        answer.Attempt,
        answer.Position,
        answer.Stored.Points?.ToDecimal(),
        answer.Stored.Max.ToDecimal(),
        answer.Expected.Points?.ToDecimal(),
        answer.Expected.Max.ToDecimal());
}
