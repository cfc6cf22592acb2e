using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Credentials;
using KafkaQuiz.Credentials.Paper;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Sheets.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.Finishing.Package;

/// <summary>The files that go with a class's certificates: the report, the grades and the register.</summary>
internal sealed class ClassPackage(ReadClassReport reports, WorkHistories histories, CurrentCourse course)
{
    private static string RegisterTitle => T("수료증 발급 대장", "Certificate register");

    public async Task<List<(string Name, byte[] Content)>> CreateDocumentsAsync(FinishState state, CancellationToken cancellationToken)
    {
        List<SheetTable> grades = [RegistrarSheet.ToSheet(state.Grades), GradeSheet.Of(state.Grades.Gradebook, course.Content)];
        if (!state.Completions.HasNone)
        {
            var completions = await histories.DescribeAsync(state.Completions, cancellationToken);
            grades.Add(ClassCompletionSheet.Of(completions, course.Content, withRequirements: true));
        }

        var report = await reports.HandleAsync(state, cancellationToken);
        List<(string, byte[])> documents =
        [
            (report.Kind + ".pdf", ReportPdf.Write(report)),
            (T("성적.xlsx", "Grades.xlsx"), await ToWorkbookAsync(grades)),
        ];
        if (state.Register.Count > 0) documents.Add((RegisterTitle + ".xlsx", await ToWorkbookAsync([CreateRegister(state)])));
        return documents;

        async Task<byte[]> ToWorkbookAsync(List<SheetTable> sheets)
        {
            using var file = new MemoryStream();
            await SheetWriter.WriteWorkbookAsync(file, sheets, new ClassCalendar(state.Class).Zone, cancellationToken);
            return file.ToArray();
        }
    }

    /// <summary>The issuer verifies certificates from this when the site is gone, so it has the revoked ones too.</summary>
    private static SheetTable CreateRegister(FinishState state)
    {
        var learners = state.Completions.Rows.ToLookup(row => row.Entry.Member.UserId);
        var byCompletion = state.Register.ToLookup(certificate => certificate.CompletionId);

        // A learner whose data was erased from the class keeps the certificate, but the class must not name them again.
        var rows = state.Register.Select(certificate => ToRow(
            certificate, learners[certificate.Completion!.LearnerId].FirstOrDefault(), FindReplacement(certificate, byCompletion)));
        return new(
            RegisterTitle,
            [
                T("발급번호", "Number"), T("이름", "Name"),
                MemberTexts.Word(state.Class, T("학번·사번", "Student or employee number")), MemberTexts.Word(state.Class, T("학과·부서", "Department")),
                T("수업", "Class"), T("수료일", "Completed"), T("발급일", "Issued"), T("발급 기관", "Issuer"), T("상태", "Status"),
                T("취소일", "Revoked"), T("재발급 번호", "Replaced by"),
            ],
            rows);
    }

    /// <summary>The newest certificate that was issued in place of a revoked one; null if there is none.</summary>
    private static IssuedCertificate? FindReplacement(IssuedCertificate certificate, ILookup<Guid, IssuedCertificate> byCompletion) =>
        byCompletion[certificate.CompletionId]
            .Where(other => other.Number != certificate.Number && other.IssuedAt >= certificate.RevokedAt)
            .MaxBy(other => other.RevokedAt ?? DateTimeOffset.MaxValue);

    /// <summary>A correction overwrites the completion's class name and date, so what a replaced certificate printed is unknown.</summary>
    private static IReadOnlyList<SheetValue> ToRow(
        IssuedCertificate certificate, ClassCompletionRow? learner, IssuedCertificate? replacement)
    {
        var completion = certificate.Completion!;
        string validity = learner?.Decision.Status is CompletionStatus.UnderReview or CompletionStatus.Expired
            ? StatusTexts.Describe(learner.Decision.Status).Text
            : T("유효", "Valid");
        return
        [
            certificate.Number,
            learner is null ? T("이전 구성원", "Former member") : certificate.Name,
            learner?.Entry.Listed.StudentNumber,
            learner?.Entry.Listed.Department,
            replacement is null ? $"{completion.ClassName} {completion.Term}".Trim() : "",
            replacement is null ? FormatDay(completion.CompletedAt) : "",
            FormatDay(certificate.IssuedAt),
            certificate.Issuer,
            certificate.RevokedAt is null ? validity : T("취소됨", "Revoked"),
            certificate.RevokedAt is { } revoked ? FormatDay(revoked) : "",
            replacement?.Number ?? "",
        ];

        string FormatDay(DateTimeOffset at) => ClassCalendar.WriteDay(Certificate.DayIn(at, ReaderZone.Find(certificate.TimeZone)));
    }
}
