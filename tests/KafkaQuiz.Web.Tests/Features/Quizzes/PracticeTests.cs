using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Quizzes;

/// <summary>What practising changes, and what it asks.</summary>
[Trait("Category", "Slow")]
public sealed class PracticeTests(TestSite site) : IClassFixture<TestSite>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(FeedbackTiming.Each)]
    [InlineData(FeedbackTiming.End)]
    public async Task Handing_in_an_empty_practice_changes_no_progress(FeedbackTiming feedback)
    {
        var player = new QuizPlayer(site);
        await player.StartAsync("/sections/4.1", AttemptKind.SectionPractice, FeedbackTiming.End);
        var variants = await player.VariantsAsync();
        await player.AnswerAsync("submit", [.. variants.Select((variant, at) => (at + 1, variant.RightResponse()))]);
        var mastered = await ProgressAsync(player);

        await player.StartAsync("/sections/4.1", AttemptKind.SectionPractice, feedback);
        await player.AnswerAsync("submit");

        Assert.Equal("익힘", mastered.State);
        Assert.Equal(mastered, await ProgressAsync(player));
        await player.Browser.OpenAsync($"/attempts/{player.Attempt}");
        Assert.Equal(variants.Count, player.Browser.Page.QuerySelectorAll(".outcome-title.open").Length);
    }

    [Fact]
    public async Task An_older_practice_whose_open_questions_were_graded_changes_no_progress_either()
    {
        var player = new QuizPlayer(site);
        await player.StartAsync("/sections/4.2", AttemptKind.SectionPractice, FeedbackTiming.End);
        await player.AnswerAsync("submit");
        var before = await ProgressAsync(player, "4.2");

        await site.DatabaseAsync(async database =>
        {
            database.AddRange(Enumerable.Range(1, 5).Select(position => new Grade
            {
                AttemptId = player.Attempt,
                Position = position,
                Revision = 1,
                Fraction = "0",
                MaxPoints = "1",
                GraderVersion = 1,
                Reason = GradeReasons.Submit,
            }));
            return await database.SaveChangesAsync(Token);
        });

        Assert.Equal(before, await ProgressAsync(player, "4.2"));
    }

    [Fact]
    public async Task A_chapter_quiz_asks_first_the_unasked_questions_of_a_kind_and_else_other_variants()
    {
        var player = new QuizPlayer(site);
        var asked = new List<(string Question, ulong Seed)>();
        foreach (string section in (string[])["4.1", "4.2", "4.3"])
        {
            await player.StartAsync("/sections/" + section, AttemptKind.SectionPractice, FeedbackTiming.End);
            asked.AddRange((await player.VariantsAsync()).Select(variant => (variant.QuestionId, variant.Seed)));
        }

        await player.StartAsync("/chapters/4", AttemptKind.ChapterQuiz, FeedbackTiming.End);

        var quiz = await player.VariantsAsync();
        var again = quiz.Where(variant => asked.Any(before => before.Question == variant.QuestionId)).ToList();
        var used = asked.Select(before => before.Question).Concat(quiz.Select(variant => variant.QuestionId)).ToHashSet();
        var unused = site.Questions.Where(question => !question.Info.IsAdvanced && !used.Contains(question.Id))
            .Select(question => (question.Section, question.Kind)).ToList();
        Assert.All(again, variant => Assert.DoesNotContain((variant.QuestionId.Split('/')[0], variant.Kind), unused));
        Assert.All(again, variant => Assert.DoesNotContain((variant.QuestionId, variant.Seed), asked));
    }

    [Fact]
    public async Task The_review_page_lists_ideas_of_exactly_the_sections_that_the_map_calls_weak()
    {
        var player = new QuizPlayer(site);
        foreach (string section in (string[])["4.1", "4.2", "4.3", "4.4", "4.5"])
        {
            await player.StartAsync("/sections/" + section, AttemptKind.SectionPractice, FeedbackTiming.End);
            var variants = await player.VariantsAsync();
            // One right, three wrong, the rest open.
            await player.AnswerAsync("submit", [(1, variants[0].RightResponse()), .. variants.Skip(1).Take(3).Select((variant, at) => (at + 2, Response(variant)))]);
        }

        var page = await player.Browser.OpenAsync("/");

        var onMap = page.QuerySelectorAll(".map a.weak").Select(link => link.GetAttribute("href")!.Split('/')[^1]).ToList();
        var listed = (await player.Browser.OpenAsync("/review")).QuerySelectorAll(".weak-ideas button, .next-step button")
            .Select(button => button.GetAttribute("value")!.Split('/')[0]);
        Assert.Equal(5, onMap.Count);
        Assert.Equal(onMap, listed.Distinct().Order());

        // Some field of it with a value that is no answer.
        static Content.Questions.Response Response(Content.Questions.QuestionVariant variant) => Content.Questions.Response.Of(variant.Fields[0], "x");
    }

    [Fact]
    public async Task A_result_tells_what_the_practice_changed_and_reads_the_same_after_the_next_one()
    {
        var player = new QuizPlayer(site);
        await player.StartAsync("/sections/1.1", AttemptKind.SectionPractice, FeedbackTiming.End);
        await player.AnswerAsync("submit", [.. (await player.VariantsAsync()).Select((variant, at) => (at + 1, variant.RightResponse()))]);
        string first = $"/attempts/{player.Attempt}", gained = Gains();
        Assert.Contains("1.1절: 익힘 · 정답률 100%", gained, StringComparison.Ordinal);
        Assert.NotNull(player.Browser.Page.QuerySelector(".score a.primary[href='/labs/first-event']"));

        site.Time.Advance(TimeSpan.FromMinutes(1));
        await player.StartAsync("/sections/1.1", AttemptKind.SectionPractice, FeedbackTiming.End);
        site.Time.Advance(TimeSpan.FromMinutes(1));
        await player.AnswerAsync("submit", [.. (await player.VariantsAsync()).Select((variant, at) => (at + 1, Content.Questions.Response.Of(variant.Fields[0], "x")))]);

        Assert.Contains("1.1절: 보완 필요 · 정답률 100% → ", Gains(), StringComparison.Ordinal);
        using (var answer = await player.Browser.Http.GetAsync(new Uri($"/api/v1/attempts/{player.Attempt}", UriKind.Relative), Token))
            Assert.Equal("1", (await QuizPlayer.ReadAsync(answer)).GetProperty("gains")[0].GetProperty("before").GetString());
        await player.Browser.OpenAsync(first);
        Assert.Equal(gained, Gains());

        string Gains() => string.Join(' ', player.Browser.Page.QuerySelector(".gains")!.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    [Theory]
    [InlineData("5", 5)]
    [InlineData("500", 10)]
    public async Task A_practice_asks_as_many_questions_as_the_button_says_that_there_are(string pressed, int asked)
    {
        var browser = site.Browser();
        await browser.OpenAsync("/sections/4.3");

        await browser.SubmitAsync("/attempts", ("questions", pressed));

        Assert.Equal(asked, browser.Page.QuerySelectorAll(".cells li").Length);
    }

    [Fact]
    public async Task Home_tells_the_days_of_this_week_on_which_somebody_practised_and_nothing_of_the_last_one()
    {
        await using var own = new TestSite();
        var now = own.Time.GetUtcNow().ToOffset(TimeSpan.FromHours(9));
        var monday = new DateTimeOffset(now.Date.AddDays(7 - (((int)now.DayOfWeek + 6) % 7)), now.Offset);
        // Half past midnight in Korea is still Sunday in London.
        own.Time.Advance(monday.AddMinutes(30) - now);
        var browser = own.Browser();
        await PractiseAsync();
        own.Time.Advance(TimeSpan.FromDays(2));
        await PractiseAsync();

        await browser.OpenAsync("/");
        Assert.Contains("이번 주에 2일 공부했습니다: 월 · 수", browser.Text, StringComparison.Ordinal);

        own.Time.Advance(TimeSpan.FromDays(5));
        await browser.OpenAsync("/");
        Assert.Null(browser.Page.QuerySelector(".week"));

        async Task PractiseAsync()
        {
            await browser.OpenAsync("/sections/1.1");
            await browser.SubmitAsync("/attempts");
        }
    }

    /// <summary>A section's row on the progress page.</summary>
    private static async Task<(string Answered, string Mastery, string State)> ProgressAsync(QuizPlayer player, string section = "4.1")
    {
        var page = await player.Browser.OpenAsync("/progress");
        var row = page.QuerySelector($"tr a[href='/sections/{section}']")!.Closest("tr")!;
        string[] cells = [.. row.QuerySelectorAll("td").Select(cell => cell.TextContent.Trim())];
        return (cells[0], cells[1], cells[2]);
    }
}
