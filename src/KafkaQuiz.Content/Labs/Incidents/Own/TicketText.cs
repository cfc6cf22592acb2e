using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Labs.Incidents.Own;

/// <summary>A ticket is pasted from a mail, a chat or an alert, so it is plain text, whereas the page that quotes it is Markdown.</summary>
public static partial class TicketText
{
    /// <summary>A quotation that shows every character, line and gap of the ticket. Web addresses become links.</summary>
    public static string Quote(string ticket) => "> " + string.Join("  \n> ", ticket.Split('\n').Select(Escape));

    private static string Escape(string line) => Special().Replace(line.TrimEnd(), found =>
    {
        if (found.Groups["address"].Success) return $"<{found.Value}>";
        if (!found.Groups["gap"].Success) return "\\" + found.Value;
        return new string('\u00A0', found.Value.Replace("\t", "    ", StringComparison.Ordinal).Length);
    });

    // Markdig would take the backslashes into an address that it finds by itself, so "www." and other schemes are broken up.
    [GeneratedRegex("""
          (?<address>https?://[!#-&(-;=?-\[\]-_a-z|~]*[A-Za-z0-9/=_#-])
        | (?<gap>^[\ \t]+|[\ \t]{2,}|\t)
        | [\\`*_\[<&|~] | ^[#>+=-] | (?<=^[0-9]{1,9})[.)] | (?<=www)\. | :(?=//) | (?<=mailto|tel):
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Special();
}
