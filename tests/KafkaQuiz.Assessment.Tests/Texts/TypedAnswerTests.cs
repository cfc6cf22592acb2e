using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Replay;
using KafkaQuiz.Assessment.Tests.Replay;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Tests.Texts;

/// <summary>Each row has answers that earn full marks, then some that do not, separated by |. @ is the key.</summary>
[Trait("Category", "Slow")]
public sealed class TypedAnswerTests
{
    [Theory]
    [InlineData("4.5/where-offsets-live",
        "@ 토픽|`@`|“@”입니다.|the @ topic|내부 토픽 @에 저장됩니다|정답: @|It's @|@이요|토픽 이름은 @입니다|`@` 토픽이에요",
        "@ 아님|not @|@?|아마 @|@ 또는 __transaction_state|@, __cluster_metadata|@ 파일|@s|@-1|@ 토픽이 아닙니다|@ 말고")]
    [InlineData("4.3/which-server-is-stuck", "@입니다|@ 서버|host @|IP: @|서버 주소는 @", "@0|@.1|1@|@ 빼고|@ / 10.0.3.22|@ 10.0.3.22")]
    [InlineData("4.3/which-server-is-stuck",
        "@ (파티션 2)|@ (2번 파티션)|@ (P2)|/@ (partition 2, lag 48,540)|@(랙 48540)",
        "@ (10.0.3.22)|@ (22)|@ (서버 22)|@ (파티션 2 아님)|@ (host 10.0.3.22)|@ (maybe partition 2)")]
    [InlineData("3.4/hash-of-a-room", "P@|p@|P-@|P@입니다|@ (브로커 99)", "B@|C@|P@ P99|P@x|@ (파티션 99)|@ (P99)|@ (broker 1, 99)")]
    [InlineData("5.4/isr-short", "B23|b-23", "P23|B23 B22")]
    [InlineData("12.1/records-to-gigabits",
        "@기가|@ Gbit/s|@ Gb/s|@G|@기가비트|@ gigabits per second|초당 @기가비트",
        "@ GB/s|@ GBps|@기가바이트|@ Mbps|@M|@ Gbit/min|@ records")]
    [InlineData("12.2/jumbo-packets", "@ pps|@ packets/s|@ pkts/sec|초당 패킷 @개", "@ bps|@ packets/min|@ bytes")]
    [InlineData("15.2/what-ss-will-show", "rb@|rb=@|@ bytes|@바이트|@ B", "tb@|@ KB|@ bits|@k|@ brokers")]
    [InlineData("11.2/threads-per-listener",
        "@ (10 network + 8 I/O)|@개 (네트워크 10 + I/O 8)|10 network + 8 io = @|@ threads",
        "@ (or 99)|@ (99)|@ (maybe 10 network + 3 I/O)|@ (10 network, 99 I/O)|@ (10 or 8 threads)")]
    [InlineData("11.2/cores-with-one-down",
        "@ cores|@ vCPUs|@ per broker|@ cores per broker|@ for each broker|each broker needs @|브로커당 @개|브로커마다 코어 @개|브로커는 @개 필요"
        + "|@개의 코어|@ (5 brokers × 10 / 2.4)",
        "@ brokers|at least @ nodes|@ servers.|brokers: @|브로커 @대|브로커 최소 @개|브로커가 @대 필요합니다|@대의 브로커|@ 브로커입니다")]
    [InlineData("4.3/idle-count", "@ consumers|@ members|컨슈머 @개", "@ partitions|파티션 @개|@ groups")]
    [InlineData("4.4/largest-share", "@ partitions|파티션 @개|컨슈머당 @개", "@ consumers|컨슈머 @명")]
    [InlineData("2.2/maintenance-and-a-failure", "@ controllers|@ nodes|컨트롤러 @대", "@ topics")]
    [InlineData("13.1/segments-and-sockets", "@ fds|@ file descriptors|FD @개|파일 디스크립터 @개", "@ MB|@ fds/s")]
    [InlineData("15.2/length-of-the-queue", "Send-Q @|Send-Q: @|@ conns", "Recv-Q @")]
    [InlineData("14.2/after-the-reboot", "@ (70-base.conf)|vm.swappiness = @", "@ (99.5)|@ (99-other.conf)")]
    [InlineData("17.2/envelope-cost", "@ MB/h|시간당 @메가|@ MB per hour", "@ MB/s|초당 @MB")]
    [InlineData("4.3/empty-group",
        "Empty.|Empty 상태|STATE: Empty|'empty'|Empty가 나옵니다",
        "Empty Dead|Stable, Empty|Empty (Dead)|Dead: Empty|non-Empty")]
    [InlineData("5.4/isr-short",
        "브로커23|23번 브로커입니다|broker #23|broker-23|node 23|broker=23|23번이요",
        "-23|2 3|23, 22|23번 제외|23번 다음|23만|23번 파티션|23 (아마)|23~")]
    [InlineData("4.4/static-member-setting", "@ 설정|@=a|the @ setting|@ 옵션입니다", "@ or group.id|@=a client.id=b|@ group.id|@s")]
    [InlineData("7.1/setting-as-variable", "@입니다|`@`|환경 변수 @", "kafka_log_segment_bytes입니다|KAFKA LOG SEGMENT BYTES")]
    [InlineData("8.3/follow-one-log",
        "docker logs kafka-2 -f|docker compose -f compose.yaml logs -f kafka-2|$ sudo docker container logs -tfn50 kafka-2|`@`|@ 명령입니다",
        "docker compose -f logs kafka-2|docker logs -F kafka-2|@ kafka-1|@ --until 5m|docker logs --follow=false kafka-2|@ --tail|@ logs")]
    [InlineData("8.5/wipe-it",
        "docker compose down -t 5 --volumes|@.|➜  lab @|>@",
        "docker compose down -V|docker compose -v down|docker compose down --volume|@ --dry-run|@ kafka-1|@ -f compose.yaml|@ --help")]
    [InlineData("8.3/up-in-background",
        "docker compose up --wait|docker compose up kafka-3 kafka-1 kafka-2 --detach=true|docker compose --file=./compose.yaml up -d",
        "@ --no-start|@ --nonsense|@ kafka-1|docker compose -f other.yaml up -d|docker compose -d up|docker compose up -D")]
    [InlineData("6.3/read-it-all",
        "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic deliveries --command-property auto.offset.reset=earliest",
        "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic deliveries --command-property auto.offset.reset=latest")]
    [InlineData("2.3/bytes-going-out",
        "초당 @MB|@ mb/s|@ MBps|초당 약 @메가입니다|@ MB per second in total",
        "@ Mbps|@ mbps|@ Mb|@ Mbit/s|@메가비트|분당 @MB|@ MB/min|@ GB|@ MB 이상|@개")]
    [InlineData("9.2/several-small-or-one-fast", "@달러|$@|@ USD|@ dollars a month", "@원|@ MB/s|@ cents")]
    [InlineData("7.6/keep-a-weekend", "@분|@ minutes|log.retention.minutes=@|@으로 설정합니다", "@시간|@일|@ ms|log.retention.hours=@")]
    [InlineData("3.4/hash-of-a-room", "@번 파티션|partition @|파티션 @번에 기록됩니다|partition-@", "@번 아니면 9번|최소 @|@번일 수도|@번 브로커|@ (99)")]
    [InlineData("3.3/partitions-for-traffic",
        "최소 @개|@개 이상|at least @ partitions|파티션 @개가 필요합니다|You need @.|120 / 8 = @|@ (120 ÷ 8)",
        "최대 @개|@개 미만|more than @|@개인 것 같아요|@~99|@ or so?|@배|@ MB|@ two|@ (98-99)|@ (million)|@ (maybe)|1+1 != @")]
    public void An_answer_to_the_course_is_read_within_its_wording(string id, string right, string wrong) =>
        Check(BankReplayTests.Course.Question(id)!.Vary(1), right, wrong);

