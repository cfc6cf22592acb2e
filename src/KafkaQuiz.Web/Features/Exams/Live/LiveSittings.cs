using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.WaitingRooms;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>Divides the board of an exam into one for each sitting, as its <see cref="ExamRoll"/> places the learners. Pure.</summary>
internal static class LiveSittings
{
    /// <summary>The states that a candidate can have, in the order of the summary.</summary>
    public static IReadOnlyList<WorkState> CandidateStates { get; } =
        [WorkState.ToDo, WorkState.InProgress, WorkState.Done, WorkState.Missing, WorkState.Absent, WorkState.Excused];

    /// <summary>A page that is still refused keeps retrying, so after this long a working learner is probably back.</summary>
    private static readonly TimeSpan RefusalWhileWorking = TimeSpan.FromMinutes(2);

    /// <summary>Names a sitting in an address. Its number would not do: that changes when an earlier one is added.</summary>
    public static string GetKey(this ScheduledSitting sitting) => GetKey(sitting.Id);

    public static string GetKey(Guid? sittingId) => sittingId?.ToString() ?? "first";

    public static List<LiveBoard> Split(
        LiveBoard whole, IEnumerable<(MemberEntry Entry, ExamCandidate Candidate)> candidates, ILookup<Guid, ExamRefusal> refusals)
    {
        var current = whole.Assignment.GetCurrentSitting(whole.At);
        var works = whole.Works.ToDictionary(work => work.Learner.Member);
        var rows = whole.Rows.ToDictionary(row => row.Member);

        // Nobody knows the sitting of an account that matches no roster entry, so the proctor on duty gets to see it.
        var bySitting = candidates.ToLookup(
            person => person is { Candidate.NeedsApproval: true, Entry.ClaimedEntry: null } ? current.Id : person.Candidate.SittingId);
        return whole.Assignment.GetTimetable().ConvertAll(sitting =>
        {
            var people = bySitting[sitting.Id].ToDictionary(person => person.Entry.Member.Id);
            var board = LiveJudge.Board(whole.Assignment, [.. people.Values.Select(GetWork)], whole.Keys, whole.At);
            var shown = board.Rows.Select(row => Describe(row, people[row.Member].Candidate, people.Count)).ToList();
            return board with
            {
                Sitting = sitting,
                Rows = [.. shown.OrderBy(row => row.Place)],
                EndsAt = shown.Max(row => row.Candidate!.End?.At) ?? sitting.EndsAt,
                RoomEndsAt = RoomClock.GetEnd(whole.Assignment, sitting, [.. people.Values.Select(person => person.Candidate)], whole.At),
                OwnContent = whole.OwnContent,
                ShowsWaitingRoom = WaitingRoom.OpensSoon(new(sitting.OpensAt, null, null), whole.At) || shown.Exists(row => row.IsWaiting),
            };
        });

        // Before a retake, the earlier attempt belongs to another sitting.
        LiveWork GetWork((MemberEntry Entry, ExamCandidate Candidate) person)
        {
            var member = person.Entry.Member;
            if (person.Candidate.Attempt is not null && works.TryGetValue(member.Id, out var work)) return work;
            return new(new(member.Id, person.Entry.Name, member.StudentNumber, null, null, null) { MoreTime = member.MoreTime }, [], false);
        }

        LiveRow Describe(LiveRow row, ExamCandidate candidate, int count)
        {
            bool isWaiting = row.State == LiveState.NotBegun && whole.Waiting.Contains(row.Member);
            bool asksForHelp = rows.GetValueOrDefault(row.Member) is { AsksForHelp: true };
            var shown = new LiveCandidate(candidate.Status, candidate.End)
            {
                NeedsApproval = candidate is { NeedsApproval: true, Status: WorkState.ToDo or WorkState.Missing },
                HasJoinedLate = candidate.Hold == AdmissionHold.JoinedLate,
                Refusal = refusals[row.Member]
                    .Where(refusal => StillApplies(refusal, candidate, works.GetValueOrDefault(row.Member), isWaiting, whole.At))
                    .MaxBy(refusal => refusal.At),
                HasStarted = candidate.Attempt is not null,
                HasTimedOut = candidate.Attempt?.HasTimedOut(whole.At) == true,
                AttemptEndsAt = candidate.Attempt?.EndsAt,
                HasEnteredGrade = candidate.Standing?.Given is not null,
                IsAdmitted = candidate.IsAdmitted,
                HasAccount = candidate.Member.UserId is not null,
                IsInAudience = whole.Assignment.IsFor(candidate.Member),
            };
            int place = shown.IsLockedOut || asksForHelp ? row.Place - (Enum.GetValues<LiveState>().Length * count) : row.Place;
            return row with { Candidate = shown, IsWaiting = isWaiting, AsksForHelp = asksForHelp, Place = place };
        }
    }

    /// <summary>The board of the sitting with this key, or else of the one in progress. Other assignments have only one board.</summary>
    public static LiveBoard GetSitting(this LiveBoard whole, string? key)
    {
        if (whole.Sittings.Count == 0) return whole;
        var current = whole.Assignment.GetCurrentSitting(whole.At);
        var chosen = whole.Sittings.FirstOrDefault(board => board.Sitting!.GetKey() == key);

        // Sittings may overlap. Extra time keeps one going after its end, but then an open one comes first.
        chosen ??= whole.Sittings
            .Where(board => board.CountCandidates(WorkState.InProgress) > 0)
            .Where(board => board.Sitting!.IsOpen(whole.At) || !current.IsOpen(whole.At))
            .MaxBy(board => (board.Sitting!.Id == current.Id, board.Sitting.Number));
        return (chosen ?? whole.Sittings[current.Number - 1]) with { Sittings = whole.Sittings };
    }

    /// <summary>Those who are locked out are counted apart, so that everybody counts once.</summary>
    public static int CountCandidates(this LiveBoard board, WorkState status) =>
        board.Rows.Count(row => row.Candidate is { IsLockedOut: false } candidate && candidate.Status == status);

    public static int CountLockedOut(this LiveBoard board) => board.Rows.Count(row => row.Candidate is { IsLockedOut: true });

    private static bool StillApplies(ExamRefusal refusal, ExamCandidate candidate, LiveWork? work, bool isWaiting, DateTimeOffset now)
    {
        bool isExpected = candidate.Status == WorkState.ToDo;
        if (refusal.Cause == RefusalCause.WrongCode) return isExpected && !isWaiting;
        if (candidate.IsAdmitted) return false;
        if (candidate.Status != WorkState.InProgress) return isExpected;
        var lastActivity = work?.Steps.Max(step => step.LastAt) ?? work?.Learner.StartedAt;
        return refusal.At > lastActivity && now - refusal.At < RefusalWhileWorking;
    }
}
