using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Editing;

/// <summary>How a value of a question is edited.</summary>
public enum FieldType
{
    /// <summary>A text on one line; a pair of them if the question has it in two languages.</summary>
    Text,

    /// <summary>The same on several lines.</summary>
    LongText,

    /// <summary>A number, or a text such as <c>1%</c>.</summary>
    Number,

    /// <summary>A box that is <c>true</c> when ticked, and leaves the key out otherwise.</summary>
    Check,

    /// <summary>One of a few words.</summary>
    Select,

    /// <summary>A list of texts, one on each line.</summary>
    Lines,

    /// <summary>A nested value, as YAML.</summary>
    Yaml,

    /// <summary>A list of maps, each with the same fields.</summary>
    Rows,
}

/// <summary>A field of the editor's form.</summary>
/// <param name="Path">Keys and list indexes joined by dots, from the question or from a row.</param>
/// <param name="Label">In the reader's language.</param>
/// <param name="Type">How it is edited.</param>
public sealed record EditorField(string Path, string Label, FieldType Type)
{
    public string? Help { get; init; }

    /// <summary>For a select: values with their labels. The empty value leaves the key out.</summary>
    public IReadOnlyList<(string Value, string Label)> Options { get; init; } = [];

    /// <summary>For rows: the fields of each.</summary>
    public IReadOnlyList<EditorField> Columns { get; init; } = [];

    /// <summary>What the field shows.</summary>
    public string Value { get; init; } = "";

    /// <summary>For rows: the fields of each row as they are shown, with whole paths and values.</summary>
    public IReadOnlyList<IReadOnlyList<EditorField>> Rows { get; init; } = [];

    public string Name => "f." + Path;
}

/// <summary>The fields of each kind of question. A key without a field stays as it is, and is edited in the YAML view.</summary>
internal static class EditorFields
{
    public static IEnumerable<EditorField> Primary(QuestionKind kind) =>
    [
        new("ask", T("문제", "Question"), FieldType.LongText)
        {
            Help = T("Markdown으로 씁니다. {이름}은 매개변수이고, 중괄호 문자는 {{로 씁니다.", "Markdown. {name} is a parameter; write {{ for a brace."),
        },
        .. Key(kind),
        new("explain", T("해설 (선택)", "Explanation (optional)"), FieldType.LongText),
        kind == QuestionKind.Essay
            ? new("points", T("배점 (기본값: 채점 기준의 합, 없으면 1점)", "Points (default: the rubric's total, or 1)"), FieldType.Number)
            : new("points", T("배점 (기본 1점)", "Points (default 1)"), FieldType.Number),
    ];

    public static IEnumerable<EditorField> More() =>
    [
        new("given", T("매개변수", "Parameters"), FieldType.Yaml)
        {
            Help = T("한 줄에 하나씩. 예: ", "One per line, such as ") + "rate: { from: 5, to: 50, step: 5 }",
        },
        new("source", T("출처 (링크 또는 글)", "Source (link or text)"), FieldType.Text),
        Select(
            "level", T("수준", "Level"), ("", T("정하지 않음", "Not set")), ("recall", T("기억", "Recall")), ("understand", T("이해", "Understand")),
            ("apply", T("적용", "Apply")), ("analyse", T("분석", "Analyse"))),
    ];

    public static IEnumerable<EditorField> Image() =>
    [
        new("figure", T("그림 경로 (비워 두면 그림을 삭제합니다)", "Image path (clear it to remove the image)"), FieldType.Text),
        new("figure-alt", T("그림 설명 (스크린 리더용)", "Image description (for screen readers)"), FieldType.Text),
    ];

    /// <summary>The YAML that a new question begins with: nothing but its kind, or an example where the form has nested values.</summary>
    public static string Starter(string name, QuestionKind kind) => $"id: {name}\nkind: {kind.Name()}\n" + kind switch
    {
        QuestionKind.TrueFalse => "answer: true\n",
        QuestionKind.Cloze => "text: acks=[[a]], min.insync.replicas=[[b]]\nblanks:\n  a: { choices: [all, '0'], answer: all }\n  b: { answer: 2 }\n",
        QuestionKind.Assignment => "of: partitions\nitems: [orders-0, orders-1, orders-2]\nowners: [C1, C2]\nrule: range\n",
        _ => "",
    };

