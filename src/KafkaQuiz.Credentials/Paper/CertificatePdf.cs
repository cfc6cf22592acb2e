using System.Globalization;
using PdfSharp;
using PdfSharp.Drawing;
using PdfSharp.Pdf;
using PdfSharp.UniversalAccessibility;
using static KafkaQuiz.Credentials.Paper.PaperColours;

namespace KafkaQuiz.Credentials.Paper;

/// <summary>A certificate (수료증) on one sheet of A4, in Korean and English. Its text can be selected and read out.</summary>
public static class CertificatePdf
{
    private const double Width = 595;
    private const double Middle = Width / 2;

    /// <param name="certificate">What it says.</param>
    /// <param name="check">Address where anybody can check it; null where the site has none that others reach.</param>
    /// <param name="images">The issuer's logo and seal.</param>
    public static byte[] Write(Certificate certificate, string? check, CertificateImages images)
    {
        using var document = new PdfDocument();
        document.Info.Title = $"수료증 · Certificate of Completion {certificate.Number}";
        document.Info.Author = certificate.Issuer;
        document.Info.CreationDate = certificate.IssuedAt.UtcDateTime;
        var structure = UAManager.ForDocument(document);
        structure.SetDocumentLanguage("ko-KR");
        var page = document.AddPage();
        page.Size = PageSize.A4;
        using (var canvas = XGraphics.FromPdfPage(page))
        {
            var sheet = new Sheet(canvas, structure.StructureBuilder);
            Frame(sheet);
            if (images.Logo is not null) sheet.Image(images.Logo, "로고 · Logo", new XRect(403, 62, 120, 52));
            Words(sheet, certificate);
            sheet.Fitted(certificate.Issuer, 650, 20, Ink);
            if (images.Seal is not null) sheet.Image(images.Seal, "직인 · Seal", new XRect(446, 672, 76, 76));
            if (check is null) ReferToIssuer(sheet, certificate);
            if (sheet.HasMarkedCharacters) ExplainMarks(sheet);
            if (check is not null) sheet.Link(72, 690, check);
        }

        using var file = new MemoryStream();
        document.Save(file, closeStream: false);
        return file.ToArray();
    }

    private static void Frame(Sheet sheet) => sheet.Decorate(canvas =>
    {
        canvas.DrawRectangle(new XPen(Accent, 2.4), 30, 30, Width - 60, 782);
        canvas.DrawRectangle(new XPen(Faint, 0.7), 37, 37, Width - 74, 768);
    });

    private static void Words(Sheet sheet, Certificate certificate)
    {
        var pass = certificate.ChapterPass.ToString("0.##", CultureInfo.InvariantCulture);
        sheet.Line($"발급번호 제 {certificate.Number} 호", 72, 84, 10.5, Soft, XStringFormats.BaseLineLeft);
        sheet.Line($"Certificate No. {certificate.Number}", 72, 99, 8.5, Soft, XStringFormats.BaseLineLeft);
        sheet.Title("수  료  증", Middle, 186, 44, Ink);
        sheet.Line("CERTIFICATE OF COMPLETION", Middle, 212, 12, Accent);

        var y = sheet.Fitted(certificate.Name, 292, 32, Ink);
        sheet.Decorate(canvas => canvas.DrawLine(new XPen(Faint, 0.7), Middle - 150, y + 16, Middle + 150, y + 16));
        y = sheet.Block(certificate.CourseKo, y + 58, 19, Ink);
        y = sheet.Block(certificate.CourseEn, y + 21, 12, Soft);
        if (certificate.Class is not null)
        {
            y = sheet.Block(certificate.ClassAndTerm, y + 24, 12, Ink);
            y = sheet.Block("위 사람은 위 과정을 이 수업에서 이수하고 수료 조건을 모두 충족하였으므로 이 증서를 수여합니다.", y + 38, 13, Ink);
            sheet.Block("This certifies that the person named above has completed this course in this class and met all its requirements.", y + 25, 10, Soft);
            Training(sheet, certificate);
            Days(sheet, certificate);
            return;
        }

        y = sheet.Block(
            $"위 사람은 위 과정의 {certificate.Chapters}개 장 퀴즈를 각각 {pass}% 이상 맞혀 통과하고 필수 실습 {certificate.Labs}개를 모두 마쳤으므로 이 증서를 수여합니다.",
            y + 46, 13, Ink);
        sheet.Block(
            $"This certifies that the person named above has completed this course, having passed the quizzes of {certificate.Chapters} chapters with {pass}% or more each and finished {certificate.Labs} required labs.",
            y + 27, 10, Soft);
        Training(sheet, certificate);
        Days(sheet, certificate);
    }