    [Theory]
    [InlineData("파티션을 나누어 읽는 컨슈머의 묶음은?", "컨슈머 그룹", "컨슈머그룹|컨슈머 그룹이요|답은 @입니다|@이라고 합니다|@임", "그룹|컨슈머|파티션 @|@ 아님")]
    [InlineData("리더와 팔로워 중 쓰기를 받는 복제본은?", "리더", "리더요|리더 복제본|리더가", "리더 팔로워|팔로워, 리더|리더와 팔로워|리더십|비리더|리더인가")]
    [InlineData("팔로워가 복제하는 대상은?", "leader", "leader 입니다.|leader가 됩니다", "leader 팔로워|팔로워 leader")]
    [InlineData("응답을 기다리는 범위를 정하는 설정은?", "acks", "acks=all|acks 옵션", "acks retries|retries=acks")]
    [InlineData("복제본은 모두 몇 개인가?", "12개", "12|12 개|총 12개입니다", "1|120|12개 이상")]
    [InlineData("먼저 넣은 것을 먼저 꺼내는 자료 구조는?", "큐", "큐입니다|큐요|큐 구조", "큐브|큐 스택|원형 큐")]
    [InlineData("Which codec is faster than gzip?", "lz4", "the lz4 codec|It is LZ4.", "gzip lz4|lz4/gzip|lz 4")]
    [InlineData("Which language is Linux written in?", "C", "c.|C언어입니다|the C language", "C#|C++|A C|.C")]
    public void An_own_short_text_is_read_in_the_same_way(string ask, string key, string right, string wrong) =>
        Check(Text(ask, key), right, wrong);

