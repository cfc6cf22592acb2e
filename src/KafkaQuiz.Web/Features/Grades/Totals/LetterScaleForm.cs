using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>A letter scale as it was typed.</summary>
/// <param name="Method"><c>cutoffs</c> or <c>quotas</c>.</param>
/// <param name="Bands">The passing letters, best first; empty rows are skipped.</param>
/// <param name="FailLetter">Empty for <c>F</c>.</param>
/// <param name="Ties">With quotas: <c>lower</c> (the default) or <c>higher</c>.</param>
/// <param name="PassMark">With quotas: totals below it fail; empty for none.</param>
public sealed record LetterScaleForm(
    string? Method, IReadOnlyList<(string? Letter, string? Limit)> Bands, string? FailLetter, string? Ties, string? PassMark)
{
    internal const string Cutoffs = "cutoffs";
    internal const string Quotas = "quotas";
    internal const string PassFail = "pass-fail";
    internal const string Lower = "lower";
    internal const string Higher = "higher";
    internal const int MaxBands = 15;

    /// <summary>With quotas: whether each section is ranked by itself.</summary>
    public bool PerSection { get; init; }

    /// <summary>A common scale to start from; null for an unknown name.</summary>
    internal static LetterScale? GetPreset(string? name) => name switch
    {
        Cutoffs => new(
            LetterMethod.Cutoffs,
            [new("A+", 95), new("A0", 90), new("B+", 85), new("B0", 80), new("C+", 75), new("C0", 70), new("D+", 65), new("D0", 60)],
            "F"),
        Quotas => new(
            LetterMethod.Quotas,
            [new("A+", 15), new("A0", 30), new("B+", 50), new("B0", 70), new("C+", 85), new("C0", 100)],
            "F")
        {
            // The last quota takes everybody, so without a pass mark even a total of 0 would pass.
            PassMark = 40,
        },
        PassFail => new(LetterMethod.Cutoffs, [new("P", 60)], "NP"),
        _ => null,
    };

    internal static LetterScaleForm FromScale(LetterScale scale) => new(
        scale.Method == LetterMethod.Quotas ? Quotas : Cutoffs,
        [.. scale.Bands.Select(band => ((string?)band.Letter, (string?)GradeTexts.Number(band.Limit)))],
        scale.FailLetter,
        scale.Ties == TieRule.Higher ? Higher : Lower,
        scale.PassMark == 0 ? "" : GradeTexts.Number(scale.PassMark))
    {
        PerSection = scale.PerSection,
    };

    /// <summary>A letter in the form in which it is stored and compared.</summary>
    internal static string NormalizeLetter(string? typed) => TypedText.Plain(Remark.Read(typed)).Trim().ToUpperInvariant();

    /// <returns>The scale, which is valid only if nothing was added to <paramref name="errors"/>.</returns>
    internal LetterScale Parse(FormErrors errors)
    {
        if (Method is not (Cutoffs or Quotas)) errors["method"] = T("cutoffs나 quotas여야 합니다.", "Must be cutoffs or quotas.");
        if (Ties is not (null or "" or Lower or Higher)) errors["ties"] = T("lower나 higher여야 합니다.", "Must be lower or higher.");
        decimal? passMark = string.IsNullOrWhiteSpace(PassMark) ? 0 : GradeTexts.ParsePercent(PassMark);
        if (passMark is null) errors["passMark"] = T("0에서 100 사이의 점수를 입력해 주세요.", "Enter a total from 0 to 100.");

        var bands = new List<LetterBand>();
        foreach (var (letter, limit) in Bands)
        {
            if (string.IsNullOrWhiteSpace(letter) && string.IsNullOrWhiteSpace(limit)) continue;
            if (GradeTexts.ParsePercent(limit) is { } value) bands.Add(new(NormalizeLetter(letter), value));
            else errors.TryAdd("bands", T("등급마다 0에서 100 사이의 숫자를 입력해 주세요.", "Each letter needs a number from 0 to 100."));
        }

        bool isCurve = Method == Quotas;
        string failLetter = string.IsNullOrWhiteSpace(FailLetter) ? "F" : NormalizeLetter(FailLetter);
        var scale = new LetterScale(isCurve ? LetterMethod.Quotas : LetterMethod.Cutoffs, bands, failLetter)
        {
            Ties = isCurve && Ties == Higher ? TieRule.Higher : TieRule.Lower,
            PassMark = isCurve ? passMark ?? 0 : 0,
            PerSection = isCurve && PerSection,
        };
        if (FindProblem(scale) is { } problem) errors.TryAdd("bands", problem);
        return scale;
    }

    private static string? FindProblem(LetterScale scale)
    {
        if (scale.Bands.Count is 0 or > MaxBands) return T($"등급을 1개에서 {MaxBands}개까지 입력해 주세요.", $"Enter 1 to {MaxBands} letter grades.");
        var letters = scale.GetLetters();
        bool areValid = letters.All(letter => letter.Length is > 0 and <= FinalGradeChange.LetterMaxLength);
        if (!areValid || letters.Distinct(StringComparer.Ordinal).Count() < letters.Count)
        {
            return T(
                $"등급은 서로 달라야 하고 1자에서 {FinalGradeChange.LetterMaxLength}자까지입니다.",
                $"Letters must be unique and 1 to {FinalGradeChange.LetterMaxLength} characters long.");
        }

        var neighbours = scale.Bands.Zip(scale.Bands.Skip(1));
        if (scale.Method == LetterMethod.Cutoffs)
        {
            if (neighbours.All(pair => pair.First.Limit > pair.Second.Limit)) return null;
            return T("높은 등급부터 입력하고, 기준 점수는 아래로 갈수록 낮아야 합니다.", "List the best letter first: each cut-off must be lower than the one above.");
        }

        if (neighbours.All(pair => pair.First.Limit < pair.Second.Limit) && scale.Bands[^1].Limit == 100) return null;
        return T(
            "비율은 누적입니다. 아래로 갈수록 커져서 마지막 등급이 100이어야 합니다.",
            "Quotas are cumulative: each must be larger than the one above, and the last must be 100.");
    }
}