    private static void Days(Sheet sheet, Certificate certificate)
    {
        var completed = Certificate.DayIn(certificate.CompletedAt, certificate.Zone);
        var issued = Certificate.DayIn(certificate.IssuedAt, certificate.Zone);
        string korean = $"수료일 {Korean(completed)}    발급일 {Korean(issued)}";
        string english = $"Completed {English(completed)}    Issued {English(issued)}";
        if (certificate.ValidUntil is { } end)
        {
            var until = Certificate.DayIn(end, certificate.Zone);
            korean += $"    유효 기한 {Korean(until)}";
            english += $"    Valid until {English(until)}";
        }

        sheet.Line(korean, Middle, 594, certificate.ValidUntil is null ? 12 : 10.5, Ink);
        sheet.Line(english, Middle, 610, 9.5, Soft);
    }

    private static void Training(Sheet sheet, Certificate certificate)
    {
        List<string> korean = [];
        List<string> english = [];
        if (certificate.Period is { } period)
        {
            // Certificates without a zone may have been issued with the day printed twice, and must not change.
            bool isOneDay = period.Start == period.End && certificate.Zone is not null;
            korean.Add($"교육 기간 {Korean(period.Start)}" + (isOneDay ? "" : $" ~ {Korean(period.End)}"));
            english.Add($"Period {English(period.Start)}" + (isOneDay ? "" : $" to {English(period.End)}"));
        }

        if (certificate.Hours?.ToString("0.##", CultureInfo.InvariantCulture) is { } hours)
        {
            korean.Add($"교육 시간 {hours}시간");
            english.Add($"Hours {hours}");
        }

        if (korean.Count == 0) return;
        sheet.Line(string.Join("    ", korean), Middle, 554, 12, Ink);
        sheet.Line(string.Join("    ", english), Middle, 570, 9.5, Soft);
    }

    private static void ReferToIssuer(Sheet sheet, Certificate certificate)
    {
        const double left = 72;
        const double widthBesideSeal = 365;
        sheet.Line("진위 확인은 발급 기관에 문의하세요 · To verify, contact the issuer", left, 718, 8.5, Soft, XStringFormats.BaseLineLeft);
        sheet.Line($"발급 대장 번호 · Register no. {certificate.Number}", left, 732, 8.5, Soft, XStringFormats.BaseLineLeft);
        if (certificate.IssuerContact.Length > 0) sheet.Paragraph(certificate.IssuerContact, new(left, 746), widthBesideSeal, 8.5, Ink, 3);
    }

    private static void ExplainMarks(Sheet sheet)
    {
        sheet.Line("인쇄할 수 없는 글자는 ?로 표시했습니다. 원문은 발급번호로 조회할 수 있습니다.", Middle, 784, 8, Soft);
        sheet.Line("A ? replaces a character that cannot be printed. Look up the certificate number for the full text.", Middle, 795, 8, Soft);
    }

    private static string Korean(DateOnly day) => day.ToString("yyyy년 M월 d일", CultureInfo.InvariantCulture);

    private static string English(DateOnly day) => day.ToString("d MMMM yyyy", CultureInfo.InvariantCulture);
}
