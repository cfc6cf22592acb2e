namespace KafkaQuiz.Data.Classes.Results;

/// <summary>
/// A change of grades was refused because the class is finalised or archived. The transaction must roll back.
/// </summary>
public sealed class GradesLockedException(Classroom classroom) : InvalidOperationException("The grades of the class are locked.")
{
    /// <summary>The class as the writer read it.</summary>
    public Classroom Classroom { get; } = classroom;
}
