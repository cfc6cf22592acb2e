using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>Finds the assignments that would run short of questions if one were retired.</summary>
internal sealed class RetirementImpact(KafkaQuizDbContext database, IDatabaseReader reader, PublishedBanks published, TimeProvider time)
{
    /// <summary>A line for each such assignment that has not closed, in the reader's language.</summary>
    public async Task<List<string>> DescribeAsync(OpenBank bank, string name, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        string drawn = $"\"{bank.Key}\"";
        var candidates = await (
            from assignment in database.Set<Assignment>().AsNoTracking()
            where assignment.Questions.Contains(drawn) && (assignment.ClosesAt == null || assignment.ClosesAt > now)
            join classroom in database.Set<Classroom>() on assignment.ClassId equals classroom.Id
            where classroom.ArchivedAt == null
            orderby assignment.CreatedAt
            select new { Assignment = assignment, ClassName = classroom.Name }).ToListAsync(cancellationToken);

        var lines = new List<string>();
        foreach (var candidate in candidates)
        {
            var assignment = candidate.Assignment;
            if (await CountIfShortAsync(assignment, $"{bank.Key}/{name}", now, cancellationToken) is not { } left) continue;
            int planned = QuizPlan.Read(assignment.Questions).Count;
            string title = assignment.Title.Length == 0 ? candidate.ClassName : $"{candidate.ClassName} · {assignment.Title}";
            lines.Add(T($"{title}: {planned}문제 중 {left}문제만 출제됩니다.", $"{title}: would ask {left} of {Plural(planned, "question")}."));
        }

        return lines;
    }

    /// <summary>How many questions an attempt would have; null if that is as many as now.</summary>
    private async Task<int?> CountIfShortAsync(Assignment assignment, string id, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var plan = QuizPlan.Read(assignment.Questions);
        var content = await published.ForPlanAsync(assignment.ClassId, plan, cancellationToken);
        if (content.Question(id) is not { } question) return null;

        var retired = question with { Info = question.Info with { IsRetired = true } };
        var banks = plan.GetBankReferences().Select(OwnQuestion.GetBankKey).Distinct().Select(content.FindOwnBank).OfType<OwnBank>();
        var afterwards = content.With([.. banks.Select(bank => bank.FindById(id) is null ? bank : bank.With([(0, retired)]))]);
        var reserved = await reader.ReadAsync(state => QuestionAvailability.ReservedAsync(state, assignment, now), cancellationToken);
        int left = ComposedQuiz.Draw(afterwards, plan, 0, reserved: reserved).Count;
        return left < ComposedQuiz.Draw(content, plan, 0, reserved: reserved).Count ? left : null;
    }
}
