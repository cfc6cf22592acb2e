using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Course.OwnNotes;

/// <summary>Records that a learner has read a note of her classes, be it the course's or an instructor's. She says so herself.</summary>
internal sealed class NoteReadings(KafkaQuizDbContext database, NoteCatalog catalog, TimeProvider time) : IPersonalData
{
    public string Name => "noteReadings";

    /// <returns>Null if none of her running classes has the note.</returns>
    public async Task<bool?> IsReadAsync(Guid learner, string note, CancellationToken cancellationToken)
    {
        var classes = await ListClassesAsync(learner, note, cancellationToken);
        if (classes.Count == 0) return null;
        return classes.Count == await OfLearner(learner)
            .CountAsync(reading => reading.Note == note && classes.Contains(reading.ClassId), cancellationToken);
    }

    public Task<HashSet<string>> ListReadAsync(Guid learner, Guid classId, CancellationToken cancellationToken) =>
        OfLearner(learner).Where(reading => reading.ClassId == classId).Select(reading => reading.Note).ToHashSetAsync(cancellationToken);

    /// <summary>Marks it in each of her running classes that has it. The first time counts.</summary>
    /// <returns>The newest of those classes; null if there is none.</returns>
    public async Task<Guid?> MarkAsync(Guid learner, string note, CancellationToken cancellationToken)
    {
        var classes = await ListClassesAsync(learner, note, cancellationToken);
        if (classes.Count == 0) return null;
        if (OwnQuestion.IsOwn(note) && await catalog.FindAsync(learner, note, cancellationToken) is null) return null;

        await database.InOneTransactionAsync(
            async () =>
            {
                foreach (var classId in classes)
                {
                    var reading = new NoteReading { ClassId = classId, LearnerId = learner, Note = note, ReadAt = time.GetUtcNow() };
                    await database.InsertIfAbsentAsync(reading, cancellationToken);
                }

                await DueMarks.MarkLearnerAsync(new ContextStatements(database), learner);
            },
            cancellationToken);
        return classes[0];
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken) => await OfLearner(user)
        .OrderBy(reading => reading.ReadAt)
        .Select(reading => new { reading.ClassId, reading.Note, reading.ReadAt })
        .ToListAsync(cancellationToken);

    private IQueryable<NoteReading> OfLearner(Guid learner) => database.Set<NoteReading>().Where(reading => reading.LearnerId == learner);

    private async Task<List<Guid>> ListClassesAsync(Guid learner, string note, CancellationToken cancellationToken)
    {
        var joined = database.EnrolledLearners().Where(member => member.UserId == learner).Select(member => member.ClassId);
        var running = database.Set<Classroom>().Where(classroom => joined.Contains(classroom.Id) && classroom.ArchivedAt == null);
        var listed = await database.ReadNotesAsync(running, cancellationToken);
        return [.. listed.Where(notes => notes.Ids.Contains(note)).Select(notes => notes.ClassId)];
    }
}
