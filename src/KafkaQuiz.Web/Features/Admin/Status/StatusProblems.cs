using System.Globalization;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Admin.Status;

/// <summary>Decides which figures need action, and says what to do.</summary>
internal static class StatusProblems
{
    public const decimal NearlyFull = 0.9m;

    private const long GiB = 1L << 30;

    /// <summary>A failed backup is tried again after an hour.</summary>
    private static readonly TimeSpan MaxBackupAge = DailyBackups.Interval + TimeSpan.FromHours(2);

    public static IEnumerable<string> Find(SiteStatus status, DateTimeOffset now)
    {
        foreach (string check in status.FailingChecks) yield return T($"헬스 체크 실패: {check}", $"A health check is failing: {check}");

        if (status.Disk.IsKnown && (status.Disk.Free < GiB || (status.Disk.Share >= NearlyFull && status.Disk.Free < 10 * GiB)))
        {
            yield return T(
                $"디스크가 {FormatBytes(status.Disk.Free)} 남았습니다. 가득 차면 답을 저장할 수 없으니 공간을 확보하세요.",
                $"Only {FormatBytes(status.Disk.Free)} of disk space is left. Free some: a full disk cannot save answers.");
        }

        if (status.Memory.Share >= NearlyFull)
        {
            yield return T(
                "메모리가 거의 찼습니다. 메모리나 힙 한도를 늘리거나 KAFKAQUIZ_PRACTICE_MEMORY를 낮추세요.",
                "Memory is nearly full. Add memory, raise the heap limit if one is set, or lower KAFKAQUIZ_PRACTICE_MEMORY.");
        }

        if (status.Labs.Share >= NearlyFull)
        {
            yield return T(
                $"실습이 한도 {status.Labs.Limit}개 중 {status.Labs.Used}개 열려 있습니다. 메모리를 늘리거나 KAFKAQUIZ_PRACTICE_CLUSTERS를 높이세요.",
                $"{status.Labs.Used} of at most {status.Labs.Limit} labs are open. Add memory, or raise KAFKAQUIZ_PRACTICE_CLUSTERS.");
        }

        if (status.IsLabMemoryFull)
        {
            yield return T("메모리가 부족해 새 실습을 시작할 수 없습니다. 메모리를 늘리세요.", "New labs are refused for lack of memory. Add memory.");
        }

        if (status.IsShortOfFiles)
        {
            yield return T(
                "최근 한 시간 안에 서버가 열린 파일 수 한도에 도달했습니다. 서버의 한도(ulimit -Hn, LimitNOFILE)를 늘리세요.",
                "The server reached its limit of open files within the last hour. Raise the limit (ulimit -Hn, LimitNOFILE).");
        }

        foreach (var job in status.FailingJobs)
            yield return T($"백그라운드 작업 실패({job.Job}): {job.Reason}", $"The background job {job.Job} failed: {job.Reason}");

        if (status.DelayedMails + status.FailedMails is > 0 and var unsent)
        {
            yield return T(
                $"메일 {unsent}통을 보내지 못했습니다. 사용자 관리나 수업의 학습자 목록에서 원인을 확인하세요.",
                $"{Plural(unsent, "e-mail")} could not be sent. The Users page or the class's member list has the reason.");
        }

        if (status.WasBackupInterrupted)
        {
            yield return T(
                "일일 백업 도중에 서버가 종료되었습니다. 자동으로 다시 시도합니다. 이 메시지가 계속 보이면 서버 로그와 메모리를 확인하세요.",
                "The server stopped during the daily backup, which will be tried again. If this stays, check the server's log and memory.");
        }

        if (!status.RunsOnLaptop && now - status.LastBackupAt > MaxBackupAge)
        {
            yield return T(
                "마지막 백업 후 하루가 넘었습니다. 백업 폴더의 권한과 남은 공간을 확인하세요.",
                "The last backup is more than a day old. Check the backup folder's permissions and free space.");
        }
    }

    public static string FormatBytes(long bytes) => bytes < GiB
        ? string.Create(CultureInfo.InvariantCulture, $"{bytes >> 20} MiB")
        : string.Create(CultureInfo.InvariantCulture, $"{(double)bytes / GiB:0.#} GiB");
}
