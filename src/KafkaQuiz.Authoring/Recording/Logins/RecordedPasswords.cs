using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Evidence;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Logins;

/// <summary>
/// Keeps the passwords that an author typed out of the lab. Each becomes a secret variable. A text may not show one, so it refers to a
/// line of a file in the learner's terminal instead.
/// </summary>
internal sealed partial class RecordedPasswords
{
    public const string FileName = "passwords.txt";
    public const string OfAdmin = LabUser.PasswordPrefix + "{" + AdminVariable + "}";

    private const string AdminVariable = "admin_password";
    private const int SecretLength = 12;
    private const int MinDistinctiveLength = 6;
    private const int MaxWordLength = 11;
    private const string WordStart = @"(?:(?<![A-Za-z0-9_-])|(?<=\\n))";
    private const string WordEnd = "(?![A-Za-z0-9_-])";
    private const string InSetting = """(?<=(?i:password)[ \t]*=[ \t]*\\?["']?)""";
    private const string InSentence = """(?<=(?i:password(?:\s+(?:is|to))?|(?:비밀번호|암호)[는를가로]?)[\s:=`"'\\]+)""";

    /// <summary>By the password as a lab's texts have it, with its braces escaped.</summary>
    private readonly OrderedDictionary<string, string> _variables = [];

    private readonly HashSet<string> _names;

    /// <param name="recording">One without logins has no passwords to replace.</param>
    /// <param name="keepsTyped">For the author's own cluster, where the recorded commands are typed again as they were.</param>
    public RecordedPasswords(LabRecording recording, bool keepsTyped = false)
    {
        var states = recording.HasLogins ? recording.Parts.Select(part => part.After).ToList() : [];
        _names = [.. states.SelectMany(ListNames)];
        if (!recording.HasLogins) return;

        if (FindOfAdmin(recording) is { } ofAdmin) _variables[ofAdmin] = AdminVariable;
        if (keepsTyped) return;

        // Numbered in the order of the recording, so that a later task renames no variable.
        var typed = FindIn(recording.Parts.SelectMany(part => part.Actions).Select(action => action.Text)).Select(LabNames.Escape);
        foreach (var (index, password) in typed.Except(_variables.Keys).ToList().Index()) _variables[password] = $"password_{index + 1}";
    }

    /// <summary>What stands after <c>password=</c>, in order. It includes wrong passwords, but nothing that the shell fills in.</summary>
    public static IEnumerable<string> FindIn(IEnumerable<string> texts) => texts
        .SelectMany(text => Setting().Matches(text))
        .Select(match => match.Groups["value"].Value)
        .Where(value => !FilledInByShell().IsMatch(value))
        .Distinct();

    /// <summary>The password that the author's cluster began with; null until it has started.</summary>
    public static string? FindOfAdmin(LabRecording recording) => recording.Parts[0].Before.Security?.User(LabUser.SuperUser)?.Password;

    /// <summary>A stored recording with its passwords masked, for an export.</summary>
    public static string Mask(string json)
    {
        var recording = LabRecording.Parse(json);
        if (!recording.HasLogins) return json;

        var all = recording with { Parts = [.. recording.Parts, .. recording.Later, .. recording.Replaced?.Parts ?? []] };
        var passwords = new RecordedPasswords(all);
        var tree = JsonNode.Parse(json)!;
        ReplaceTexts(tree, "", (key, text) => key.StartsWith("SCRAM-", StringComparison.Ordinal)
            ? CredentialMask.Mask
            : passwords.Replace(LabNames.Escape(text), InSentence, _ => CredentialMask.Mask).Replace("{{", "{", StringComparison.Ordinal));
        return tree.ToJsonString();
    }

    /// <summary>A text for learners. Its braces are escaped already.</summary>
    public string InProse(string text)
    {
        string written = Replace(text, InSentence, NameInFile);
        if (written == text) return text;
        return IsKorean(text)
            ? $"{written}\n\n비밀번호의 실제 값은 `{FileName}` 파일에 있습니다."
            : $"{written}\n\nThe passwords themselves are in `{FileName}`.";
    }

