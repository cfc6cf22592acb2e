using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Exams.Outages;

/// <summary>Adds the minutes of an outage to the attempts that were running, and records that in each learner's history.</summary>
internal sealed class ExtendExams(ResultWriter results)
{
    private const string GivenAtRow = "lost-time-given";
    private const string CoversUntilRow = "lost-time-covered";

    /// <summary>On a server that keeps stalling or refusing connections, starting runs must not earn unlimited time.</summary>
    private const int MaxExtensionsForRuns = 5;

    /// <summary>After a period in which nobody's answers could be saved. It has also interrupted every program that was running.</summary>
    /// <returns>How many attempts got time.</returns>
    public async ValueTask<int> HandleAsync(IWriteTransaction database, List<RunningExam> running, DateTimeOffset from, DateTimeOffset now)
    {
        var outage = new Outage(from, now, await ReadCompensationAsync(database));
        var owedRun = await FindOwedRunAsync(database, running, await ExamRunMarkers.InterruptAllAsync(database, from));
        int extended = await ExtendAllAsync(
            database, running, outage, attempt => new(GetLoss(attempt).Minutes, owedRun.GetValueOrDefault(attempt)));
        if (extended == 0) return 0;

        await DutyStatements.SetAsync(database, GivenAtRow, now);
        await DutyStatements.SetAsync(database, CoversUntilRow, running.Min(attempt => GetLoss(attempt).CoversUntil));
        return extended;

        (int Minutes, DateTimeOffset CoversUntil) GetLoss(RunningExam attempt) => outage.GetLoss(attempt.StartedAt);
    }

    /// <summary>Adds only the time to repeat a run.</summary>
    /// <param name="interrupted">By lab session, when an outage reached its run.</param>
    /// <returns>How many attempts got time.</returns>
    public async ValueTask<int> HandleRunsAsync(
        IWriteTransaction database, Dictionary<Guid, DateTimeOffset> interrupted, DateTimeOffset now)
    {
        if (interrupted.Count == 0) return 0;
        var outage = new Outage(interrupted.Values.Min(), now, Earlier: null);
        if (now - outage.From > Outage.MaxLength) return 0;

        var owedRun = await FindOwedRunAsync(database, await RunningExams.ReadAsync(database, outage.From), interrupted);
        return await ExtendAllAsync(database, owedRun.Keys, outage, attempt => new(DowntimeMinutes: 0, owedRun[attempt]));
    }

    /// <returns>The attempts whose run was interrupted, each with the lab of that run.</returns>
    private static async ValueTask<Dictionary<RunningExam, string>> FindOwedRunAsync(
        IReadTransaction database, List<RunningExam> running, Dictionary<Guid, DateTimeOffset> interrupted)
    {
        var owed = new Dictionary<RunningExam, string>();
        foreach (var attempt in running.Where(attempt => attempt.Exam.IsPracticalExam()))
        {
            // A learner can go on practising in the session after the exam.
            string? lab = attempt.Exam.GetLabs().FirstOrDefault(part =>
                interrupted.TryGetValue(attempt.Exam.GetSessionId(attempt.Member, part), out var at) && at < attempt.EndsAt);
            if (lab is null) continue;
            if (await RunningExams.CountOutageExtensionsAsync(database, attempt) < MaxExtensionsForRuns) owed[attempt] = lab;
        }

        return owed;
    }

    private async ValueTask<int> ExtendAllAsync(
        IWriteTransaction database, IEnumerable<RunningExam> attempts, Outage outage, Func<RunningExam, ExtraTime> getExtraTime)
    {
        int extended = 0;
        foreach (var group in attempts.GroupBy(attempt => (attempt.Exam.Id, Extra: getExtraTime(attempt))))
        {
            if (group.Key.Extra.Minutes == 0) continue;
            await ExtendAsync(database, [.. group], group.Key.Extra, outage);
            extended += group.Count();
        }

        return extended;
    }

    private async ValueTask ExtendAsync(IWriteTransaction database, List<RunningExam> attempts, ExtraTime extra, Outage outage)
    {
        int minutes = extra.Minutes;

        // In a quiz the minutes belong to the attempt, so a later attempt has the usual limit. A practical exam has only one.
        foreach (var id in attempts.Select(attempt => attempt.Attempt).OfType<Guid>()) await RunningExams.AddMinutesAsync(database, id, minutes);

        var exam = attempts[0].Exam;
        var ends = attempts.ToLookup(attempt => attempt.Member, attempt => attempt.EndsAt);
        var edit = new ResultEdit(GradeChangeKind.Downtime, Guid.Empty, extra.Reason, outage.Until) { DownSince = outage.From };
        await results.ApplyAsync(database, exam, [.. ends.Select(member => member.Key)], Extend, edit);

        void Extend(AssignmentStanding standing) => standing.Grant(grants => exam.IsPracticalExam()
            ? grants with { OutageMinutes = grants.OutageMinutes + minutes }
            : grants.WithDelayedAttempt(AssignmentTimes.Of(exam, standing), ends[standing.MemberId].Max(), TimeSpan.FromMinutes(minutes)));
    }

    private static async ValueTask<Compensation?> ReadCompensationAsync(IReadTransaction database)
    {
        var givenAt = await DutyStatements.HeldUntilAsync(database, GivenAtRow);
        var coversUntil = await DutyStatements.HeldUntilAsync(database, CoversUntilRow);
        return givenAt is null || coversUntil is null ? null : new Compensation(givenAt.Value, coversUntil.Value);
    }

    private readonly record struct ExtraTime(int DowntimeMinutes, string? RepeatedLab)
    {
        public int Minutes => DowntimeMinutes + (RepeatedLab is null ? 0 : Outage.GetMinutesToRepeatRun(RepeatedLab));

        public string Reason => RepeatedLab is not null
            ? $"프로그램 실행 중에 서버 장애가 발생하여 시간을 더 드립니다(+{Minutes}분). · Extra time for a server outage during a run (+{Minutes} min)."
            : $"서버가 멈춰 있던 시간만큼 더 드립니다(+{Minutes}분). · Extra time for when the server was down (+{Minutes} min).";
    }
}
