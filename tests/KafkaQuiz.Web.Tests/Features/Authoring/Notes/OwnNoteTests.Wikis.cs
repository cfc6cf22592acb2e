using System.Net;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Notes;

public sealed partial class OwnNoteTests
{
    [Fact]
    public async Task A_comment_reaches_learners_neither_on_the_page_nor_by_search_nor_by_the_api()
    {
        const string Text = "---\nowner: quokka\n---\n# 복제 <!-- quokka -->\n\nzebrafalcon <!-- quokka\n\n## quokka\n--> %%quokka%% 토론";
        await Author.JsonAsync(HttpMethod.Put, Editor, new { text = Text, publish = true });
        await ListAsync(new { item = Key });

        string page = (await _learner.OpenAsync(Page)).Body!.InnerHtml;
        string note = $"{await _learner.JsonAsync(HttpMethod.Get, Page)}";
        string found = $"{await _learner.JsonAsync(HttpMethod.Get, "/search?q=zebrafalcon")}";

        Assert.All([page, note, found], text => Assert.Contains("zebrafalcon", text, StringComparison.Ordinal));
        Assert.DoesNotContain("quokka", page + note + found, StringComparison.Ordinal);
        Assert.Equal("복제", new NoteEntry(Id, "복제 <!-- 저장된 제목의 주석이 잘…", "", 1).Title);
    }

    [Fact]
    public async Task What_is_left_out_is_listed_with_its_lines_before_the_note_is_published()
    {
        await Author.OpenAsync(Editor);
        string text = "# 규칙\n\n![](a.png)\n\n![](b.png)\n\n[위키](/wiki/spaces/OPS) [실습](/labs)";

        await Author.SubmitAsync(Editor, ("text", text), ("do", "publish"));

        Assert.Contains("3, 5번째 줄: 그림은", Author.Text, StringComparison.Ordinal);
        Assert.Contains("7번째 줄: 이 사이트에서는", Author.Text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, await GetAsync(Author, Page));
        await Author.SubmitAsync(Editor, ("text", "새 줄\n\n" + text), ("do", "publish"));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(Author, Page));
    }
}