    /// <summary>Replaces the passwords that are left in a lab, and adds the variables and the file that it then needs.</summary>
    public LabDraft ApplyTo(LabDraft lab)
    {
        lab = lab with
        {
            Title = lab.Title?.Select(title => Replace(title, InSentence, NameInFile)),
            RunsWith = lab.RunsWith is null ? null : InText(TextRole.Other, lab.RunsWith),
            Users = [.. lab.Users.Select(user => user with { Password = InText(TextRole.Password, user.Password) })],
            Setup = [.. lab.Setup.Select(step => step.SelectTexts(InText))],
            Answers = [.. lab.Answers.Select(answer => answer with { Ask = answer.Ask.Select(InProse) })],
            Tasks = [.. lab.Tasks.Select(InTask)],
            Solution = [.. lab.Solution.Select(step => step.SelectTexts(InText))],
        };

        string written = LabWriter.Write(lab);
        var told = _variables.Values.Where(variable => Regex.IsMatch(written, NameInFile(variable) + "(?![0-9])")).ToList();
        string lines = string.Concat(told.Select(variable => $"{NameInFile(variable)}={ToValue(variable)}\n"));
        var used = _variables.Values.Where(variable => written.Contains(ToValue(variable), StringComparison.Ordinal));
        var secrets = used.Prepend(AdminVariable).Union(told).Select(variable => new DraftVariable(variable, SecretLength: SecretLength));
        return lab with
        {
            Variables = [.. lab.Variables, .. secrets],
            Setup = told.Count == 0 ? lab.Setup : [.. lab.Setup, WrittenStep.Of(new WriteFile(FileName, lines))],
        };
    }

    private DraftTask InTask(DraftTask task) => task with
    {
        Check = task.Check?.SelectTexts(InText),
        IndependentWhen = task.IndependentWhen?.SelectTexts(InText),
        Hints = [.. task.Hints.Select(hint => hint with { When = hint.When?.SelectTexts(InText), Say = hint.Say.Select(InProse) })],
    };

    private string InText(TextRole role, string text) => role == TextRole.Password && _variables.TryGetValue(text, out string? variable)
        ? ToValue(variable)
        : Replace(text, InSetting, ToValue);

    private static string ToValue(string variable) => $"{LabUser.PasswordPrefix}{{{variable}}}";

    private static string NameInFile(string variable) => variable.ToUpperInvariant();

    private static IEnumerable<string> ListNames(RecordedEvidence state) => state.Topics.Select(topic => topic.Name)
        .Concat(state.Groups.Select(group => group.Name))
        .Concat(state.Security?.Users.Select(user => user.Name) ?? [])
        .Concat(state.Security?.Acls.Select(acl => acl.Name) ?? []);

    private static void ReplaceTexts(JsonNode? node, string key, Func<string, string, string> replace)
    {
        if (node is JsonObject map)
        {
            foreach (var (name, value) in map.ToList()) ReplaceTexts(value, name, replace);
        }
        else if (node is JsonArray list)
        {
            foreach (var item in list.ToList()) ReplaceTexts(item, key, replace);
        }
        else if (node?.GetValueKind() == JsonValueKind.String)
        {
            string text = node.GetValue<string>();
            if (replace(key, text) is var replaced && replaced != text) node.ReplaceWith<JsonNode>(JsonValue.Create(replaced));
        }
    }

    /// <summary>A password such as <c>alice</c> is replaced only where it is called a password, and any other everywhere.</summary>
    private string Replace(string text, string context, Func<string, string> write)
    {
        var present = _variables.Keys.Where(password => text.Contains(password, StringComparison.Ordinal)).ToList();
        if (present.Count == 0) return text;

        var patterns = present.OrderByDescending(password => password.Length)
            .Select(password => (IsDistinctive(password) ? WordStart : context) + Regex.Escape(password) + WordEnd);
        return Regex.Replace(text, string.Join('|', patterns), match => write(_variables[match.Value]));
    }

    private bool IsDistinctive(string password) => password.Length >= MinDistinctiveLength && !_names.Contains(password)
        && password.Any(char.IsLetter) && (password.Length > MaxWordLength || !password.All(char.IsLetter));

    [GeneratedRegex("""password[ \t]*=[ \t]*(\\?["'](?<value>[^\s"'\\][^\n"'\\]*)|(?<value>[^\s"'\\,;\]]+))""",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Setting();

    [GeneratedRegex(@"\$[{(A-Za-z0-9_]|\A%s\z")]
    private static partial Regex FilledInByShell();
}
