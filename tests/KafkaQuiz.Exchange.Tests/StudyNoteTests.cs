using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing;
using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

/// <summary>Quizzes and study notes in Markdown, as people publish them.</summary>
public sealed class StudyNoteTests
{
    private const string Choices = "\na. x\nb. y\nAnswer: b\n\n";
    private const string Steps = "1. Add consumers.\n2. Fetch more.";

    [Theory]
    [InlineData("How would you reduce lag?", "**Two ways**\n\n" + Steps)]
    [InlineData("How would you reduce lag?", "**Two ways**\n" + Steps)]
    [InlineData("How would you reduce lag?", "#### Two ways\n\n" + Steps)]
    [InlineData("What reduces lag?", "Two ways:\n\n" + Steps)]
    [InlineData("When does a group rebalance?", "**Triggers of a rebalance**\n\nA member joins or leaves.")]
    [InlineData("랙은 어떻게 줄이나요?", "**두 가지 방법**\n\n컨슈머를 늘린다.\n\n한 번에 더 가져온다.")]
    [InlineData("What is lag?", "The distance from the committed offset to the end\n\nIt grows while consumers are slow.")]
    public void An_answer_that_begins_with_a_heading_or_an_introduction_is_a_whole_model_answer(string ask, string answer)
    {
        foreach (string text in new[] { Folded(ask, answer), $"### Q1. {ask}\n\n**Answer:**\n\n{answer}\n" })
        {
            var item = Assert.Single(Read(text).Items);

            Assert.Equal($"{ask} | essay: {answer}", Summarize(item));
            Assert.Null(item.Question!.Info.Explain);
            Assert.DoesNotContain("left out", Losses(item), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("**Three ways**\n\nAdd consumers.")]
    [InlineData("**Overview**\n\nAdd consumers.")]
    [InlineData("**Scaling**\n\n" + Steps)]
    public void A_key_that_may_be_a_heading_is_doubtful_and_can_become_a_whole_model_answer(string answer)
    {
        string text = Folded("What reduces lag?", answer);
        var asEssay = new ImportOptions { Kinds = new Dictionary<int, QuestionKind> { [1] = QuestionKind.Essay } };

        Assert.Contains("heading", Assert.Single(Read(text).Items[0].Doubts).En, StringComparison.Ordinal);
        Assert.Equal($"What reduces lag? | essay: {answer}", Summarize(ReadWith(text, asEssay).Items[0]));
    }

    [Theory]
    [InlineData("Which replica takes writes?", "**Leader**", "text: Leader")]
    [InlineData("Which replica takes writes?", "**Leader**\n\nFollowers only copy.", "text: Leader")]
    [InlineData("How is the order kept?", "**Message keys**", "text: Message keys")]
    [InlineData("How many replicas are usual?", "**3**\n\n- One may then fail.", "numeric: 3")]
    public void A_bold_key_stays_a_key(string ask, string answer, string key) => AssertSure(Folded(ask, answer), $"{ask} | {key}");

    [Theory]
    [InlineData("### 1. Which? *(Multiple Answers)*", "Which? | several: x / *y")]
    [InlineData("### 1. Which? _(Multiple Answers)_", "Which? | several: x / *y")]
    [InlineData("### 1. **[객관식]** Which?", "Which? | x / *y")]
    [InlineData("### 1. **[객관식] Which?**", "**Which?** | x / *y")]
    [InlineData("### 1. Which? **(3 points)**", "Which? | x / *y")]
    [InlineData("### 1. **Which? (3 points)**", "**Which?** | x / *y")]
    [InlineData("**1. Look.\nWhich?**", "Look.\nWhich? | x / *y")]
    [InlineData("### 1. What is 2 ** 3?", "What is 2 ** 3? | x / *y")]
    [InlineData("# Quiz\n\n**Q. Which?**", "Which? | x / *y")]
    public void The_marks_around_a_tag_or_a_label_go_with_it(string question, string summary) => AssertSure(question + Choices, summary);

    [Theory]
    [InlineData("## 1.0 Replicas\n\n### 1.1 One?", "### 1.2 Two?")]
    [InlineData("1.9 One?", "2.1 Two?")]
    [InlineData("3-1. One?", "3-2. Two?")]
    [InlineData("**1.1** One?", "**1.2 Two?**")]
    [InlineData("Q1.1 One?", "Q1.2: Two?")]
    [InlineData("문제 2-1. One?", "문제 2-2. Two?")]
    public void A_number_that_names_the_part_is_no_part_of_the_question(string first, string second) =>
        AssertSure(first + Choices + second + Choices, "One? | x / *y", "Two? | x / *y");

    [Fact]
    public void A_decimal_number_that_begins_a_question_stays() =>
        AssertSure($"2.5 GB is?{Choices}1.5 ms is?{Choices}", "2.5 GB is? | x / *y", "1.5 ms is? | x / *y");

    [Theory]
    [InlineData("**[⬆ Back to Top](#table-of-contents)**")]
    [InlineData("[맨 위로](#목차)")]
    [InlineData("<div align=\"right\"><b><a href=\"#top\">↥ back to top</a></b></div>")]
    [InlineData("<br>")]
    public void Navigation_and_layout_between_questions_need_no_notice(string line)
    {
        var report = Read($"### 1. One?{Choices}{line}\n\n### 2. Two?{Choices}{line}\n");

        Assert.Equal(["One? | x / *y", "Two? | x / *y"], report.Items.Select(Summarize));
        Assert.Empty(report.Items.SelectMany(item => item.Losses));
    }

    [Theory]
    [InlineData("ecmascript 6")]
    [InlineData("java title=\"Main.java\"")]
    [InlineData("{r}")]
    public void A_code_block_may_have_more_than_a_language(string info)
    {
        var report = Read($"One?\n```{info}\nf()\n```{Choices}Two?\n```{info}\ng()\n```{Choices}");

        Assert.Equal(["y", "y"], report.Items.Select(item => RightChoice(item.Question)));
    }

    [Fact]
    public void What_follows_the_language_is_not_shown_as_code() =>
        AssertSure($"One?\n```java title=\"a > b\"\nf()\n```{Choices}", "One?\n\n```java\nf()\n``` | x / *y");

    [Fact]
    public void A_list_below_the_answer_keyword_does_not_begin_the_next_question()
    {
        var items = Read($"What is printed?\n\n**Answer:**\n- first\n- second\n\nTwo?{Choices}").Items;

        Assert.Equal(["What is printed? | text: first / second", "Two? | x / *y"], items.Select(Summarize));
        Assert.True(items[0].NeedsConfirmation);
    }

    [Fact]
    public void A_key_with_a_link_is_doubtful() =>
        Assert.True(Read(Folded("Which replica takes writes?", "[Leader](https://example.com/leader)")).Items[0].NeedsConfirmation);

    [Fact]
    public void A_semicolon_is_no_part_of_a_truth_value() => AssertSure("1. Is it equal?\nAnswer: false;", "Is it equal? | false");

    [Fact]
    public void The_summary_of_a_fold_may_be_the_question() => AssertSure(
        """
        ## Replicas

        <details>
        <summary>Which replica takes writes?</summary><br><b>

        Leader
        </b></details>

        <details>
        <summary>True or False? Followers copy the log</summary>
        True
        </details>
        <details><summary><b>Why are there several replicas?</b></summary>

        The data then survives the loss of a broker.

        Is one enough? No.
        </details>
        """,
        "Which replica takes writes? | text: Leader",
        "True or False? Followers copy the log | true",
        "Why are there several replicas? | essay: The data then survives the loss of a broker.\n\nIs one enough? No.");

    [Fact]
    public void Choices_may_be_a_lettered_html_list()
    {
        const string text = "**1. Which?**\n\n<ol type=\"a\">\n  <li>x</li>\n  <li>y</li>\n</ol>\n\nAnswer: B <br/>See the notes.";

        AssertSure(text, "Which? | x / *y");
        Assert.Equal("See the notes.", Read(text).Items[0].Question!.Info.Explain?.En);
    }

    [Fact]
    public void A_second_part_may_number_its_questions_in_headings()
    {
        string first = string.Concat(Enumerable.Range(1, 3).Select(number => $"**{number}. A{number}?**{Choices}"));

        var report = Read($"{first}# Part two\n\n### 1. B1?{Choices}### 2. B2?{Choices}");

        Assert.Equal(["A1?", "A2?", "A3?", "B1?", "B2?"], report.Items.Select(item => item.Question?.Info.Ask.En));
    }

    private static string Folded(string ask, string answer) =>
        $"### Q1. {ask}\n\n<details>\n<summary>Answer</summary>\n\n{answer}\n\n</details>\n";

    private static void AssertSure(string text, params string[] summaries)
    {
        var report = Read(text);

        Assert.Equal(summaries, report.Items.Select(Summarize));
        Assert.Empty(report.Items.SelectMany(item => item.Doubts).Select(doubt => doubt.En));
    }
}
