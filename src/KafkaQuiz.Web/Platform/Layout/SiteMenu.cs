using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Platform.Layout;

/// <summary>The main menu of the site.</summary>
internal static class SiteMenu
{
    /// <summary>The section of the header in which a page may put a menu of its own. It takes the main menu's place on wide screens.</summary>
    public const string Section = "page-menu";

    /// <summary>Learners come to their classes and reviews from the home page.</summary>
    public static List<(string Href, string Text)> GetLinks(ClaimsPrincipal user)
    {
        List<(string Href, string Text)> links =
        [
            ("/", T("코스", "Course")),
            ("/labs", T("실습", "Labs")),
            ("/progress", T("진도", "Progress")),
            ("/attempts", T("기록", "History")),
        ];
        if (user.IsInstructor())
        {
            links.Add(("/classes", T("수업", "Classes")));
            links.Add(("/own-content", T("내 콘텐츠", "Own content")));
            links.Add(("/analysis", T("문항 분석", "Analysis")));
        }

        if (user.IsEducationManager())
            links.AddRange([("/skills", T("역량 현황", "Skills")), ("/completions", T("수료 현황", "Completions"))]);
        return links;
    }
}
