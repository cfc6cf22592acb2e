using System.Data.Common;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>Where an attempt belongs, and until when it takes answers.</summary>
/// <param name="ClassId">The class.</param>
/// <param name="DueAt">For this member; null: at no time.</param>
/// <param name="ClosesAt">No answer is saved from this moment on; null: it stays open.</param>
public sealed record AssignedPlace(Guid ClassId, Guid AssignmentId, DateTimeOffset? DueAt, DateTimeOffset? ClosesAt)
{
    /// <summary>The instructor's own title of the assignment; may be empty.</summary>
    public string Title { get; init; } = "";

    /// <summary>Whether the attempt has a limit of its own.</summary>
    public bool IsTimed { get; init; }

    /// <summary>Whether the assignment has a time limit or an access code.</summary>
    internal bool IsExam { get; init; }

    /// <summary>When the learner is told what came of it; whoever teaches the class is told at once.</summary>
    public ResultRelease Release { get; init; }

    /// <inheritdoc cref="Assignment.ReleaseAt"/>
    public DateTimeOffset? ReleaseAt { get; init; }

    /// <summary>How much the release shows; whoever teaches the class sees everything.</summary>
    public ReleaseLevel ReleaseLevel { get; init; } = ReleaseLevel.Keys;

    /// <inheritdoc cref="AssignedAttempt.HeldBack"/>
    public bool IsStillToTell { get; init; }

    /// <inheritdoc cref="AssignedAttempt.AwaitsMarking"/>
    public bool AwaitsMarking { get; init; }

    private QuizEndFacts Time { get; init; }

    /// <summary>Whether the learner may not know yet what came of it.</summary>
    public bool HoldsResults(DateTimeOffset now) => AwaitsMarking || Release.Holds(ReleaseAt, now);

    /// <returns>Null for an attempt of the learner's own.</returns>
    public static async ValueTask<AssignedPlace?> FindAsync(IReadTransaction database, Guid attempt) => await database.QueryAsync(
        $"""
        SELECT assignment."ClassId", assignment."Id", assignment."DueAt", standing."DueAt", assigned."ClosesAt",
            standing."MoreMinutes", assignment."Title", assignment."Minutes", assignment."Release", assignment."ReleaseAt", member."Role",
            assigned."HeldBack", assigned."AwaitsMarking", assignment."ReleaseLevel", CASE WHEN {ExamRules.IsExamSql} THEN 1 ELSE 0 END,
            {QuizEndFacts.Columns}
        FROM "AssignedAttempts" AS assigned
        JOIN "Assignments" AS assignment ON assignment."Id" = assigned."AssignmentId"
        LEFT JOIN "ClassMembers" AS member ON member."Id" = assigned."MemberId"
        LEFT JOIN "AssignmentStandings" AS standing ON standing."AssignmentId" = assigned."AssignmentId" AND standing."MemberId" = assigned."MemberId"
        WHERE assigned."AttemptId" = @p1
        """,
        row => new AssignedPlace(
            row.GetGuid(0), row.GetGuid(1),
            AssignmentTimes.Later(row.GetInstantOrNull(2), row.GetInstantOrNull(3)) + TimeSpan.FromMinutes(row.IsDBNull(5) ? 0 : row.GetInt32(5)), row.GetInstantOrNull(4))
        {
            Title = row.GetString(6),
            IsTimed = row.GetInt32(7) > 0,
            Release = IsOfLearner(row) ? (ResultRelease)row.GetInt32(8) : ResultRelease.AtOnce,
            ReleaseAt = row.GetInstantOrNull(9),
            ReleaseLevel = IsOfLearner(row) && !row.IsDBNull(13) ? (ReleaseLevel)row.GetInt32(13) : ReleaseLevel.Keys,
            IsStillToTell = row.GetBoolean(11),
            AwaitsMarking = row.GetBoolean(12),
            IsExam = row.GetInt32(14) == 1,
            Time = QuizEndFacts.Read(row, first: 15),
        },
        attempt) is [var place] ? place : null;

    /// <summary>Why the attempt, which started at this time, ends at <see cref="ClosesAt"/>; null if it has no end.</summary>
    internal AttemptEnd? ExplainEnd(DateTimeOffset startedAt) => Time.Explain(startedAt);

    private static bool IsOfLearner(DbDataReader row) => row.IsDBNull(10) || row.GetInt32(10) == (int)ClassRole.Learner;
}
