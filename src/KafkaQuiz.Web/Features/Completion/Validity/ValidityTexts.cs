using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.Pages;

namespace KafkaQuiz.Web.Features.Completion.Validity;

internal static class ValidityTexts
{
    public static string Title => T("유효 기한", "Valid until");

    public static string SettingsTitle => T("유효 기간과 갱신", "Validity and renewal");

    public static string Day(DateTimeOffset at, Classroom classroom) => CertificateDay.Of(new ClassCalendar(classroom).GetDay(at));
}
