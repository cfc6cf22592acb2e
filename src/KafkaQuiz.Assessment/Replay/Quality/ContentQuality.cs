using KafkaQuiz.Content.Courses;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>
/// What makes questions easy to guess or unfair to read, measured over whole banks and chapters in both languages: clues of form, answers that a
/// neighbour prints, questions that repeat one another, numbers and terms that differ between the languages.
/// </summary>
public static class ContentQuality
{
    /// <summary>Faults in the order of the sections.</summary>
    /// <param name="content">The whole content: neighbours are looked at, too.</param>
    /// <param name="section">Only faults of this section; null for all.</param>
    public static IReadOnlyList<ReplayFault> Of(CourseContent content, string? section = null)
    {
        content = content.Full;
        var banks = content.Course.Sections.Select(part => content.Bank(part.Id)).Where(bank => bank.Count > 0).ToList();
        return
        [
            .. banks.Where(bank => section is null || bank[0].Section == section).AsParallel().AsOrdered().SelectMany(bank => (IEnumerable<ReplayFault>)
            [
                .. Quality.LongestChoice.Of(bank),
                .. Quality.EveryChoice.Of(bank),
                .. Quality.PrintedAnswers.Of(bank),
                .. Quality.LanguagePairs.Of([.. bank, .. content.RetiredOf(bank[0].Section)], content.Glossary),
            ]),
            .. content.Course.Chapters.SelectMany(chapter => CheckExamPool(content, chapter, section)),
            .. Quality.NearDuplicates.Of([.. content.Questions, .. content.ExamQuestions])
                .Where(fault => section is null || fault.QuestionId.StartsWith(section + "/", StringComparison.Ordinal)),
        ];
    }

    /// <summary>A section has only a few exam-only questions, so those of its chapter are measured together.</summary>
    private static IEnumerable<ReplayFault> CheckExamPool(CourseContent content, Chapter chapter, string? section)
    {
        var sections = chapter.Sections.Select(part => part.Id).ToList();
        if (section is not null && !sections.Contains(section)) return [];
        var pool = content.ExamQuestions.Where(question => sections.Contains(question.Section)).ToList();
        return
        [
            .. Quality.LongestChoice.Of(pool),
            .. Quality.EveryChoice.Of(pool),
            .. Quality.PrintedAnswers.Of(pool),
            .. Quality.LanguagePairs.Of(pool, content.Glossary),
        ];
    }
}
