using System.IO.Enumeration;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Console.Jmx;

/// <summary>
/// The name of an MBean, <c>domain:key=value,…</c>, or a pattern of such names. The order of the keys does not matter. The domain and the
/// values may have <c>*</c> and <c>?</c>, and a <c>*</c> in place of a key allows further keys.
/// </summary>
internal sealed partial class ObjectName
{
    private readonly string _text;
    private readonly string _domain;
    private readonly Dictionary<string, string> _properties = new(StringComparer.Ordinal);
    private bool _allowsOtherKeys;

    private ObjectName(string text, string domain) => (_text, _domain) = (text, domain);

    public bool IsPattern => _text.AsSpan().ContainsAny('*', '?');

    /// <exception cref="JavaException">It is no object name.</exception>
    public static ObjectName Parse(string text)
    {
        if (text.Length == 0)
            return Parse("*:*");
        if (text.Split(':', 2) is not [var domain, { Length: > 0 } list])
            throw Malformed("Key properties cannot be empty");
        if (list.EndsWith(','))
            throw Malformed("Invalid ending comma");

        var name = new ObjectName(text, domain);
        foreach (string property in Property().Matches(list).Select(match => match.Value))
        {
            if (property == "*")
                name._allowsOtherKeys = true;
            else if (property.Split('=', 2) is not [var key, var value])
                throw Malformed("Unterminated key property part");
            else if (!name._properties.TryAdd(key, value))
                throw Malformed($"key `{key}' already defined");
        }
        return name;
    }

    public bool Matches(ObjectName name) =>
        IsLike(_domain, name._domain)
        && (_allowsOtherKeys || _properties.Count == name._properties.Count)
        && _properties.All(wanted => name._properties.TryGetValue(wanted.Key, out string? value) && IsLike(wanted.Value, value));

    public override string ToString() => _text;

    private static bool IsLike(string pattern, string text) =>
        pattern == text || FileSystemName.MatchesSimpleExpression(pattern, text, ignoreCase: false);

    private static JavaException Malformed(string reason) =>
        JavaException.Runtime(new JavaException("javax.management.MalformedObjectNameException", reason));

    /// <summary>Up to a comma that is not in quotes.</summary>
    [GeneratedRegex("""(?:"(?:\\.|[^"\\])*"|[^,])+""", RegexOptions.NonBacktracking)]
    private static partial Regex Property();
}
