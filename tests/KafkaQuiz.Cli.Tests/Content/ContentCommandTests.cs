using System.Diagnostics;
using System.Text.Json;

namespace KafkaQuiz.Cli.Tests.Content;

/// <summary>The command line as a program of its own, on a small course in a temporary folder.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class ContentCommandTests : IDisposable
{
    private const string Bank = """
        section: "1.1"
        questions:
          - id: lines
            kind: short-text
            level: recall
            ask: { ko: 토픽 이름은?, en: Which topic? }
            answers: [ __consumer_offsets ]
            accept: [ __consumer_offsets ]
            reject: [ offsets ]
            source: https://kafka.apache.org/documentation/
        """;

    private readonly string root = Directory.CreateTempSubdirectory("kafkaquiz-cli-").FullName;

    public ContentCommandTests()
    {
        Directory.CreateDirectory(Path.Combine(root, "questions", "ch01"));
        File.WriteAllText(Path.Combine(root, "questions", "course.yaml"), """
            title: { ko: 과정, en: Course }
            chapters:
              - number: 1
                title: { ko: 장, en: Chapter }
                page: 01.md
                sections:
                  - { id: "1.1", title: { ko: 절, en: Section }, anchor: a }
                  - { id: "1.2", title: { ko: 빈 절, en: Empty section }, anchor: b }
            """);
        Write(Bank);
    }

    public void Dispose() => Directory.Delete(root, recursive: true);

    [Fact]
    public async Task Stats_as_json_count_every_section()
    {
        var (code, output) = await Run("content", "stats", "--json");
        Assert.Equal(0, code);
        var stats = JsonElement.Parse(output);
        Assert.Equal(1, stats.GetProperty("total").GetInt32());
        Assert.Equal(["1.1", "1.2"], stats.GetProperty("sections").EnumerateArray().Select(section => section.GetProperty("section").GetString()));
        Assert.Equal(0, stats.GetProperty("labs").GetInt32());
    }

    [Fact]
    public async Task Stats_as_a_table_speak_korean_unless_told_otherwise()
    {
        Assert.Contains("빈 절", (await Run("content", "stats")).Output, StringComparison.Ordinal);
        Assert.Contains("Empty section", (await Run("content", "stats", "--lang", "en")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lint_names_the_place_and_fails()
    {
        Write(Bank.Replace("level: recall", "levle: recall", StringComparison.Ordinal));
        var (code, output) = await Run("content", "lint");
        Assert.Equal(1, code);
        Assert.Contains("questions/ch01/1.1-test.yaml:5:5: 오류 unknown-key: 알 수 없는 키입니다: 'levle' → 혹시 'level'인가요?", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lint_looks_only_at_what_it_is_given()
    {
        Write(Bank.Replace("level: recall", "levle: recall", StringComparison.Ordinal));
        Assert.Equal(1, (await Run("content", "lint", Path.Combine(root, "questions", "ch01"))).Code);
        Assert.Equal(0, (await Run("content", "lint", Path.Combine(root, "questions", "course.yaml"))).Code);
        Assert.Equal(2, (await Run("content", "lint", Path.Combine(root, "nowhere"))).Code);
    }

    [Theory]
    [InlineData("questions/ch01/1.1-more.yml", 1)]
    [InlineData("questions/ch01/1.1-more.yaml.txt", 1)]
    [InlineData("labs/ch01/first/page.md", 1)]
    [InlineData("questions/ch01/figure.svg", 2)]
    [InlineData("../{0}.md", 2)]
    public async Task A_file_that_nothing_reads_never_passes(string name, int code)
    {
        string file = Path.GetFullPath(Path.Combine(root, string.Format(System.Globalization.CultureInfo.InvariantCulture, name, Path.GetFileName(root))));
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, "section: \"1.1\"");
        try
        {
            foreach (string group in new[] { "content", "lab" })
                Assert.Equal(code, (await Run(group, "lint", file)).Code);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public async Task A_page_of_a_lab_that_was_saved_in_another_encoding_is_named_itself()
    {
        string folder = Directory.CreateDirectory(Path.Combine(root, "labs", "ch01", "first")).FullName;
        File.WriteAllText(Path.Combine(folder, "lab.yaml"), "id: first");
        File.WriteAllText(Path.Combine(folder, "page.en.md"), "A page.");
        File.WriteAllBytes(Path.Combine(folder, "page.ko.md"), System.Text.CodePagesEncodingProvider.Instance.GetEncoding(949)!.GetBytes("실습 페이지입니다."));

        Assert.Contains("labs/ch01/first/page.ko.md:1:1: 경고 not-utf-8", (await Run("content", "lint", folder)).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_section_that_there_is_not_cannot_be_tested() => Assert.Equal(2, (await Run("content", "test", "--section", "1.9")).Code);

    [Fact]
    public async Task Test_fails_where_an_example_grades_otherwise_than_it_says()
    {
        Assert.Equal(0, (await Run("content", "test")).Code);
        Write(Bank.Replace("reject: [ offsets ]", "reject: [ __consumer_offsets ]", StringComparison.Ordinal));
        var (code, output) = await Run("content", "test", "--json");
        Assert.Equal(1, code);
        var failure = Assert.Single(JsonElement.Parse(output).GetProperty("failures").EnumerateArray());
        Assert.Equal(("1.1/lines", "questions/ch01/1.1-test.yaml:9:15"), (failure.GetProperty("question").GetString(), failure.GetProperty("place").GetString()));
    }

    [Fact]
    public async Task Test_refuses_an_answer_without_its_reason()
    {
        const string Statement = """

              - id: statement
                kind: true-false
                level: understand
                ask: { ko: 토픽은 파티션으로 나뉩니다., en: A topic is divided into partitions. }
                answer: true
                why: { "true": { ko: 그렇게 나누어 맡습니다., en: That is how the work is shared. }, "false": { ko: 하나일 때도 있습니다., en: There may be just one. } }
                source: https://kafka.apache.org/documentation/
            """;
        Write(Bank + Statement);
        Assert.Equal(0, (await Run("content", "test")).Code);
        Write(Bank + Statement.Replace(", \"false\": { ko: 하나일 때도 있습니다., en: There may be just one. }", "", StringComparison.Ordinal));
        Assert.Equal(1, (await Run("content", "test")).Code);
    }

    [Fact]
    public async Task A_filled_sheet_is_marked_and_leaves_nothing_unread()
    {
        var (code, sheet) = await Run("content", "sheet", "--chapter", "1");
        Assert.Equal(0, code);
        Assert.Contains("토픽 이름은?", sheet, StringComparison.Ordinal);
        Assert.DoesNotContain("__consumer_offsets", sheet, StringComparison.Ordinal);
        var (_, english) = await Run("content", "sheet", "--chapter", "1", "--lang", "en");
        Assert.StartsWith("# 1 question. ", english, StringComparison.Ordinal);

        string file = Path.Combine(root, "filled.txt");
        File.WriteAllText(file, sheet.TrimEnd('\n') + "__consumer_offsets");
        Assert.Equal(0, (await Run("content", "mark", file)).Code);
        Assert.DoesNotContain("1.1/lines", (await Run("content", "sheet", "--unread", file)).Output, StringComparison.Ordinal);

        File.WriteAllText(file, sheet.TrimEnd('\n') + "offsets");
        var (wrong, marks) = await Run("content", "mark", file, "--json");
        Assert.Equal(1, wrong);
        var disagreement = Assert.Single(JsonElement.Parse(marks).GetProperty("disagreements").EnumerateArray());
        Assert.Equal(("1.1/lines", "offsets", "__consumer_offsets"), (disagreement.GetProperty("question").GetString(), disagreement.GetProperty("given").GetString(), disagreement.GetProperty("right").GetString()));
    }

    [Fact]
    public async Task Schemas_are_written_below_the_root()
    {
        Assert.Equal(0, (await Run("content", "schema")).Code);
        Assert.True(File.Exists(Path.Combine(root, "questions", "schemas", "bank.schema.json")));
    }

    [Fact]
    public async Task Preview_of_an_unknown_question_says_so() => Assert.Equal(1, (await Run("content", "preview", "1.1/none")).Code);

    private void Write(string bank) => File.WriteAllText(Path.Combine(root, "questions", "ch01", "1.1-test.yaml"), bank);

    private async Task<(int Code, string Output)> Run(params string[] args)
    {
        string program = Path.Combine(AppContext.BaseDirectory, "kafkaquiz.dll");
        var start = new ProcessStartInfo("dotnet", [program, .. args]) { RedirectStandardOutput = true, RedirectStandardError = true, StandardOutputEncoding = System.Text.Encoding.UTF8 };
        start.Environment["KAFKAQUIZ_ROOT"] = root;
        start.Environment["KAFKAQUIZ_LANG"] = "ko";
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        string output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await errors;
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output);
    }
}
