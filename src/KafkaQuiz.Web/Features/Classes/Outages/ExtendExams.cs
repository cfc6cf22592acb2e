using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes.Assignments;

namespace KafkaQuiz.Web.Features.Classes.Outages;

/// <summary>Adds the minutes of an outage to the attempts that were running, and records that in each learner's history.</summary>
internal sealed class ExtendExams(ResultWriter results)
{
    private const string GivenAtRow = "lost-time-given";
    private const string CoversUntilRow = "lost-time-covered";

    /// <returns>How many attempts got time.</returns>
    public async ValueTask<int> HandleAsync(IWriteTransaction database, List<RunningExam> running, DateTimeOffset from, DateTimeOffset now)
    {
        var outage = new Outage(from, now, await ReadCompensationAsync(database));
        int extended = 0;
        foreach (var group in running.GroupBy(attempt => (attempt.Exam.Id, outage.GetLoss(attempt.StartedAt).Minutes)))
        {
            if (group.Key.Minutes == 0) continue;
            await ExtendAsync(database, [.. group], group.Key.Minutes, outage);
            extended += group.Count();
        }

        if (extended == 0) return 0;
        await DutyStatements.SetAsync(database, GivenAtRow, now);
        await DutyStatements.SetAsync(database, CoversUntilRow, running.Min(attempt => outage.GetLoss(attempt.StartedAt).CoversUntil));
        return extended;
    }

    private async ValueTask ExtendAsync(IWriteTransaction database, List<RunningExam> attempts, int minutes, Outage outage)
    {
        // In a quiz the minutes belong to the attempt, so a later attempt has the usual limit. A practical exam has only one.
        foreach (var id in attempts.Select(attempt => attempt.Attempt).OfType<Guid>()) await RunningExams.AddMinutesAsync(database, id, minutes);

        var exam = attempts[0].Exam;
        var ends = attempts.ToLookup(attempt => attempt.Member, attempt => attempt.EndsAt);
        string why = $"서버가 멈춰 있던 시간만큼 더 드립니다(+{minutes}분). · Extra time for when the server was down (+{minutes} min).";
        var edit = new ResultEdit(GradeChangeKind.Downtime, Guid.Empty, why, outage.Until) { DownSince = outage.From };
        await results.ApplyAsync(database, exam, [.. ends.Select(member => member.Key)], Extend, edit);

        void Extend(AssignmentStanding standing)
        {
            if (exam.IsPracticalExam()) standing.MoreMinutes += minutes;
            else Extension.KeepOpen(standing, AssignmentTimes.Of(exam, standing), ends[standing.MemberId].Max(), TimeSpan.FromMinutes(minutes));
        }
    }

    private static async ValueTask<Compensation?> ReadCompensationAsync(IReadTransaction database)
    {
        var givenAt = await DutyStatements.HeldUntilAsync(database, GivenAtRow);
        var coversUntil = await DutyStatements.HeldUntilAsync(database, CoversUntilRow);
        return givenAt is null || coversUntil is null ? null : new Compensation(givenAt.Value, coversUntil.Value);
    }
}
