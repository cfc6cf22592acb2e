using System.Text.RegularExpressions;

namespace KafkaQuiz.Basics;

/// <summary>The prompts that are copied along with a command, for the terminal and the grader alike.</summary>
public static partial class ShellPrompt
{
    /// <summary>The start of a line that runs one of Kafka's tools, here or in a container.</summary>
    private const string Command = """
        (?: (?![>-]) \S* (?:kafka|connect|zookeeper)-[a-z-]+ (?:\.(?:sh|bat)\s | \s+(?:--|\\))
          | \S*bin/[a-z-]+-stop\.sh\z
          | (?:sudo[ ]+)?(?:docker|docker-compose|podman|kubectl|oc)[ ]+(?:exec|compose|run)[ ] )
        """;

    /// <summary>The length of the prompt at this place, such as <c>$</c> or <c>C:\kafka&gt;</c>; 0 where there is none.</summary>
    public static int Length(string text, int at = 0) => Prompt().Match(text, at).Length;

    /// <summary>
    /// Kafka's older guides have the prompt &gt;, which is a redirection unless a command follows. Oh My Zsh prints the folder after its
    /// arrow, with two spaces before it that a web page may turn into one.
    /// </summary>
    [GeneratedRegex(
        $$"""
        \G(?:\([\w.-]+\)[ ])?(?:                                # (base), of a Python environment
            [$%]> | [$%λ](?=[^\S\n]) | ❯
          | >(?=[^\S\n]*(?: {{Command}} | (?:cd|cat|echo|export)[ ]+[\w"'$~./] | [\w./]\S*[ ]+--?[a-z] ))
          | @?[\w.-]+[ ]➜[ ]\S+[ ](?:\([^)\n]*\)[ ])?\$         # in a dev container
          | [➜→] (?: [^\n:|;]*?[ ]git:\([^)\n]*\)(?:[^\S\n]+✗)?
                   | [^\S\n]+[~/](?!\S)
                   | [^\S\n]+(?!{{Command}})[^\s=]+(?=[^\S\n]+{{Command}})
                   | [^\S\n]{2}(?!{{Command}})[^\s=]+(?=[^\S\n]+[\w.$/]) )?
          | [\w.-]+@[\w.-]+:[^\s$\#]*[$\#]                      # user@host:~$
          | \[[\w.-]+@[^\]\n]*\][$\#]                           # [user@host ~]$
          | [\w.-]+@[\w.-]+[ ][^\s%]+[ ]%(?=[^\S\n])            # zsh on macOS
          | (?:[\w.-]+:[/~][^\s$\#]*|(?:ba)?sh-[0-9.]+)[$\#](?=[^\S\n])  # in containers
          | PS(?:[ ](?:[A-Za-z]:\\|/)[^<>|\n]*)?>               # PowerShell
          | [A-Za-z]:\\(?:(?!\.(?:bat|sh)\s|\s--)[^<>|\n])*(?<!\s|\.bat)>  # cmd, but no command that is redirected
        )
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Prompt();
}
