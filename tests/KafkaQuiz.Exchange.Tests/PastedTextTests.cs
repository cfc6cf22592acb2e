using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing;
using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

[Trait("Category", "Slow")]
public sealed class PastedTextTests
{
    private const string Exam = "1. 하나?\n① x ② y ③ z\n2. 둘?\n① x ② y ③ z\n3. 셋?\n① x ② y ③ z\n\n";

    [Theory]
    [InlineData("1. 질문?\n① 팔로워\n② 리더\n정답: ②")]
    [InlineData("1.질문?\r\n  ①팔로워\t②리더\r\n\r\n[정답] 2번")]
    [InlineData("문제 1. 질문? ① 팔로워 ② 리더 (정답: ②)")]
    [InlineData("【문 1】 질문?\n➀ 팔로워\n➁ 리더\n▶ 정답 ➁")]
    [InlineData("1. 질문? (정답: 2)\n1) 팔로워\n2) 리더")]
    [InlineData("1. 질문?\n1. 팔로워\n2. 리더\n답: 리더")]
    [InlineData("1. 질문?\n(1) 팔로워 (2) 리더\n답) 2")]
    [InlineData("1. 질문?\n가. 팔로워\n나. 리더\n정답: 나")]
    [InlineData("1.\t질문?\vA.\t팔로워\vB.\t리더\vAnswer: B. 리더")]
    [InlineData("Q1: 질문? A) 팔로워 B) 리더\nCorrect answer: b")]
    [InlineData("질문?\nA) 팔로워\nB) 리더\nANSWER: B")]
    [InlineData("1. 질문?\na) 팔로워\n*b) 리더")]
    [InlineData("1. 질문?\nA. 팔로워\nB. 리더 ✅")]
    [InlineData("# 퀴즈\n\n## 질문?\n\n- [ ] 팔로워\n- [x] 리더")]
    [InlineData("**1. 질문?**\n\n- **A.** 팔로워\n- **B.** 리더\n\n<details><summary>Answer</summary>\n\n**Answer: B**\n</details>")]
    [InlineData("1. 질문?\n\nA. 팔로워\nB. 리더\n\n<details>\n<summary>정답 보기</summary>\n\nB\n</details>")]
    [InlineData("<!--\n## Q1\n뺀 문제?\nAnswer: O\n-->\n## Q2\n질문?\nA. 팔로워\nB. 리더\n### Answer\nB")]
    [InlineData("01 질문?\n① 팔로워 ② 리더\n정 답 ②\n해설 리더만 받는다.")]
    public void A_question_is_read_however_its_number_choices_and_answer_are_written(string text) =>
        Assert.Equal("질문? | 팔로워 / *리더", Summaries(text));

    [Theory]
    [InlineData("정답\n1. ② 2. ③ 3. ①")]
    [InlineData("정답\nI. 객관식\n1. ② 2. ③\nII. 객관식\n3. ①")]
    [InlineData("- 1 -\n정답\n1. ② 2. ③ 3. ①\n- 2 -")]
    [InlineData("정답: 1-2, 2-3, 3-1")]
    [InlineData("<정답표>\n1② 2③ 3①")]
    [InlineData("[정답 및 해설]\n1. ② 리더만 받는다.\n2. 정답: ③\n해설: 그렇다.\n3번 ①")]
    [InlineData("번호\t1\t2\t3\n정답\t2\t3\t1")]
    [InlineData("문항\t정답\t문항\t정답\n1\t②\t3\t①\n2\t③\t\t")]
    [InlineData("## Answer key\n\n| Question | Answer |\n|---|---|\n| 1 | B |\n| 2 | C |\n| 3 | A |")]
    [InlineData("Answers\n1 2\n2 3\n3 1")]
    [InlineData("정답표\n번호\n1\n2\n3\n정답\n②\n③\n①")]
    [InlineData("번호\n1\n2\n3\n정답\n②\n③\n①")]
    [InlineData("정답\n1\n②\n2\n③\n3\n①")]
    public void An_answer_table_gives_each_question_its_key(string table) =>
        Assert.Equal("하나? | x / *y / z\n둘? | x / y / *z\n셋? | *x / y / z", Summaries(Exam + table));

