using System.Text.RegularExpressions;

namespace KafkaQuiz.Console.Cluster;

/// <summary>The login of a client without <c>sasl.jaas.config</c>: the KafkaClient section of the file that KAFKA_OPTS names.</summary>
internal static partial class JaasFile
{
    private const string Property = "java.security.auth.login.config";

    private const string Quoted = """ "(\\.|[^"\\])*" | '[^'\n]*' """;

    /// <exception cref="JavaException">There is no such section, with Kafka's message.</exception>
    public static string ReadClientEntry(ToolContext context)
    {
        string? path = Option().Matches(context.JavaOptions).LastOrDefault()?.Groups["path"].Value;
        string? text = path is null ? null : context.Session.Files.Read(path);
        if (Section().Match(QuotedOrComment().Replace(text ?? "", "${quoted}")) is { Success: true } section)
            return section.Groups["entry"].Value;

        const string Example = "sasl.jaas.config=org.apache.kafka.common.security.MODULE required username=\"NAME\" password=\"PASSWORD\";";
        context.Session.Advise(context.Session.Text(
            $"로그인 정보가 없습니다. KafkaClient 섹션이 있는 파일을 export KAFKA_OPTS=-D{Property}=FILE로 지정하거나, "
                + $"클라이언트 설정 파일에 다음 줄을 넣으세요(MODULE은 plain.PlainLoginModule 또는 scram.ScramLoginModule).\n  {Example}\n",
            $"There is no login. Name a file that has a KafkaClient section with export KAFKA_OPTS=-D{Property}=FILE, or add this line "
                + $"to the client's settings (MODULE is plain.PlainLoginModule or scram.ScramLoginModule):\n  {Example}\n"));
        if (path is not null && text is null)
        {
            var cause = new JavaException("java.io.IOException", $"{path} (No such file or directory)");
            throw new JavaException("java.lang.SecurityException", cause.ToString(), cause);
        }

        throw JavaException.IllegalArgument(
            $"Could not find a 'KafkaClient' entry in the JAAS configuration. System property '{Property}' is {path ?? "not set"}");
    }

    /// <summary>Java also takes a second = and a file: URL.</summary>
    [GeneratedRegex(@"(?<!\S)-Djava\.security\.auth\.login\.config==?(?:file:(?://)?)?(?<path>\S+)")]
    private static partial Regex Option();

    [GeneratedRegex($$"""(?<quoted>{{Quoted}}) | //[^\n]* | /\*[\s\S]*?(\*/|\z)""",
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedOrComment();

    [GeneratedRegex($$"""\bKafkaClient\s*\{(?<entry>({{Quoted}}|[^"'}])*)\}""",
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Section();
}
