using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>Reads the pace of a class. The caller has checked that the user may see it.</summary>
internal sealed class ReadClassPace(JudgeClass judge, ClassCompletionRows rows)
{
    /// <returns>Null if the class does not track completion.</returns>
    public async Task<ClassPace?> HandleAsync(Classroom classroom, CancellationToken cancellationToken) =>
        await judge.HasCompletionAsync(classroom.Id, cancellationToken) ? (await rows.ReadAsync(classroom, cancellationToken)).Pace : null;
}
