using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Logins;

/// <summary>The users that a task created or deleted, whose password it changed, or as whom it logged in.</summary>
internal static class UserProposals
{
    private static readonly LocalizedText LoginNotAsked =
        new("글에서 이 사용자로 로그인하라고 하지 않습니다.", "The text does not ask to log in as this user.");

    public static IEnumerable<ProposedCheck> For(StateChange change)
    {
        if (change is not { Before.Security: { } before, After.Security: { } after, Start.Security: { } start }) return [];
        var declared = start.ListDeclarable().Select(user => user.Name).Append(LabUser.SuperUser).ToList();
        return before.Users.Concat(after.Users).Select(user => user.Name).Distinct()
            .SelectMany(name => List(name, declared.Contains(name), change))
            .Where(check => !check.HoldsIn(change.Before, change));
    }

    private static IEnumerable<ProposedCheck> List(string name, bool isDeclared, StateChange change)
    {
        string user = Code(name);
        yield return Password(name, PasswordState.Set, new($"{user} 사용자가 있습니다", $"User {user} exists"));
        yield return Password(name, PasswordState.None, new($"{user} 사용자가 삭제되었습니다", $"User {user} is deleted"));
        if (isDeclared)
        {
            yield return Password(
                name,
                PasswordState.Changed,
                new($"{user} 사용자는 새 비밀번호로만 로그인할 수 있습니다", $"User {user} can log in only with a new password"));
        }

        // Every other piece of work needs the administrator's login anyway.
        if (name == LabUser.SuperUser) yield break;
        var login = new ProposedCheck(
            new LoggedIn(name), new($"{user} 사용자로 로그인했습니다", $"A client has logged in as {user}"));
        yield return AsksToLogIn(name, change) ? login : login with { IsRecommended = false, Reason = LoginNotAsked };
    }

    private static ProposedCheck Password(string name, PasswordState state, LocalizedText sentence) =>
        new(new UserPassword(name, state), sentence);

    private static bool AsksToLogIn(string name, StateChange change)
    {
        change = change with { Ask = change.Text.Binding.Replace("`", "", StringComparison.Ordinal) };
        return change.Asks($"as {name}", $"as user {name}", $"{name}.properties", $"{name}로", $"{name}으로", $"{name} 사용자로", $"{name} 계정으로")
            || (change.Asks(name) && change.Asks("log in", "login", "sign in", "authenticate", "로그인", "인증"));
    }
}
