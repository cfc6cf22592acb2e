using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>
/// Hides passwords, tokens and private keys in a learner's text before the staff see it. It goes by their form and by the names before
/// them. A password without a name is recognised if the caller knows it.
/// </summary>
public static partial class CredentialMask
{
    public const string Mask = "****";

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Multiline;

    /// <summary>The end of a secret's name. <c>user_NAME</c> is how a JAAS configuration lists the passwords of PLAIN.</summary>
    private const string Name =
        @"(?:pass(?:word|wd|phrase)?|pwd|secret|token|hmac"
        + @"|credentials?(?:\.json)?|(?:api|access|secret|keystore|private|account|sas|license)[._-]?key(?:\.id)?|keyfile"
        + @"|connection[._-]?string|user\.info|\buser_\w{1,64}(?=[ \t]*=))";

    /// <summary>A quoted value, perhaps inside other quotes. One that is never closed ends with its line.</summary>
    private const string Quoted = """\\"[^\n]*?(?:\\"|$)|"(?:\\.|[^"\n])*"?|'[^'\n]*'?""";

    public static string Apply(string text)
    {
        text = PrivateKey().Replace(text, $"$1\n{Mask}\n");
        text = ConnectRecord().Replace(text, $"$1{Mask}");
        text = RefusedValue().Replace(text, $"$1{Mask}");
        text = Setting().Replace(text, $"$1{Mask}");
        text = Option().Replace(text, $"$1{Mask}");
        text = UserAndPassword().Replace(text, $"$1$2{Mask}");
        text = LabPassword().Replace(text, Mask);
        return Token().Replace(text, Mask);
    }

    /// <summary>Also hides these passwords, wherever they stand.</summary>
    public static string Apply(string text, IReadOnlyCollection<string> passwords)
    {
        // The patterns would cut a password at a space or a quote. A plain word comes last, as it may be a name that they look for.
        var isWord = passwords.ToLookup(password => password.All(char.IsLetterOrDigit));
        return KnownPasswords.Hide(Apply(KnownPasswords.Hide(text, isWord[false])), isWord[true]);
    }

    /// <summary>The value of a connector's setting as it may be stored and shown.</summary>
    internal static string ApplyToSetting(string name, string value)
    {
        if (value.Length == 0 || ProviderReference().IsMatch(value)) return value;
        return SecretSetting().IsMatch(name) ? Mask : Apply(value);
    }

    [GeneratedRegex($@"(?:{Name}|jaas\.config|authorization)\z", Options)]
    private static partial Regex SecretSetting();

    /// <summary><c>${file:/secrets.properties:password}</c> only says where the password is.</summary>
    [GeneratedRegex(@"\A\$\{[^{}:]+:[^{}]+\}\z")]
    private static partial Regex ProviderReference();

    /// <summary>A printed record of Connect's config topic: settings, any of which may be secret, or the session key.</summary>
    [GeneratedRegex("""(\{"properties":(?=\{"[^"\n]{1,200}":")|\{"key":(?="[^"\n]{1,200}","algorithm"))[^\n]+""")]
    private static partial Regex ConnectRecord();

    /// <summary>Kafka's ConfigException names the value before the setting.</summary>
    [GeneratedRegex($$"""(Invalid value )[^\n]{1,256}?(?= for configuration [\w.-]{0,99}{{Name}})""", Options)]
    private static partial Regex RefusedValue();

    [GeneratedRegex(@"(-----BEGIN [A-Z ]*PRIVATE KEY-----)[\s\S]*?(?=-----END|\z)")]
    private static partial Regex PrivateKey();

    /// <summary>
    /// A value without quotes ends at a space in a command. In a properties file it may contain spaces, and ends with its line, or with
    /// the quotes of the <c>echo</c> that writes it.
    /// </summary>
    [GeneratedRegex(
        $$"""({{Name}}\\?["']?[ \t]*[=:][ \t]*)(?:{{Quoted}}|"""
        + """(?<=^(?:[$>] )?[\w.-]{1,99} ?[=:] ?)[^\n]+|(?<='[\w.-]{1,99}=)[^'\n]+|(?<="[\w.-]{1,99}=)[^"\n]+|\S+)""",
        Options)]
    private static partial Regex Setting();

    [GeneratedRegex($$"""((?:(?<!\S)--?[\w.-]{0,40}{{Name}}|\bBearer|Authorization: Basic)[ \t]+)(?!--)(?:{{Quoted}}|\S+)""", Options)]
    private static partial Regex Option();

    /// <summary>In an address, or after curl's option.</summary>
    [GeneratedRegex(@"(://[^\s/:@]{0,99}:|jdbc:oracle:\w{1,9}:\w{1,99}/)[^\s/]+(?=@)|((?<!\S)(?:-u|--user) \S{1,99}?:)\S+", Options)]
    private static partial Regex UserAndPassword();

    [GeneratedRegex($"{LabUser.PasswordPrefix}[A-Za-z0-9]+")]
    private static partial Regex LabPassword();

    /// <summary>This site's access tokens, its passwords for remote access (Data Protection payloads), and JSON Web Tokens.</summary>
    [GeneratedRegex(@"\b(?:kqp_|CfDJ8|eyJ)[\w.-]{16,}")]
    private static partial Regex Token();
}