    [Theory]
    [InlineData("3일 보관하려면 `retention.ms`는 얼마인가요?", "ms", 259_200_000, "@ms|2억 5920만|259.2 million|@ (3일)", "3일|72시간|3 days|사흘|3일입니다")]
    [InlineData("일주일은 몇 시간인가?", null, 168, "168시간|168 h|one hundred and sixty-eight", "7일|일주일|1 week")]
    [InlineData("1시간 30분은 몇 분인가?", null, 90, "90분|구십 분", "1시간 30분|1.5시간|한 시간 반")]
    [InlineData("How many minutes does the copy take?", "min", 90, "1시간 30분|1.5 hours|한 시간 반|It takes 90 minutes.", "60분 30분|90초")]
    [InlineData("몇 초 동안 멈추나요?", null, 120, "120초간|120초간입니다|2분간|120초 동안", "120분간|120시간|120간|120일간")]
    [InlineData("로그는 몇 GB인가요? (1 GB = 1,000,000,000바이트)", "GB", 2500, "2.5TB|2.5 테라바이트|2,500,000 MB", "2.5GB|2500TB|2.5Tb|2.5TiB")]
    [InlineData("로그는 몇 GB인가요? (1 MB = 1,024 KB)", "GB", 2048, "2TB|2048GB", "2.048TB")]
    [InlineData("로그는 몇 GB인가요?", "GB", 2000, "2000GB", "2TB")]
    [InlineData("2 TB는 몇 GB인가요? (1 GB = 1,000 MB)", "GB", 2000, "2000GB", "2TB")]
    [InlineData("쉬는 컨슈머는 몇 개인가요?", null, 0, "없음|None.|0개예요", "모름|없지 않음")]
    [InlineData("How many consumers do 6 partitions need?", null, 3, "3 consumers|three members", "3 partitions|three partitions")]
    [InlineData("파티션이 6개입니다. 컨슈머는 몇 개인가요?", null, 3, "컨슈머 3개|3개", "파티션 3개|파티션 세 개")]
    [InlineData("사과는 모두 몇 상자인가요?", null, 2, "2상자|사과 두 상자입니다", "이 상자|사과이|2봉지|2상자 반")]
    public void An_own_number_is_read_in_the_same_way(string ask, string? unit, int key, string right, string wrong) =>
        Check(Number(ask, unit, key), right, wrong);

