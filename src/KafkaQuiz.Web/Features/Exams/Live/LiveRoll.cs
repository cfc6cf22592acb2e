using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.Sittings;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>
/// An exam's roll for its live view. Answers arrive every second and do not change it, so it is read again only when somebody has
/// joined, started, handed in or got more time, or after a few seconds.
/// </summary>
internal sealed class LiveRoll(IDatabaseReader reader, Scoped<ClassMembers> members)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    private HashSet<(Guid Member, Guid? Work, DateTimeOffset? HandedInAt, DateTimeOffset? ClosesAt)> _attempts = [];
    private IReadOnlyList<MemberEntry> _members = [];
    private ExamRoll? _roll;
    private DateTimeOffset _expiresAt;

    public async Task<List<(MemberEntry Entry, ExamCandidate Candidate)>> ListAsync(LiveBoard board)
    {
        var exam = board.Assignment;
        var attempts = board.Works.Select(work => work.Learner)
            .Select(learner => (learner.Member, learner.Work, learner.HandedInAt, learner.ClosesAt))
            .ToHashSet();
        bool isStale = board.At >= _expiresAt || attempts.Count != _attempts.Count || exam.Sittings != _roll?.Exam.Sittings;
        if (isStale)
        {
            _members = await members.RunAsync(read => read.OfAsync(exam.ClassId, CancellationToken.None));
            _expiresAt = board.At + MaxAge;
        }

        if (_roll is null || isStale || !attempts.SetEquals(_attempts))
            _roll = await reader.ReadAsync(state => ExamRoll.ReadAsync(state, exam), CancellationToken.None);
        _attempts = attempts;
        return _roll.ListCandidates(_members, board.At);
    }
}