    private static IEnumerable<EditorField> Key(QuestionKind kind) => kind switch
    {
        QuestionKind.SingleChoice => [Choices(), Shuffle(), Labels()],
        QuestionKind.MultipleChoice =>
        [
            Choices(),
            Shuffle(),
            Labels(),
            Scoring(AllOrNothing(""), ("right-minus-wrong", T("선택한 정답 − 선택한 오답", "Right minus wrong")), ("per-choice", T("선택지마다", "Per choice"))),
        ],
        QuestionKind.TrueFalse =>
        [
            Select("answer", T("정답", "Answer"), ("true", T("맞습니다", "True")), ("false", T("틀립니다", "False"))),
            new("why.true", T("‘맞습니다’의 피드백 (선택)", "Feedback for “True” (optional)"), FieldType.Text),
            new("why.false", T("‘틀립니다’의 피드백 (선택)", "Feedback for “False” (optional)"), FieldType.Text),
        ],
        QuestionKind.Numeric =>
        [
            new("answer", T("정답 (숫자 또는 식)", "Answer (a number or an expression)"), FieldType.Number),
            new("tolerance", T("허용 오차 (예: 0.5, 1%)", "Tolerance, such as 0.5 or 1%"), FieldType.Number),
            new("unit", T("단위 (선택)", "Unit (optional)"), FieldType.Text),
        ],
        QuestionKind.ShortText =>
        [
            Answers(),
            Select("case", T("대소문자", "Case sensitivity"), ("", T("구분하지 않음", "Ignore")), ("exact", T("구분", "Must match"))),
            new("pattern", T("함께 인정할 정규식 (선택)", "Also accept this regular expression (optional)"), FieldType.Text),
        ],
        QuestionKind.Cloze =>
        [
            new("text", T("빈칸이 있는 글", "Text with blanks"), FieldType.LongText) { Help = T("빈칸은 [[이름]]으로 씁니다.", "Write a blank as [[name]].") },
            new("blanks", T("빈칸별 정답", "Answer for each blank"), FieldType.Yaml)
            {
                Help = T("선택형은 choices와 answer, 숫자는 answer, 단답형은 answers를 씁니다.", "Use choices and answer for a drop-down, answer for a number, and answers for text."),
            },
            Scoring(("", T("빈칸마다", "Per blank")), AllOrNothing("all-or-nothing")),
        ],
        QuestionKind.Ordering =>
        [
            new("items", T("항목 (정답 순서대로)", "Items, in the correct order"), FieldType.Rows) { Columns = [new("text", T("항목", "Item"), FieldType.Text), Why()] },
            Scoring(AllOrNothing(""), ("adjacent-pairs", T("이웃한 쌍마다", "Adjacent pairs")), ("longest-run", T("순서가 맞는 최장 부분", "Longest run"))),
        ],
        QuestionKind.Matching =>
        [
            new("pairs", T("짝", "Pairs"), FieldType.Rows)
            {
                Columns = [new("left", T("왼쪽", "Left"), FieldType.Text), new("right", T("오른쪽", "Right"), FieldType.Text), Why()],
            },
            new("extra", T("짝이 없는 오른쪽 항목 (한 줄에 하나씩)", "Extra right-hand items without a match (one per line)"), FieldType.Lines),
            Scoring(("", T("짝마다", "Per pair")), AllOrNothing("all-or-nothing")),
        ],
        QuestionKind.Command => [Answers(), new("optional", T("생략 가능한 옵션 (한 줄에 하나씩)", "Options that may be omitted (one per line)"), FieldType.Lines)],
        QuestionKind.Essay =>
        [
            new("rubric", T("채점 기준 (선택, 감점은 음수로)", "Rubric (optional; a deduction is negative)"), FieldType.Rows)
            {
                Columns = [new("text", T("항목", "Item"), FieldType.Text), new("points", T("점수", "Points"), FieldType.Number)],
            },
            new("notes", T("채점자용 메모 (선택)", "Notes for markers (optional)"), FieldType.LongText)
            {
                Help = T("학습자에게는 보이지 않습니다. 모범 답안을 보여 주려면 해설에 쓰세요.", "Learners cannot see these notes. To show them a model answer, put it in the explanation."),
            },
            new("lines", T("답안 칸의 줄 수 (기본 10줄)", "Lines for the answer (default 10)"), FieldType.Number),
        ],
        QuestionKind.Config =>
        [
            new("answers.0", T("정답 설정", "Correct settings"), FieldType.LongText),
            Select("extra", T("그 밖의 설정", "Other settings"), ("", T("오답 처리", "Count as wrong")), ("allow", T("허용", "Allow"))),
            Scoring(AllOrNothing(""), ("per-line", T("줄마다", "Per line"))),
        ],
        QuestionKind.Assignment =>
        [
            Select("of", T("배정할 것", "What to assign"), ("partitions", T("파티션", "Partitions")), ("replicas", T("복제본", "Replicas"))),
            new("items", T("파티션 (한 줄에 하나씩)", "Partitions (one per line)"), FieldType.Lines),
            new("owners", T("컨슈머나 브로커 (한 줄에 하나씩)", "Consumers or brokers (one per line)"), FieldType.Lines),
            Select("rule", T("규칙", "Rule"), ("", T("아래의 정답대로", "Use the answer below")), ("range", "range"), ("round-robin", "round-robin"), ("balanced", "balanced")),
            new("answer", T("정답 (규칙을 선택하지 않았을 때)", "Answer, if no rule is chosen"), FieldType.Yaml) { Help = "orders-0: [C1]" },
        ],
    };

    private static EditorField Choices() => new("choices", T("선택지", "Choices"), FieldType.Rows)
    {
        Columns = [new("text", T("선택지", "Choice"), FieldType.Text), new("correct", T("정답", "Correct"), FieldType.Check), Why()],
    };

    private static EditorField Why() => new("why", T("피드백", "Feedback"), FieldType.Text);

    private static EditorField Answers() => new("answers", T("정답 (한 줄에 하나씩)", "Correct answers (one per line)"), FieldType.Lines);

    private static EditorField Shuffle() =>
        Select("shuffle", T("선택지 순서", "Choice order"), ("", T("섞기", "Shuffled")), ("false", T("입력한 순서대로", "As written")));

    private static EditorField Labels() => Select(
        "labels",
        T("선택지 기호", "Choice labels"),
        ("", T("순서를 고정하면 ①, ②, ③", "①, ②, ③ unless shuffled")),
        ("numbers", "①, ②, ③"),
        ("letters", "A, B, C"),
        ("none", T("없음", "None")));

    private static (string, string) AllOrNothing(string value) => (value, T("부분 점수 없음", "All or nothing"));

    private static EditorField Scoring(params (string, string)[] options) => Select("scoring", T("부분 점수", "Partial credit"), options);

    private static EditorField Select(string path, string label, params (string, string)[] options) => new(path, label, FieldType.Select) { Options = options };
}