    [Theory]
    [InlineData("5", null)]
    [InlineData("5번 파티션입니다", "Read as `5`")]
    [InlineData("5 or 6", null)]
    public void The_reading_and_the_notice_are_the_same_whatever_the_key_is(string typed, string? reading)
    {
        const string Ask = "몇 번 파티션인가요?";
        QuestionVariant[] variants = [Number(Ask, null, 5), Number(Ask, null, 7), Text(Ask, "5"), Text(Ask, typed), Text(Ask, "orders")];
        var grades = variants.ToLookup(variant => variant.Kind, variant => Grader.Grade(variant, Response.Of("text", typed)));
        Assert.All(grades, sameKind => Assert.Equal(reading, Assert.Single(sameKind.DistinctBy(g => (g.Reading, g.Problem))).Reading?.En));
    }

    [Fact]
    public void A_blank_takes_the_unit_that_follows_it()
    {
        var cloze = Variants.Cloze() with { Text = Variants.Text("[[group]]은 [[lag]]초마다 [[topic]] 토픽을 10분 동안 읽습니다.") };
        GradedResponse Grade(string lag) =>
            Grader.Grade(cloze, Response.Of(("blank.group", ["x"]), ("blank.lag", [lag]), ("blank.topic", ["orders 토픽"])));

        Assert.True(Grade("5초").IsRight);
        Assert.False(Grade("5분").IsRight);
        Assert.Equal("Blank 2: Read as `5` · Blank 3: Read as `orders`", Grade("5초").Reading?.En);
    }

    [Theory]
    [InlineData("9.2/exam-copy-after-replacement", "local", "@GB|@ 기가바이트|약 @ GB입니다", "@MB|@TB|@초")]
    [InlineData("9.3/exam-size-limit-with-skew", "total", "@GB|@ gb", "@MB")]
    [InlineData("4.4/exam-which-timer-runs-out", "dead", "@초|@초간|@ seconds|@초 뒤", "@분|@ms")]
    [InlineData("4.2/exam-settings-from-responses", "wait", "@ms|@밀리초", "@초|@바이트")]
    [InlineData("5.3/exam-two-step-lookup", "position", "@바이트", "@KB")]
    [InlineData("5.7/seconds-until-fenced", "longest", "@초간", "@분간")]
    [InlineData("9.6/exam-first-disk-to-fill", "days", "@일|@ days", "@GB|@시간")]
    [InlineData("9.6/exam-first-disk-to-fill", "disk", "@번", "@GB")]
    public void A_blank_takes_the_unit_that_its_label_or_its_question_asks_for(string id, string name, string right, string wrong)
    {
        var cloze = (ClozeVariant)BankReplayTests.Course.Question(id)!.Vary(1);
        Assert.All(right.Split('|'), typed => Assert.True(IsRightInBlank(cloze, name, typed), typed));
        Assert.All(wrong.Split('|'), typed => Assert.False(IsRightInBlank(cloze, name, typed), typed));
    }

    [Fact]
    public void Every_blank_of_the_course_accepts_the_unit_that_its_question_prints_after_how_many()
    {
        var course = BankReplayTests.Course;
        var blanks =
            from cloze in course.Full.Questions.Concat(course.ExamQuestions).Select(question => question.Vary(1)).OfType<ClozeVariant>()
            let asked = Regex.Match(cloze.Ask.Ko, "몇 (GB|MB|초|분|시간)")
            where asked.Success
            from blank in cloze.Blanks.OfType<NumberBlank>()
            where cloze.Text.Ko.Contains($": [[{blank.Name}]]\n", StringComparison.Ordinal)
            select (cloze, blank.Name, Typed: "@" + asked.Groups[1].Value);

        Assert.NotEmpty(blanks);
        Assert.All(blanks, blank => Assert.True(IsRightInBlank(blank.cloze, blank.Name, blank.Typed), blank.cloze.Head.QuestionId));
    }

