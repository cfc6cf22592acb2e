using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Basics;
using KafkaQuiz.Practice.Security.Sasl;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Authoring.Recording.Logins;

/// <summary>
/// Adds the grader's reading of users and ACLs to a recorded state. A cluster keeps no passwords, so each credential is tried with
/// those that the author has typed.
/// </summary>
internal static class SecurityCapture
{
    /// <summary>Each try costs a few milliseconds, and the recorder's page refreshes after every command.</summary>
    private const int MaxTries = 40;

    public static async Task<RecordedEvidence> AddToAsync(RecordedEvidence state, LabEnvironment bench, LabRecording recording)
    {
        if (!recording.HasLogins || await bench.ClusterAsync() is not { } cluster) return state;
        if (await bench.GraderAccess.ReadSecurityAsync([]) is not { } seen) return state;

        var credentials = await cluster.State.Loop.ReadAsync(() =>
            seen.Users.ToDictionary(user => user.Name, user => cluster.State.Scram.Of(user.Name).ToList()));
        var texts = recording.Parts.SelectMany(part => part.Actions).Concat(bench.Log?.Actions ?? []).Select(action => action.Text);
        var newestFirst = RecordedPasswords.FindIn(texts).Reverse().Take(MaxTries).ToList();
        string? ofAdmin = RecordedPasswords.FindOfAdmin(recording)
            ?? RecordedPasswords.FindIn([bench.Terminal.Session.Files.Read($"{LabUser.SuperUser}.properties") ?? ""]).FirstOrDefault();

        RecordedUser Describe(string name, bool hasLoggedIn)
        {
            var earlier = recording.Parts[^1].Before.Security?.User(name)?.Passwords.Values ?? [];
            var likely = earlier.Concat(newestFirst).Append(ofAdmin).OfType<string>().Distinct().ToList();
            var passwords = credentials[name].ToDictionary(
                entry => entry.Key.Name(), entry => likely.Find(password => entry.Value.Accepts(entry.Key, password)));
            return new(name, passwords, hasLoggedIn && !IsLoginOfPreparation(name, state, recording));
        }

        var users = seen.Users.Select(user => Describe(user.Name, user.HasLoggedIn));
        return state with { Security = new(seen.Acls, seen.Authorizers, [.. users]) };
    }

    /// <summary>A password that the shell put together cannot be replaced, and would reach the lab as it was typed.</summary>
    public static LocalizedText? FindProblem(RecordedPart part)
    {
        if (part.After.Security?.Users.FirstOrDefault(user => user.Passwords.Values.Contains(null)) is not { } unknown) return null;
        string name = LabSyntax.Code(unknown.Name);
        return new(
            $"{name} 사용자의 비밀번호를 명령에서 찾지 못했습니다. 이 부분을 다시 녹화하고, `password=` 뒤에 `$`, 따옴표, 공백이 없는 비밀번호를 직접 쓰세요.",
            $"No command spells out the password of user {name}. "
            + "Record this part again, and write it directly after `password=`, without `$`, quotes or spaces.");
    }

    /// <summary>The author may try a user out while preparing, but that is no login of a learner.</summary>
    private static bool IsLoginOfPreparation(string user, RecordedEvidence state, LabRecording recording)
    {
        if (recording.Open == 0) return true;
        var start = recording.Parts[0].After;
        return start.Cluster.ClusterId == state.Cluster.ClusterId && !state.JournalSince(start).Any(entry => IsLogin(entry, user))
            && !recording.Parts.Skip(1).Any(part => part.Before.Security?.User(user)?.HasLoggedIn == true);
    }

    private static bool IsLogin(JournalEvent entry, string user) => entry.Kind == JournalKind.Login && entry.Id == user;
}
