using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace KafkaQuiz.Console.Shell;

/// <summary>Where backslash escapes stand. Bash reads octal numbers, quotes and <c>\c</c> differently in each place.</summary>
internal enum EscapeStyle
{
    /// <summary><c>echo -e</c>.</summary>
    Echo,

    /// <summary>The format of <c>printf</c>, and <c>$'…'</c>.</summary>
    Format,

    /// <summary>An argument of <c>printf %b</c>.</summary>
    Argument,
}

/// <summary>Backslash escapes of printf, echo -e and $'…'.</summary>
internal static partial class Escapes
{
    private const string Common = @"[abceEfnrtv\\]|x[0-9A-Fa-f]{1,2}|u[0-9A-Fa-f]{1,4}|U[0-9A-Fa-f]{1,8}";

    /// <exception cref="ShellFault">The text has <c>\c</c>, or stands for bytes that are no UTF-8.</exception>
    public static string Decode(string text, EscapeStyle style)
    {
        if (!text.Contains('\\', StringComparison.Ordinal))
            return text;
        var escape = style switch
        {
            EscapeStyle.Echo => EchoEscape(),
            EscapeStyle.Format => FormatEscape(),
            _ => ArgumentEscape(),
        };
        List<byte> bytes = [];
        int end = 0;
        for (var match = escape.Match(text); match.Success; match = match.NextMatch())
        {
            bytes.AddRange(Encoding.UTF8.GetBytes(text[end..match.Index]));
            bytes.AddRange(ToBytes(match.Value[1..]));
            end = match.Index + match.Length;
        }

        bytes.AddRange(Encoding.UTF8.GetBytes(text[end..]));
        return ToText([.. bytes]);
    }

    /// <exception cref="ShellFault">The bytes are no UTF-8. Pipes and files hold text.</exception>
    public static string ToText(byte[] bytes) => Utf8.IsValid(bytes)
        ? Encoding.UTF8.GetString(bytes)
        : throw ShellFault.Refused("UTF-8이 아닌 바이트는 지원하지 않습니다.", "Bytes that are not UTF-8 are not supported.");

    private static byte[] ToBytes(string escape) => escape[0] switch
    {
        'c' => throw ShellFault.Unsupported(@"\c"),
        'x' => [Convert.ToByte(escape[1..], 16)],
        'u' or 'U' => Rune.TryCreate(Convert.ToInt32(escape[1..], 16), out var rune)
            ? Encoding.UTF8.GetBytes(rune.ToString())
            : throw ShellFault.Unsupported('\\' + escape),
        >= '0' and <= '7' => [unchecked((byte)Convert.ToInt32(escape, 8))],
        var letter => ["abeEfnrtv".IndexOf(letter, StringComparison.Ordinal) is >= 0 and var i ? "\a\b\e\e\f\n\r\t\v"u8[i] : (byte)letter],
    };

    [GeneratedRegex($@"\\(?:{Common}|0[0-7]{{0,3}})")]
    private static partial Regex EchoEscape();

    [GeneratedRegex($@"\\(?:{Common}|[0-7]{{1,3}}|['""?])")]
    private static partial Regex FormatEscape();

    [GeneratedRegex($@"\\(?:{Common}|0?[0-7]{{1,3}})")]
    private static partial Regex ArgumentEscape();
}
