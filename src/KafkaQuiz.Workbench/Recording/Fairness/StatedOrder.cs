using System.Text.RegularExpressions;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Bench.Recording.Fairness;

/// <summary>Reads from a task's text whether one action must follow another. The numbering of the tasks does not say so.</summary>
internal static partial class StatedOrder
{
    private const RegexOptions Prose = RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    /// <summary>As in "send them while the broker is down", or "add partitions, then send".</summary>
    public static bool IsStated(string text, LearnerAction first, LearnerAction then) =>
        !FreeOrder().IsMatch(text) && Cues.SentenceBreak.Split(text).Any(sentence => EarlierClause().Matches(sentence).Any(clause =>
            Mentions(clause.Value, first) && !Mentions(clause.Value, then)
            && Mentions(sentence.Remove(clause.Index, clause.Length), then)));

    /// <summary>As in "now send them again", which refers to whatever was done last.</summary>
    public static bool IsContinuation(string text, LearnerAction first, LearnerAction then) =>
        !FreeOrder().IsMatch(text) && Cues.SentenceBreak.Split(text).Any(sentence =>
            Continuation().IsMatch(sentence) && Mentions(sentence, then) && !Mentions(sentence, first));

    public static bool Mentions(string text, LearnerAction action)
    {
        var words = action.Name switch
        {
            "written" => Writing(),
            "read" => Cues.Reading,
            "partitions" => Cues.Partitions,
            "configs" => Settings(),
            "reassigned" => Moving(),
            "broker-down" => Outage(),
            _ => Recovery(),
        };
        return words.IsMatch(text);
    }

    /// <summary>The part of a sentence that says what comes first.</summary>
    [GeneratedRegex("""
        \b(after|once|while|during|when|now\ that)\b[^,;]+ | \bwith\ [^,;]+\ (down|stopped|offline)\b | \G.+?\b(then|before)\b
        | \G.+?(\ (뒤|후|동안|상태에서|채)|(?<![을를에로고,])\ 다음|고\ 나서)(에도|에|로)?[\ ,] | (?<=\ 전에).+
        """, Prose)]
    private static partial Regex EarlierClause();

    [GeneratedRegex(@"\A\W*(now|then|next|after\ that|이제|그\ ?다음|그런\ 다음|이어서|[그이]\ (뒤|후|상태))|\b(still|afterwards)\b|여전히", Prose)]
    private static partial Regex Continuation();

    [GeneratedRegex(@"\b(any|either)\ order|\bbefore\ or\ after|\border\ does\ ?n|순서[는와에]?\ ?(상관|자유|무관)", Prose)]
    private static partial Regex FreeOrder();

    /// <summary>Narrower than <see cref="Cues.Sending"/>, whose "add" and "update" also fit partitions and settings.</summary>
    [GeneratedRegex(@"\b(sen[dt]|produc|writ|publish)|보내|보낸|전송|쓰|써|쓴|넣|발행", Prose)]
    private static partial Regex Writing();

    [GeneratedRegex(@"\b(config|setting|retention|compress|compact)|\b[a-z]{2,}\.[a-z]{2,}|설정|보존|보관|압축|컴팩", Prose)]
    private static partial Regex Settings();

    [GeneratedRegex(@"\b(reassign|mov(e|ing)|replica)|재할당|옮|복제", Prose)]
    private static partial Regex Moving();

    [GeneratedRegex(@"\b(stop|kill|shut|down\b|offline|outage|failover|crash)|멈|중지|정지|종료|장애|죽|내[린려리]|꺼", Prose)]
    private static partial Regex Outage();

    [GeneratedRegex(@"\b(restart|back\b|recover|return|start\w*\ (\w+\ ){1,2}again)|재시작|다시\ (시작|켜|켠)|복구|돌아", Prose)]
    private static partial Regex Recovery();
}
