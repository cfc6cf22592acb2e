namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>The codes by which learners join: short enough to read out, with 39 random bits, which nobody guesses over the network.</summary>
internal static class JoinCodes
{
    public static string Create() => SpokenCode.Create(Classroom.JoinCodeLength);

    /// <summary>As people read it: <c>K7MP-2XQR</c>.</summary>
    public static string Shown(string code) => SpokenCode.Format(code);

    /// <summary>A code as somebody typed it, in small letters, with or without its dash.</summary>
    /// <returns>Null where it cannot be one.</returns>
    public static string? Read(string? typed) => SpokenCode.Parse(typed, Classroom.JoinCodeLength);

    /// <summary>Where the page for joining is.</summary>
    public static string Address(string code) => $"/join/{Shown(code)}";
}