    [Theory]
    [InlineData("--include deliveries", true)]
    [InlineData("--include '^deliveries$'", true)]
    [InlineData("--include 'deliveries.*'", false)]
    [InlineData("--include 'deliveries|orders'", false)]
    [InlineData("--include delivery", false)]
    [InlineData("--include deliveries --topic deliveries", false)]
    public void A_pattern_that_matches_one_name_selects_that_topic(string selection, bool isRight)
    {
        string typed = $"kafka-console-consumer.sh --bootstrap-server localhost:9092 {selection} --from-beginning";
        var variant = BankReplayTests.Course.Question("6.3/read-it-all")!.Vary(1);
        Assert.Equal(isRight, Grader.Grade(variant, Response.Of("text", typed)).IsRight);
    }

    [Fact]
    public void A_command_may_be_the_quoted_argument_of_a_shell() => Check(
        Variants.Command("kafka-topics.sh --bootstrap-server localhost:9092 --list"),
        "bash -c '@'|/bin/sh -c \"@\"|docker exec -it kafka bash -lc '/opt/kafka/bin/@'|docker compose exec kafka sh -c '@'"
        + "|kubectl exec kafka-0 -- bash -c '@'|sudo bash -l -c '@'",
        "bash -c @|bash '@'|echo bash -c '@'|bash -c '@; ls'|bash -c '@ --describe'|bash -c");

    [Theory]
    [InlineData("localhost:9092", true)]
    [InlineData("127.0.0.1:9092", true)]
    [InlineData("PLAINTEXT://LOCALHOST:9092", true)]
    [InlineData("zk1:2181", false)]
    [InlineData("localhost:2181", false)]
    [InlineData("zk1:9092", false)]
    [InlineData("localhost", false)]
    [InlineData("zk1:2181,localhost:9092", false)]
    public void An_address_that_the_question_gives_is_checked(string address, bool isRight)
    {
        var variant = BankReplayTests.Course.Question("2.2/an-old-script")!.Vary(1);
        string typed = variant.RightResponse().Single("text")!.Replace("localhost:9092", address, StringComparison.Ordinal);
        var graded = Grader.Grade(variant, Response.Of("text", typed));

        Assert.Equal(isRight, graded.IsRight);
        Assert.Equal(isRight ? [] : ["--bootstrap-server"], graded.Parts.Where(part => !part.Right).Select(part => part.Key));
    }

    [Theory]
    [InlineData("List the topics of the cluster at `a:9092`, `b:9093` and `c:9094`.", "b:9093|c:9094,a:9092", "d:9092|b:9092")]
    [InlineData("The old cluster is at `b:9092`. List the topics at `a:9092`.", "a:9092", "b:9092")]
    [InlineData("List the topics.", "a:9092|localhost:9092", "")]
    public void Any_broker_of_the_given_cluster_will_do_and_any_at_all_if_none_is_given(string ask, string right, string wrong)
    {
        static string Commands(string addresses) =>
            string.Join('|', addresses.Split('|').Select(address => $"kafka-topics.sh --list --bootstrap-server {address}"));
        var variant = Variants.Command(Commands("a:9092")) with { Head = Variants.Head() with { Ask = Variants.Text(ask) } };
        Check(variant, Commands(right), Commands(wrong));
    }

    [Fact]
    public void A_remark_may_name_the_parts_that_add_up_to_the_answer() => Check(
        Number("How many threads?", null, 18),
        "18 (10 network, 8 I/O)|18 (10 network and 8 I/O)|18개 (네트워크 10개와 I/O 8개)",
        "18 (10 network, 9 I/O)|18 (10 network or 8 I/O)|18 (maybe 10, or 8)");

