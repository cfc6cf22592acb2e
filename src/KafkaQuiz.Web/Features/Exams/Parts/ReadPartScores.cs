using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Exams.Parts;

/// <summary>What one lab contributes to the result of a practical exam.</summary>
/// <param name="Lab">The lab's id.</param>
/// <param name="Title">In the request's language.</param>
/// <param name="Weight">Its share of the exam, beside the weights of the other labs.</param>
/// <param name="Score">Its best score in the attempt that counts, 0 to 100.</param>
/// <param name="Evaluation">The grading with that score; null if the lab was never graded.</param>
public sealed record PartScoreJson(string Lab, string Title, int Weight, decimal Score, Guid? Evaluation);

/// <summary>Breaks the result of a practical exam down by lab.</summary>
internal sealed class ReadPartScores(ContextReader reader, PublishedBanks banks)
{
    /// <returns>Nothing for other work, and while the view has no result.</returns>
    public async Task<List<PartScoreJson>> HandleAsync(WorkView view, CancellationToken cancellationToken)
    {
        if (view.IsHeldBack || !view.Assignment.IsPracticalExam()) return [];
        var scores = await reader.ReadAsync(state => PartScores.ReadAsync(state, view.Assignment, view.Standing), cancellationToken);
        var content = await banks.ForClassAsync(view.Assignment.ClassId, cancellationToken);
        return scores.ConvertAll(score => new PartScoreJson(
            score.Part.Lab,
            content.Lab(score.Part.Lab)?.Title.Shown() ?? score.Part.Lab,
            score.Part.Weight,
            score.Best is { } best ? AssignmentTexts.Exact(AssignmentResults.Millionths(best.Share)) : 0,
            score.Best?.Id));
    }
}
