using KafkaQuiz.Web.Features.Teaching.HelpRequests;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>What the learners of a class are doing just now.</summary>
/// <param name="Waiting">Who asks for help.</param>
/// <param name="CurrentLab">The open lab assignment at which most learners are; null if nobody is at one.</param>
/// <param name="OtherLabs">Who is at a lab and not in that grid.</param>
/// <param name="HasOpenLab">Whether a lab is assigned and open, so that somebody may begin it or ask for help at any moment.</param>
internal sealed record ClassNow(IReadOnlyList<WaitingLearner> Waiting, LiveBoard? CurrentLab, IReadOnlyList<LabNow> OtherLabs, bool HasOpenLab)
{
    public bool NamesLearners => Waiting.Count + OtherLabs.Count > 0 || CurrentLab is not null;
}

/// <summary>Reads the live part of Today. The caller has checked that the user is staff.</summary>
internal sealed class ReadClassNow(HelpQueue queue, LiveBoards boards, KafkaQuizDbContext database, TimeProvider time)
{
    public async Task<ClassNow> HandleAsync(Classroom classroom, CancellationToken cancellationToken)
    {
        var (classId, now) = (classroom.Id, time.GetUtcNow());
        var waiting = await queue.ReadAsync(classroom, cancellationToken);
        var atLabs = await boards.LabsAsync(classId).WaitAsync(cancellationToken);
        var labs = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId && assignment.Kind == AssignmentKind.Lab)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        var open = labs.FindAll(lab => lab.GetTimesOfSittings().Any(times => times.IsOpen(now)));

        // A practical exam is proctored on its own page, which has the buttons for that.
        var busiest = open.Where(lab => !lab.IsPracticalExam() && CountLearners(lab) > 0).MaxBy(CountLearners);
        var board = busiest is null ? null : await boards.OfAsync(classId, busiest.Id).WaitAsync(cancellationToken);
        var inGrid = board?.Rows.Select(row => row.Work).OfType<Guid>().ToHashSet() ?? [];
        return new(waiting, board, [.. atLabs.Where(learner => !inGrid.Contains(learner.Session))], open.Count > 0);

        int CountLearners(Assignment lab) => atLabs.Count(learner => learner.Lab == lab.Scope);
    }
}
