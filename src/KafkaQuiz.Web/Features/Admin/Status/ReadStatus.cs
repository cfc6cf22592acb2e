using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Host.Nodes;
using KafkaQuiz.Web.Platform.Operations;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace KafkaQuiz.Web.Features.Admin.Status;

/// <summary>Collects the figures that the status page, its API and the metrics share. It only reads, so it works on a full disk.</summary>
internal sealed class ReadStatus(
    KafkaQuizDbContext database,
    IDatabaseReader reader,
    PracticeBenches benches,
    OpenFileReserve files,
    JobFailures jobs,
    DailyBackups backups,
    HealthCheckService health,
    CurrentCourse course,
    Settings settings,
    TimeProvider time,
    WebNodes? thisNode = null)
{
    public async Task<SiteStatus> HandleAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var yesterday = now.AddDays(-1);
        var disk = DiskSpace.Read(settings.Data);
        var labs = benches.GetStatus();
        var mails = database.Set<WaitingMail>();
        var status = new SiteStatus
        {
            Version = ProductVersion.Text,
            Nodes = await ReadNodesAsync(cancellationToken),
            Disk = disk is null ? new(0, 0) : new(disk.Total - disk.Free, disk.Total),
            Memory = MemoryUse.Read(),
            Labs = new(labs.Open, labs.MaxOpen),
            RefusesLabs = labs.IsFull,
            IsLabMemoryFull = labs.IsMemoryFull,
            IsShortOfFiles = files.HasRefusedRecently,
            RunningExams = await ReadRunningExamsAsync(now, cancellationToken),
            ComingExams = await ReadComingExamsAsync(now, cancellationToken),
            FailingJobs = jobs.List(),
            FailingChecks = await ReadFailingChecksAsync(cancellationToken),
            DelayedMails = await mails.CountAsync(mail => mail.GivenUpAt == null && mail.Fault != "", cancellationToken),
            FailedMails = await mails.CountAsync(mail => mail.GivenUpAt > yesterday, cancellationToken),
            LastBackupAt = backups.List().LastOrDefault()?.TakenAt,
            WasBackupInterrupted = backups.WasInterrupted,
            RunsOnLaptop = settings.IsLaunched,
        };
        return status with { Problems = [.. StatusProblems.Find(status, now)] };
    }

    private async Task<List<string>> ReadNodesAsync(CancellationToken cancellationToken)
    {
        var nodes = await reader.ReadAsync(state => WebNodeStatements.ListAsync(state), cancellationToken);
        var others = nodes.Where(node => node.Id != thisNode?.Id).Select(node => node.Url ?? "").Order(StringComparer.Ordinal);
        return [settings.NodeUrl?.GetLeftPart(UriPartial.Authority) ?? "", .. others];
    }

    private async Task<List<string>> ReadFailingChecksAsync(CancellationToken cancellationToken)
    {
        // The database's check writes. The heartbeat job reports the same failures.
        var report = await health.CheckHealthAsync(check => check.Name != "database", cancellationToken);
        return [.. from check in report.Entries where check.Value.Status != HealthStatus.Healthy select check.Value.Description ?? check.Key];
    }

    private async Task<List<ExamActivity>> ReadRunningExamsAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var running = await reader.ReadAsync(state => RunningExams.ReadAsync(state, now), cancellationToken);
        var classIds = running.Select(attempt => attempt.Exam.ClassId).Distinct().ToList();
        var classes = await database.Set<Classroom>().AsNoTracking().Where(row => classIds.Contains(row.Id)).ToListAsync(cancellationToken);
        return
        [
            .. from attempts in running.GroupBy(attempt => attempt.Exam)
               join classroom in classes on attempts.Key.ClassId equals classroom.Id
               let endsAt = attempts.Max(attempt => attempt.EndsAt)
               orderby endsAt
               select Describe(attempts.Key, classroom.Name, attempts.Count(), endsAt),
        ];
    }

    private async Task<List<ExamActivity>> ReadComingExamsAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var nextWeek = now.AddDays(7);
        var learners = database.EnrolledLearners();
        var coming =
            from exam in database.Published().AsNoTracking()
            join classroom in database.Set<Classroom>() on exam.ClassId equals classroom.Id
            where exam.Minutes > 0 && (exam.OpensAt > now || exam.Sittings != "") && classroom.ArchivedAt == null
            select new { Exam = exam, classroom.Name, Learners = learners.Count(learner => learner.ClassId == exam.ClassId) };
        var rows = await coming.ToListAsync(cancellationToken);
        return
        [
            .. from row in rows
               from sitting in row.Exam.GetTimesOfSittings()
               where sitting.OpensAt > now && sitting.OpensAt <= nextWeek
               orderby sitting.OpensAt
               select Describe(row.Exam, row.Name, row.Learners, sitting.OpensAt!.Value),
        ];
    }

    private ExamActivity Describe(Assignment exam, string className, int learners, DateTimeOffset at) =>
        new(exam.ClassId, className, AssignmentTexts.Title(exam, course.Content), learners, at);
}
