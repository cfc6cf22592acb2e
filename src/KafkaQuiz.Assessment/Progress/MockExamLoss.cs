namespace KafkaQuiz.Assessment.Progress;

/// <summary>The section in which a mock exam lost most points.</summary>
/// <param name="Section">Its id.</param>
/// <param name="Asked">How many of its questions the exam asked, each for one point.</param>
/// <param name="Points">How many were lost; above 0.</param>
internal sealed record MockExamLoss(string Section, int Asked, decimal Points)
{
    /// <summary>Among equals, the section with the lower share, and then the earlier one. Null if nothing was lost.</summary>
    public static MockExamLoss? FindLargest(IEnumerable<(string QuestionId, Fraction Share)> answers) => answers
        .GroupBy(answer => answer.QuestionId.Split('/')[0], answer => 1 - answer.Share.ToDecimal())
        .Select(lost => new MockExamLoss(lost.Key, lost.Count(), lost.Sum()))
        .Where(loss => loss.Points > 0)
        .MinBy(loss => (-loss.Points, loss.Asked, Version.Parse(loss.Section)));

    /// <summary>Null unless the learner's latest answers are those of a mock exam.</summary>
    /// <param name="grades">The newest of each question.</param>
    /// <param name="skipped">When each question was skipped. What the exam left unanswered has the time of its grades.</param>
    public static MockExamLoss? FindInLatestWork(
        CourseContent content, IReadOnlyCollection<GradeEntry> grades, IReadOnlyDictionary<string, DateTimeOffset> skipped)
    {
        if (grades.MaxBy(grade => (grade.GradedAt, grade.IsFromMockExam)) is not { IsFromMockExam: true } latest) return null;
        if (skipped.Values.Any(at => at > latest.GradedAt)) return null;

        var answers = grades.Where(grade => grade.IsFromMockExam && grade.AttemptId == latest.AttemptId)
            .Select(grade => (grade.QuestionId, Share: grade.Fraction))
            .Concat(skipped.Where(skip => skip.Value == latest.GradedAt).Select(skip => (QuestionId: skip.Key, Share: Fraction.Zero)));
        return FindLargest(answers.Where(answer => content.Question(answer.QuestionId) is not null));
    }
}
