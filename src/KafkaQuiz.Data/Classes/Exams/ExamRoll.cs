using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>
/// A snapshot of a quiz or a practical exam: who is expected in which sitting, who has sat it, what is running and when it ends.
/// </summary>
internal sealed class ExamRoll
{
    private readonly ILookup<Guid, ExamAttempt> _attemptsByMember;

    public ExamRoll(Assignment exam, IReadOnlyDictionary<Guid, AssignmentStanding> standings, IReadOnlyList<ExamAttempt> attempts)
    {
        Exam = exam;
        Standings = standings;
        Attempts = attempts;
        _attemptsByMember = attempts.ToLookup(attempt => attempt.MemberId);

        // A member gets another retake only after using the one before.
        var latest = exam.GetRetakes().GroupBy(retake => retake.Member, (_, own) => own.MaxBy(one => (one.EndedAt, one.MoreAttempts))!);
        UnusedRetakes = [.. latest.Where(retake => CountAttempts(retake.Member) <= retake.AttemptsBegun)];
    }

    public Assignment Exam { get; }

    /// <summary>By member.</summary>
    public IReadOnlyDictionary<Guid, AssignmentStanding> Standings { get; }

    /// <summary>Those of all members, including the staff.</summary>
    public IReadOnlyList<ExamAttempt> Attempts { get; }

    /// <summary>The retakes whose learners have not started again.</summary>
    public List<ExamRetake> UnusedRetakes { get; }

    public static async ValueTask<ExamRoll> ReadAsync(IReadTransaction database, Assignment exam)
    {
        var standings = await ResultRows.StandingsAsync(database, exam.Id);
        return new(exam, standings, await ExamAttempts.ReadAllAsync(database, exam, standings));
    }

    /// <summary>The rolls of a class that have an attempt in progress. An id limits them to that assignment.</summary>
    public static async ValueTask<List<ExamRoll>> ReadRunningAsync(
        IReadTransaction database, Guid classId, Guid? examId, DateTimeOffset now)
    {
        var exams = (await ClassLookups.PublishedAsync(database, classId)).Where(exam => examId is null || exam.Id == examId).ToList();
        var unfinished = await ExamAttempts.ReadUnfinishedMembersAsync(database, classId, exams, now);
        List<ExamRoll> rolls = [];
        foreach (var exam in exams.Where(exam => unfinished.Contains(exam.Id))) rolls.Add(await ReadAsync(database, exam));
        return rolls;
    }

    public int CountAttempts(Guid member) => _attemptsByMember[member].Count();

    public DateTimeOffset? FindLastStart(Guid member) => _attemptsByMember[member].Max(attempt => (DateTimeOffset?)attempt.StartedAt);

    /// <summary>A member's attempt in progress, or else their last one.</summary>
    public ExamAttempt? FindAttempt(Guid member) => ExamAttempts.GetLatest(_attemptsByMember[member]);

    /// <summary>Whether a retake was used and must stay stored, because the earlier attempt counts only through it.</summary>
    public bool MustKeep(ExamRetake retake) => retake.KeepsEarlierAttempt && !UnusedRetakes.Contains(retake);

    public IEnumerable<ExamAttempt> GetRunning(DateTimeOffset now) => Attempts.Where(attempt => attempt.IsRunning(now));

    /// <summary>How many attempts in progress would be over at once if the exam had these settings.</summary>
    /// <param name="edited">The exam as it is to be.</param>
    /// <param name="moreTime">The <see cref="ClassMember.MoreTime"/> of the members who have any, which follows the time limit.</param>
    /// <param name="now">The server's time.</param>
    public int CountEndedBy(Assignment edited, IReadOnlyDictionary<Guid, int> moreTime, DateTimeOffset now) =>
        GetRunning(now).Count(attempt => GetEndUnder(edited, attempt, moreTime, now) <= now);

    /// <summary>When an attempt would end if the exam had these settings, given the accommodations by member.</summary>
    public DateTimeOffset? GetEndUnder(Assignment edited, ExamAttempt attempt, IReadOnlyDictionary<Guid, int> moreTime, DateTimeOffset now)
    {
        var standing = Standings.GetValueOrDefault(attempt.MemberId)?.Copy() ?? new AssignmentStanding();
        if (moreTime.TryGetValue(attempt.MemberId, out int share)) standing.Accommodate(edited, share, now);
        return attempt.GetEnd(edited, standing);
    }

    /// <param name="member">A learner.</param>
    /// <param name="now">The server's time.</param>
    /// <param name="admission">That of the class; by default, nobody waits.</param>
    /// <param name="claimedEntry">The roster entry that such an account probably belongs to.</param>
    public ExamCandidate Get(ClassMember member, DateTimeOffset now, AdmissionRule admission = default, ClassMember? claimedEntry = null)
    {
        bool awaitsApproval = admission.HasRoster && member.IsUnverified;
        var standing = Standings.GetValueOrDefault(member.Id);
        var attempt = FindAttempt(member.Id);
        bool isRunning = attempt?.IsRunning(now) == true;
        bool awaitsRetake = !isRunning && UnusedRetakes.Exists(retake => retake.Member == member.Id);
        bool isUnplaced = awaitsApproval && attempt is null && standing is null or { SittingId: null, IsAdmitted: false };
        var placement = isUnplaced && claimedEntry is not null ? Standings.GetValueOrDefault(claimedEntry.Id) ?? standing : standing;
        var times = AssignmentTimes.Of(Exam, placement);
        return new(member, placement?.SittingId, GetStatus(), standing, times, awaitsRetake ? null : attempt)
        {
            Hold = attempt is null ? GetHold() : AdmissionHold.None,
            End = isRunning ? AttemptEnd.Derive(Exam, standing, attempt!) : null,
        };

        AdmissionHold GetHold() =>
            awaitsApproval && !Exam.IsFor(member) ? AdmissionHold.Unapproved : admission.GetHold(Exam, member, standing, now);

        WorkState GetStatus()
        {
            if (isRunning) return WorkState.InProgress;
            if (standing is { Excused: true }) return WorkState.Excused;
            if (standing.IsMarkedAbsent()) return WorkState.Absent;
            if (!awaitsRetake && (attempt is not null || standing?.InForce is not null)) return WorkState.Done;
            return times.IsOver(now) ? WorkState.Missing : WorkState.ToDo;
        }
    }
}
