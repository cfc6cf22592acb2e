using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Classes;

namespace KafkaQuiz.Data.Completion;

/// <summary>Which exams a learner must take to complete a class (<see cref="Classroom.NeedsExams"/>).</summary>
internal static class RequiredExams
{
    /// <summary>Whether it is an exam that counts towards the total. Mock exams and extra credit are never required.</summary>
    public static bool IsWeightedExam(Assignment assignment) => assignment.IsExam() && assignment is { Weight: > 0, Bonus: 0 };

    /// <summary>Whether the class requires it of its audience, whatever the rule names.</summary>
    public static bool IsRequired(Classroom classroom, Assignment assignment) =>
        classroom.NeedsExams == true && IsWeightedExam(assignment) && assignment is { IsDraft: false, IsOptionalExam: false };

    /// <summary>The weighted exams, drafts included, without which a learner can complete the class.</summary>
    public static List<Assignment> FindSkippable(Classroom classroom, ClassRule rule, IReadOnlyCollection<Assignment> assignments)
    {
        if (rule.NoCompletion) return [];
        var exams = assignments.Where(IsWeightedExam);
        return [.. exams.Where(exam => !IsRequired(classroom, exam) && !IsNamed(exam) && !DecidesChapter(exam))];

        bool IsNamed(Assignment exam) => rule.Assignments.Any(required => required.Of == exam.Id.ToString());

        bool DecidesChapter(Assignment exam)
        {
            string? chapter = AssignedChapters.FindChapter(exam);
            if (!classroom.NeedsAssignedQuizzes || rule.Chapters.All(required => required.Of != chapter)) return false;
            // Homework on the same chapter can stand in for it, unless it has exam conditions.
            return exam.HasExamConditions(null) || assignments.Count(quiz => AssignedChapters.FindChapter(quiz) == chapter) == 1;
        }
    }
}