    [Fact]
    public void A_listed_mistake_is_not_shortened_to_the_key()
    {
        var mistake = new TextMistake(new(["리더 브로커"], null, false), 0, Variants.Text("why"));
        Check(Text("어느 브로커인가요?", "리더") with { Mistakes = [mistake] }, "리더입니다", "리더 브로커|리더 브로커입니다|리더브로커");
    }

    [Fact]
    public void A_command_question_parses_docker_options() => Check(
        Variants.Command(["docker run -d --rm -p 9092:9092 apache/kafka"], ["-i"], []),
        "sudo docker container run --rm -idp9092:9092 apache/kafka|docker run --publish=9092:9092 --detach --rm apache/kafka",
        "docker run --rm -p 9092:9092 apache/kafka -d|docker run -d --rm -P 9092:9092 apache/kafka");

    [Fact]
    public void The_replay_reports_a_value_of_the_question_that_is_always_right()
    {
        NumericVariant copied = Number("3 brokers, 5 topics?", null, 5);
        Assert.Contains(GivenValues.Check([copied, Number("4 brokers, 6 topics?", null, 6)]), fault => fault.Code == "given-value-full");
        Assert.Empty(GivenValues.Check([copied, Number("7 brokers, 6 topics?", null, 7)]));
        Assert.Empty(BankReplayTests.Course.Full.Questions.OfType<NumericQuestion>()
            .SelectMany(question =>
                GivenValues.Check(Enumerable.Range(0, QuestionReplay.DefaultSeeds).Select(n => question.Vary((ulong)n))))
            .Select(fault => fault.QuestionId));
    }

    [Fact]
    public void No_mix_of_numbers_and_wording_makes_the_reader_throw()
    {
        string[] pieces =
            "5|1.2.|79228162514264337593543950335|만|천|٣|ms|일|시간| |(|)|=|`|'|-|/|.|,|입니다|a |billion|docker |\ud83d|반|$".Split('|');
        QuestionVariant[] variants = [Number("3일은?", "ms", 1), Number("몇 개?", null, 1), Text("어느 토픽?", "docker ps")];
        var random = new System.Random(1);
        for (int run = 0; run < 6000; run++)
        {
            string typed = string.Concat(random.GetItems(pieces, random.Next(1, 7)));
            Assert.True(Record.Exception(() => Grader.Grade(variants[run % 3], Response.Of("text", typed))) is null, typed);
        }
    }

    private static ShortTextVariant Text(string ask, string key) =>
        new(Variants.Head() with { Ask = Variants.Text(ask) }, new([key], null, false), []);

    private static NumericVariant Number(string ask, string? unit, int key) =>
        new(Variants.Head() with { Ask = Variants.Text(ask) }, key, default, unit, new Dictionary<string, decimal>(), []);

    private static bool IsRightInBlank(ClozeVariant cloze, string name, string typed)
    {
        string Fill(VariantBlank blank) =>
            blank.Name == name ? typed.Replace("@", blank.RightValue, StringComparison.Ordinal) : blank.RightValue;
        return Grader.Grade(cloze, Response.Of([.. cloze.Blanks.Select(blank => (blank.Field, new[] { Fill(blank) }))])).IsRight;
    }

    private static void Check(QuestionVariant variant, string right, string wrong)
    {
        string key = variant.RightResponse().Single("text")!;
        bool IsRight(string typed) => Grader.Grade(variant, Response.Of("text", typed.Replace("@", key, StringComparison.Ordinal))).IsRight;
        string rejected = string.Join('|', right.Split('|').Where(typed => !IsRight(typed)));
        string accepted = string.Join('|', wrong.Split('|').Where(IsRight));
        Assert.True(rejected + accepted == "", $"Wrongly rejected: {rejected}; wrongly accepted: {accepted}");
    }
}
