namespace KafkaQuiz.Assessment.Progress;

/// <summary>The conditions under which a requirement was met. The names are stored with completions.</summary>
public enum Supervision
{
    /// <summary>In practice or homework, with any help at hand.</summary>
    Unsupervised,

    /// <summary>In an exam that was closed-book, needed an access code or was limited to a network.</summary>
    Exam,

    /// <summary>The staff entered the grade, so the site does not know the conditions.</summary>
    EnteredByStaff,
}