    [Theory]
    [InlineData(Exam, "No answer is given")]
    [InlineData(Exam + "번호 1 2 3\n정답 ② ③", "No answer is given")]
    [InlineData(Exam + Exam + "정답\n1. ② 2. ③ 3. ①", "more than once")]
    [InlineData("1. 질문?\n① x ③ z\n② y ④ w\n정답: ②", "out of order")]
    [InlineData("1. 질문?\nA. x\nB. y\nD. z\nAnswer: B", "missing")]
    [InlineData("1. 질문?\n① x ② y\n정답: ② x", "No choice matches")]
    [InlineData("1. 질문?\n① x ② y\n정답: ① 또는 ②", "No choice matches")]
    [InlineData("1. 질문?\n① 2 ② 3 ③ 4\n정답: 3", "number or its text")]
    [InlineData("1. 질문?\n팔로워\n리더\n없음\n정답: 2", "No choices")]
    [InlineData("1. 질문?\n*a) x\nb) y\nAnswer: b", "they differ")]
    [InlineData("1. 하나?\n정답: O\n둘?\n정답: X", "several answer lines")]
    [InlineData("One\nA. x\nB. y\nTwo\nA. x\nB. y\nANSWER: B", "two lists")]
    public void A_question_whose_key_is_in_doubt_is_skipped_with_the_cause(string text, string cause) =>
        Assert.Contains(cause, Summarize(Read(text).Items[0]), StringComparison.Ordinal);

