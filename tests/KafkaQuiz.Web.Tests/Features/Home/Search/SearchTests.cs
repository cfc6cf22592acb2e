using KafkaQuiz.Content;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Home.Search;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Home.Search;

/// <summary>How search ranks the shipped course. No host is needed.</summary>
public sealed class SearchTests
{
    private static CourseContent Course => TestSite.RealCourse;

    [Fact]
    public void Every_recorded_query_has_a_fitting_page_among_its_first_three_results()
    {
        var rows = File.ReadLines(Path.Combine(Repository.Root, "eng", "search", "keywords.tsv"))
            .Where(line => !line.StartsWith('#'))
            .Select(line => line.Split('\t'))
            .ToList();

        Assert.NotEmpty(rows);
        Assert.All(rows, row => Assert.Contains(
            Addresses(row[0]).Take(3), address => row[1].Split(' ').Any(page => page == address || page == address.Split('#')[0])));
    }

    [Theory]
    [InlineData("토픽생성", "토픽 생성")]
    [InlineData("오프셋커밋", "오프셋 커밋")]
    [InlineData("보존기간은", "보존 기간")]
    [InlineData("리밸런스는 어떻게 하나요?", "리밸런스")]
    [InlineData("주키퍼", "ZooKeeper")]
    [InlineData("rebalancing consumers", "rebalance consumer")]
    public void Spacing_endings_and_script_do_not_change_the_best_result(string query, string other) =>
        Assert.Equal(Addresses(other)[0], Addresses(query)[0]);

    [Theory]
    [InlineData("zkvmzk", "카프카")]
    [InlineData("ㅏㅁ람", "kafka")]
    [InlineData("dhvmtptchrlghk", "오프셋 초기화")]
    [InlineData("파티숀을", "파티션을")]
    [InlineData("partiton", "partition")]
    [InlineData("중간 번호가 비어 있는 로그", "중간 번호가 비어 있는 로그")]
    [InlineData("ISR lag acks", "ISR lag acks")]
    public void Typos_and_the_wrong_keyboard_mode_are_corrected_and_other_words_stay(string typed, string corrected) =>
        Assert.Equal(corrected, Search(typed).Query.Corrected);

    [Fact]
    public void A_word_that_occurs_nowhere_does_not_hide_the_matches_of_the_others() =>
        Assert.Contains("/glossary#rebalance", Addresses("리밸런스 qqqqqq").Take(3));

    [Fact]
    public void Each_message_of_the_catalogue_finds_its_explanation_first_even_inside_a_log_line() =>
        Assert.All(Course.Errors, error => Assert.All(error.Messages, message => Assert.Equal(
            "/errors/" + error.Id, Addresses($"[2026-03-02 09:00:00,123] WARN [Producer clientId=producer-1] {message}")[0])));

    [Theory]
    [InlineData("순서 보장")]
    [InlineData("토픽 삭제")]
    [InlineData("클러스터")]
    public void Course_material_comes_before_the_guides(string query)
    {
        var kinds = Search(query).Entries.Select(entry => entry.Kind).ToList();

        Assert.All(kinds.SkipWhile(kind => kind != SearchKind.Help), kind => Assert.Equal(SearchKind.Help, kind));
        Assert.NotEqual(SearchKind.Help, kinds[0]);
    }

    [Fact]
    public void A_question_about_the_site_finds_the_guide_first() => Assert.Equal(SearchKind.Help, Search("비밀번호 재설정").Entries[0].Kind);

    [Theory]
    [InlineData("모의고사", "/mock-exams")]
    [InlineData("모의고사는 어디서 보나요?", "/mock-exams")]
    [InlineData("take a practice test", "/mock-exams")]
    [InlineData("레벨테스트", "/level")]
    [InlineData("오답노트", "/review")]
    [InlineData("delete my account", "/account")]
    public void A_query_that_names_a_page_of_the_site_finds_it_first(string query, string page) => Assert.Equal(page, Addresses(query)[0]);

    [Fact]
    public void Every_page_of_the_site_is_found_first_by_each_of_its_names() => Assert.All(SitePages.Entries, page => Assert.All(
        page.Keywords.Split('\n', StringSplitOptions.RemoveEmptyEntries).Concat([page.Title.Ko, page.Title.En]),
        name => Assert.Equal(page.Address.Ko, Addresses(name)[0])));

    [Theory]
    [InlineData("isolation level")]
    [InlineData("consumer progress")]
    [InlineData("kafka history")]
    [InlineData("커밋 기록")]
    public void A_question_about_Kafka_that_shares_a_word_with_a_page_of_the_site_finds_the_course(string query) =>
        Assert.DoesNotContain(Search(query).Entries.Take(3), entry => entry.Kind == SearchKind.Page);

