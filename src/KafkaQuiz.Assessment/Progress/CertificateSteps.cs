namespace KafkaQuiz.Assessment.Progress;

/// <summary>What stands between a learner and the certificate, counted in steps: one for each chapter quiz and each required lab.</summary>
/// <param name="QuizzesLeft">How many more chapter quizzes must be passed.</param>
/// <param name="LabsLeft">How many required labs are still open.</param>
/// <param name="Total">The steps of the whole course.</param>
public sealed record CertificateSteps(int QuizzesLeft, int LabsLeft, int Total)
{
    /// <summary>The steps that are still to do.</summary>
    public int Left => QuizzesLeft + LabsLeft;

    /// <summary>The steps that are done.</summary>
    public int Done => Total - Left;

    /// <summary>Counts them for the rule that the course has today.</summary>
    public static CertificateSteps From(CourseContent content, CourseProgress progress)
    {
        // A course may ask for only a share of its chapters.
        int quizzesNeeded = (int)Math.Ceiling(content.Course.Completion.CoursePass * progress.Chapters.Count);
        int quizzesPassed = progress.Chapters.Count(chapter => chapter.Passed);
        int labsLeft = progress.RequiredLabs.Values.Count(isDone => !isDone);
        return new(Math.Max(0, quizzesNeeded - quizzesPassed), labsLeft, quizzesNeeded + progress.RequiredLabs.Count);
    }
}
