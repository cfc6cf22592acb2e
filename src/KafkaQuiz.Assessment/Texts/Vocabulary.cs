using System.Text.RegularExpressions;
using KafkaQuiz.Content.Quantities;

namespace KafkaQuiz.Assessment.Texts;

/// <summary>The Korean and English words that may surround an answer, and those that change what it says.</summary>
internal static partial class Vocabulary
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    // A question that uses one noun of a row allows all of them.
    private static readonly string[][] synonyms = Array.ConvertAll(
        [
            "setting option config configuration property parameter key 설정 옵션 속성 파라미터 프로퍼티 항목 키",
            "address ip host 주소 아이피 호스트",
            "variable environment env var 변수 환경",
            "column field 열 컬럼 칼럼 필드",
            "folder directory 폴더 디렉터리 디렉토리",
            "factor rf 계수 팩터",
            "port 포트", "leader 리더", "file 파일", "version 버전", "lag 랙", "internal 내부",
            .. UnitTables.Things.Select(thing => string.Join(' ', thing.Spellings.Where(noun => noun.All(char.IsLetter)))),
        ],
        (string row) => Array.ConvertAll(row.Split(' '), Stem));

    /// <summary>One form for the inflections of an English word: "copies" and "copy", "stored" and "stores".</summary>
    public static string Stem(string word) => Inflection().Replace(word.ToLowerInvariant(), "");

    public static bool IsCommonNoun(string word)
    {
        string stem = Stem(word);
        return synonyms.Any(row => row.Contains(stem));
    }

    /// <summary>Spells out the letter that people put before the number of a partition, broker, consumer or node: P5, b-2.</summary>
    public static string ExpandShorthand(string text) => Shorthand().Replace(text, letter => char.ToUpperInvariant(letter.Value[0]) switch
    {
        'P' => "partition ",
        'B' => "broker ",
        'C' => "consumer ",
        _ => "node ",
    });

    public static void AddSynonyms(HashSet<string> stems)
    {
        foreach (string[] row in synonyms.Where(stems.Overlaps))
            stems.UnionWith(row);
    }

    /// <summary>Denials, hedges, conjunctions and comparisons. They are never wording, even if the question uses them.</summary>
    [GeneratedRegex("""
        \? | n't | \b(no|not|non|never|neither|nor|none|cannot|without|except|excluding|but|instead|rather|wrong|false|incorrect
          |maybe|perhaps|probably|possibly|might|could|think|guess|unsure|uncertain|likely|hopefully|idk|ish|nope
          |if|unless|or|and|either|both|also|vs|versus|between|other|another
          |than|over|under|above|below|before|almost|nearly|plus|minus|negative|half|doubles?|squared|previous|beyond)\b
        | 아[니닌님닙냐녜닐] | 않 | 없(?!어[지집져진짐]) | 추[정측] | 찍[었음] | 확실 | 글쎄 | 헷갈 | 말고
        | 빼 | 뺀 | 제외 | 대신 | 이?외[의에]?\b | 틀[리린림립] | 오답 | 반대 | \b[안못](\b|[되됩돼됨된하합해함한])
        | 아마 | 혹시 | 같[아습다음은] | 듯 | 모[르름] | 수도 | [인일][가까지] | 나요 | 또는 | 혹은 | [이거]나\b | 그리고 | 및 | (?<![가-힣])(와|과|이?랑)\b
        | 보다 | 초과 | 미만 | 넘 | 거의 | 사이 | 다른 | 절반 | 제곱 | [이직]전 | \b[전앞반배](\b|[의에입이])
        """, Options)]
    public static partial Regex ChangesMeaning();

    /// <summary>What introduces an answer.</summary>
    [GeneratedRegex("""
        \A\s*( (정답|답|답안)(은\s*|\s?[:=)]|\s) | ((the|my)\s)?(correct\s)?(answer|ans)(\sis\b:?|\s?[:=])
             | (it|that)('s|\sis|\s(would|will|should)\s(be|show)|\sshows|\ssays)(\scalled)?\b )
        """, Options)]
    public static partial Regex Introduction();

    /// <summary>Endings with which no noun ends.</summary>
    [GeneratedRegex(@"\s?(입니다|입니당|이에요|이예요|예요|에요|이요|이다|이죠|이?라고\s?(합니다|한다|해요|함|부릅니다|부른다))(?=\W*\z)", Options)]
    public static partial Regex Ending();

    /// <summary>Particles and short endings. They may as well be the last syllable of a noun, as in 타임 and 딜레이.</summary>
    [GeneratedRegex(@"\A(에서|에게|으로|이?라는|이야|[은는이가을를에로요임다죠])\z", Options)]
    public static partial Regex Particle();

    /// <summary>Nouns that say only what kind of thing the answer is.</summary>
    [GeneratedRegex(@"\A(상태|방식|명령어?|커맨드|메[서소]드|함수|단위|언어|모드|state|status|command|method|function)\z", Options)]
    public static partial Regex Category();

    [GeneratedRegex(@"\A(개|건|대|명|번|회|줄|곳|장|통|잔|가지|차례|군데)(만|뿐)?\z", Options)]
    public static partial Regex Counter();

    /// <summary>Words that make a sentence of a name or a number.</summary>
    [GeneratedRegex("""
        \A( the|an?|is|are|was|were|be|been|will|would|should|must|can|may|it|its|they|them|there|that|this|you|we|has|have|gets?|go(es)?
          | in|on|at|to|of|for|with|by|from|as|set|uses?|change|fix|named?|called|value|number|id|stored|shows?
          | needs?|different|changed|connects?|into
          | 의|인|쪽|것|부분|이름|값|번호|아이디|사용|입력|실행|수정|변경|저장|접속|설정|지정|표시|출력
          | (걸[리립려림린]|남|있|생[기깁겨김긴]|받|잃|읽|맡|넣|나[옵와옴온]|(없어|사라|지워)[집져진짐]|쌓[입여임인]|보[냅내냄낸]|바[꿔꿉꾸]|고[쳐칩치]
             |[갑씁듭]|[하합해함한되됩돼됨된했됐])
            [았었]?(습니다|니다|[어아][요야]?|요|는다|다|음|야|으?면)? )\z
        """, Options)]
    public static partial Regex Filler();

    /// <summary>Words that make a sentence of a number.</summary>
    [GeneratedRegex("""
        \A( about|around|roughly|approx(imately)?|exactly|just|only|total|all|altogether|overall|each|per|apiece|average|worth|still|now
          | needed|required?|takes?|costs?|left|remain(s|ing)?|times?|count|idle|lost|enough|default|items?|ea|so
          | 약|대략|대충|총|모두|전부|전체|합계|합쳐서?|합|딱|단|정확히|평균|각각?|정도|쯤|가량|씩|당|짜리|분량|어치|치|동안|마다|수|개수
          | 필요|소요|충분|가능|유실|손실|중복|기본|이?면|이어야|여야 )\z
        """, Options)]
    public static partial Regex NumberFiller();

    [GeneratedRegex(@"(?<![A-Za-z0-9._-])[PBCN]-?(?=[0-9]+(?![A-Za-z0-9_-]|\.[0-9]))", Options)]
    private static partial Regex Shorthand();

    [GeneratedRegex(@"(?<=\A[a-z]{3,})('s|ies|ing|e[sd]?|y|(?<!s)s|ings)\z")]
    private static partial Regex Inflection();
}