    [Theory]
    [InlineData("Kafka Connect", 17)]
    [InlineData("connect", 17)]
    [InlineData("카프카커넥트", 17)]
    [InlineData("kafka streams", 18)]
    [InlineData("AVRO", 19)]
    [InlineData("스키마 레지스트리", 19)]
    [InlineData("chapter 4", 4)]
    [InlineData("12장", 12)]
    [InlineData("kafka consumer", 4)]
    [InlineData("kafka conect", 17)]
    public void The_name_of_a_chapter_or_product_finds_the_chapter_first(string query, int chapter) =>
        Assert.Equal($"/chapters/{chapter}", Addresses(query)[0]);

    [Fact]
    public void Every_title_of_a_chapter_finds_it_first_in_either_language() =>
        Assert.All(Course.Full.Course.Chapters, chapter => Assert.All(
            new[] { chapter.Title.Ko, chapter.Title.En }, title => Assert.Equal($"/chapters/{chapter.Number}", Addresses(title)[0])));

    [Theory]
    [InlineData("접속")]
    [InlineData("connection")]
    [InlineData("cannot connect to broker")]
    [InlineData("컨슈머")]
    public void A_word_that_only_resembles_the_name_of_a_chapter_does_not_find_it(string query) =>
        Assert.DoesNotContain(Search(query).Entries, entry => entry.IsChapter);

    [Theory]
    [InlineData("certificate")]
    [InlineData("exam")]
    [InlineData("password")]
    [InlineData("deadline")]
    public void A_learner_gets_the_instructors_manual_after_all_other_pages(string query)
    {
        var entries = SearchIndex.For(Course.Full).Search(query, Language.En).Entries;

        Assert.False(entries[0].IsForStaff);
        Assert.All(entries.SkipWhile(entry => !entry.IsForStaff), entry => Assert.True(entry.IsForStaff));
    }

    [Fact]
    public void A_word_that_only_the_instructors_manual_has_is_a_good_match_only_for_the_staff()
    {
        var index = SearchIndex.For(Course.Full);

        Assert.False(index.Search("rubric", Language.En).HasGoodMatch);
        Assert.True(index.Search("rubric", Language.En, isStaff: true).HasGoodMatch);
    }

    [Theory]
    [InlineData("ACL")]
    [InlineData("ACLs")]
    [InlineData("acl")]
    [InlineData("SCRAM")]
    [InlineData("RBAC")]
    [InlineData("SLA")]
    public void An_abbreviation_is_neither_corrected_nor_answered_with_a_term_that_looks_like_it(string query)
    {
        var results = Search(query);

        Assert.False(results.Query.IsCorrected);
        Assert.Empty(SearchSuggestions.For(results, Course).Terms);
    }

    [Fact]
    public void A_search_without_a_good_match_offers_the_nearest_terms_and_their_chapters()
    {
        var suggestions = SearchSuggestions.For(Search("kworm"), Course);

        Assert.Equal("/glossary#quorum", suggestions.Terms[0].Address);
        Assert.Equal("/chapters/7", suggestions.Chapters[0].Address);
        Assert.Empty(SearchSuggestions.For(Search("quorum"), Course).Chapters);
        Assert.Equal(Course.Course.Chapters.Count, SearchSuggestions.For(Search("zzzzzz"), Course).Chapters.Count);
    }

    [Fact]
    public void A_course_without_a_vocabulary_or_a_catalogue_can_be_searched()
    {
        var plain = new CourseContent(Course.Course, [], []) { Notes = [Course.Note("4.4")!] };

        var best = SearchIndex.For(plain).Search("리밸런스를", Language.Ko).Entries[0];

        Assert.StartsWith("/sections/4.4", best.Address.Ko, StringComparison.Ordinal);
    }

    [Fact]
    public void Any_text_can_be_searched_and_marked()
    {
        const string Characters = "가토픽을ㅏㄴ각aZｋ㎆ﬁ½İ1 ._-*<\0\uD800\uFFFE";
        var random = new Random(53);
        var index = SearchIndex.For(Course.Full);
        for (int i = 0; i < 200; i++)
        {
            string text = new(random.GetItems(Characters.AsSpan(), random.Next(1, 30)));
            var results = index.Search(text, Language.En);
            string html = new Excerpt(index.Analyzer, results.Query).Mark(text).Value;

            string unmarked = html.Replace("<mark>", "", StringComparison.Ordinal).Replace("</mark>", "", StringComparison.Ordinal);
            Assert.Equal(System.Net.WebUtility.HtmlEncode(text), unmarked);
            Assert.True(results.HasGoodMatch || SearchSuggestions.For(results, Course).Chapters.Count > 0);
        }
    }

    private static SearchResults Search(string query) => SearchIndex.For(Course.Full).Search(query, Language.Ko);

    private static List<string> Addresses(string query) => [.. Search(query).Entries.Select(entry => entry.Address.Ko)];
}
