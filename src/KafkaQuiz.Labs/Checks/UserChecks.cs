using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Checks of a user's logins and password.</summary>
internal static class UserChecks
{
    /// <summary>A declared user starts with SCRAM-SHA-256 and SCRAM-SHA-512.</summary>
    private const int Mechanisms = 2;

    /// <summary>For revoking a password in one mechanism. It is less than half, because the password still works.</summary>
    private const double CreditForOneMechanism = 0.3;

    public static CheckVerdict Evaluate(LoggedIn check, Scene scene)
    {
        string name = check.User;
        var which = check.NeedsNewPassword ? Words.Text("새", "new") : Words.Text("현재", "current");
        var expected = Words.Text(
            $"{name} 사용자의 {which.Ko} 비밀번호로 로그인한 클라이언트가 있어{Must}", $"A client {Must} log in with the {which.En} password of user {name}.");
        if (!Scene.TryRead(scene.Now.Security, "security", expected, out var reading, out var unknown)) return unknown;

        var user = reading.Value!.Users.FirstOrDefault(user => user.Name == name);
        bool hasLoggedIn = user is { HasLoggedIn: true } && !(check.NeedsNewPassword && user.UsedOnlyOriginal == true);
        var observed = user switch
        {
            null => HasNoCredential(name),
            _ when hasLoggedIn => Words.Text($"{name} 사용자로 로그인했습니다.", $"A client has logged in as {name}."),
            _ => Words.Text(
                $"아직 {name} 사용자의 {which.Ko} 비밀번호로 로그인한 클라이언트가 없습니다.",
                $"No client has logged in with the {which.En} password of user {name} yet."),
        };
        var measured = new Subject(SubjectKind.User, name).Truth(Quantities.LoggedIn, hasLoggedIn, wanted: true);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }

    public static CheckVerdict Evaluate(UserPassword check, Scene scene)
    {
        string name = check.User;
        var expected = check.State switch
        {
            PasswordState.Original => Words.Text(
                $"{name} 사용자가 처음 비밀번호로 로그인할 수 있어{Must}", $"User {name} {Must} be able to log in with the original password."),
            PasswordState.Unchanged => Words.Text(
                $"{name} 사용자가 두 메커니즘 모두에서 처음 비밀번호로 로그인할 수 있어{Must}",
                $"User {name} {Must} be able to log in with the original password, using either mechanism."),
            PasswordState.Changed => Words.Text(
                $"{name} 사용자가 새 비밀번호로만 로그인할 수 있어{Must}", $"User {name} {Must} be able to log in only with a new password."),
            PasswordState.Set => Words.Text($"{name} 사용자의 SCRAM 자격 증명이 있어{Must}", $"User {name} {Must} have a SCRAM credential."),
            _ => Words.Text($"{name} 사용자의 SCRAM 자격 증명이 모두 삭제되어{Must}", $"All SCRAM credentials of user {name} {Must} be deleted."),
        };
        if (!Scene.TryRead(scene.Now.Security, "security", expected, out var reading, out var unknown)) return unknown;

        var user = reading.Value!.Users.FirstOrDefault(user => user.Name == name);
        string mechanisms = string.Join(", ", user?.OriginalMechanisms ?? []);
        var (state, observed) = user switch
        {
            null => (PasswordState.None, HasNoCredential(name)),
            _ when check.State == PasswordState.Set =>
                (PasswordState.Set, Words.Text($"{name} 사용자의 SCRAM 자격 증명이 있습니다.", $"User {name} has a SCRAM credential.")),
            { OriginalMechanisms.Count: Mechanisms } when check.State == PasswordState.Unchanged =>
                (PasswordState.Unchanged, Words.Text($"{name} 사용자의 비밀번호는 그대로입니다.", $"The password of user {name} is unchanged.")),
            { OriginalMechanisms.Count: > 0 } when check.State == PasswordState.Unchanged => (PasswordState.Original, Words.Text(
                $"{name} 사용자의 처음 비밀번호는 {mechanisms} 메커니즘에서만 통합니다.",
                $"The original password of user {name} works only with {mechanisms}.")),
            { OriginalMechanisms.Count: > 0 } => (PasswordState.Original, Words.Text(
                $"{name} 사용자는 {mechanisms} 메커니즘에서 처음 비밀번호로 로그인할 수 있습니다.",
                $"User {name} can log in with the original password, using {mechanisms}.")),
            _ => (PasswordState.Changed, Words.Text($"{name} 사용자에게 새 비밀번호가 있습니다.", $"User {name} has a new password.")),
        };
        var measured = new Subject(SubjectKind.User, name).Text(Quantities.Password, $"{state}", new(EqualTo: $"{check.State}"));
        var verdict = CheckVerdict.Of(measured, expected, observed, reading.Source);
        bool isHalfRevoked = check.State is PasswordState.Changed or PasswordState.None && user is { OriginalMechanisms.Count: 1 };
        return isHalfRevoked ? verdict with { Credit = CreditForOneMechanism } : verdict;
    }

    private static Phrase HasNoCredential(string name) =>
        Words.Text($"{name} 사용자의 SCRAM 자격 증명이 없습니다.", $"User {name} has no SCRAM credential.");
}
