using KafkaQuiz.Sheets.Grades;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>A cell of a grade file. The preview and the import both read it here, so that they cannot disagree.</summary>
/// <param name="Value">What the cell says.</param>
/// <param name="Result">In millionths; null for an excuse.</param>
/// <param name="OutOf">The maximum that it was read with.</param>
internal sealed record ImportedGrade(GradeValue Value, int? Result, decimal OutOf)
{
    /// <summary>Whether the grade is entered even if the work has earned the same, so that later work does not replace it.</summary>
    public bool IsFinal { get; init; }

    public bool IsExcuse => Value.Kind == GradeValueKind.Excused;

    public bool IsAbsence => Value.Kind == GradeValueKind.Absent;

    /// <returns>Null where the cell is blank or no grade.</returns>
    public static ImportedGrade? Parse(string? cell, decimal outOf)
    {
        var value = GradeValue.Parse(cell);
        if (value.Kind == GradeValueKind.Excused) return new(value, null, outOf);
        return TypedGrade.Read(value.Text, outOf) is { } result ? new(value, result, outOf) : null;
    }

    public static string NoGrade(string? cell, decimal outOf) =>
        T($"'{cell}': 0에서 {outOf:0.##} 사이의 점수가 아닙니다.", $"'{cell}' is not a grade from 0 to {outOf:0.##}.");

    /// <summary>Whether the cell says what a learner has. An export rounds points, and reading it back must not move the grade.</summary>
    public bool Restates(int? result)
    {
        if (result is null || Result is null) return false;
        if (result == Result) return true;
        if (Value.Text.Contains('%', StringComparison.Ordinal)) return false;
        string[] parts = Value.Text.Split('/');
        decimal outOf = parts.Length == 2 ? TypedNumber.Points(parts[1]) ?? OutOf : OutOf;
        return TypedNumber.Points(parts[0]) is { } points && points == TypedNumber.Points(TypedGrade.Write(result, outOf));
    }

    /// <summary>
    /// Whether the cell replaces a learner's grade. One that the work has earned by itself stays earned, unless the cell is a decision: an
    /// absence, or a grade that the user has confirmed as final.
    /// </summary>
    public bool Replaces(int? given, int? earned) => !Restates(given ?? earned) || (given is null && (IsAbsence || IsFinal));

    public void ApplyTo(AssignmentStanding standing)
    {
        if (IsExcuse) standing.Excused = true;
        else if (Replaces(standing.Given, standing.Earned)) standing.Given = Result;

        // An export writes an absence as 0, so a 0 leaves the mark in place.
        if (IsAbsence) standing.IsAbsent = true;
    }
}