    [Fact]
    public void An_exam_keeps_its_passages_lists_points_and_kinds()
    {
        var items = Read("""
            2학기 중간고사
            [1~2] 다음 설정을 보고 답하시오.
            acks=0
            1. 옳은 것을 모두 고르시오. [3점]
            ① 빠르다 ② 유실될 수 있다 ③ ①과 ② 모두 아니다
            정답: ①, ②
            해설: 응답을 기다리지 않는다.
            2. 다음 단계의 이름은?
            1. 멈춘다
            2. 나눈다
            3. 읽는다
            정답: 리밸런스
            3. 리더는 하나이다. (O/X)
            정답: O
            4. [서술형] ISR이란? (10점)
            모범 답안: 동기화된 복제본
            """).Items;

        const string passage = "다음 설정을 보고 답하시오.\\\nacks=0\n\n";
        Assert.Equal(passage + "옳은 것을 모두 고르시오. | several: *빠르다 / *유실될 수 있다 / ①과 ② 모두 아니다", Summarize(items[0]));
        Assert.Equal(passage + "다음 단계의 이름은?\\\n1\\. 멈춘다\\\n2\\. 나눈다\\\n3\\. 읽는다 | text: 리밸런스", Summarize(items[1]));
        Assert.Equal(["리더는 하나이다. | true", "ISR이란? | essay: 동기화된 복제본"], items.Skip(2).Select(Summarize));
        Assert.Equal([3m, 1, 1, 10], items.Select(item => item.Question!.Points));
        Assert.Equal("응답을 기다리지 않는다.", items[0].Question!.Info.Explain!.Ko);
        Assert.Contains("2학기 중간고사", Losses(items[0]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1. 전화를 끄시오.\n2. 이름을 쓰시오.\n객관식\n1. 둘?\n① x ② y\n정답: ①")]
    [InlineData("1. [서술형] 단계는?\n모범 답안:\n1. 멈춤\n2. 재개\n\n2. 둘?\n① x ② y\n정답: ①")]
    [InlineData("1. 하나?\n① x ② y\n정답표\n1. ②\n\n2. 둘?\n① x ② y\n정답표\n2. ①")]
    [InlineData("1. 하나?\n① x ② y\n2. 둘?\n① x ② y\n정답\n1\t2\n②\t①")]
    public void Numbered_instructions_model_answers_and_tables_swallow_no_question(string text) =>
        Assert.Equal("둘? | *x / y", Summarize(Read(text).Items[^1]));

    [Theory]
    [InlineData("Ⅰ. 객관식 (각 4점)", "Ⅱ. 서술형 (각 10점)", 4, 10)]
    [InlineData("I. 객관식 (2문항, 문항당 4점, 총 10점)", "II. 주관식", 4, 1)]
    [InlineData("[객관식] 각 4점", "<서술형 문제>\n※ 문장으로 쓰시오. (각 10점)", 4, 10)]
    [InlineData("Part A: Multiple choice (4 points each)", "Part B (10 points each)", 4, 10)]
    [InlineData("## 객관식 (각 4점)", "## 응용", 4, 1)]
    [InlineData("※ 1~2번: 각 4점", "- 1 -", 4, 1)]
    [InlineData("객관식 각 4점, 서술형 10점", "", 1, 1)]
    [InlineData("오답은 각 2점 감점", "서술형 (20점)", 1, 1)]
    public void A_section_gives_its_points_to_questions_without_their_own(string first, string second, int firstPoints, int secondPoints)
    {
        var items = Read($"{first}\n1. 하나?\n① x ② y\n2. 둘? (6점)\n① x ② y\n{second}\n3. ISR을 설명하시오.\n수고하셨습니다.\n정답\n1. ② 2. ①").Items;

        Assert.Equal(["하나? | x / *y", "둘? | *x / y", "ISR을 설명하시오. | essay: "], items.Select(Summarize));
        Assert.Equal([firstPoints, 6m, secondPoints], items.Select(item => item.Question!.Points));
    }

    [Fact]
    public void A_section_decides_the_kind_of_questions_without_choices() =>
        Assert.Equal("ISR이란? | essay: \n둘? | *x / y", Summaries("[서술형]\n1. ISR이란?\n2. 둘?\n① x ② y\n정답: ①"));

    [Fact]
    public void The_points_of_a_passage_end_with_its_questions()
    {
        var items = Read("[1~2] 물음에 답하시오. (각 2.5점)\n" + Exam + "정답\n1. ② 2. ③ 3. ①").Items;

        Assert.Equal([2.5m, 2.5m, 1], items.Select(item => item.Question!.Points));
    }

    [Theory]
    [InlineData("Ⅰ. 리더\nⅡ. 팔로워")]
    [InlineData("리더, 팔로워 (각 5점)")]
    public void The_parts_of_an_essay_question_start_no_section(string parts)
    {
        var items = Read($"Ⅰ. 서술형 (각 10점)\n1. 다음을 설명하시오.\n{parts}\n2. ISR을 설명하시오.").Items;

        Assert.Contains("팔로워", Summarize(items[0]), StringComparison.Ordinal);
        Assert.Equal([10m, 10], items.Select(item => item.Question!.Points));
    }

    [Fact]
    public void An_answer_without_its_question_is_named() =>
        Assert.EndsWith("no such question was found.", Summaries(Exam + "정답\n1. ② 2. ③ 3. ① 4. ①"), StringComparison.Ordinal);

    [Fact]
    public void Xml_in_a_pasted_question_is_text() =>
        Assert.Equal("Is <!-- a --> <summary>b</summary> XML? | true", Summaries("1. Is <!-- a --> <summary>b</summary> XML?\nAnswer: T"));

    [Fact]
    public void Aiken_needs_no_empty_lines_and_keeps_its_letters()
    {
        const string text = "One?\nA. B\nB. A\nANSWER: A\nTwo?\nA. x\nB. y\nANSWER: B\n";

        Assert.Equal("One? | *B / A\nTwo? | x / *y", Summaries(text));
        Assert.Equal(ChoiceLabels.Letters, Read(text).Items[0].Question!.Info.ChoiceLabels);
    }

    [Theory]
    [InlineData("질문? {\n=가 #맞습니다\n정답: 가\n~나\n}", "gift")]
    [InlineData("1. 질문? {=가 ~나}", "gift")]
    [InlineData("Kafka was made at {LinkedIn} in 2010.", "gift")]
    [InlineData("Who leads? {leader}", "gift")]
    [InlineData("1. What is void f() {}\nAnswer: empty", "text")]
    [InlineData("<?mso-application x?><quiz><question type='essay'/></quiz>", "moodle-xml")]
    [InlineData("# Notes\n\n```json\n{\"order\": 7}\n```", "")]
    [InlineData("{\"question\": \"a\"}", "")]
    [InlineData("class A { void f() { g(); } }", "")]
    public void A_format_is_recognised_by_its_own_signs_or_the_file_is_refused(string text, string format) =>
        Assert.Equal(format, Read(text).Format);

    [Fact]
    public void The_limits_hold_for_pasted_text()
    {
        string many = string.Concat(Enumerable.Repeat("Q?\nA. x\nB. y\nANSWER: A\n", ImportLimits.MaxItems + 1));

        Assert.Contains("10000 items", Read(many).Refusal!.En, StringComparison.Ordinal);
        Assert.Contains("500000 lines", Read(new string('\n', ImportLimits.MaxLines + 1)).Refusal!.En, StringComparison.Ordinal);
        Assert.Contains("too long", Summaries($"1. {new string('a', 300_000)}\n정답: O"), StringComparison.Ordinal);
        string sharing = string.Concat(Enumerable.Range(1, 500).Select(number => $"\n{number}. Q?\n정답: O"));
        Assert.Contains("shared passages", Summaries($"[1~500] {new string('a', 50_000)}{sharing}"), StringComparison.Ordinal);
        Assert.Contains("nested", Summaries($"## Q1\n{new string('>', 500)} a\n정답: O"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "#. 질문 <#>?\n① x ② y\n정답: ②\n")]
    [InlineData("문제,보기1,보기2,정답\n", "질문 <#>?,x,y,2\n")]
    public void Ten_times_the_items_allocate_about_ten_times_the_memory(string header, string item)
    {
        long Allocated(int count)
        {
            var items = Enumerable.Range(1, count).Select(number => item.Replace("#", $"{number}", StringComparison.Ordinal));
            long before = GC.GetAllocatedBytesForCurrentThread();
            Assert.Equal(count, Read(header + string.Concat(items)).Items.Count(read => read.Question is not null));
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        long many = Allocated(1000);
        Assert.InRange(many, 0, Allocated(100) * 15);
    }

    private static string Summaries(string text) =>
        Read(text) is var report && report.Refusal is { } refusal ? refusal.En : string.Join('\n', report.Items.Select(Summarize));
}
