using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>A lab of a practical exam, with its share of the result.</summary>
public sealed record ExamPartLink(string Lab, string Title, decimal Percent, bool IsCurrent, bool IsDone);

internal sealed class ReadExamParts(KafkaQuizDbContext database, LabCatalog catalog)
{
    public async Task<List<ExamPartLink>> HandleAsync(Guid learner, LabExam exam, CancellationToken cancellationToken)
    {
        var sessions = exam.Parts.Select(entry => entry.Session).ToList();
        var until = exam.CountsUntil;
        var completed = await database.Set<LabEvaluation>()
            .Where(evaluation => sessions.Contains(evaluation.SessionId) && evaluation.Complete && evaluation.TakenAt <= until)
            .Select(evaluation => evaluation.SessionId)
            .ToListAsync(cancellationToken);

        int weights = exam.Parts.Sum(entry => entry.Part.Weight);
        List<ExamPartLink> links = [];
        foreach (var (part, session) in exam.Parts)
        {
            string title = (await catalog.FindAsync(learner, part.Lab, cancellationToken))?.Title.Shown() ?? part.Lab;
            links.Add(new(part.Lab, title, 100m * part.Weight / weights, part.Lab == exam.LabId, completed.Contains(session)));
        }

        return links;
    }
}
